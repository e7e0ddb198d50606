using System;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Implements Start-ClusterNode. It also works while the cluster is stopped, and then finds the cluster by the node's name.
/// </summary>
[Cmdlet(VerbsLifecycle.Start, "ClusterNode")]
[OutputType(typeof(ClusterNode))]
public sealed class StartClusterNodeCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public StringCollection? Name { get; set; }

    [Parameter]
    [Alias("fq", "FixQuorum")]
    public SwitchParameter ForceQuorum { get; set; }

    [Parameter]
    [Alias("cq")]
    public SwitchParameter ClearQuarantine { get; set; }

    [Parameter]
    [Alias("ips")]
    public SwitchParameter IgnorePersistentState { get; set; }

    [Parameter]
    [Alias("pq")]
    public SwitchParameter PreventQuorum { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    private protected override bool WorksFromAnywhere => true;

    private protected override void Process(ClusterObject? input)
    {
        if (ForceQuorum && PreventQuorum) throw Errors.Argument("Specify either -ForceQuorum or -PreventQuorum.");
        foreach (var name in NodeNames(input, Name))
        {
            Attempt($"starting the cluster service on the node '{name}'", () =>
            {
                SecondHop.CheckNode(CommandName, name);
                var cluster = input?.Home.Label ?? Cluster ?? (Computer.IsNode(name) ? name : null);
                if (TryConnect(cluster) is not { } connection) StartWithoutQuorum(cluster, Computer.WithoutDomain(name));
                else foreach (var node in Targets(connection, null, Kinds.Node, name)) Process(connection, node);
            });
        }
    }

    /// <summary>Starts a node of a running cluster, and waits until the node has joined.</summary>
    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var node = (ClusterNode)input!;
        var busy = Unsettled(connection);
        if (node.State == ClusterNodeState.Down)
        {
            TestInterface.RequestAsAccount(connection.Cluster.Name, "node up", ("node", node.Name), ("clearQuarantine", ClearQuarantine.IsPresent));
        }

        WaitUntil(Wait, () => One(connection, Kinds.Node, node.Name).State != ClusterNodeState.Joining);
        WaitForGroups(connection, Kinds.Group.All(connection).Where(group => !busy.Contains(group.Key)), Wait);
        WriteObject(One(connection, Kinds.Node, node.Name));
    }

    private void StartWithoutQuorum(string? cluster, string name)
    {
        WarnOfNoEffect("a simulated node forms the cluster as soon as it has a majority", nameof(PreventQuorum));
        try
        {
            TestInterface.RequestAsAccount(cluster, "node up", ("node", name), ("force", ForceQuorum.IsPresent), ("clearQuarantine", ClearQuarantine.IsPresent));
        }
        catch (ClusterCmdletException failure) when (failure.Code == Win32.NodeAlreadyUp)
        {
            // Not an error: the node is already started, and is waiting for quorum.
        }
        catch (ClusterCmdletException failure) when (failure.Code != 0)
        {
            throw new Win32Failure(failure.Code, failure.Message);
        }

        if (TryConnect(cluster) is { } connection)
        {
            if (IgnorePersistentState) StopRoles(connection);
            WaitForGroups(connection, Kinds.Group.All(connection), Wait);
            WriteObject(One(connection, Kinds.Node, name));
            return;
        }

        var stored = TestInterface.Request(cluster, "cluster show");
        if (Computer.IsMeantBy(name)) name = Computer.Name;
        var node = stored.Element("nodes")!.Elements().FirstOrDefault(item => name.Equals(item.Member("name"), StringComparison.OrdinalIgnoreCase));
        WriteWarning($"The node '{name}' waits for the quorum. Start more nodes, or use -ForceQuorum.");
        WriteObject(new ClusterNode(new Cluster(stored.Member("name")!), node?.Member("name") ?? name, node?.Member("id") ?? string.Empty));
    }
}
