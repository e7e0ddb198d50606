namespace Microsoft.FailoverClusters.PowerShell;

/// <summary>The settings of Storage Spaces Direct, which are common properties of the cluster.</summary>
public sealed class ClusterStorageSpacesDirect
{
    // The shifts that extract the two-bit cache mode for HDDs and for SSDs from the S2DCacheBehavior property.
    private const int HddShift = 1;
    private const int SsdShift = 3;
    private const ulong ModeBits = (ulong)CacheModeType.ReadWrite;

    internal ClusterStorageSpacesDirect(Cluster cluster, string node)
    {
        var behavior = cluster.S2DCacheBehavior;
        Name = cluster.Name;
        Node = node;
        State = cluster.S2DEnabled == 0 ? StorageSpacesDirectState.Disabled : StorageSpacesDirectState.Enabled;
        CacheState = (CacheStateType)cluster.S2DCacheDesiredState;
        CacheMetadataReserveBytes = cluster.S2DCacheMetadataReserveBytes;
        CachePageSizeKBytes = cluster.S2DCachePageSizeKBytes;
        CacheModeHDD = (CacheModeType)(((ulong)behavior >> HddShift) & ModeBits);
        CacheModeSSD = (CacheModeType)(((ulong)behavior >> SsdShift) & ModeBits);
        ScmUse = (behavior & S2DCacheBehavior.UseScmForCapacity) != 0 ? ScmUse.Capacity : ScmUse.Cache;
    }

    public ulong CacheMetadataReserveBytes { get; }

    public CacheModeType CacheModeHDD { get; }

    public CacheModeType CacheModeSSD { get; }

    public uint CachePageSizeKBytes { get; }

    public CacheStateType CacheState { get; }

    public string Name { get; }

    public string Node { get; }

    public ScmUse ScmUse { get; }

    public StorageSpacesDirectState State { get; }

    public override string ToString() => Name;
}

/// <summary>The result of Enable-ClusterStorageSpacesDirect, with the path of its report.</summary>
public sealed class ClusterStorageSpacesDirectEnable
{
    internal ClusterStorageSpacesDirectEnable(string node, string report)
    {
        Node = node;
        EnableReportName = report;
    }

    public string Node { get; }

    public string EnableReportName { get; }
}
