# The readers of the Storage module. They show the shared disks of the cluster, whose health is that of their resources.
# With Storage Spaces Direct, each node has one drive in the pool, and each shared volume is a virtual disk.
. $PSScriptRoot/Common.ps1

function Read-Disk([string] $Node) {
    $shared = Get-ClusterSharedVolume -Cluster $Node
    foreach ($resource in Get-CimInstance MSCluster_Resource -Namespace root/MSCluster -ComputerName $Node -Filter "Type = 'Physical Disk'") {
        $disk = $resource | Get-CimAssociatedInstance -ResultClassName MSCluster_Disk
        $state = [Microsoft.FailoverClusters.PowerShell.ClusterResourceState] [int] $resource.State
        [pscustomobject] @{
            Name = $resource.Name; Id = $resource.Id; Number = $disk.Number; Size = $disk.Size; Guid = $disk.GptGuid; Signature = $disk.Signature
            IsClustered = $true; State = "$state"; Health = $(if ($state -eq 'Failed') { 'Unhealthy' } else { 'Healthy' })
            Partition = $resource | Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
            Folder = ($shared | Where-Object Name -EQ $resource.Name).SharedVolumeInfo.FriendlyVolumeName
        }
    }
    foreach ($disk in Get-CimInstance MSCluster_AvailableDisk -Namespace root/MSCluster -ComputerName $Node) {
        [pscustomobject] @{
            Name = "Disk $($disk.Number)"; Id = $disk.Id; Number = $disk.Number; Size = $disk.Size; Guid = $disk.GptGuid; Signature = $disk.Signature
            IsClustered = $false; State = 'Offline'; Health = 'Healthy'
        }
    }
}

# Runs a block with the storage of each computer. An object from the pipeline selects its computer and its disk.
function Read-Storage($Reader, [string[]] $Filters, [scriptblock] $Describe) {
    $related = @{}
    foreach ($each in $Reader.MyInvocation.BoundParameters['InputObject'].PSObject.Properties) {
        if ($each.Name -in 'ObjectId', 'PSComputerName') { $related[$each.Name] = $each.Value }
    }
    $sessions = $Reader.MyInvocation.BoundParameters['CimSession']
    if (-not $sessions) { $sessions = $related.PSComputerName }
    Invoke-OnComputer $Reader $sessions {
        param($node, $cluster)
        if (-not $cluster) {
            Add-Gap "$($Reader.MyInvocation.MyCommand) outside a cluster"
            throw "$node is in no cluster, and only the disks of a cluster are simulated."
        }
        $nodes = @(Get-ClusterNode -Cluster $node)
        $pool = Get-ClusterResource -Cluster $node | Where-Object ResourceType -EQ 'Storage Pool' | Select-Object -First 1
        $disks = @(Read-Disk $node | Where-Object { -not $related.ObjectId -or $related.ObjectId -eq $_.Id } | Sort-Object Number)
        & $Describe @{
            Cluster = $cluster; Nodes = $nodes; Pool = $pool; Disks = $disks; IsDegraded = $pool -and $nodes.State -contains 'Down'
            VirtualDisks = @($disks | Where-Object { $pool -and ($_.Folder -or $_.Name -like 'Cluster Virtual Disk*') })
        } | Add-Member PSComputerName $node -PassThru
    } | Select-Answer $Reader $Filters
}

# Returns HealthStatus and OperationalStatus. $Failure is the latter of an object that does not work.
function Get-Health([bool] $Works, [string] $Failure, [bool] $IsDegraded) {
    if (-not $Works) { [ordered] @{ HealthStatus = 'Unhealthy'; OperationalStatus = $Failure } }
    elseif ($IsDegraded) { [ordered] @{ HealthStatus = 'Warning'; OperationalStatus = 'Degraded' } }
    else { [ordered] @{ HealthStatus = 'Healthy'; OperationalStatus = 'OK' } }
}

function Get-Letter($Disk) { if ($Disk.Partition.Path -match '^[A-Z]:') { $Disk.Partition.Path[0] } }

function Get-VolumePath($Disk) { '\\?\Volume{' + "$($Disk.Partition.VolumeGuid)".Trim('{', '}') + '}\' }

function Get-VirtualName($Disk) { $Disk.Name -replace '^Cluster Virtual Disk \((.*)\)$', '$1' }

function Get-Disk {
    param(
        [Parameter(Position = 0)] [uint32[]] $Number, [string[]] $FriendlyName, [string[]] $UniqueId,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet Number, FriendlyName, UniqueId {
            param($storage)
            foreach ($disk in $storage.Disks | Where-Object Number) {
                New-Answer Disk ([ordered] @{
                        Number = $disk.Number; FriendlyName = $disk.Name; HealthStatus = $disk.Health
                        OperationalStatus = $(if ($disk.State -in 'Online', 'Failed') { $disk.State } else { 'Offline' })
                        IsOffline = $disk.State -ne 'Online'; IsClustered = $disk.IsClustered; IsBoot = $false; IsSystem = $false; Size = $disk.Size
                        PartitionStyle = $(if ($disk.Guid) { 'GPT' } else { 'MBR' }); Guid = $disk.Guid; Signature = $disk.Signature
                        DiskNumber = $disk.Number; UniqueId = $disk.Id; ObjectId = $disk.Id
                    }) BusType, IsReadOnly, Model, SerialNumber
            }
        }
    }
}

function Get-Partition {
    param(
        [Parameter(Position = 0)] [uint32[]] $DiskNumber, [uint32[]] $PartitionNumber, [char[]] $DriveLetter,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet DiskNumber, PartitionNumber, DriveLetter {
            param($storage)
            foreach ($disk in $storage.Disks | Where-Object { $_.Partition -and $_.State -eq 'Online' }) {
                $letter = Get-Letter $disk
                New-Answer Partition ([ordered] @{
                        DiskNumber = $disk.Number; PartitionNumber = $disk.Partition.PartitionNumber; DriveLetter = $letter
                        Size = [uint64] $disk.Partition.TotalSize * 1MB; Type = 'Basic'; ObjectId = $disk.Id
                        AccessPaths = @(if ($letter) { "${letter}:\" }; if ($disk.Folder) { "$($disk.Folder)\" }; Get-VolumePath $disk)
                    })
            }
        }
    }
}

function Get-Volume {
    param(
        [Parameter(Position = 0)] [char[]] $DriveLetter, [Alias('FriendlyName')] [string[]] $FileSystemLabel, [string[]] $Path,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet DriveLetter, FileSystemLabel, Path {
            param($storage)
            if ($DriveLetter -contains 'C') { Add-Gap 'Get-Volume C' }
            foreach ($disk in $storage.Disks | Where-Object { $_.IsClustered -and $_.Number }) {
                $partition = $disk.Partition
                $health = Get-Health ($disk.State -eq 'Online') Offline ($storage.IsDegraded -and $disk -in $storage.VirtualDisks)
                New-Answer Volume ([ordered] @{ DriveLetter = Get-Letter $disk; FileSystemLabel = $partition.VolumeLabel } + $health + [ordered] @{
                        FileSystem = $(if ($disk.Folder) { 'CSVFS' } else { $partition.FileSystem }); DriveType = 'Fixed'
                        FileSystemType = $(if ($disk.Folder) { 'CSVFS_NTFS' } else { $partition.FileSystem })
                        Size = [uint64] $partition.TotalSize * 1MB; SizeRemaining = [uint64] $partition.FreeSpace * 1MB
                        Path = Get-VolumePath $disk; UniqueId = Get-VolumePath $disk; ObjectId = $disk.Id
                    }) AllocationUnitSize
            }
        }
    }
}

function Get-PhysicalDisk {
    param(
        [Parameter(Position = 0)] [string[]] $FriendlyName, [string[]] $UniqueId, [string[]] $HealthStatus, [bool] $CanPool,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet FriendlyName, UniqueId, HealthStatus, CanPool {
            param($storage)
            $unknown = 'BusType', 'FirmwareVersion', 'MediaType', 'Model', 'SerialNumber'
            foreach ($disk in $storage.Disks | Where-Object { $_ -notin $storage.VirtualDisks }) {
                New-Answer PhysicalDisk ([ordered] @{ FriendlyName = $disk.Name } + (Get-Health ($disk.State -ne 'Failed') 'IO Error') + [ordered] @{
                        Usage = 'Auto-Select'; CanPool = $false; DeviceId = "$($disk.Number)"; Size = $disk.Size; UniqueId = $disk.Id; ObjectId = $disk.Id
                    }) $unknown
            }
            foreach ($each in $storage.Nodes | Where-Object { $storage.Pool }) {
                $health, $operation = if ($each.State -eq 'Down') { 'Warning', 'Lost Communication' } else { 'Healthy', 'OK' }
                New-Answer PhysicalDisk ([ordered] @{
                        FriendlyName = "Drive of $each"; HealthStatus = $health; OperationalStatus = $operation
                        Usage = 'Auto-Select'; CanPool = $false; DeviceId = "$($each.Id)000"; UniqueId = "$($storage.Pool.Id):$($each.Id)"
                    }) ($unknown + 'Size')
            }
        }
    }
}

function Get-VirtualDisk {
    param(
        [Parameter(Position = 0)] [string[]] $FriendlyName, [string[]] $UniqueId, [string[]] $HealthStatus,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet FriendlyName, UniqueId, HealthStatus {
            param($storage)
            foreach ($disk in $storage.VirtualDisks) {
                $health = Get-Health ($disk.State -eq 'Online' -and $storage.Pool.State -eq 'Online') Detached $storage.IsDegraded
                New-Answer VirtualDisk ([ordered] @{ FriendlyName = Get-VirtualName $disk } + $health + [ordered] @{
                        Size = $disk.Size; UniqueId = $disk.Id; ObjectId = $disk.Id
                    }) AllocatedSize, FootprintOnPool, NumberOfDataCopies, ResiliencySettingName
            }
        }
    }
}

function Get-StoragePool {
    param(
        [Parameter(Position = 0)] [string[]] $FriendlyName, [string[]] $HealthStatus, [bool] $IsPrimordial,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet FriendlyName, HealthStatus, IsPrimordial {
            param($storage)
            if (-not $storage.Pool) { return }
            $isOnline = $storage.Pool.State -eq 'Online'
            New-Answer StoragePool ([ordered] @{ FriendlyName = "S2D on $($storage.Cluster)" } + (Get-Health $isOnline Read-only $storage.IsDegraded) +
                [ordered] @{ IsPrimordial = $false; IsReadOnly = -not $isOnline; IsClustered = $true; UniqueId = $storage.Pool.Id }) AllocatedSize, Size
        }
    }
}

function Get-StorageSubSystem {
    param(
        [Parameter(Position = 0)] [string[]] $FriendlyName, [string[]] $Model, [string[]] $HealthStatus,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet FriendlyName, Model, HealthStatus {
            param($storage)
            $works = $storage.Disks.State -notcontains 'Failed' -and (-not $storage.Pool -or $storage.Pool.State -eq 'Online')
            New-Answer StorageSubSystem ([ordered] @{ FriendlyName = "Clustered Windows Storage on $($storage.Cluster)" } +
                (Get-Health $works Error $storage.IsDegraded) + [ordered] @{ Name = $storage.Cluster; Model = 'Clustered Windows Storage' })
        }
    }
}

# A repair waits while a node is down, and is complete when the node returns.
function Get-StorageJob {
    param(
        [Parameter(Position = 0)] [string[]] $Name, [string[]] $JobState,
        [Parameter(ValueFromPipeline)] [Alias('Disk', 'Partition', 'StoragePool', 'VirtualDisk')] $InputObject, [object[]] $CimSession
    )
    process {
        Read-Storage $PSCmdlet Name, JobState {
            param($storage)
            foreach ($disk in $storage.VirtualDisks | Where-Object { $storage.IsDegraded }) {
                New-Answer StorageJob ([ordered] @{
                        Name = "$(Get-VirtualName $disk)-Repair"; JobState = 'Suspended'; PercentComplete = 0; IsBackgroundTask = $true; BytesProcessed = 0
                    }) BytesTotal, ElapsedTime
            }
        }
    }
}

Export-ModuleMember -Function Get-Disk, Get-Partition, Get-Volume, Get-PhysicalDisk, Get-VirtualDisk, Get-StoragePool,
    Get-StorageSubSystem, Get-StorageJob
