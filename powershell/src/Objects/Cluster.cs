using System;
using System.Collections.Specialized;
using System.Diagnostics;
using System.Linq;

namespace Microsoft.FailoverClusters.PowerShell;

public sealed class Cluster : ClusterObject
{
    internal Cluster(string name) : base(null, name)
    {
    }

    public uint AddEvictDelay { get => Number(); set => Set(value); }

    /// <summary>Updates the cached name after the cluster has been renamed.</summary>
    internal void Relabel(string name) => Label = name;

    /// <summary>
    /// The name with which to reopen this cluster. If CLUSAPI_DOMAIN is set, it includes the cluster's domain, because the caller may be in
    /// another domain.
    /// </summary>
    internal string Address => string.IsNullOrEmpty(Environment.GetEnvironmentVariable("CLUSAPI_DOMAIN"))
        ? Label
        : Label + TestInterface.Request(null, "cluster list").Elements()
            .Where(item => item.Member("name") == Label && item.Member("domain") != null).Select(item => "." + item.Member("domain")).FirstOrDefault();

    public AdminAccessPoint AdministrativeAccessPoint => (AdminAccessPoint)Number("AdminAccessPoint");

    public uint AutoAssignNodeSite { get => Number(); set => Set(value); }

    public uint AutoBalancerMode { get => Number(); set => Set(value); }

    public uint AutoBalancerLevel { get => Number(); set => Set(value); }

    public uint BackupInProgress { get => Number(); set => Set(value); }

    public uint BlockCacheSize { get => Number(); set => Set(value); }

    public ClusterCloudType DetectedCloudPlatform => (ClusterCloudType)unchecked((int)Number());

    public uint DetectManagedEvents { get => Number(); set => Set(value); }

    public uint DetectManagedEventsThreshold { get => Number(); set => Set(value); }

    public uint ClusSvcHangTimeout { get => Number(); set => Set(value); }

    public uint ClusSvcRegroupStageTimeout { get => Number(); set => Set(value); }

    public uint ClusSvcRegroupTickInMilliseconds { get => Number(); set => Set(value); }

    public uint ClusterEnforcedAntiAffinity { get => Number(); set => Set(value); }

    public uint ClusterFunctionalLevel => Number();

    public uint ClusterUpgradeVersion => Number();

    public uint ClusterGroupWaitDelay { get => Number(); set => Set(value); }

    public uint ClusterLogLevel { get => Number(); set => Set(value); }

    public uint ClusterLogSize { get => Number(); set => Set(value); }

    public uint CrossSiteDelay { get => Number(); set => Set(value); }

    public uint CrossSiteThreshold { get => Number(); set => Set(value); }

    public uint CrossSubnetDelay { get => Number(); set => Set(value); }

    public uint CrossSubnetThreshold { get => Number(); set => Set(value); }

    public uint CsvBalancer { get => Number(); set => Set(value); }

    public uint CsvTimeToWait { get => Number(); set => Set(value); }

    public uint DatabaseReadWriteMode { get => Number(); set => Set(value); }

    public uint DefaultNetworkRole { get => Number(); set => Set(value); }

    public string Description { get => Text(); set => Set(value); }

    /// <summary>The cluster's DNS domain, or an empty string in a workgroup.</summary>
    public string Domain => Use((_, cluster) =>
    {
        var name = cluster.AskText(Control.GetFullName);
        var dot = name.IndexOf('.');
        return dot < 0 ? string.Empty : name.Substring(dot + 1);
    });

    public uint DrainOnShutdown { get => Number(); set => Set(value); }

    public ulong DumpPolicy { get => LargeNumber(); set => Set(value); }

    public uint DynamicQuorum { get => Number("DynamicQuorumEnabled"); set => Set(value, "DynamicQuorumEnabled"); }

    public ClusterSharedVolumesSetting EnableSharedVolumes => ClusterSharedVolumesSetting.Enabled;

    public uint FixQuorum => Number();

    public uint GroupDependencyTimeout { get => Number(); set => Set(value); }

    public uint HangRecoveryAction { get => Number(); set => Set(value); }

    /// <summary>The cluster's GUID. It is read from the cluster registry, because no cluster property exposes it.</summary>
    public string Id => Use((connection, _) =>
    {
        using var root = RegistryKey.Root(connection.Handle);
        return root.Text("ClusterInstanceID");
    });

    public uint IgnorePersistentStateOnStartup { get => Number(); set => Set(value); }

    public uint LogResourceControls { get => Number(); set => Set(value); }

    public uint LowerQuorumPriorityNodeId { get => Number(); set => Set(value); }

    public uint MaximumParallelMigrations { get => Number(); set => Set(value); }

    public uint MessageBufferLength { get => Number(); set => Set(value); }

    public uint MinimumNeverPreemptPriority { get => Number(); set => Set(value); }

    public uint MinimumPreemptorPriority { get => Number(); set => Set(value); }

    public string Name
    {
        get => Label;
        set => Change($"The cluster '{Label}' cannot be renamed to '{value}'.", (connection, _) => ClusApi.SetClusterName(connection.Handle, value));
    }

    public uint NetftIPSecEnabled { get => Number(); set => Set(value); }

    public uint PlacementOptions { get => Number(); set => Set(value); }

    public uint PlumbAllCrossSubnetRoutes { get => Number(); set => Set(value); }

    public string PreferredSite { get => Text(); set => Set(value); }

    public uint PreventQuorum => Number();

    public uint QuarantineDuration { get => Number(); set => Set(value); }

    public uint QuarantineThreshold { get => Number(); set => Set(value); }

    public uint QuorumArbitrationTimeMax { get => Number(); set => Set(value); }

    public DateTime RecentEventsResetTime { get => Get<DateTime>(nameof(RecentEventsResetTime)); set => Set(value); }

    public uint RequestReplyTimeout { get => Number(); set => Set(value); }

    public uint ResiliencyDefaultPeriod { get => Number(); set => Set(value); }

    public ClusterResiliencyLevel? ResiliencyLevel
    {
        get => Number() is uint level && level != 0 ? (ClusterResiliencyLevel)level : null;
        set => Set(value is null ? null : (uint)value);
    }

    public uint RouteHistoryLength { get => Number(); set => Set(value); }

    public uint S2DBusTypes { get => Number(); set => Set(value); }

    public S2DCacheBehavior S2DCacheBehavior { get => (S2DCacheBehavior)LargeNumber(); set => Set((ulong)value); }

    public S2DCacheState S2DCacheDesiredState { get => (S2DCacheState)Number(); set => Set((uint)value); }

    public ulong S2DCacheMetadataReserveBytes { get => LargeNumber(); set => Set(value); }

    public uint S2DCachePageSizeKBytes { get => Number(); set => Set(value); }

    public uint S2DEnabled => Number();

    public uint S2DIOLatencyThreshold { get => Number(); set => Set(value); }

    public uint S2DOptimizations { get => Number(); set => Set(value); }

    public uint WprSessionCount { get => Number(); set => Set(value); }

    public uint WprSessionCoolOffTime { get => Number(); set => Set(value); }

    public uint RolloutAudience { get => Number(); set => Set(value); }

    public uint DpcWatchdogProfileSingleDpcThreshold { get => Number(); set => Set(value); }

    public uint DpcWatchdogProfileCumulativeDpcThreshold { get => Number(); set => Set(value); }

    public StringCollection GlobalWprSessionConfig { get => Texts(); set => Set(value); }

    public uint SameSubnetDelay { get => Number(); set => Set(value); }

    public uint SameSubnetThreshold { get => Number(); set => Set(value); }

    public uint SecurityLevel { get => Number(); set => Set(value); }

    public uint SecurityLevelForStorage { get => Number(); set => Set(value); }

    public uint SetSMBBandwidthLimit { get => Number(); set => Set(value); }

    public uint SMBBandwidthLimitFactor { get => Number(); set => Set(value); }

    public StringCollection SharedVolumeCompatibleFilters { get => Texts(); set => Set(value); }

    public StringCollection SharedVolumeIncompatibleFilters { get => Texts(); set => Set(value); }

    public byte[] SharedVolumeSecurityDescriptor { get => Data(); set => Set(value); }

    public string SharedVolumesRoot => Text();

    public uint SharedVolumeVssWriterOperationTimeout { get => Number(); set => Set(value); }

    public uint ShutdownTimeoutInMinutes { get => Number(); set => Set(value); }

    public uint UseClientAccessNetworksForSharedVolumes { get => Number(); set => Set(value); }

    public uint WitnessDatabaseWriteTimeout { get => Number(); set => Set(value); }

    public uint WitnessDynamicWeight => Number();

    public uint WitnessRestartInterval { get => Number(); set => Set(value); }

    public StringCollection EnabledEventLogs { get => Texts(); set => Set(value); }

    public uint UseRdmaForStorage { get => Number(); set => Set(value); }

    public uint RdmaConnectionsPerInterfaceForStorage { get => Number(); set => Set(value); }

    public uint AcceleratedNetworkingNodeReserve { get => Number(); set => Set(value); }

    public uint AcceleratedNetworkingEnabled { get => Number(); set => Set(value); }

    /// <summary>
    /// The time since a property read last made the simulation complete this cluster's overdue operations. Freshness uses it as a rate
    /// limit.
    /// </summary>
    internal Stopwatch SinceAdvance { get; set; } = Stopwatch.StartNew();

    internal override IControlled Open(Connection connection) => new Borrowed(connection.Handle);

    /// <summary>Wraps a connection's cluster handle without owning it, so Dispose leaves the handle open.</summary>
    private sealed class Borrowed : IControlled
    {
        private readonly ClusterHandle handle;

        internal Borrowed(ClusterHandle handle) => this.handle = handle;

        public ControlObject Object => ControlObject.Cluster;

        public uint Send(uint code, byte[]? input, byte[]? output, out uint returned) => handle.Send(code, input, output, out returned);

        public void Dispose()
        {
        }
    }
}
