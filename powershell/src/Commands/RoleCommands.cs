using System;
using System.Collections.Specialized;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>
/// Base class of the cmdlets that create a role with its resources, and bring it online. A failed creation is rolled back.
/// </summary>
public abstract class RoleCommand : ClusterObjectCommand
{
    [Parameter(Position = 0)]
    public string? Name { get; set; }

    [Parameter]
    public int Wait { get; set; } = NoLimit;

    private protected abstract GroupType Type { get; }

    /// <summary>The text that is appended to the cluster's name to form the role's default name.</summary>
    private protected abstract string Suffix { get; }

    private protected override void Process(Connection connection, ClusterObject? input)
    {
        var name = Name ?? connection.Cluster.Name + Suffix;
        // A role's name needs a computer account, unless the cluster uses only DNS.
        if (SecondHop.IsBlocked && connection.Cluster.AdministrativeAccessPoint != AdminAccessPoint.Dns) SecondHop.CheckDirectory(CommandName);
        SecondHop.AdviseOfNote(CommandName);
        Attempt($"creating the clustered role '{name}'", () =>
        {
            var role = Perform(connection, "role add", [("name", name), ("kind", (int)Type), ("wait", Wait == NoLimit ? null : Math.Max(Wait, 0)), .. Arguments(connection)]);
            WriteObject(One(connection, Kinds.Group, role.Value));
        });
    }

    private protected virtual (string, object?)[] Arguments(Connection connection) => [];
}

/// <summary>Base class of the Add-Cluster*Role cmdlets that take IP addresses and disks for the new role.</summary>
public abstract class AddRoleCommand : RoleCommand
{
    [Parameter]
    public virtual StringCollection? Storage { get; set; }

    [Parameter]
    public StringCollection? StaticAddress { get; set; }

    [Parameter]
    public StringCollection? IgnoreNetwork { get; set; }

    /// <summary>The additional creation arguments that are specific to this type of role, such as the service name.</summary>
    private protected virtual (string, object?)[] Details => [];

    private protected override (string, object?)[] Arguments(Connection connection) =>
    [
        ("disks", Storage?.Cast<string>().Select(disk => One(connection, Kinds.Resource, disk).Key).ToList()),
        ("addresses", StaticAddress), ("ignored", IgnoreNetwork), .. Details,
    ];
}

[Cmdlet(VerbsCommon.Add, "ClusterServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterServerRoleCommand : AddRoleCommand
{
    [Parameter]
    public string? DnsName { get; set; }

    [Parameter]
    public string? NetworkNameName { get; set; }

    private protected override GroupType Type => GroupType.Unknown;

    private protected override string Suffix => "SvrRole";

    private protected override (string, object?)[] Details => [("networkName", DnsName ?? NetworkNameName)];
}

[Cmdlet(VerbsCommon.Add, "ClusterFileServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterFileServerRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public override StringCollection? Storage { get; set; }

    private protected override GroupType Type => GroupType.FileServer;

    private protected override string Suffix => "FS";
}

[Cmdlet(VerbsCommon.Add, "ClusterGenericServiceRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterGenericServiceRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public string? ServiceName { get; set; }

    [Parameter]
    public StringCollection? CheckpointKey { get; set; }

    private protected override GroupType Type => GroupType.GenericService;

    private protected override string Suffix => "GenSvc";

    private protected override (string, object?)[] Details => [("program", ServiceName), ("checkpoints", CheckpointKey)];
}

[Cmdlet(VerbsCommon.Add, "ClusterGenericApplicationRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterGenericApplicationRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public string? CommandLine { get; set; }

    [Parameter]
    public string? Parameters { get; set; }

    [Parameter]
    public StringCollection? CheckpointKey { get; set; }

    private protected override GroupType Type => GroupType.GenericApplication;

    private protected override string Suffix => "GenApp";

    private protected override (string, object?)[] Details => [("program", CommandLine), ("arguments", Parameters), ("checkpoints", CheckpointKey)];
}

[Cmdlet(VerbsCommon.Add, "ClusterGenericScriptRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterGenericScriptRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public string? ScriptFilePath { get; set; }

    private protected override GroupType Type => GroupType.GenericScript;

    private protected override string Suffix => "GenScript";

    private protected override (string, object?)[] Details => [("program", ScriptFilePath)];
}

[Cmdlet(VerbsCommon.Add, "ClusteriSCSITargetServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusteriSCSITargetServerRoleCommand : AddRoleCommand
{
    [Parameter(Mandatory = true)]
    public override StringCollection? Storage { get; set; }

    private protected override GroupType Type => GroupType.IScsiTarget;

    private protected override string Suffix => "iSCSI";
}

/// <summary>
/// Implements Add-ClusterScaleOutFileServerRole. It takes no addresses or disks, because the role uses the nodes' addresses and Cluster
/// Shared Volumes.
/// </summary>
[Cmdlet(VerbsCommon.Add, "ClusterScaleOutFileServerRole")]
[OutputType(typeof(ClusterGroup))]
public sealed class AddClusterScaleOutFileServerRoleCommand : RoleCommand
{
    [Parameter]
    [Alias("Infra")]
    public SwitchParameter Infrastructure { get; set; }

    private protected override GroupType Type => Infrastructure ? GroupType.InfrastructureFileServer : GroupType.ScaleoutFileServer;

    private protected override string Suffix => "SOFS";
}
