using System;

namespace Microsoft.FailoverClusters.PowerShell;

// These enumerations have the numeric values of the C API, so a cast converts them. Their member names are those that scripts compare with.

public enum ClusterNodeState { Unknown = -1, Up = 0, Down = 1, Paused = 2, Joining = 3 }

public enum NodeType { Node = 0, StorageNode = 1 }

public enum ClusterNodeDrainStatus { NotInitiated = 0, InProgress = 1, Completed = 2, Failed = 3 }

public enum ClusterNodeFailbackStatus { NotInitiated = 0, InProgress = 1, Completed = 2, Failed = 3 }

[Flags]
public enum ClusterNodeStatusInformation
{
    Normal = 0,
    Isolated = 1,
    Quarantined = 2,
    DrainInProgress = 4,
    DrainCompleted = 8,
    DrainFailed = 16,
    AvoidPlacement = 32,
    Unknown = int.MinValue,
}

public enum ClusterGroupState { Unknown = -1, Online = 0, Offline = 1, Failed = 2, PartialOnline = 3, Pending = 4 }

public enum GroupType
{
    Cluster = 1,
    AvailableStorage = 2,
    Temporary = 3,
    ClusterSharedVolume = 4,
    ClusterStoragePool = 5,
    FileServer = 100,
    PrintServer = 101,
    DhcpServer = 102,
    Dtc = 103,
    Msmq = 104,
    Wins = 105,
    StandAloneDfs = 106,
    GenericApplication = 107,
    GenericService = 108,
    GenericScript = 109,
    IScsiNameService = 110,
    VirtualMachine = 111,
    TsSessionBroker = 112,
    IScsiTarget = 113,
    ScaleoutFileServer = 114,
    VMReplicaBroker = 115,
    TaskScheduler = 116,
    ClusterAwareUpdating = 117,
    ScaleoutCluster = 118,
    StorageReplica = 119,
    VirtualMachineReplicationCoordinator = 120,
    CrossClusterOrchestrator = 121,
    InfrastructureFileServer = 122,
    CoreSddc = 123,
    UserManager = 124,
    KeyValueStoreManager = 125,
    HcsVirtualMachine = 126,
    MetaVirtualMachine = 127,
    Unknown = 9999,
}

[Flags]
public enum ClusterApplicationStatusInformation : ulong
{
    None = 0,
    Locked = 1,
    Preempted = 2,
    Queued = 4,
    PhysicalResourcesLacking = 8,
    WaitingToStart = 16,
    EmbeddedFailure = 32,
    OfflineAntiAffinityConflict = 64,
    NetworkFailure = 128,
    Unmonitored = 256,
    OSHeartbeat = 512,
    ApplicationReady = 1024,
    OfflineNotLocalDiskOwner = 2048,
    WaitingForDependencies = 4096,
}

public enum ClusterResourceState
{
    Unknown = -1,
    Inherited = 0,
    Initializing = 1,
    Online = 2,
    Offline = 3,
    Failed = 4,
    Pending = 128,
    OnlinePending = 129,
    OfflinePending = 130,
}

[Flags]
public enum ClusterResourceStatusInformation : ulong
{
    None = 0,
    Locked = 1,
    EmbeddedFailure = 2,
    InsufficientCpu = 4,
    InsufficientMemory = 8,
    InsufficientResources = 16,
    NetworkFailure = 32,
    Unmonitored = 64,
    OSHeartbeat = 128,
    ApplicationReady = 256,
    OfflineNotLocalDiskOwner = 512,
}

[Flags]
public enum ClusterResourceAndResourceTypeCharacteristics
{
    None = 0,
    Quorum = 0x1,
    DeleteRequiresAllNodes = 0x2,
    LocalQuorum = 0x4,
    LocalQuorumDebug = 0x8,
    RequiresStateChangeReason = 0x10,
    BroadcastDelete = 0x20,
    SingleClusterInstance = 0x40,
    SingleGroupInstance = 0x80,
    SharedVolumeCompatible = 0x100,
    PlacementAware = 0x200,
    MonitorDetach = 0x400,
    MonitorReattach = 0x800,
    OperationContext = 0x1000,
    Clones = 0x2000,
    NotPreemptable = 0x4000,
    NotifyNewOwner = 0x8000,
    SupportsUnmonitoredState = 0x10000,
    Infrastructure = 0x20000,
    CheckDrainVeto = 0x40000,
    DrainLocalOffline = 0x80000,
}

public enum ClusterNetworkState { Unknown = -1, Unavailable = 0, Down = 1, Partitioned = 2, Up = 3 }

public enum ClusterNetworkRole { None = 0, Cluster = 1, Client = 2, ClusterAndClient = 3 }

public enum ClusterNetworkInterfaceState { Unknown = -1, Unavailable = 0, Failed = 1, Unreachable = 2, Up = 3 }

/// <summary>The data types of cluster properties, with the values of CLUSTER_PROPERTY_FORMAT.</summary>
public enum ClusterParameterType
{
    Unknown = 0,
    ByteArray = 1,
    UInt32 = 2,
    String = 3,
    ExpandString = 4,
    StringCollection = 5,
    UInt64 = 6,
    Int32 = 7,
    ExpandedString = 8,
    SecurityDescriptor = 9,
    Int64 = 10,
    UInt16 = 11,
    DateTime = 12,
}

public enum ClusterQuorumType { Unknown = 0, Majority = 1, DiskOnly = 2 }

public enum AdminAccessPoint { None = 0, ActiveDirectoryAndDns = 1, Dns = 2, ActiveDirectory = 3 }

public enum AdminAccessPointResType { Automatic = 0, Singleton = 1, Distributed = 2 }

public enum ClusterSharedVolumesSetting { Disabled = 0, Enabled = 1 }

public enum ClusterResiliencyLevel { IsolateOnSpecialHeartbeat = 1, AlwaysIsolate = 2 }

public enum ClusterCloudType { None = 0, Azure = 1, Mixed = 0x80, Unknown = -1 }

public enum NodeCloudType { None = 0, Azure = 1, Unknown = -1 }

public enum ResumeClusterNodeFailbackType { NoFailback = 0, Immediate = 1, Policy = 2 }

public enum FaultDomainType { Unknown = 0, Site = 1000, Rack = 2000, Chassis = 3000, Node = 4000, StorageNode = 5000 }

public enum RuleType { None = 0, SameFaultDomain = 1, SameNode = 2, DifferentFaultDomain = 3, DifferentNode = 4 }

public enum StartupSettingType { Delay = 1, Online = 2, OSHeartbeat = 3, ApplicationReady = 4 }

public enum StorageSpacesDirectState { Disabled = 0, Enabled = 1 }

public enum CacheStateType { Disabled = 0, Enabled = 2 }

public enum S2DCacheState
{
    Disabled = 0,
    Enabled = 2,
    ReadOnly = 4,
    ReadWrite = 12,
    Provisioning = 14,
    ProvisioningFlash = 15,
    ProvisioningSpinningMedia = 20,
    Disabling = 120,
    Dormant = 200,
    IneligibleNoDisks = 1001,
    IneligibleNoFlash = 1002,
    IneligibleNotMixedMedia = 1003,
}

public enum CacheModeType { None = 0, ReadOnly = 4, WriteOnly = 8, ReadWrite = 12 }

public enum ScmUse { Cache = 0, Capacity = 1 }

public enum S2DBusType { Sas = 10, Sata = 11, Nvme = 17, SCM = 18 }

public enum S2DDiskUsage { NonHybrid = 0, Capacity = 1, Cache = 2, Auto = 3 }

public enum SedProtectionStateType { Disabled = 0, Provisioned = 1, Protected = 2 }

[Flags]
public enum S2DCacheBehavior : ulong
{
    None = 0,
    Dormant = 1,
    SkipSpindlePartitionsRemovalOnDisable = 2,
    SkipFlashPartitionsRemovalOnDisable = 4,
    CacheModeHddRead = 8,
    CacheModeHddWrite = 16,
    CacheModeSsdRead = 32,
    CacheModeSsdWrite = 64,
    Default = CacheModeHddRead | CacheModeHddWrite | CacheModeSsdWrite,
    UseScmForCapacity = 128,
}

public enum ClusterSharedVolumeState { Unavailable = 0, Paused = 1, Direct = 2, FileSystemRedirected = 3, BlockRedirected = 4 }

[Flags]
public enum ClusterSharedVolumeFaultState { NoFaults = 0, NoDirectIO = 1, NoAccess = 2, InMaintenance = 4, DismountedWithDirectIO = 8 }

internal enum ClusterAccessControlType { Allow = 0, Deny = 1 }

[Flags]
public enum ClusterRights { None = 0, Read = 1, Full = 2 }

[Flags]
public enum ClusterSharedVolumeFileSystemRedirectedIOReasons
{
    NotFileSystemRedirected = 0,
    UserRequest = 1,
    IncompatibleFileSystemFilter = 2,
    IncompatibleVolumeFilter = 4,
    FileSystemTiering = 8,
    BitLockerInitializing = 16,
    FileSystemReFs = 32,
}

[Flags]
public enum ClusterSharedVolumeBlockRedirectedIOReason { NotBlockRedirected = 0, NoDiskConnectivity = 1, StorageSpaceNotAttached = 2, VolumeReplicationEnabled = 4 }

/// <summary>The dirty state of a partition. Only Unknown is defined, because known output from Windows shows no other value.</summary>
public enum ClusterDiskDirtyState { Unknown = 0 }
