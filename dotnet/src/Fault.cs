using System;
using System.Collections.Generic;
using System.Linq;

namespace Clusapi.Testing;

/// <summary>A stored fault. Disposing clears it.</summary>
public sealed class Fault : IDisposable
{
    private readonly TestCluster cluster;

    internal Fault(TestCluster cluster, int number) => (this.cluster, Number) = (cluster, number);

    /// <summary>Its number in the log and in clusctl.</summary>
    public int Number { get; }

    /// <summary>How often it was triggered, also after it is cleared or consumed.</summary>
    public int Hits => (int)cluster.Send("fault hits", ("number", Number)).Element("hits");

    /// <summary>Clears it, if it is still stored.</summary>
    public void Dispose()
    {
        if (!cluster.IsDisposed) cluster.Send("fault end", ("number", Number));
    }
}

/// <summary>The options of "clusctl fault add". Set exactly one of the first six.</summary>
public sealed class FaultOptions
{
    /// <summary>A function of the API, such as MoveClusterGroup.</summary>
    public string? Function { get; set; }

    /// <summary>A resource.</summary>
    public string? Resource { get; set; }

    /// <summary>All resources of a type.</summary>
    public string? ResourceType { get; set; }

    /// <summary>A network to take down.</summary>
    public string? Network { get; set; }

    /// <summary>A network interface to take down.</summary>
    public string? NetworkInterface { get; set; }

    /// <summary>A setup call: create, add, evict or destroy.</summary>
    public string? Call { get; set; }

    /// <summary>The phase of that call, such as FormingCluster.</summary>
    public string? Phase { get; set; }

    /// <summary>The step of a resource. The default is its start.</summary>
    public ResourceStep? At { get; set; }

    /// <summary>The Win32 code.</summary>
    public int? Error { get; set; }

    /// <summary>The resource never responds.</summary>
    public bool Hang { get; set; }

    /// <summary>The function takes effect before it fails.</summary>
    public bool LostReply { get; set; }

    /// <summary>Delays the result.</summary>
#if POWERSHELL
    public object? Delay { get; set; } // A TimeSpan would take a number for ticks.
#else
    public TimeSpan? Delay { get; set; }
#endif

    /// <summary>How often it triggers. The default is until it is cleared.</summary>
    public int? Times { get; set; }

    /// <summary>It triggers only on these nodes. An empty list is refused.</summary>
    public IReadOnlyList<string>? Nodes { get; set; }

    /// <summary>It triggers only in the program with this file name.</summary>
    public string? Program { get; set; }

    /// <summary>It triggers only in calls that have this object as an argument.</summary>
    public string? ObjectName { get; set; }

    /// <summary>It triggers only for this control code.</summary>
    public uint? ControlCode { get; set; }

    /// <summary>It triggers at this matching call.</summary>
    public int? Nth { get; set; }

    /// <summary>It does not trigger in the later forms of the function, such as its Ex form.</summary>
    public bool Exact { get; set; }

    /// <summary><see cref="ResourceType"/> by its key in a cluster file.</summary>
    public string? Type { get => ResourceType; set => ResourceType = value; }

    /// <summary><see cref="NetworkInterface"/> by its key in a cluster file.</summary>
    public string? Interface { get => NetworkInterface; set => NetworkInterface = value; }

    /// <summary><see cref="ObjectName"/> by its key in a cluster file.</summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Naming", "CA1720", Justification = "All fixtures have this key.")]
    public string? Object { get => ObjectName; set => ObjectName = value; }

    /// <summary><see cref="ControlCode"/> by its key in a cluster file.</summary>
    public uint? Code { get => ControlCode; set => ControlCode = value; }

    /// <summary><see cref="Nodes"/> by its key in a cluster file.</summary>
    public string[]? Node { get => Nodes?.ToArray(); set => Nodes = value; }

    internal (string, object?)[] Arguments(Func<object, long> milliseconds)
    {
        var targets = new (string Kind, string? Name)[]
        {
            ("function", Function), ("resource", Resource), ("type", ResourceType), ("network", Network),
            ("interface", NetworkInterface), ("call", Call),
        }.Where(each => each.Name != null).ToList();
        if (targets.Count != 1) throw new ArgumentException("A fault needs exactly one target, such as Function or Resource.");
        return
        [
            ("kind", targets[0].Kind), ("name", targets[0].Name), ("phase", Phase), ("at", At?.ToString()), ("error", (uint?)Error),
            ("hang", Hang), ("lostReply", LostReply), ("delayMs", Delay is null ? null : milliseconds(Delay)),
            ("times", Times), ("node", Nodes), ("program", Program), ("object", ObjectName), ("code", ControlCode), ("nth", Nth),
            ("exact", Exact ? true : null),
        ];
    }
}

/// <summary>An operation of a resource.</summary>
public enum ResourceStep
{
    /// <summary>It comes online.</summary>
    Start,

    /// <summary>It goes offline.</summary>
    Stop,

    /// <summary>It is terminated after a failure.</summary>
    Terminate,

    /// <summary>Its health is checked.</summary>
    Health,

    /// <summary>It is migrated live.</summary>
    Migrate,

    /// <summary>It is locked while the fault lasts.</summary>
    Lock,

    /// <summary>CreateCluster creates it, in the phase CreateIPAddressResources or CreateNetworkName.</summary>
    Create,

    /// <summary>The nodes of the fault have no path to this disk while it lasts.</summary>
    Path,

    /// <summary>CreateCluster returns. In the phase NodeUp, the nodes of the fault come up by its delay later.</summary>
    Return,
}
