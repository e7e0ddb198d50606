using System;
using System.Globalization;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Base class of the cmdlets that add, list and remove injected faults (docs/guides/fault-injection.md). They work without quorum. Faults
/// for CreateCluster can be added before the cluster exists.
/// </summary>
public abstract class VirtualFaultCommand : ClusterCommand
{
    private protected const string Noun = "VirtualClusterFault";

    [Parameter(ValueFromPipelineByPropertyName = true)]
    public string? Cluster { get; set; }

    private protected override bool WorksFromAnywhere => true;

    /// <summary>
    /// Waits until all groups are stable, as after a network fault was added or removed. The polling triggers no injected faults.
    /// </summary>
    private protected void Settle()
    {
        TestInterface.Request(Cluster, "fault bypass", ("calls", "reads"));
        try
        {
            if (TryConnect(Cluster) is { } connection) WaitForGroups(connection, Kinds.Group.All(connection), NoLimit);
        }
        finally
        {
            TestInterface.Request(Cluster, "fault bypass", ("calls", "none"));
        }
    }

    private protected static string Word(uint number) => number.ToString(CultureInfo.InvariantCulture);
}

[Cmdlet(VerbsCommon.Add, Noun, DefaultParameterSetName = nameof(Resource))]
[OutputType(typeof(VirtualClusterFault))]
public sealed class AddVirtualClusterFaultCommand : VirtualFaultCommand
{
    [Parameter(Position = 0, Mandatory = true, ParameterSetName = nameof(Resource))]
    public string? Resource { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(ResourceType))]
    public string? ResourceType { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(NetworkInterface))]
    public string? NetworkInterface { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(Network))]
    public string? Network { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(Call))]
    [ValidateSet("Create", "Add", "Evict", "Destroy")]
    public string? Call { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(Call))]
    public string? Phase { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = nameof(Function))]
    public string? Function { get; set; }

    [Parameter(ParameterSetName = nameof(Function))]
    public string? Program { get; set; }

    [Parameter(ParameterSetName = nameof(Function))]
    public string? ObjectName { get; set; }

    /// <summary>Restricts the fault to this control code, given as a number or as a name such as CLUSCTL_GROUP_GET_ID.</summary>
    [Parameter(ParameterSetName = nameof(Function))]
    public string? ControlCode { get; set; }

    [Parameter(ParameterSetName = nameof(Function))]
    public uint Nth { get; set; }

    [Parameter(ParameterSetName = nameof(Function))]
    public SwitchParameter Exact { get; set; }

    [Parameter(ParameterSetName = nameof(Function))]
    public SwitchParameter LostReply { get; set; }

    [Parameter(Mandatory = true, ValueFromPipeline = true, ParameterSetName = nameof(InputObject))]
    public ClusterObject? InputObject { get; set; }

    [Parameter]
    [ValidateSet("Start", "Stop", "Terminate", "Health", "Migrate", "Lock", "Create", "Path", "Return")]
    public string? At { get; set; }

    /// <summary>The Win32 error to inject, given as a number or as a name such as ERROR_TIMEOUT.</summary>
    [Parameter]
    public string? ErrorCode { get; set; }

    [Parameter]
    public SwitchParameter Hang { get; set; }

    [Parameter]
    public uint DelayMilliseconds { get; set; }

    [Parameter]
    public uint Times { get; set; }

    [Parameter]
    public string[]? Node { get; set; }

    [Parameter]
    public SwitchParameter Wait { get; set; }

    private protected override void Process()
    {
        var (kind, name) = new (string Kind, string? Name)[]
        {
            ("resource", Resource ?? (InputObject is ClusterResource or ClusterSharedVolume ? InputObject.Label : null)),
            ("type", ResourceType ?? (InputObject as ClusterResourceType)?.Name),
            ("interface", NetworkInterface ?? (InputObject as ClusterNetworkInterface)?.Name),
            ("network", Network ?? (InputObject as ClusterNetwork)?.Name),
            ("call", Call?.ToLowerInvariant()),
            ("function", Function),
        }.FirstOrDefault(item => item.Name != null);
        if (name is null) throw Errors.Argument($"'{InputObject}' cannot have a fault. A resource, a type, an interface or a network can.");
        var nodes = Node?.SelectMany(each => each.Split(',')).Select(each => each.Trim()).Where(each => each.Length > 0).ToArray();
        if (nodes?.Length == 0) throw Errors.Argument("-Node needs the name of a node.");
        if (IsGiven(nameof(Node)) && Node is null) this.WriteAdvisory("-Node has no effect, because it is null. The fault applies to all nodes.");
        var cluster = TestInterface.Resolve(Cluster);
        var number = TestInterface.Request(
            cluster,
            "fault add",
            ("kind", kind),
            ("name", name),
            ("phase", Phase),
            ("at", At),
            ("error", ErrorCode),
            ("hang", Hang.IsPresent),
            ("exact", Exact.IsPresent ? true : null),
            ("lostReply", LostReply.IsPresent),
            ("delayMs", IsGiven(nameof(DelayMilliseconds)) ? DelayMilliseconds : null),
            ("times", IsGiven(nameof(Times)) ? Times : null),
            ("program", Program),
            ("object", ObjectName),
            ("code", ControlCode),
            ("nth", IsGiven(nameof(Nth)) ? Nth : null),
            ("nodes", nodes)).Member("number");
        // Output the new fault only if it is still listed, because another program may already have triggered it for the last time.
        WriteObject(VirtualClusterFault.All(cluster).Where(fault => Word(fault.Number) == number), enumerateCollection: true);
        if (Wait) Settle();
    }
}

[Cmdlet(VerbsCommon.Get, Noun)]
[OutputType(typeof(VirtualClusterFault))]
public sealed class GetVirtualClusterFaultCommand : VirtualFaultCommand
{
    [Parameter(Position = 0)]
    public uint[]? Number { get; set; }

    private protected override void Process() => WriteObject(
        VirtualClusterFault.All(TestInterface.Resolve(Cluster)).Where(fault => Number?.Contains(fault.Number) != false), enumerateCollection: true);
}

[Cmdlet(VerbsCommon.Remove, Noun, DefaultParameterSetName = nameof(Number), SupportsShouldProcess = true)]
public sealed class RemoveVirtualClusterFaultCommand : VirtualFaultCommand
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipelineByPropertyName = true, ParameterSetName = nameof(Number))]
    public uint[] Number { get; set; } = Array.Empty<uint>();

    [Parameter(Mandatory = true, ParameterSetName = nameof(All))]
    public SwitchParameter All { get; set; }

    [Parameter]
    public SwitchParameter Wait { get; set; }

    private protected override void Process()
    {
        if (!ShouldProcess(All ? "all faults" : $"fault {string.Join(", ", Number.Select(Word))}")) return;
        TestInterface.Request(Cluster, "fault clear", All ? ("all", true) : ("numbers", Number));
        if (Wait) Settle();
    }
}
