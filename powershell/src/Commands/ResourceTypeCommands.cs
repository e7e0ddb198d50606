using System.Collections.Specialized;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Add, "ClusterResourceType")]
[OutputType(typeof(ClusterResourceType))]
public sealed class AddClusterResourceTypeCommand : ClusterObjectCommand
{
    [Parameter(Position = 0, Mandatory = true)]
    public string? Name { get; set; }

    /// <summary>The path of the resource DLL on the nodes. The cmdlet does not check that the file exists.</summary>
    [Parameter(Position = 1, Mandatory = true)]
    public string? Dll { get; set; }

    [Parameter(Position = 2)]
    public string? DisplayName { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input) => Attempt($"creating the resource type '{Name}'", () =>
    {
        SecondHop.AdviseOfNote(CommandName);
        const uint looksAliveMilliseconds = 5000, isAliveMilliseconds = 60000;
        Win32.Check(ClusApi.CreateClusterResourceType(connection.Handle, Name!, DisplayName ?? Name!, Dll!, looksAliveMilliseconds, isAliveMilliseconds));
        WriteObject(One(connection, Kinds.ResourceType, Name));
    });
}

[Cmdlet(VerbsCommon.Remove, "ClusterResourceType", SupportsShouldProcess = true)]
public sealed class RemoveClusterResourceTypeCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public StringCollection? Name { get; set; }

    [Parameter]
    public string? Reason { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        foreach (var type in Targets(connection, input, Kinds.ResourceType, Name))
        {
            if (!ShouldProcess(type.Name)) continue;
            Attempt($"removing the resource type '{type.Name}'", () =>
            {
                var status = ClusApi.DeleteClusterResourceTypeEx(connection.Handle, type.Name, Reason);
                if (status == Win32.NotEmpty) throw new Win32Failure(status, "The type has resources. Remove them first.");
                Win32.Check(status);
            });
        }
    }
}
