using System;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

[Cmdlet(VerbsCommon.Get, "ClusterQuorum")]
[OutputType(typeof(ClusterQuorumSettings))]
public sealed class GetClusterQuorumCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public override string? Cluster { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input) => WriteObject(new ClusterQuorumSettings(connection));
}

[Cmdlet(VerbsCommon.Set, "ClusterQuorum")]
[OutputType(typeof(ClusterQuorumSettings))]
public sealed class SetClusterQuorumCommand : ClusterObjectCommand
{
    /// <summary>The kinds of quorum witness. Must match WitnessRequest::Kind in management/tasks/witness.hpp.</summary>
    private enum Witness { None, Resource, FileShare, Cloud }

    [Parameter]
    public string? DiskOnly { get; set; }

    [Parameter]
    [Alias("NodeMajority")]
    public SwitchParameter NoWitness { get; set; }

    [Parameter]
    [Alias("NodeAndDiskMajority")]
    public string? DiskWitness { get; set; }

    [Parameter]
    [Alias("NodeAndFileShareMajority")]
    public string? FileShareWitness { get; set; }

    [Parameter]
    public SwitchParameter CloudWitness { get; set; }

    [Parameter]
    public string? AccountName { get; set; }

    [Parameter]
    public string? Endpoint { get; set; }

    /// <summary>
    /// The storage key of a cloud witness. It is accepted but not stored, because a real cluster does not reveal it either.
    /// </summary>
    [Parameter]
    public string? AccessKey { get; set; }

    [Parameter]
    public string? SASToken { get; set; }

    [Parameter]
    public string? ContainerName { get; set; }

    [Parameter]
    public PSCredential? Credential { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input) => Attempt("changing the quorum configuration", () =>
    {
        var chosen = new bool[] { DiskOnly != null, NoWitness, DiskWitness != null, FileShareWitness != null, CloudWitness };
        if (chosen.Count(said => said) != 1)
        {
            throw Errors.Argument("Choose one of -NoWitness, -DiskWitness, -FileShareWitness, -CloudWitness and -DiskOnly.");
        }

        if (CloudWitness && string.IsNullOrEmpty(AccountName)) throw Errors.Argument("A cloud witness needs -AccountName.");
        if (!CloudWitness) WarnOfNoEffect("it needs -CloudWitness", nameof(AccountName), nameof(Endpoint), nameof(ContainerName));
        var (kind, target) = NoWitness ? (Witness.None, null)
            : FileShareWitness != null ? (Witness.FileShare, FileShareWitness)
            : CloudWitness ? (Witness.Cloud, AccountName)
            : (Witness.Resource, One(connection, Kinds.Resource, DiskWitness ?? DiskOnly).Key);
        ClusterGroup Core() => Kinds.Group.All(connection).First(group => group.GroupType == GroupType.Cluster);
        // Remember the core group's owner for the error message, because a witness that fails to start makes the group move.
        var firstOwner = CloudWitness ? Core().OwnerNode.Name : null;
        try
        {
            Perform(connection, "witness set", ("kind", (int)kind), ("target", target), ("endpoint", CloudWitness ? Endpoint : null), ("only", DiskOnly != null),
                ("container", ContainerName));
        }
        catch (Win32Failure failure) when (failure.Kind != TaskError.Call)
        {
            throw Explain(failure, Core(), firstOwner);
        }

        WriteObject(new ClusterQuorumSettings(connection));
    });

    private ClusterCmdletException Explain(Win32Failure failure, ClusterGroup core, string? firstOwner)
    {
        if (failure.Kind == TaskError.WitnessNotCreated) return Errors.Of(failure, $"creating resource '{failure.Subject}' for the clustered role '{core.Label}'");
        var message = CloudWitness
            ? $"An error occurred while validating access to Azure from cluster node '{firstOwner}'."
            : $"There was an error configuring the file share witness '{FileShareWitness}'.";
        return new ClusterCmdletException(null, ErrorCategory.NotSpecified, message, failure.Code, failure.Explanation)
        {
            Step = CloudWitness ? null : $"Unable to save property changes for '{failure.Subject}'.",
        };
    }
}
