using System;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Implements New-ClusterNameAccount, which adds a network name to a cluster that has no administrative access point.</summary>
[Cmdlet(VerbsCommon.New, "ClusterNameAccount", DefaultParameterSetName = Piped)]
public sealed class NewClusterNameAccountCommand : ClusterObjectCommand
{
    private const string Piped = "InputObject";
    private const string WithCredentials = "Credentials";

    [Parameter(Mandatory = true)]
    public string? Name { get; set; }

    [Parameter]
    public AdminAccessPointResType ManagementPointNetworkType { get; set; }

    [Parameter]
    public SwitchParameter UpgradeVCOs { get; set; }

    [Parameter(ParameterSetName = WithCredentials)]
    [Parameter(ParameterSetName = Piped)]
    public PSCredential? Credentials { get; set; }

    [Parameter(ParameterSetName = WithCredentials)]
    [Parameter(ParameterSetName = Piped)]
    public string? Domain { get; set; }

    [Parameter(ValueFromPipeline = true, ParameterSetName = Piped)]
    public override object? InputObject { get; set; }

    private protected override void WarnOfIgnoredParameters()
    {
        WarnOfNoEffect("the account is created in the domain of the nodes, without a logon", nameof(Credentials), nameof(Domain));
        WarnOfNoEffect("simulated roles have no accounts", nameof(UpgradeVCOs));
    }

    private protected override void Process(Connection connection, ClusterObject? input) => Attempt($"creating the name account '{Name}'", () =>
    {
        if (!SecondHop.IsCredential(Credentials)) SecondHop.CheckDirectory(CommandName);
        using var memory = new NativeMemory();
        using var bar = new SetupBar(this, $"Creating the name account {Name}");
        var config = new NameAccountConfig
        {
            Version = NameAccountConfig.Rs3,
            ClusterName = memory.Text(Name!),
            ManagementPointType = (int)AdminAccessPoint.ActiveDirectoryAndDns,
            ManagementPointResourceType = (int)ManagementPointNetworkType,
        };
        // Read these properties before CreateClusterNameAccount: reading reopens the cluster by name, and that call may rename the cluster.
        var hasAccount = connection.Cluster.AdministrativeAccessPoint is not (AdminAccessPoint.None or AdminAccessPoint.Dns);
        var oldName = OnlineName(connection);
        var status = ClusApi.CreateClusterNameAccount(connection.Handle, ref config, bar.Callback, IntPtr.Zero);
        if (status == Win32.AlreadyExists && hasAccount)
        {
            // Microsoft documents that the cmdlet does nothing if the cluster already has an account.
            WriteVerbose($"The cluster '{connection.Cluster}' already has a name account.");
            return;
        }

        Win32.Check(status);
        var isRenamed = !connection.Cluster.Label.Equals(bar.Subject, StringComparison.OrdinalIgnoreCase);
        if (isRenamed && oldName != null) RestartName(connection, oldName);
    });

    /// <summary>Returns the cluster's core network name resource if it is online, and otherwise null.</summary>
    internal static ClusterResource? OnlineName(Connection connection) => Kinds.Resource.All(connection).FirstOrDefault(
        each => each is { ResourceType.Name: "Network Name" or "Distributed Network Name", State: ClusterResourceState.Online, IsCoreResource: true });

    /// <summary>Restarts the network name resource, so that a new name takes effect, and brings its dependents back online.</summary>
    private void RestartName(Connection connection, ClusterResource name)
    {
        using var handle = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, name.Key));
        var online = name.OwnerGroup.Resources(connection).Where(each => each.State == ClusterResourceState.Online).ToList();
        TakeOffline(connection, handle);
        foreach (var resource in online)
        {
            using var again = Win32.Check(ClusApi.OpenClusterResource(connection.Handle, resource.Key));
            BringOnline(connection, again);
        }
    }
}

/// <summary>
/// Implements Remove-ClusterNameAccount. As in Microsoft's module, the class name lacks the suffix "Command", because it appears in error
/// IDs.
/// </summary>
[Cmdlet(VerbsCommon.Remove, "ClusterNameAccount")]
public sealed class RemoveClusterNameAccount : ClusterObjectCommand
{
    [Parameter]
    public SwitchParameter DeleteComputerObjects { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input) => Attempt("removing the name account", () =>
    {
        if (DeleteComputerObjects) SecondHop.CheckDirectory(CommandName);
        if (NewClusterNameAccountCommand.OnlineName(connection) is { } name)
        {
            throw new Win32Failure(Win32.ResourceOnline, $"Resource \"{name.Name}\" is online. Take the cluster's name offline first. (Windows' own code is unpublished.)");
        }

        Win32.Check(ClusApi.RemoveClusterNameAccount(connection.Handle, DeleteComputerObjects ? 1 : 0));
    });
}
