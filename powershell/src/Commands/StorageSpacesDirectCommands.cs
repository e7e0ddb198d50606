using System;
using System.IO;
using System.Linq;
using System.Management.Automation;

namespace Microsoft.FailoverClusters.PowerShell;

public abstract class StorageSpacesDirectCommand : CimClusterCommand
{
    private protected const string Noun = "ClusterStorageSpacesDirect";
    private protected const string Usual = "DefaultParameterSet";

    private protected override void WarnOfIgnoredParameters()
    {
        base.WarnOfIgnoredParameters();
        WarnOfNoEffect("simulated drives have neither models nor encryption", "CacheDeviceModel", "SedProtectionState", "UseSedExclusively");
        WarnOfNoEffect("the settings apply to the whole cluster", "Nodes");
    }

    /// <summary>
    /// Returns the node name to show in a result: the given node, or else the local node, or else any node that is not down.
    /// </summary>
    private protected static string Answering(Connection connection, string? node) => node != null
        ? One(connection, Kinds.Node, node).Name
        : (Kinds.Node.Find(connection, Computer.Node) ?? Kinds.Node.All(connection).First(item => item.State != ClusterNodeState.Down)).Name;

    /// <summary>Returns the name and numeric value of each listed parameter that the caller has specified.</summary>
    private protected (string, object?)[] Numbers(params string[] names) =>
        names.Where(IsGiven).Select(name => (name, (object?)LanguagePrimitives.ConvertTo<ulong>(MyInvocation.BoundParameters[name]))).ToArray();
}

[Cmdlet(VerbsCommon.Get, Noun)]
[OutputType(typeof(ClusterStorageSpacesDirect))]
[Alias("Get-ClusterS2D")]
public sealed class GetClusterStorageSpacesDirectCommand : StorageSpacesDirectCommand
{
    [Parameter(ParameterSetName = Usual)]
    public string? Node { get; set; }

    private protected override void Process(Connection connection) =>
        WriteObject(new ClusterStorageSpacesDirect(connection.Cluster, Answering(connection, Node)));
}

[Cmdlet(VerbsLifecycle.Enable, Noun, DefaultParameterSetName = "Auto", SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.High)]
[OutputType(typeof(ClusterStorageSpacesDirectEnable))]
[Alias("Enable-ClusterS2D")]
public sealed class EnableClusterStorageSpacesDirectCommand : StorageSpacesDirectCommand
{
    [Parameter]
    public string? PoolFriendlyName { get; set; }

    [Parameter]
    public bool Autoconfig { get; set; } = true;

    [Parameter]
    public CacheStateType CacheState { get; set; }

    [Parameter]
    public ulong CacheMetadataReserveBytes { get; set; }

    [Parameter]
    [ValidateSet("8", "16", "32", "64")]
    public uint CachePageSizeKBytes { get; set; }

    [Parameter]
    public SwitchParameter SkipEligibilityChecks { get; set; }

    [Parameter]
    public bool CollectPerformanceHistory { get; set; } = true;

    [Parameter]
    public S2DBusType[]? BusTypesToUse { get; set; }

    [Parameter]
    public SedProtectionStateType SedProtectionState { get; set; }

    [Parameter]
    public bool UseSedExclusively { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = "WithXML")]
    public string? XML { get; set; }

    [Parameter(Mandatory = true, ParameterSetName = "WithCacheDeviceModel")]
    public string[]? CacheDeviceModel { get; set; }

    private protected override void Process(Connection connection) => Attempt("enabling Storage Spaces Direct", () =>
    {
        if (!ShouldProcess(connection.Cluster.Name)) return;
        var groups = ClusterTask.Texts(Perform(connection, "s2d enable", [
            ("xml", XML), ("pool", Autoconfig), ("poolName", PoolFriendlyName), ("history", CollectPerformanceHistory),
            (nameof(BusTypesToUse), BusTypesToUse?.Select(bus => (int)bus)),
            .. Numbers(nameof(CacheState), nameof(CacheMetadataReserveBytes), nameof(CachePageSizeKBytes))])).Select(id => One(connection, Kinds.Group, id));
        var rows = groups.SelectMany(group => group.Resources(connection)).Select(item => new[] { item.Name, item.OwnerGroup.Name, item.State.ToString() });
        var report = new Report($"Storage Spaces Direct on {connection.Cluster.Name}")
            .Table(new[] { "Resource", "Role", "State" }, rows)
            .Save(Path.Combine(DefaultFolders.Reports, $"EnableClusterS2D {Guid.NewGuid()}.htm"));
        WriteObject(new ClusterStorageSpacesDirectEnable(Answering(connection, null), report.FullName));
    });
}

/// <summary>
/// Disables Storage Spaces Direct, which takes the storage pool offline. The resources are kept, because scripts remove them explicitly.
/// </summary>
[Cmdlet(VerbsLifecycle.Disable, Noun, SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.High)]
[Alias("Disable-ClusterS2D")]
public sealed class DisableClusterStorageSpacesDirectCommand : StorageSpacesDirectCommand
{
    [Parameter(ParameterSetName = Usual)]
    public bool CleanupCache { get; set; }

    private protected override void Process(Connection connection) => Attempt("disabling Storage Spaces Direct", () =>
    {
        if (!ShouldProcess(connection.Cluster.Name)) return;
        Perform(connection, "s2d disable");
    });
}

[Cmdlet(VerbsCommon.Set, Noun)]
[Alias("Set-ClusterS2D")]
public sealed class SetClusterStorageSpacesDirectCommand : StorageSpacesDirectCommand
{
    private const string Only = "SetStorageSpacesDirect0";

    [Parameter(ParameterSetName = Only)]
    public CacheStateType CacheState { get; set; }

    [Parameter(ParameterSetName = Only)]
    public CacheModeType CacheModeHDD { get; set; }

    [Parameter(ParameterSetName = Only)]
    public CacheModeType CacheModeSSD { get; set; }

    [Parameter(ParameterSetName = Only)]
    public string[]? Nodes { get; set; }

    [Parameter(ParameterSetName = Only)]
    public ScmUse ScmUse { get; set; }

    [Parameter(ParameterSetName = Only)]
    public SwitchParameter SkipEligibilityChecks { get; set; }

    [Parameter(ParameterSetName = Only)]
    public SedProtectionStateType SedProtectionState { get; set; }

    [Parameter(ParameterSetName = Only)]
    public bool UseSedExclusively { get; set; }

    private protected override void Process(Connection connection) => Attempt("changing Storage Spaces Direct", () =>
        Perform(connection, "s2d set", Numbers(nameof(CacheState), nameof(CacheModeHDD), nameof(CacheModeSSD), nameof(ScmUse))));
}

/// <summary>
/// Implements Repair-ClusterStorageSpacesDirect, which only brings the storage pool online. There are no simulated drives to repair.
/// </summary>
[Cmdlet(VerbsDiagnostic.Repair, Noun, DefaultParameterSetName = Usual, SupportsShouldProcess = true, ConfirmImpact = ConfirmImpact.High)]
[Alias("Repair-ClusterS2D")]
public sealed class RepairClusterStorageSpacesDirectCommand : StorageSpacesDirectCommand
{
    private const string Skipping = "SkipDiskRecoverySet";

    [Parameter(ParameterSetName = Usual)]
    [Parameter(ParameterSetName = Skipping)]
    public SwitchParameter DisableStorageMaintenanceMode { get; set; }

    [Parameter(ParameterSetName = Usual)]
    [Parameter(ParameterSetName = Skipping)]
    public string? Node { get; set; }

    [Parameter(ParameterSetName = Usual)]
    public SwitchParameter RecoverUnboundDrives { get; set; }

    [Parameter(ParameterSetName = Skipping)]
    public SwitchParameter SkipDiskRecovery { get; set; }

    private protected override void Process(Connection connection) => Attempt("repairing Storage Spaces Direct", () =>
    {
        if (ShouldProcess(Answering(connection, Node))) Perform(connection, "s2d repair");
    });
}
