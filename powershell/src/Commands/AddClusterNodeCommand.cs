using System;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Implements Add-ClusterNode. Like Microsoft's cmdlet, it has no output.</summary>
[Cmdlet(VerbsCommon.Add, "ClusterNode")]
public sealed class AddClusterNodeCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public StringCollection? Name { get; set; }

    [Parameter]
    public NodeType Type { get; set; }

    [Parameter]
    public SwitchParameter NoStorage { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        if (Type != NodeType.Node) throw Errors.NotSupported("Add-ClusterNode -Type StorageNode");
        var hasAdded = false;
        var names = Name?.Cast<string>().ToArray() ?? [Computer.Node];
        SecondHop.CheckComputers(CommandName, names);
        foreach (var name in names)
        {
            using var bar = new SetupBar(this, $"Adding the node {name}");
            try
            {
                // Skip the wait that AddClusterNode requires after a cluster's creation: Microsoft documents no such wait for the cmdlet.
                TestInterface.Directly(() => new ClusterTask(connection, this, bar).Run("node add", ("name", name)));
                hasAdded = true;
            }
            catch (Win32Failure failure) when (failure.Kind == TaskError.RejectedNode)
            {
                Fail(Errors.NodeNotAdded(name, failure.Code, failure.Explanation));
            }
        }

        if (hasAdded && !NoStorage) Perform(connection, "disk add all");
    }
}
