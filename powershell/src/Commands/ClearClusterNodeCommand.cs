using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Implements Clear-ClusterNode. It also works without any cluster, so it connects only after finding that the computer is a node.
/// </summary>
[Cmdlet(VerbsCommon.Clear, "ClusterNode", SupportsShouldProcess = true)]
public sealed class ClearClusterNodeCommand : ClusterCommand
{
    [Parameter(Position = 0)]
    public StringCollection? Name { get; set; }

    [Parameter]
    public SwitchParameter Force { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    [Parameter]
    public SwitchParameter CleanupDisks { get; set; }

    [Parameter]
    public string? Cluster { get; set; }

    [Parameter(ValueFromPipeline = true)]
    public object? InputObject { get; set; }

    private protected override void Process()
    {
        var piped = Unwrap(InputObject);
        if (Name is null && piped is not (null or ClusterObject)) throw Errors.Argument($"The input object '{piped}' is not a node. Pass node objects, or use -Name.");
        foreach (var name in ClusterObjectCommand.NodeNames(piped as ClusterObject, Name))
        {
            if (!Confirmed(name, $"Are you sure you want to clear the cluster configuration of node {name}?", Force)) continue;
            WarnOfNoEffect("simulated nodes have no drives of their own", nameof(CleanupDisks));
            Attempt($"clearing the node '{name}'", () => ClearNode(name));
        }
    }

    private void ClearNode(string name)
    {
        if (Computer.IsOff(name)) throw new Win32Failure(Win32.ServerUnavailable, $"Computer {name} is switched off.");
        if (!Computer.IsNode(name)) return;
        var computer = Computer.Show(name);
        var isPlainNode = computer.Member("description") is null && (Computer.RunsInCluster(name) || computer.Member("power") == "Off");
        if (computer.Member("simulated") == "true" && (!isPlainNode || StrictMode.Selects("clear-evicts")))
        {
            TestInterface.RequestAsAccount(name, "computer clear", ("name", name));
            return;
        }

        // Evict the node, because scripts for version 0.2.0 rely on that. On Windows, Clear-ClusterNode does not evict.
        var connection = Connect(name);
        var node = Kinds.Node.Find(connection, name) ?? throw Kinds.Node.NotFound(connection, name);
        RemoveClusterNodeCommand.Evict(connection, node, Wait, null);
    }
}
