using System;
using System.Collections.Generic;
using System.Linq;

namespace Clusapi.Testing;

/// <summary>A fault that was injected into the test cluster. Disposing this object removes the fault.</summary>
public sealed class Fault : IDisposable
{
    private readonly TestCluster cluster;

    internal Fault(TestCluster cluster, int number) => (this.cluster, Number) = (cluster, number);

    /// <summary>The number that identifies the fault in the log and in clusctl.</summary>
    public int Number { get; }

    /// <summary>How many times the fault has triggered. The count remains available after the fault is removed or used up.</summary>
    public int Hits => (int)cluster.Send("fault hits", ("number", Number)).Element("hits");

    /// <summary>Removes the fault from the cluster, if the fault still exists.</summary>
    public void Dispose()
    {
        if (!cluster.IsDisposed) cluster.Send("fault end", ("number", Number));
    }
}

/// <summary>
/// Describes a fault to inject, with the options of "clusctl fault add". Set exactly one target: Function, Resource, ResourceType, Network,
/// NetworkInterface or Call.
/// </summary>
public sealed class FaultOptions
{
    /// <summary>The API function that the fault targets, such as MoveClusterGroup.</summary>
    public string? Function { get; set; }

    /// <summary>The name of the resource that the fault targets.</summary>
    public string? Resource { get; set; }

    /// <summary>The name of a resource type. The fault targets all resources of this type.</summary>
    public string? ResourceType { get; set; }

    /// <summary>The name of the network that the fault takes down.</summary>
    public string? Network { get; set; }

    /// <summary>The name of the network interface that the fault takes down.</summary>
    public string? NetworkInterface { get; set; }

    /// <summary>The cluster setup operation that the fault targets: create, add, evict or destroy.</summary>
    public string? Call { get; set; }

    /// <summary>The setup phase in which a fault with <see cref="Call"/> triggers, such as FormingCluster.</summary>
    public string? Phase { get; set; }

    /// <summary>The resource operation in which the fault triggers. The default is Start.</summary>
    public ResourceStep? At { get; set; }

    /// <summary>The Win32 error code with which the targeted operation fails.</summary>
    public int? Error { get; set; }

    /// <summary>Whether the targeted resource hangs instead of responding.</summary>
    public bool Hang { get; set; }

    /// <summary>Whether the targeted function takes effect before it returns the error, as if its reply were lost.</summary>
    public bool LostReply { get; set; }

    /// <summary>The delay that the fault adds to the targeted operation.</summary>
#if POWERSHELL
    public object? Delay { get; set; } // Not a TimeSpan, because PowerShell would silently convert a number to ticks.
#else
    public TimeSpan? Delay { get; set; }
#endif

    /// <summary>How many times the fault triggers. By default, it triggers until it is removed.</summary>
    public int? Times { get; set; }

    /// <summary>Restricts the fault to these nodes. An empty list is an error.</summary>
    public IReadOnlyList<string>? Nodes { get; set; }

    /// <summary>Restricts a function fault to calls from the program with this file name.</summary>
    public string? Program { get; set; }

    /// <summary>Restricts a function fault to calls that have this cluster object or name as an argument.</summary>
    public string? ObjectName { get; set; }

    /// <summary>Restricts a function fault to calls with this control code.</summary>
    public uint? ControlCode { get; set; }

    /// <summary>Makes a function fault trigger at the Nth matching call or, with <see cref="Times"/>, from that call on.</summary>
    public int? Nth { get; set; }

    /// <summary>Whether a function fault matches only the named function, and not its later variants, such as the Ex variant.</summary>
    public bool Exact { get; set; }

    /// <summary>An alias of <see cref="ResourceType"/>, named as in JSON cluster files.</summary>
    public string? Type { get => ResourceType; set => ResourceType = value; }

    /// <summary>An alias of <see cref="NetworkInterface"/>, named as in JSON cluster files.</summary>
    public string? Interface { get => NetworkInterface; set => NetworkInterface = value; }

    /// <summary>An alias of <see cref="ObjectName"/>, named as in JSON cluster files.</summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Naming", "CA1720", Justification = "All fixtures have this key.")]
    public string? Object { get => ObjectName; set => ObjectName = value; }

    /// <summary>An alias of <see cref="ControlCode"/>, named as in JSON cluster files.</summary>
    public uint? Code { get => ControlCode; set => ControlCode = value; }

    /// <summary>An alias of <see cref="Nodes"/>, named as in JSON cluster files.</summary>
    public string[]? Node { get => Nodes?.ToArray(); set => Nodes = value; }

    internal (string, object?)[] Arguments()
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
            ("hang", Hang), ("lostReply", LostReply), ("delayMs", Delay is null ? null : Durations.Milliseconds(Delay)),
            ("times", Times), ("node", Nodes), ("program", Program), ("object", ObjectName), ("code", ControlCode), ("nth", Nth),
            ("exact", Exact ? true : null),
        ];
    }
}

/// <summary>The operation that an injected fault affects, usually an operation of a resource.</summary>
public enum ResourceStep
{
    /// <summary>Bringing the resource online.</summary>
    Start,

    /// <summary>Taking the resource offline.</summary>
    Stop,

    /// <summary>Terminating the resource after a failure.</summary>
    Terminate,

    /// <summary>The resource's health check.</summary>
    Health,

    /// <summary>The live migration of a virtual machine resource.</summary>
    Migrate,

    /// <summary>Locks the resource, as a backup does, until the fault is removed.</summary>
    Lock,

    /// <summary>The creation of the resource by CreateCluster, in the phase CreateIPAddressResources or CreateNetworkName.</summary>
    Create,

    /// <summary>Cuts the storage path from the fault's nodes to the disk resource, until the fault is removed.</summary>
    Path,

    /// <summary>
    /// For a fault in the setup phase NodeUp: the delay starts when CreateCluster returns, so the fault's nodes come up late.
    /// </summary>
    Return,
}
