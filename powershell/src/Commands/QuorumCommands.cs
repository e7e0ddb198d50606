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
    internal const uint WithWitness = 0x400;
    private const uint NodesOnly = 0;
    private const uint WitnessOnly = 0x400000;

    private const string FileShareType = "File Share Witness";
    private const string CloudType = "Cloud Witness";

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

    /// <summary>Taken and not kept: nobody can read it back from a real cluster either.</summary>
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

        if (NoWitness) Replace(connection, null, NodesOnly);
        else if (FileShareWitness != null) ReplaceByNew(connection, CreateShareWitness(connection, FileShareWitness));
        else if (CloudWitness) ReplaceByNew(connection, CreateCloudWitness(connection));
        else Replace(connection, One(connection, Kinds.Resource, DiskWitness ?? DiskOnly), DiskOnly is null ? WithWitness : WitnessOnly);
        WriteObject(new ClusterQuorumSettings(connection));
    });

    /// <summary>The type knows what can be a witness: a share that is not on one of the nodes.</summary>
    private ClusterResource CreateShareWitness(Connection connection, string path)
    {
        using var type = new ResourceTypeReference(connection.Handle, FileShareType);
        Win32.Check(type.Tell(Control.ValidatePath, PropertyList.Write(new[] { ("SharePath", ClusterParameterType.String, (object?)path) })));
        return CreateWitness(connection, FileShareType, ("SharePath", path));
    }

    private ClusterResource CreateCloudWitness(Connection connection)
    {
        if (string.IsNullOrEmpty(AccountName)) throw Errors.Argument("A cloud witness needs -AccountName.");
        const uint LevelOf2016 = 9;
        if (connection.Cluster.ClusterFunctionalLevel < LevelOf2016)
        {
            StrictMode.Refuse("early-cloud-witness", Win32.ResourceTypeNotFound, CommandName, "A cloud witness needs Windows Server 2016.", "Use a file share or disk witness." + StrictMode.CodeIsOurs);
        }

        return CreateWitness(connection, CloudType, ("AccountName", AccountName!), ("EndpointInfo", Endpoint ?? "core.windows.net"));
    }

    /// <summary>Nothing is left of a witness that the cluster refuses.</summary>
    private void ReplaceByNew(Connection connection, ClusterResource witness)
    {
        try
        {
            Replace(connection, witness, WithWitness);
        }
        catch (Win32Failure) when (new ClusterQuorumSettings(connection).QuorumResource?.Key != witness.Key)
        {
            Retire(connection, witness);
            throw;
        }
    }

    /// <summary>Makes the witness the only one. The one before goes when the new one works, so that a failure changes nothing.</summary>
    private void Replace(Connection connection, ClusterResource? witness, uint kind)
    {
        var before = new ClusterQuorumSettings(connection).QuorumResource;
        if (witness != null)
        {
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, witness.Key));
            Win32.Check(ClusApi.SetClusterQuorumResource(handle, null, kind));
            WaitFor(connection, handle, Goal.Online, NoLimit);
        }
        else if (before != null)
        {
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, before.Key));
            Win32.Check(ClusApi.SetClusterQuorumResource(handle, null, NodesOnly));
        }

        if (before != null && before.Key != witness?.Key) Retire(connection, before);
        if (witness != null && IsMadeForQuorum(witness)) Rename(connection, witness);
    }

    /// <summary>A share or a cloud is nothing without its vote; a disk is available again.</summary>
    private void Retire(Connection connection, ClusterResource witness)
    {
        if (IsMadeForQuorum(witness))
        {
            using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, witness.Key));
            DeleteResource(connection, handle);
            return;
        }

        var storage = Kinds.Group.All(connection).FirstOrDefault(group => group.GroupType == GroupType.AvailableStorage);
        if (storage != null) ChangeGroup(connection, witness.Key, storage.Key);
    }

    /// <summary>A witness that is online in the core group; nothing is left of it when that fails.</summary>
    private ClusterResource CreateWitness(Connection connection, string type, params (string Name, string Value)[] parameters)
    {
        var core = Kinds.Group.All(connection).First(group => group.GroupType == GroupType.Cluster);
        var witness = CreateResource(connection, core, type);
        using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, witness.Key));
        try
        {
            PrivateProperties.Write(handle, parameters.Select(parameter => (parameter.Name, ClusterParameterType.String, (object?)parameter.Value)).ToList());
            BringOnline(connection, handle);
            if (ClusterResource.ReadState(handle, out _, out _) != ClusterResourceState.Online)
            {
                throw new Win32Failure(Win32.ResourceFailed, Outcome.Of(handle, Goal.Online).Cause);
            }
        }
        catch (Exception failure) when (failure is Win32Failure || failure is ClusterCmdletException)
        {
            // Windows reports the witness's own error. Released scripts expect ERROR_RESOURCE_FAILED.
            var own = failure is Win32Failure { Code: Win32.ResourceFailed } && StrictMode.Selects("witness-error")
                ? (uint)new ClusterResource(connection, handle).LastOperationStatusCode
                : 0;
            DeleteResource(connection, handle);
            if (failure is not Win32Failure refusal) throw;
            var message = type == CloudType
                ? $"An error occurred while validating access to Azure from cluster node '{core.OwnerNode.Name}'."
                : $"There was an error configuring the file share witness '{FileShareWitness}'.";
            throw new ClusterCmdletException(null, ErrorCategory.NotSpecified, message, own != 0 ? own : refusal.Code, refusal.Explanation)
            {
                Step = type == CloudType ? null : $"Unable to save property changes for '{witness.Label}'.",
            };
        }

        return witness;
    }

    /// <summary>The current cloud witness can be replaced, which is how its key is changed.</summary>
    private ClusterResource CreateResource(Connection connection, ClusterGroup core, string type)
    {
        var name = Parts.FreeName(connection, type);
        try
        {
            var current = new ClusterQuorumSettings(connection).QuorumResource?.Key;
            if (type == CloudType && core.Resources(connection).FirstOrDefault(each => each.ResourceType.Equals(type) && each.Key != current) is { } leftover)
            {
                StrictMode.Refuse("singleton", Win32.SingletonResource, CommandName, $"The cloud witness '{leftover.Name}' is left over.", "Remove that resource first." + StrictMode.CodeIsOurs);
            }

            return AddClusterResourceCommand.Create(connection, core.Key, name, type);
        }
        catch (Win32Failure failure)
        {
            throw Errors.Of(failure, $"creating resource '{name}' for the clustered role '{core.Label}'");
        }
    }

    private static bool IsMadeForQuorum(ClusterResource witness) =>
        witness.ResourceType.Equals(FileShareType) || witness.ResourceType.Equals(CloudType);

    // The witness before may still have the name; the new one takes it afterwards.
    private static void Rename(Connection connection, ClusterResource witness)
    {
        var name = Parts.FreeName(connection, witness.ResourceType.Name, witness.Name);
        using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, witness.Key));
        if (name != witness.Name) Win32.Check(ClusApi.SetClusterResourceName(handle, name));
    }
}
