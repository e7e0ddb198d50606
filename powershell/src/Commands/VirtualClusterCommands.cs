using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

// The cmdlets in this file inject failures for tests. Windows does not have them, so their nouns begin with "Virtual".

[Cmdlet(VerbsLifecycle.Stop, "VirtualClusterNode")]
[OutputType(typeof(ClusterNode))]
public sealed class StopVirtualClusterNodeCommand : VirtualNodeCommand
{
    private protected override string State => "down";
}

[Cmdlet(VerbsLifecycle.Start, "VirtualClusterNode")]
[OutputType(typeof(ClusterNode))]
public sealed class StartVirtualClusterNodeCommand : VirtualNodeCommand
{
    private protected override string State => "up";
}

/// <summary>Base class of the test cmdlets that simulate the sudden failure of a node, or restart a failed node.</summary>
public abstract class VirtualNodeCommand : ClusterCommand
{
    [Parameter(Position = 0, Mandatory = true, ValueFromPipeline = true, ValueFromPipelineByPropertyName = true)]
    public string[] Name { get; set; } = System.Array.Empty<string>();

    [Parameter]
    public string? Cluster { get; set; }

    private protected abstract string State { get; }

    private protected override bool WorksFromAnywhere => true;

    private protected override void Process()
    {
        foreach (var name in Name)
        {
            Attempt($"changing the virtual node '{name}'", () =>
            {
                var cluster = Cluster ?? (Computer.IsNode(name) ? name : null);
                TestInterface.Request(cluster, "node " + State, ("node", name));
                // Output the node only if the cluster is still reachable, because the node's failure may have cost the quorum.
                if (TryConnect(cluster) is { } connection && Kinds.Node.Find(connection, name) is { } node) WriteObject(node);
            });
        }
    }
}

/// <summary>Simulates quorum loss by failing enough nodes at the same moment.</summary>
[Cmdlet(VerbsSecurity.Block, "VirtualClusterQuorum")]
public sealed class BlockVirtualClusterQuorumCommand : ClusterCommand
{
    [Parameter(Position = 0)]
    public string? Cluster { get; set; }

    private protected override void Process() => TestInterface.Request(Cluster, "quorum cut");
}

/// <summary>Restores quorum by starting all nodes that are down.</summary>
[Cmdlet(VerbsSecurity.Unblock, "VirtualClusterQuorum")]
public sealed class UnblockVirtualClusterQuorumCommand : ClusterCommand
{
    [Parameter(Position = 0)]
    public string? Cluster { get; set; }

    private protected override void Process() => TestInterface.Request(Cluster, "quorum restore");
}

/// <summary>Simulates a network partition that cuts the given nodes off from the others. The side without quorum stops.</summary>
[Cmdlet(VerbsCommon.Split, "VirtualCluster")]
public sealed class SplitVirtualClusterCommand : ClusterCommand
{
    [Parameter(Position = 0, Mandatory = true)]
    public string[] Node { get; set; } = System.Array.Empty<string>();

    [Parameter]
    public string? Cluster { get; set; }

    private protected override void Process() => TestInterface.Request(Cluster, "cluster split", ("nodes", Node));
}

/// <summary>Ends the simulated network partition that Split-VirtualCluster has created.</summary>
[Cmdlet(VerbsCommon.Join, "VirtualCluster")]
public sealed class JoinVirtualClusterCommand : ClusterCommand
{
    [Parameter(Position = 0)]
    public string? Cluster { get; set; }

    private protected override void Process() => TestInterface.Request(Cluster, "cluster heal");
}
