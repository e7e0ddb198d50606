# What a recording may contain. Any other name or string is replaced, and any other private property is left out.
#
# Windows fixes the names of common properties, of WMI's members and of the cmdlets' members. So these names are recorded,
# with their numbers and enumeration values. Anybody can add a private property, so those are listed here.
function New-Set([string[]] $Items) { , [Collections.Generic.HashSet[string]]::new($Items, [StringComparer]::OrdinalIgnoreCase) }

$StandardTypes = New-Set @(
    'Cloud Witness', 'DFS Replicated Folder', 'DHCP Service', 'Disjoint IPv4 Address', 'Disjoint IPv6 Address'
    'Distributed File System', 'Distributed Network Name', 'Distributed Transaction Coordinator', 'File Server'
    'File Share Witness', 'Generic Application', 'Generic Script', 'Generic Service', 'Health Service', 'IP Address'
    'IPv6 Address', 'IPv6 Tunnel Address', 'iSCSI Target Server', 'Microsoft iSNS', 'MSMQ', 'MSMQTriggers'
    'Network File System', 'Network Name', 'NFS Share', 'Physical Disk', 'Print Spooler', 'Scale Out File Server'
    'SDDC Management', 'SQL Server', 'SQL Server Agent', 'SQL Server Availability Group', 'Storage Policies'
    'Storage Pool', 'Storage QoS Policy Manager', 'Storage Replica', 'Task Scheduler', 'User Manager'
    'Virtual Machine', 'Virtual Machine Cluster WMI', 'Virtual Machine Configuration'
    'Virtual Machine Replication Broker', 'Virtual Machine Replication Coordinator', 'Volume Shadow Copy Service Task'
    'WINS Service'
)

$StandardNames = New-Set @(
    'Available Storage', 'Cluster Group', 'Cluster IP Address', 'Cluster Name', 'Cluster Network 1', 'SDDC Group'
    'Storage Qos Resource', 'User Manager Group'
)

$StandardStrings = New-Set @(
    '0.0.0.0', '255.255.255.255', '6TO4', '::', 'C:\ClusterStorage', 'clnetres.dll', 'clusres.dll', 'clusres2.dll'
    'dfsrclus.dll', 'ISATAP', 'mqclus.dll', 'mqtgclus.dll', 'mtxclu.dll', 'No Majority: Disk Only'
    'Node and Cloud Majority', 'Node and Disk Majority', 'Node and File Share Majority', 'Node Majority'
    'vmclusres.dll'
)

# Private properties of the standard types whose numbers are recorded.
$PrivateNumbers = New-Set @(
    'ADAware', 'Arbitrate', 'ArbitrationDelay', 'BeepEnabled', 'CheckHeartbeat', 'CsvEnforceWriteThrough'
    'DefaultMoveType', 'DiskArbInterval', 'DiskIdType', 'DiskRecoveryAction', 'DiskReload', 'DiskRunChkDsk'
    'EnableBlockCache', 'EnableDhcp', 'EnableNetBIOS', 'GMTAdjustedForDST', 'Health', 'HostRecordTTL'
    'ImpersonateCNO', 'JobCompletionTimeout', 'LogSizeMultiple', 'MaintenanceMode', 'MaxIoLatency', 'MaxUsers'
    'MigrationFailureReason', 'MigrationProgress', 'MigrationState', 'MinimumLogSizeInBytes', 'MoveTypeThreshold'
    'OfflineAction', 'OverrideAddressMatch', 'ProbeFailureThreshold', 'ProbePort', 'PublishPTRRecords'
    'ReEvaluatePlacementTimeout', 'RegisterAllProvidersIP', 'RemapPipeNames', 'ShutdownAction', 'SnapshotDiffSize'
    'StartMemory', 'State', 'StatusDNS', 'StatusKerberos', 'StatusNetBIOS', 'TimerCallbackAdditionalThreshold'
    'UnitOfLogSizeChangeInBytes', 'UseNetworkName', 'VirtualDiskHealth', 'VirtualDiskProvisioning'
    'VirtualDiskResiliencyColumns', 'VirtualDiskResiliencyInterleave', 'VirtualDiskResiliencyType', 'VirtualNumaCount'
    'VmState'
)

# Of these, a recording says only whether they are set.
$PrivatePresence = New-Set @(
    'AccountName', 'AdapterName', 'Address', 'Aliases', 'ApplicationName', 'ApplicationParams', 'BackupPath'
    'ClusterDriverDirectory', 'CommandLine', 'ConsumedCapacity', 'ContainerName', 'CreatingDC', 'CurrentDirectory'
    'DatabasePath', 'DatabaseStorage', 'DefaultSpoolDirectory', 'DependsOnSharedVolumes', 'Description', 'DhcpAddress'
    'DhcpServer', 'DhcpSubnetMask', 'DiskIdGuid', 'DiskPath', 'DiskSignature', 'DnsName', 'DnsSuffix', 'EndpointInfo'
    'ExcludeNetworks', 'InUseNetworks', 'LogFilePath', 'MigrationExcludeNetworks', 'MigrationNetworkOrder', 'Name'
    'Network', 'ObjectGUID', 'Path', 'PoolId', 'PrefixLength', 'RDID', 'Remark', 'ScriptFilepath', 'ServiceName'
    'ShareName', 'SharePath', 'SnapshotAgeLimit', 'StartupParameters', 'SubnetMask', 'TotalCapacity', 'TunnelType'
    'UserName', 'VirtualDiskDescription', 'VirtualDiskId', 'VirtualDiskName', 'VmID', 'VmPhysicalDisks'
    'VmStoreRootPath', 'VSID'
)

# Of these, it has only the data type.
$PrivateTypeOnly = New-Set @(
    'DiskPnpUpdate', 'DiskUniqueIds', 'DiskVolumeInfo', 'LastDNSUpdateTime', 'LeaseExpiresTime', 'LeaseObtainedTime'
    'Password', 'PrimaryKey', 'PrimaryToken', 'ResourceData', 'Security Descriptor', 'TriggerArray'
)

# Common numbers that identify something. A recording says only whether they are set.
$Identifiers = New-Set @('Id', 'LowerQuorumPriorityNodeId', 'MonitorProcessId', 'ResourceSpecificData1', 'ResourceSpecificData2')

# Members that name another object, with its kind. They are recorded as its alias.
$References = @{
    Node = 'node'; OwnerNode = 'node'; OwnerGroup = 'group'; Network = 'network'; QuorumResource = 'resource'
    Type = 'type'; ResourceType = 'type'
}
