using System;
using System.Collections.Generic;
using System.Globalization;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The stored faults of docs/guides/fault-injection.md. They need no quorum, and those of a create no cluster.</summary>
public abstract class VirtualFaultCommand : ClusterCommand
{
    private protected const string Noun = "VirtualClusterFault";

    [Parameter(ValueFromPipelineByPropertyName = true)]
    public string? Cluster { get; set; }

    /// <summary>Waits for what a network that goes down or comes back does to the roles.</summary>
    private protected void Settle()
    {
        if (TryConnect(Cluster) is { } connection) WaitForGroups(connection, Kinds.Group.All(connection), NoLimit);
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

    [Parameter(Mandatory = true, ValueFromPipeline = true, ParameterSetName = nameof(InputObject))]
    public ClusterObject? InputObject { get; set; }

    [Parameter]
    [ValidateSet("Start", "Stop", "Terminate", "Health")]
    public string? At { get; set; }

    /// <summary>A number, or a name such as ERROR_TIMEOUT.</summary>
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
        var options = new (string Option, string? Value)[]
        {
            ("--resource", Resource ?? (InputObject is ClusterResource or ClusterSharedVolume ? InputObject.Label : null)),
            ("--type", ResourceType ?? (InputObject as ClusterResourceType)?.Name),
            ("--interface", NetworkInterface ?? (InputObject as ClusterNetworkInterface)?.Name),
            ("--network", Network ?? (InputObject as ClusterNetwork)?.Name),
            ("--call", Call?.ToLowerInvariant()),
            ("--function", Function),
        }.Where(item => item.Value != null).ToList();
        if (options.Count == 0) throw Errors.Argument($"'{InputObject}' cannot have a fault. A resource, a type, an interface or a network can.");
        options.AddRange(new[]
        {
            ("--phase", Phase),
            ("--at", At?.ToLowerInvariant()),
            ("--error", ErrorCode),
            ("--delay", IsGiven(nameof(DelayMilliseconds)) ? Word(DelayMilliseconds) : null),
            ("--times", IsGiven(nameof(Times)) ? Word(Times) : null),
            ("--node", Node is null ? null : string.Join(",", Node)),
        });
        var command = new List<string> { "fault", "add" };
        command.AddRange(options.Where(item => item.Value != null).SelectMany(item => new[] { item.Option, item.Value! }));
        if (Hang) command.Add("--hang");
        var cluster = Clusctl.Resolve(Cluster);
        var number = Clusctl.Call(cluster, command, warn: WriteWarning).Trim();
        // Another program may have used it up by now.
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
        VirtualClusterFault.All(Clusctl.Resolve(Cluster)).Where(fault => Number?.Contains(fault.Number) != false), enumerateCollection: true);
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
        var numbers = Number.Select(Word).ToList();
        if (!ShouldProcess(All ? "all faults" : $"fault {string.Join(", ", numbers)}")) return;
        Clusctl.Call(Clusctl.Resolve(Cluster), All ? new[] { "fault", "clear", "--all" } : new[] { "fault", "clear" }, numbers);
        if (Wait) Settle();
    }
}
