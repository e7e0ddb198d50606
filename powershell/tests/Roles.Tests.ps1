# Resource types, and the roles and resources that features of Windows Server bring.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'features' {
    BeforeAll { New-Nodes $TestDrive 3 $threeDisks -WithDisks }

    It 'an own type goes only after its resources' {
        $type = Add-ClusterResourceType Agent 'C:\Program Files\agent.dll' 'Backup Agent'
        $type.DisplayName, $type.DllName | Should -Be 'Backup Agent', 'C:\Program Files\agent.dll'
        { Add-ClusterResourceType agent other.dll -ErrorAction Stop } | Should -Throw
        (Add-ClusterGroup Backup | Add-ClusterResource -Name Nightly -ResourceType $type | Start-ClusterResource).State | Should -Be 'Online'
        $type | Remove-ClusterResourceType -ErrorAction SilentlyContinue -ErrorVariable refused
        "$refused" | Should -BeLike '*Remove them first*'
        $type | Get-ClusterResource | Remove-ClusterResource -Force
        $type | Remove-ClusterResourceType
        Get-ClusterResourceType 'Agen*' | Should -BeNullOrEmpty
    }

    It 'a scale-out file server needs a distributed name' {
        $role = Add-ClusterScaleOutFileServerRole -Infra
        "$role $($role.GroupType) $($role.State)" | Should -Be 'LABSOFS InfrastructureFileServer Online'
        ($role | Get-ClusterResource).ResourceType.Name | Should -Be 'Distributed Network Name', 'Scale Out File Server'
        (Get-ClusterResourceDependency 'Scale-Out File Server (\\LABSOFS)').DependencyExpression | Should -Be '[LABSOFS]'
    }

    It 'a message queue needs a name and a disk, and its triggers follow it' {
        $role = Add-ClusterServerRole Orders -StaticAddress 10.0.0.61 -Storage 'Cluster Disk 3'
        $queue = $role | Add-ClusterResource -Name Queue -ResourceType MSMQ | Add-ClusterResourceDependency -Provider Orders
        { $queue | Start-ClusterResource -ErrorAction Stop } | Should -Throw
        $null = $queue | Add-ClusterResourceDependency -Provider 'Cluster Disk 3'
        $triggers = $role | Add-ClusterResource -Name Triggers -ResourceType MSMQTriggers | Add-ClusterResourceDependency -Provider Queue
        ($triggers | Start-ClusterResource).State | Should -Be 'Online'
        Get-Content ($triggers | Get-ClusterResourceDependencyReport) -Raw | Should -Match '<td>Orders</td><td>Network Name</td>'
    }

    It 'an iSCSI target brings its type' {
        (Add-ClusteriSCSITargetServerRole TARGET -StaticAddress 10.0.0.62 -Storage 'Cluster Disk 2').State | Should -Be 'Online'
    }

    It 'checkpoints are listed and removed one by one' {
        $null = Add-ClusterGenericServiceRole PRINT -StaticAddress 10.0.0.63 -ServiceName spooler -CheckpointKey 'SOFTWARE\One', 'SOFTWARE\Two'
        $key = Add-ClusterCheckpoint spooler -CryptoCheckpointName 'Base Provider' -CryptoCheckpointType 1 -CryptoCheckpointKey Box
        $key.Name, $key.CryptoType, $key.Key | Should -Be 'Base Provider', '1', 'Box'
        (Get-ClusterCheckpoint -RegistryCheckpoint).Name | Should -Be 'SOFTWARE\One', 'SOFTWARE\Two'
        Get-ClusterCheckpoint -CheckpointName '*One' | Remove-ClusterCheckpoint -Force
        Remove-ClusterCheckpoint spooler -CryptoCheckpoint -Force
        (Get-ClusterCheckpoint spooler).Name | Should -Be 'SOFTWARE\Two'
        { Add-ClusterCheckpoint spooler -CryptoCheckpointKey Box -ErrorAction Stop } | Should -Throw '*all of*'
    }

    It 'access is denied, and the rule removed' {
        Block-ClusterAccess Guests
        (Get-ClusterAccess Guests).AccessControlType | Should -Be 'Deny'
        Get-ClusterAccess Guests | Remove-ClusterAccess
        Get-ClusterAccess Guests | Should -BeNullOrEmpty
    }

    It 'only an address by DHCP has a lease' {
        $dhcp = New-Cluster DHCP -Node D1 -NoStorage
        $leased = $dhcp | Add-ClusterServerRole -Name Leased | Get-ClusterResource | Where-Object ResourceType -EQ 'IP Address'
        $leased | Update-ClusterIPResource -Renew -ErrorAction Stop | Should -Be $leased.Name
        { Update-ClusterIPResource 'Cluster IP Address' -ErrorAction Stop } | Should -Throw
    }

    It 'a cluster without an access point gets a name account' {
        $cluster = New-Cluster BARE -Node B1 -AdministrativeAccessPoint None -NoStorage -Force
        $cluster | New-ClusterNameAccount -Name BARE -ManagementPointNetworkType Distributed -ErrorAction Stop
        (Get-Cluster BARE).AdministrativeAccessPoint | Should -Be 'ActiveDirectoryAndDns'
        $null = $cluster | Get-ClusterResource 'Cluster Name' | Stop-ClusterResource
        $cluster | Remove-ClusterNameAccount -ErrorAction Stop
        (Get-Cluster B1).AdministrativeAccessPoint | Should -Not -Be 'ActiveDirectoryAndDns'
    }
}

Describe 'Storage Spaces Direct' {
    BeforeEach { New-Nodes $TestDrive 2 }

    It 'brings its roles once, and leaves them' {
        (Get-ClusterS2D).State | Should -Be 'Disabled'
        1..2 | ForEach-Object { (Enable-ClusterS2D -Confirm:0 -CimSession LAB -PoolFriendlyName Fast).EnableReportName | Remove-Item }
        (Get-Cluster).S2DEnabled | Should -Be 1
        (Get-ClusterGroup 'SDDC Group' | Get-ClusterResource).Name | Should -Be 'Cluster Virtual Disk (ClusterPerformanceHistory)', 'Health', 'SDDC Management'
        $pool = Get-ClusterResource | Where-Object ResourceType -EQ 'Storage Pool'
        "$pool $($pool.State) $($pool.OwnerGroup.GroupType) $(($pool | Get-ClusterParameter Name).Value)" | Should -Be 'Cluster Pool 1 Online ClusterStoragePool Fast'
        $null = $pool | Stop-ClusterResource
        Repair-ClusterS2D -Confirm:0
        ($pool | Get-ClusterResource).State | Should -Be 'Online'
        Disable-ClusterS2D -Confirm:0
        "$((Get-ClusterS2D).State) $(($pool | Get-ClusterResource).State)" | Should -Be 'Disabled Offline'
    }

    It 'keeps its settings' {
        { Set-ClusterS2D -CacheModeSSD ReadOnly -ErrorAction Stop } | Should -Throw '*not enabled*'
        (Enable-ClusterS2D -Confirm:0 -Autoconfig 0 -CacheState Disabled -CachePageSizeKBytes 64).EnableReportName | Remove-Item
        Get-ClusterResource '*Pool*', '*History*' | Should -BeNullOrEmpty
        $show = { Get-ClusterS2D | ForEach-Object { "$($_.CacheState) $($_.CachePageSizeKBytes) $($_.CacheModeHDD) $($_.CacheModeSSD) $($_.ScmUse)" } }
        & $show | Should -Be 'Disabled 64 ReadWrite WriteOnly Cache'
        Set-ClusterS2D -CacheModeSSD ReadOnly -ScmUse Capacity
        & $show | Should -Be 'Disabled 64 ReadWrite ReadOnly Capacity'
    }

    It 'is asked of each session, and comes with New-Cluster -S2D' {
        $null = New-Cluster HCI -Node H1, H2 -S2D
        (Get-ClusterS2D -CimSession LAB, ([pscustomobject]@{ ComputerName = 'H2' })).State | Should -Be 'Disabled', 'Enabled'
    }
}

Describe 'the name and addresses of a role' {
    It 'are the same from <_>' -ForEach 'a cmdlet', 'clusctl', 'a cluster file' {
        $env:CLUSAPI_STATE_DIR = Join-Path $TestDrive ([guid]::NewGuid())
        $env:CLUSAPI_CONFIG = $null
        $name = 'billing-service-prod'
        $file = @{ name = 'LAB'; nodes = @{ NODE1 = @{} }; networks = @{ Four = @{ subnet = '10.4.0.0/22' }; Six = @{ subnet = 'fd00:6::/64' } } }
        $role = $name
        if ($_ -eq 'a cluster file') {
            # It implies the name only of the cluster's own access point.
            $file.name, $role = $name, 'Cluster Group'
            $file.groups = @{ $role = @{ resources = @{
                        A = @{ type = 'IP Address'; core = $true; private = @{ Address = '10.4.1.9' } }
                        B = @{ type = 'IPv6 Address'; core = $true; private = @{ Address = 'fd00:6::9' } }
                        'Cluster Name' = @{ type = 'Network Name'; core = $true; needs = @(, @('A', 'B')) }
                    } } }
        }
        $file | ConvertTo-Json -Depth 9 | Set-Content "$TestDrive/lab.json"
        $null = Import-VirtualCluster "$TestDrive/lab.json"
        if ($_ -eq 'a cmdlet') { $null = Add-ClusterServerRole $name -StaticAddress 10.4.1.9, fd00:6::9 }
        if ($_ -eq 'clusctl') {
            $null = clusctl role create $name --name $name --ip 10.4.1.9 --ip fd00:6::9
        }
        Get-ClusterGroup $role | Get-ClusterResource | Get-ClusterParameter |
            Where-Object Name -In Name, DnsName, Network, SubnetMask, PrefixLength | ForEach-Object { "$($_.Name)=$($_.Value)" } | Sort-Object |
            Should -BeExactly "DnsName=$name", 'Name=BILLING-SERVICE', 'Network=Four', 'Network=Six', 'PrefixLength=64', 'SubnetMask=255.255.252.0'
    }
}
