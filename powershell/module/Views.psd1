# What is shown of an object unless somebody asks for more: a property, or 'Head=Property' where the head says something else.
# '>' stands before a column that is aligned to the right. A type in Lists has no table.
# ':N' is the width of a column, and longer values wrap. Without widths, PowerShell holds back a table and all later output, and loses both at
# an exit. Leave room for the last column within 80 characters, or a narrow console drops it.
# A type with up to four properties needs a view. Otherwise PowerShell prints all later objects in its columns, as blank lines.
@{
    Tables = @{
        ClusterNode                  = 'Name:20', 'State:8', 'Type'
        ClusterGroup                 = 'Name:40', 'OwnerNode:20', 'State'
        ClusterResource              = 'Name:33', 'State:19', 'OwnerGroup:17', 'ResourceType'
        ClusterResourceType          = 'Name:40', 'DisplayName'
        ClusterResourceDependency    = 'Resource:33', 'DependencyExpression'
        ClusterNetwork               = 'Name:33', '>State:11', '>Metric:10', '>Role:16'
        ClusterNetworkInterface      = 'Name:30', 'Node:15', 'Network:20', 'State'
        ClusterParameter             = 'Object=ClusterObject:20', 'Name:26', 'Value:24', 'Type=ParameterType'
        ClusterQuorumSettings        = 'Cluster:20', 'QuorumResource'
        ClusterOwnerNodeList         = 'ClusterObject:33', 'OwnerNodes'
        ClusterSharedVolume          = 'Name:40', 'State:18', 'Node=OwnerNode'
        ClusterAccessRule            = 'IdentityReference:46', 'AccessControlType:17', 'ClusterRights'
        ClusterFaultDomain           = 'Name:20', 'Type:7', 'ParentName:20', 'ChildrenNames:20', 'Location'
        ClusterAffinityRule          = 'Name:20', 'RuleType:20', 'Groups:29', 'Enabled'
        ClusterRegistryCheckpoint    = 'Resource:33', 'Name'
        ClusterCryptoCheckpoint      = 'Resource:20', 'Name:36', 'Type=CryptoType:4', 'Key'
        VirtualClusterFault          = '>Number:6', 'Description'
        VirtualClusterChange         = 'Action:6', 'Kind:17', 'Name:24', 'Detail'
        ClusterTestInfo              = 'Category:22', 'DisplayName:40', 'Description'
        Cluster                      = @('Name:63')
    }
    # Tables by full type name. Format-List shows all properties of these.
    OtherTables = @{
        'Microsoft.FailoverClusters.PowerShell.ClusterStorageSpacesDirectEnable' = 'Node:15', 'EnableReportName'
        'Microsoft.FailoverClusters.PowerShell.Computers.FeatureOperationResult' =
            'Success:7', 'Restart Needed=RestartNeeded:14', 'Exit Code=ExitCode:14', 'Feature Result=FeatureResult'
        'Microsoft.FailoverClusters.PowerShell.Computers.WindowsFeature' =
            'Display Name=DisplayName:32', 'Name:32', 'Install State=InstallState'
        'Simulated.Disk'             = '>Number:6', 'FriendlyName:32', 'HealthStatus:12', 'OperationalStatus'
        'Simulated.Partition'        = '>DiskNumber:10', '>PartitionNumber:15', 'DriveLetter:11', 'Size'
        'Simulated.Volume'           = 'DriveLetter:11', 'FileSystemLabel:32', 'HealthStatus:12', 'OperationalStatus'
        'Simulated.PhysicalDisk'     = 'FriendlyName:32', 'HealthStatus:12', 'OperationalStatus:18', 'Usage'
        'Simulated.VirtualDisk'      = 'FriendlyName:32', 'HealthStatus:12', 'OperationalStatus:17', 'Size'
        'Simulated.StoragePool'      = 'FriendlyName:32', 'HealthStatus:12', 'OperationalStatus:17', 'IsPrimordial'
        'Simulated.StorageSubSystem' = 'FriendlyName:46', 'HealthStatus:12', 'OperationalStatus'
        'Simulated.StorageJob'       = 'Name:34', 'JobState:10', '>PercentComplete:15', 'IsBackgroundTask'
        'Simulated.VM'               = 'Name:32', 'State:16', 'Status'
        'Simulated.HardDiskDrive'    = 'VMName:24', 'ControllerType:14', 'Path'
        'Simulated.VMNetworkAdapter' = 'Name:24', 'IsManagementOs:14', 'ComputerName:15', 'Status'
        'Simulated.Event'            = 'TimeCreated:22', '>Id:5', 'LevelDisplayName:16', 'Message'
    }
    OtherLists = @{
        'Simulated.WSMan' = 'wsmid', 'ProtocolVersion', 'ProductVendor', 'ProductVersion'
    }
    # Table cells that show more than their property.
    Cells = @{
        'ClusterSharedVolume.State' = 'if ("$($_.State)" -eq "Online" -and $_.SharedVolumeInfo.RedirectedAccess -contains $true) { "Online(Redirected)" } else { $_.State }'
        'ClusterResource.State' = 'if ("$($_.State)" -eq "Online" -and $_.ResourceType -eq "Physical Disk" -and $_.MaintenanceMode) { "Online(Maintenance)" } else { $_.State }'
    }
    Lists = @{
        ClusterDiskInfo = 'Cluster', 'Id', 'Name', 'Number', 'Size', 'Partitions'
        ClusterGroupSet = 'Name', 'GroupNames', 'ProviderNames', 'StartupDelayTrigger', 'StartupCount', 'IsGlobal', 'StartupDelay'
    }
}
