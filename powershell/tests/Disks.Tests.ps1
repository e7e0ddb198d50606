# Disk numbers, the witness of a new cluster, and shared volumes in every state.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'a new cluster with disks' {
    It 'of <Count> nodes has the witness "<Witness>"' -ForEach @{ Count = 4; Witness = 'Cluster Disk 1' }, @{ Count = 3; Witness = 'Cluster Disk 1' }, @{ Count = 1; Witness = '' } {
        New-Nodes $TestDrive $Count $threeDisks -WithDisks
        "$((Get-ClusterQuorum).QuorumResource)" | Should -Be $Witness
        (Get-ClusterResource 'Cluster Disk*').State | Should -Be 'Online', 'Online', 'Online'
    }
}

Describe 'disks' {
    BeforeEach { New-Nodes $TestDrive 3 $threeDisks }

    It 'keep their numbers while others come and go' {
        $second = [pscustomobject]@{ Number = 2 } | Add-ClusterDisk
        ($second | Get-ClusterParameter DiskIdGuid).Value | Should -BeLike '{0f8fad5b*'
        (Get-ClusterAvailableDisk).Number | Should -Be 1, 3
        $second.Name = 'Aaa'
        $null = Get-ClusterAvailableDisk | Select-Object -Last 1 | Add-ClusterDisk
        ($second | Add-ClusterSharedVolume | Stop-ClusterResource).SharedVolumeInfo.Partition.Name | Should -BeLike '*Harddisk2\*'
        Remove-ClusterResource 'Cluster Disk*' -Force
        (Get-ClusterAvailableDisk).Number | Should -Be 1, 3
    }

    It 'are not added twice' {
        $disk = Get-ClusterAvailableDisk | Select-Object -First 1
        $null = $disk | Add-ClusterDisk
        { $disk | Add-ClusterDisk -ErrorAction Stop } | Should -Throw '*not a disk that is available*'
    }

    It 'go to a role on another node' {
        $null = Get-ClusterAvailableDisk | Add-ClusterDisk
        $role = Add-ClusterFileServerRole -Cluster NODE2 -Name FILES -StaticAddress 10.0.0.60 -Storage 'Cluster Disk 1'
        "$($role.State) $($role.OwnerNode)" | Should -Be 'Online NODE2'
        $null = Add-ClusterGroup -Cluster NODE3 Data
        (Move-ClusterResource 'Cluster Disk 2' Data).OwnerNode | Should -Be 'NODE3'
    }

    It 'stay when a role cannot be made' {
        $null = Get-ClusterAvailableDisk | Add-ClusterDisk
        $null = Add-ClusterSharedVolume 'Cluster Disk 2'
        { Add-ClusterFileServerRole -Name FILES -StaticAddress 10.0.0.60 -Storage 'Cluster Disk 1', 'Cluster Disk 2' -ErrorAction Stop } | Should -Throw
        (Get-ClusterResource 'Cluster Disk 1').OwnerGroup | Should -Be 'Available Storage'
    }

    It 'have cmdlets of their own' {
        $disk = Get-ClusterAvailableDisk | Select-Object -First 1 | Add-ClusterDisk
        ($disk | Suspend-ClusterPhysicalDiskResource -Force).MaintenanceMode | Should -BeTrue
        ($disk | Resume-ClusterPhysicalDiskResource | Stop-ClusterResource).MaintenanceMode | Should -BeExactly $false
        ($disk | Start-ClusterPhysicalDiskResource).State | Should -Be 'Online'
        { Start-ClusterPhysicalDiskResource 'Cluster Name' -ErrorAction Stop } | Should -Throw '*is not a Physical Disk*'
    }
}

Describe 'shared volumes' {
    BeforeAll {
        New-Nodes $TestDrive 3 $threeDisks
        $null = Get-ClusterAvailableDisk | Add-ClusterDisk | Add-ClusterSharedVolume
    }

    It 'keep their names while they are offline' {
        $volume = Get-ClusterSharedVolume 'Cluster Disk 2'
        $online = $volume.SharedVolumeInfo[0]
        $null = $volume | Stop-ClusterResource
        $volume.Update()
        $offline = $volume.SharedVolumeInfo[0]
        "$($volume.State) $($offline.FaultState)" | Should -Be 'Offline NoAccess'
        $offline.FriendlyVolumeName, $offline.VolumeOffset | Should -Be $online.FriendlyVolumeName, 1MB
        ($volume | Get-ClusterSharedVolumeState -Node NODE1).VolumeName | Should -Be $online.Partition.Name
        (Get-ClusterSharedVolumeState -Node NODE1).StateInfo | Should -Be 'Direct', 'Unavailable', 'Direct'
        (Get-ClusterSharedVolumeState -Node NODE1 | Where-Object StateInfo -EQ 'Unavailable' | Start-ClusterResource).State | Should -Be 'Online'
    }

    It 'go through the pipe where a resource does' {
        $volume = Get-ClusterSharedVolume 'Cluster Disk 1'
        $volume | Set-ClusterOwnerNode -Owners NODE1, NODE2
        ($volume | Get-ClusterOwnerNode).OwnerNodes.Name | Should -Be 'NODE1', 'NODE2'
        $volume | Get-ClusterNode | Should -Be $volume.OwnerNode.Name
        ($volume | Get-ClusterGroup).GroupType | Should -Be 'ClusterSharedVolume'
        ($volume | Get-ClusterResourceDependency).Resource | Should -Be 'Cluster Disk 1'
        ($volume | Get-ClusterResource | Move-ClusterSharedVolume -Node NODE2).OwnerNode | Should -Be 'NODE2'
    }

    It 'get another folder' {
        Rename-ClusterSharedVolume 'Cluster Disk 3' -NewVolumeName Data
        (Get-ClusterSharedVolume 'Cluster Disk 3').SharedVolumeInfo.FriendlyVolumeName | Should -Be 'C:\ClusterStorage\Data'
    }

    It 'are members of affinity rules' {
        $rule = New-ClusterAffinityRule Near -RuleType SameNode | Add-ClusterSharedVolumeToAffinityRule -ClusterSharedVolumes 'Cluster Disk 1' -PassThru
        $rule.Groups | Should -Be (Get-ClusterResource 'Cluster Disk 1').OwnerGroup.Name
        (Remove-ClusterSharedVolumeFromAffinityRule Near 'Cluster Disk 1' -PassThru).Groups | Should -BeNullOrEmpty
    }
}
