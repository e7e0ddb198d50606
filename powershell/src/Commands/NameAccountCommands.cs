using System;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>Gives a cluster without an access point a name. No directory is asked.</summary>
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

    private protected override void Process(Connection connection, ClusterObject? input) => Attempt($"creating the name account '{Name}'", () =>
    {
        using var memory = new NativeMemory();
        using var bar = new SetupBar(this, $"Creating the name account {Name}");
        var config = new NameAccountConfig
        {
            Version = CreateClusterConfig.Rs3,
            ClusterName = memory.Text(Name!),
            ManagementPointType = (int)AdminAccessPoint.ActiveDirectoryAndDns,
            ManagementPointResourceType = (int)ManagementPointNetworkType,
        };
        Win32.Check(ClusApi.CreateClusterNameAccount(connection.Handle, ref config, bar.Callback, IntPtr.Zero));
    });
}

[Cmdlet(VerbsCommon.Remove, "ClusterNameAccount")]
public sealed class RemoveClusterNameAccountCommand : ClusterObjectCommand
{
    [Parameter]
    public SwitchParameter DeleteComputerObjects { get; set; }

    private protected override void Process(Connection connection, ClusterObject? input) => Attempt(
        "removing the name account", () => Win32.Check(ClusApi.RemoveClusterNameAccount(connection.Handle, DeleteComputerObjects ? 1 : 0)));
}
