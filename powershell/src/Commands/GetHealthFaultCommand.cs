using System.Collections.Generic;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Implements Get-HealthFault by deriving faults from the cluster's state. The types and thresholds are from Microsoft's page "Health
/// Service faults".
/// </summary>
[Cmdlet(VerbsCommon.Get, "HealthFault", SupportsShouldProcess = true, DefaultParameterSetName = ByCluster)]
public sealed class GetHealthFaultCommand : ClusterCommand
{
    private const string ByCluster = "ByCluster", ByApi = "ByApi";
    private const string Warning = "Warning", Critical = "Critical";
    private const int WarningPercentFree = 20, CriticalPercentFree = 10;

    [Parameter]
    public object? CimSession { get; set; }

    [Parameter(Position = 0, ValueFromPipeline = true, ParameterSetName = ByCluster)]
    public Cluster? Cluster { get; set; }

    [Parameter(Position = 0, Mandatory = true, ParameterSetName = ByApi)]
    public object? ReportingType { get; set; }

    [Parameter(Position = 1, Mandatory = true, ParameterSetName = ByApi)]
    public object? ReportingKey { get; set; }

    private protected override void Process()
    {
        if (ParameterSetName == ByApi) throw Errors.NotSupported($"{CommandName} -{nameof(ReportingType)}");
        ArgumentChecks.NoteNullComputer(CommandName, MyInvocation);
        var computer = CimSession is null ? null : $"{PSObject.AsPSObject(CimSession).Properties["ComputerName"]?.Value ?? CimSession}";
        var connection = Cluster is null ? Connect(computer) : Reconnect(Cluster);
        foreach (var fault in OfNodes(connection).Concat(OfStorage(connection)).ToList()) WriteObject(fault);
    }

    private static IEnumerable<PSObject> OfNodes(Connection connection)
    {
        foreach (var node in Kinds.Node.All(connection).Where(each => each.State == ClusterNodeState.Down))
        {
            var status = node.StatusInformation & (ClusterNodeStatusInformation.Isolated | ClusterNodeStatusInformation.Quarantined);
            var kind = status == ClusterNodeStatusInformation.Normal ? "Down" : $"{status}";
            yield return Fault($"Server.{kind}", Critical, node, $"The server {node} is {kind.ToLowerInvariant()}.", "Start the node.");
        }

        foreach (var adapter in Kinds.NetworkInterface.All(connection).Where(each => each.State == ClusterNetworkInterfaceState.Failed))
        {
            yield return Fault("NetworkAdapter.Disconnected", Warning, adapter, $"The interface {adapter} has failed.", "Check its link.");
        }

        if (new ClusterQuorumSettings(connection).QuorumResource is { State: not ClusterResourceState.Online } witness)
        {
            yield return Fault("ClusterQuorumWitness.Error", Critical, witness, $"The witness {witness} is not online.", "Start the resource.");
        }
    }

    private static IEnumerable<PSObject> OfStorage(Connection connection)
    {
        static PSObject Detached(ClusterObject disk) => Fault("VirtualDisks.Detached", Critical, disk, $"{disk} is not online.", "Start the resource.");
        var volumes = Kinds.SharedVolume.All(connection).ToList();
        foreach (var volume in volumes)
        {
            if (volume.State != ClusterResourceState.Online)
            {
                yield return Detached(volume);
            }
            else if (volume.SharedVolumeInfo.Min(each => each.Partition?.PercentFree) is <= WarningPercentFree and var free)
            {
                yield return Fault("Volume.Capacity", free <= CriticalPercentFree ? Critical : Warning, volume, $"{volume} is almost full.", "Free some space.");
            }
        }

        var failed = Kinds.Resource.All(connection).Where(each => each.State == ClusterResourceState.Failed && each.IsStorageClassResource);
        foreach (var disk in failed.Where(each => !volumes.Exists(volume => volume.Id == each.Id))) yield return Detached(disk);
    }

    private static PSObject Fault(string type, string severity, ClusterObject subject, string reason, string action)
    {
        (string Name, object Value)[] members =
        [
            ("FaultId", $"{type}/{subject.Key}"), ("FaultType", $"Microsoft.Health.FaultType.{type}"), ("PerceivedSeverity", severity),
            ("Reason", reason), ("RecommendedActions", new[] { action }), ("FaultingObjectDescription", subject.Label),
            ("FaultingObjectLocation", string.Empty), ("FaultingObjectUniqueId", subject.Key),
        ];
        var fault = new PSObject();
        foreach (var (name, value) in members) fault.Properties.Add(new PSNoteProperty(name, value));
        return fault;
    }
}
