# What is shown of an object unless somebody asks for more: a property, or 'Head=Property' where the head says something else.
# '>' stands before a column that is aligned to the right. A type in Lists has no table.
@{
    Tables = @{
        ClusterNode                  = 'Name', 'State', 'Type'
        ClusterGroup                 = 'Name', 'OwnerNode', 'State'
        ClusterResource              = 'Name', 'State', 'OwnerGroup', 'ResourceType'
        ClusterResourceType          = 'Name', 'DisplayName'
        ClusterResourceDependency    = 'Resource', 'DependencyExpression'
        ClusterNetwork               = 'Name', '>State', '>Metric', '>Role'
        ClusterNetworkInterface      = 'Name', 'Node', 'Network', 'State'
        ClusterParameter             = 'Object=ClusterObject', 'Name', 'Value', 'Type=ParameterType'
        ClusterQuorumSettings        = 'Cluster', 'QuorumResource'
        ClusterOwnerNodeList         = 'ClusterObject', 'OwnerNodes'
        ClusterSharedVolume          = 'Name', 'State', 'Node=OwnerNode'
        ClusterAccessRule            = 'IdentityReference', 'AccessControlType', 'ClusterRights'
        ClusterFaultDomain           = 'Name', 'Type', 'ParentName', 'ChildrenNames', 'Location'
        ClusterAffinityRule          = 'Name', 'RuleType', 'Groups', 'Enabled'
        ClusterRegistryCheckpoint    = 'Resource', 'Name'
        ClusterCryptoCheckpoint      = 'Resource', 'Name', 'Type=CryptoType', 'Key'
        VirtualClusterFault          = '>Number', 'Description'
        VirtualClusterChange         = 'Action', 'Kind', 'Name', 'Detail'
        ClusterTestInfo              = 'Category', 'DisplayName', 'Description'
        Cluster                      = @('Name')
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
