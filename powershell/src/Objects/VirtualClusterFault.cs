using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Xml.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>An injected fault, as Get-VirtualClusterFault returns it. Options that do not apply to the fault are null.</summary>
public sealed class VirtualClusterFault
{
    private VirtualClusterFault(string? cluster, XElement json)
    {
        Cluster = cluster;
        Number = NumberIn(json, "number") ?? 0;
        Description = json.Member("description")!;
        Kind = json.Member("kind")!;
        Name = json.Member("name")!;
        At = json.Member("at");
        Phase = NumberIn(json, "phase");
        ErrorCode = NumberIn(json, "error");
        Hang = json.Member("hang") == "true";
        LostReply = json.Member("lostReply") == "true";
        DelayMilliseconds = NumberIn(json, "delayMs");
        Times = NumberIn(json, "times");
        Program = json.Member("program");
        ObjectName = json.Member("object");
        ControlCode = NumberIn(json, "code");
        Nth = NumberIn(json, "nth");
        Exact = json.Member("exact") == "true";
        Node = json.Element("nodes")!.Elements().Select(node => node.Value).ToArray();
    }

    public uint Number { get; }

    public string Description { get; }

    /// <summary>The kind of target that the fault affects: resource, type, interface, network, call or function.</summary>
    public string Kind { get; }

    public string Name { get; }

    public string? At { get; }

    public uint? Phase { get; }

    public uint? ErrorCode { get; }

    public bool Hang { get; }

    public bool LostReply { get; }

    /// <summary>How many times the fault has triggered so far. The count remains available after the fault is removed or used up.</summary>
    public long Hits => (long)TestInterface.Send(Cluster ?? string.Empty, "fault hits", ("number", Number)).Element("hits");

    public uint? DelayMilliseconds { get; }

    /// <summary>How many more times the fault will trigger, or null if there is no limit.</summary>
    public uint? Times { get; }

    public string[] Node { get; }

    public string? Program { get; }

    public string? ObjectName { get; }

    public uint? ControlCode { get; }

    public uint? Nth { get; }

    public bool Exact { get; }

    /// <summary>
    /// The cluster name with which the fault was listed. The next cmdlet in the pipeline binds it, and so uses the same cluster.
    /// </summary>
    public string? Cluster { get; }

    public override string ToString() => Description;

    internal static IEnumerable<VirtualClusterFault> All(string? cluster) =>
        TestInterface.Request(cluster, "fault list").Elements().Select(json => new VirtualClusterFault(cluster, json));

    private static uint? NumberIn(XElement json, string name) => json.Member(name) is { } text ? uint.Parse(text, CultureInfo.InvariantCulture) : null;
}
