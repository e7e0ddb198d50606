# Shared volumes and virtual machines, as public reports show them on Windows.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'a Hyper-V cluster with a shared volume' {
    BeforeAll {
        New-Nodes $TestDrive 2 '{"disks": [{"signature": 1}, {"signature": 2}]}'
        $null = Get-ClusterAvailableDisk | Add-ClusterDisk
        $null = Set-ClusterQuorum -DiskWitness 'Cluster Disk 2'
        $volume = Add-ClusterSharedVolume 'Cluster Disk 1'
        $null = Add-ClusterVirtualMachineRole Cent8 | Start-ClusterGroup
    }

    # https://github.com/EXPRESSCLUSTER/Hyper-V/blob/HEAD/LiveMigration/Testing.md
    It 'lists the volume neither as a resource nor as a role' {
        Get-ClusterSharedVolume | Should -Be 'Cluster Disk 1'
        Get-ClusterResource |
            Should -Be 'Cluster Disk 2', 'Cluster IP Address', 'Cluster Name', 'Storage Qos Resource', 'Virtual Machine Cent8',
                'Virtual Machine Cluster WMI', 'Virtual Machine Configuration Cent8'
        Get-ClusterGroup | Should -Be 'Available Storage', 'Cent8', 'Cluster Group'
    }

    It 'finds the volume by its name, but not by a pattern, its node or its type' {
        Get-ClusterResource 'Cluster Disk 1' | Should -Be 'Cluster Disk 1'
        Get-ClusterResource '*Disk*' | Should -Be 'Cluster Disk 2'
        Get-ClusterResourceType 'Physical Disk' | Get-ClusterResource | Should -Be 'Cluster Disk 2'
        $volume.OwnerNode | Get-ClusterResource | Should -Not -Contain 'Cluster Disk 1'
        ($volume.OwnerNode | Get-ClusterGroup).GroupType | Should -Not -Contain 'ClusterSharedVolume'
    }

    It 'names the partition by its volume, with the last backslash' {
        $volume.SharedVolumeInfo.Partition.Name | Should -Match '^\\\\\?\\Volume\{[-0-9a-f]{36}\}\\$'
    }

    It 'has the properties of Windows in <Type>' -ForEach @(
        @{ Type = 'ClusterSharedVolume'; Get = { $volume }; Names = 'Id Name OwnerNode SharedVolumeInfo State' }
        @{
            Type = 'ClusterSharedVolumeInfo'; Get = { $volume.SharedVolumeInfo[0] }
            Names = 'FaultState FriendlyVolumeName MaintenanceMode Partition PartitionNumber RedirectedAccess VolumeOffset'
        }
        @{
            Type = 'ClusterDiskPartitionInfo'; Get = { $volume.SharedVolumeInfo[0].Partition }
            Names = 'DriveLetter DriveLetterMask FileSystem FreeSpace HasDriveLetter IsCompressed IsDirty IsFormatted IsNtfs ' +
                'IsPartitionNumberValid IsPartitionSizeValid MountPoints Name PartitionNumber PercentFree Size UsedSpace'
        }
        @{
            Type = 'ClusterSharedVolumeStateInfo'; Get = { Get-ClusterSharedVolumeState -Node NODE1 }
            Names = 'BlockRedirectedIOReason FileSystemRedirectedIOReason Name Node StateInfo VolumeFriendlyName VolumeName'
        }
    ) {
        $object = & $Get
        $object.GetType().Name | Should -Be $Type
        ($object.PSObject.Properties.Name | Sort-Object) -join ' ' | Should -Be $Names
    }
}

Describe 'a shared volume that fills up' {
    It 'reports the space that the test sets' {
        New-Nodes $TestDrive 1 '{"disks": [{"signature": 1, "size": 10738466816, "label": "VMs"}]}'
        $volume = Get-ClusterAvailableDisk | Add-ClusterDisk | Add-ClusterSharedVolume
        $volume | Set-ClusterParameter -Create SimulatedFreeSpace 2560MB -WarningAction SilentlyContinue
        $partition = (Get-ClusterSharedVolume).SharedVolumeInfo[0].Partition
        $partition.Size, $partition.UsedSpace, $partition.PercentFree | Should -Be 10GB, 7680MB, 25
    }
}

Describe 'a running virtual machine' {
    BeforeEach {
        New-Nodes $TestDrive 2
        $null = Add-ClusterVirtualMachineRole vm | Start-ClusterGroup
        function Get-Place { Get-ClusterGroup vm | ForEach-Object { "$($_.State) on $($_.OwnerNode)" } }
    }

    # https://github.com/Azure/AzureLocal-Supportability/blob/HEAD/TSG/Update/Live-migration-fails-with-No-mapping-between-account-names-and-security-IDs.md
    It 'fails the drain with a <_> fault on the target' -ForEach 'Migrate', 'Start' {
        $null = Add-VirtualClusterFault 'Virtual Machine vm' -At $_ -Node NODE2 -ErrorCode 1332
        $null = Suspend-ClusterNode NODE1 -Drain -Wait -ErrorVariable failure -ErrorAction SilentlyContinue
        (Get-ClusterNode NODE1).DrainStatus | Should -Be 'Failed'
        Get-Place | Should -Be 'Online on NODE1'
        "$failure" | Should -BeLike '*live migration of resource "Virtual Machine vm" to NODE2 failed*'
    }

    It 'moves by a quick migration when a live one fails' {
        $null = Add-VirtualClusterFault 'Virtual Machine vm' -At Migrate -ErrorCode 1332
        Move-ClusterVirtualMachineRole vm -Node NODE2 -ErrorAction SilentlyContinue -ErrorVariable failure | Should -BeNullOrEmpty
        $failure[0].Exception.ErrorCode -band 0xFFFF | Should -Be 1332
        Get-Place | Should -Be 'Online on NODE1'
        $null = Move-ClusterVirtualMachineRole vm -Node NODE2 -MigrationType Quick
        Get-Place | Should -Be 'Online on NODE2'
    }

    # https://documentation.arcserve.com/Arcserve-UDP/Available/10.0/JPN/Bookshelf_Files/HTML/SolG/UDPSolnGuide/udp_trblsht_bakup_job_complet_bt_vm_locked.htm
    It 'moves during a backup only with -IgnoreLocked' {
        $null = Add-VirtualClusterFault 'Virtual Machine vm' -At Lock
        (Get-ClusterResource 'Virtual Machine vm').StatusInformation | Should -Be 'Locked'
        Move-ClusterVirtualMachineRole vm -ErrorAction SilentlyContinue -ErrorVariable failure | Should -BeNullOrEmpty
        $failure[0].Exception.ErrorCode -band 0xFFFF | Should -Be 5960
        $null = Move-ClusterVirtualMachineRole vm -IgnoreLocked
        Get-Place | Should -Be 'Online on NODE2'
    }
}
