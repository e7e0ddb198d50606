# Objects have all their properties, go through the pipe, and are listed although one of them cannot be read.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'objects' {
    BeforeAll {
        New-Nodes $TestDrive 3 $threeDisks -WithDisks
        $null = Add-ClusterSharedVolume 'Cluster Disk 3'
        $null = Add-ClusterVirtualMachineRole web1
        $clusctl = 'clusctl'
    }

    It 'refuse maintenance for a volume that the disk does not have' {
        { Suspend-ClusterResource 'Cluster Disk 3' -VolumeName Typo -Force -ErrorAction Stop } | Should -Throw "*no volume 'Typo'*"
    }

    It 'have a value for every property' {
        $all = @(Get-Cluster) + (Get-ClusterNode) + (Get-ClusterGroup) + (Get-ClusterResource) + (Get-ClusterNetwork) + (Get-ClusterNetworkInterface) +
            (Get-ClusterResourceType 'IP Address') + (Get-ClusterSharedVolume) + (Get-ClusterSharedVolume).SharedVolumeInfo +
            (Get-ClusterSharedVolume).SharedVolumeInfo.Partition
        $all | ForEach-Object { $_.PSObject.Properties } | Where-Object { $null -eq $_.Value } | ForEach-Object Name | Should -BeNullOrEmpty
    }

    It 'show the numbers of the cluster as the library has them' {
        $cluster = Get-Cluster
        # Other names, and what Windows Server 2022 does not show.
        $hidden = 'AdminAccessPoint', 'DynamicQuorumEnabled', 'S2DCacheFlashReservePercent', 'RecentEventsResetTime'
        $numbers = (& $clusctl cluster get --json | ConvertFrom-Json).PSObject.Properties |
            Where-Object { ($_.Value -is [int] -or $_.Value -is [long]) -and $_.Name -notin $hidden }
        $numbers.Count | Should -BeGreaterThan 60
        $numbers | Where-Object { $null -eq $cluster.($_.Name) -or [long] $cluster.($_.Name) -ne $_.Value } | ForEach-Object Name | Should -BeNullOrEmpty
    }

    It 'keep what is set: <Name>' -ForEach @(
        @{ Name = 'DumpPolicy'; Value = 5000000000 }
        @{ Name = 'SharedVolumeCompatibleFilters'; Value = 'one', 'two' }
        @{ Name = 'S2DCacheDesiredState'; Value = 'Disabled' }
        @{ Name = 'MaximumParallelMigrations'; Value = 4 }
        @{ Name = 'CsvTimeToWait'; Value = 90 }
        @{ Name = 'GlobalWprSessionConfig'; Value = 'one', 'two' }
    ) {
        (Get-Cluster).$Name = $Value
        (Get-Cluster).$Name | Should -Be $Value
    }

    It 'of types keep the properties of Windows Server 2025' {
        $type = Get-ClusterResourceType 'Generic Service'
        $type.WprStartAfter, $type.WprProfiles = 5000000000, 'CPU'
        Get-ClusterResourceType 'Generic Service' | ForEach-Object { "$($_.WprStartAfter) $($_.WprProfiles)" } | Should -Be '5000000000 CPU'
    }

    It 'of nodes tell why a drain has failed' {
        $role = Add-ClusterGroup Stuck | Move-ClusterGroup -Node NODE3
        $role.LockedFromMoving = 1
        { Suspend-ClusterNode NODE3 -Drain -Wait -ErrorAction Stop } | Should -Throw
        $node = Get-ClusterNode NODE3
        "$($node.DrainStatus) $($node.DrainErrorCode)" | Should -Be 'Failed 5960'
        ($node | Resume-ClusterNode).DrainErrorCode | Should -Be 0
    }

    It 'lead the next cmdlet to their own part of the cluster' {
        (Get-ClusterGroup web1 | Get-ClusterResourceDependency).Count | Should -Be 2
        Get-ClusterResource 'Cluster Name' | Get-ClusterNode | Should -Be 'NODE1'
        Get-ClusterNetworkInterface -Node NODE2 | Get-ClusterNetworkInterface | Get-ClusterNode | Should -Be 'NODE2'
        Get-ClusterResource 'Cluster Name' | Get-ClusterParameter DnsName | Get-ClusterResource | Should -Be 'Cluster Name'
    }

    It 'are listed by <Cmdlet> although <Function> fails once' -ForEach @(
        @{ Cmdlet = 'Get-ClusterNode'; Function = 'OpenClusterNode' }
        @{ Cmdlet = 'Get-ClusterResource'; Function = 'GetClusterResourceState' }
        @{ Cmdlet = 'Get-ClusterNetworkInterface'; Function = 'OpenClusterNetInterface' }
        @{ Cmdlet = 'Get-ClusterResourceDependency'; Function = 'GetClusterResourceDependencyExpression' }
    ) {
        $count = (& $Cmdlet).Count
        $null = Add-VirtualClusterFault -Function $Function -Times 1
        (& $Cmdlet -ErrorAction SilentlyContinue -ErrorVariable failure).Count | Should -Be ($count - 1)
        $failure.Count | Should -Be 1
    }

    It 'are found beside a name with an open bracket' {
        Get-ClusterGroup 'we[b', web1 -ErrorAction SilentlyContinue -ErrorVariable failure | Should -Be 'web1'
        $failure[0].FullyQualifiedErrorId | Should -BeLike 'ClusterObjectNotFound,*'
    }
}

Describe 'a virtual machine' {
    BeforeAll {
        New-Nodes $TestDrive 3
        $null = Add-ClusterVirtualMachineRole other
        $machine = [pscustomobject]@{ VMName = 'db1'; VMId = [guid] '7c9e6679-7425-40de-944b-e07fc1f90ae7'; Path = 'C:\ClusterStorage\Volume1\db1' }
        $role = $machine | Add-VMToCluster
    }

    It 'has its id in both resources, and only once in the cluster' {
        ($role | Get-ClusterResource | Get-ClusterParameter VmID).Value | Should -Be "$($machine.VMId)", "$($machine.VMId)"
        { Add-ClusterVirtualMachineRole twin -VMId $machine.VMId -ErrorAction Stop } | Should -Throw "*'db1' already*"
    }

    It 'tells its folder, or the one that Hyper-V has by default' {
        (Get-ClusterResource 'Virtual Machine Configuration *' | Get-ClusterParameter VmStoreRootPath).Value |
            Should -Be $machine.Path, 'C:\ProgramData\Microsoft\Windows\Hyper-V'
    }

    It 'tells whether it runs' {
        ($machine | Get-ClusterResource | Get-ClusterParameter VmState).Value | Should -Be 3
        $null = $role | Start-ClusterGroup
        ($machine | Get-ClusterResource | Get-ClusterParameter VmState).Value | Should -Be 2
    }

    It 'is moved, updated and removed by its id' {
        ($machine | Move-ClusterVirtualMachineRole -Node NODE3).OwnerNode | Should -Be 'NODE3'
        $machine | Update-ClusterVirtualMachineConfiguration | Should -Be 'Virtual Machine Configuration db1'
        Remove-VMFromCluster -VMId $machine.VMId -RemoveResources -Force
        Get-ClusterGroup | Where-Object GroupType -EQ 'VirtualMachine' | Should -Be 'other'
    }
}
