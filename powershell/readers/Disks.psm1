# The readers of the Storage module. They show the shared disks of the cluster, whose health is that of their resources.
# With Storage Spaces Direct, each node has one drive in the pool, and each shared volume of the pool is a virtual disk.
. $PSScriptRoot/Common.ps1

# Returns the disks as one node sees them. A disk that is no shared volume is attached only to its owner.
function Read-Disk([string] $Node, [string] $Cluster) {
    $folders, $paths = @{}, @{}
    foreach ($each in Get-ClusterSharedVolume -Cluster $Node) { $folders[$each.Name] = $each.SharedVolumeInfo.FriendlyVolumeName }
    foreach ($each in Send-Request 'volume paths' @{ all = $true } $Cluster) { $paths[$each.name] = $each }
    foreach ($resource in Get-CimInstance MSCluster_Resource -Namespace root/MSCluster -ComputerName $Node -Filter "Type = 'Physical Disk'") {
        $disk = $resource | Get-CimAssociatedInstance -ResultClassName MSCluster_Disk
        $folder = $folders[$resource.Name]
        [pscustomobject] @{
            Name = $resource.Name; Id = $resource.Id; Number = $disk.Number; Size = $disk.Size; Guid = $disk.GptGuid; Signature = $disk.Signature
            IsClustered = $true; State = "$([Microsoft.FailoverClusters.PowerShell.ClusterResourceState] [int] $resource.State)"
            Partition = $resource | Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition
            Folder = $folder; IsAttached = $folder -or $resource.OwnerNode -eq $Node; IsLost = $Node -in $paths[$resource.Name].lostOn
            IsVirtual = $paths[$resource.Name].virtual
        }
    }
    foreach ($disk in Get-CimInstance MSCluster_AvailableDisk -Namespace root/MSCluster -ComputerName $Node) {
        [pscustomobject] @{
            Name = "Disk $($disk.Number)"; Id = $disk.Id; Number = $disk.Number; Size = $disk.Size; Guid = $disk.GptGuid; Signature = $disk.Signature
            IsClustered = $false; State = 'Offline'
        }
    }
}

function Read-NodeStorage([string] $Node, [string] $Cluster) {
    $nodes = @(Get-ClusterNode -Cluster $Node)
    $pool = Get-ClusterResource -Cluster $Node | Where-Object ResourceType -EQ 'Storage Pool' | Select-Object -First 1
    $disks, $byId = @(Read-Disk $Node $Cluster | Sort-Object Number), @{}
    foreach ($disk in $disks) { $byId["$($disk.Id)"] = $disk }
    $absent = @($nodes | Where-Object { "$($_.State)" -notin 'Up', 'Paused' })
    @{
        Cluster = $Cluster; Nodes = $nodes; AbsentNodes = $absent.Name; Pool = $pool; Disks = $disks; DisksById = $byId
        IsDegraded = $pool -and $absent -and (Get-Cluster $Node).S2DEnabled
        Works = $disks.State -notcontains 'Failed' -and (-not $pool -or $pool.State -eq 'Online')
    }
}

# Narrows the storage of a node to what belongs to an object of another reader.
function Select-Storage([hashtable] $Storage, $Related) {
    $part = $Storage.Clone()
    if ($id = $Related.PSObject.Properties['ObjectId'].Value) {
        $part.Disks = @($Storage.DisksById["$id"] | Where-Object { $_ })
        if (-not $part.Disks.IsVirtual) { $part.Pool = $null }
    }
    elseif ($Related.PSTypeNames[0] -match 'Pool$|PhysicalDisk$') { $part.Disks = @($Storage.Disks | Where-Object IsVirtual) }
    $part
}

# Returns whether a call asks for the system disk, by a parameter or further on in its statement.
function Test-SystemDisk($Reader) {
    $given = $Reader.MyInvocation.BoundParameters
    $statement = (Get-PSCallStack).Where({ $_.ScriptName -ne $PSCommandPath }, 'First').Position.Text
    if (-not $statement) { $statement = [Microsoft.FailoverClusters.PowerShell.Simulation]::PlainPipeline }
    $given['DriveLetter'] -contains 'C' -or $given['Number'] -contains 0 -or $given['DiskNumber'] -contains 0 -or
    $statement -match 'DriveLetter\s+-(eq|in|like|match)\s[^|}]*(\bC\b|SystemDrive)|Number\s+-eq\s+0\b' -or
    $statement -match '(?<!(-not|!)\W*_?\.?)\bIs(Boot|System)\b(?!\s+-(ne\s+\$true|eq\s+\$false))'
}

# Runs a block with the storage of each computer. An object from the pipeline selects its computer and its disk.
function Read-Storage($Reader, [string[]] $Filters, [scriptblock] $Describe) {
    $given, $memory = $Reader.MyInvocation.BoundParameters, (Get-Memory $Reader)
    if (Test-SystemDisk $Reader) { Add-Gap 'the system disk' }
    $inputs = if ($given.ContainsKey('InputObject')) { $given['InputObject'] | Where-Object { $_ } } else { $false }
    $answers = foreach ($related in $inputs) {
        if ($related -and $related.PSTypeNames[0] -notmatch 'Simulated') { Add-Gap "$($Reader.MyInvocation.MyCommand) of a $($related.GetType().Name)" }
        $sessions = if ($given['CimSession']) { $given['CimSession'] } else { $related.PSComputerName }
        Invoke-OnComputer $Reader $sessions {
            param($node, $cluster)
            if (-not $cluster) {
                Add-Gap "$($Reader.MyInvocation.MyCommand) outside a cluster"
                throw "$node is in no cluster, and only the disks of a cluster are simulated."
            }
            if (-not $memory[$node]) { $memory[$node] = Read-NodeStorage $node $cluster }
            & $Describe (Select-Storage $memory[$node] $related) | Add-Member PSComputerName $node -PassThru
        }
    }
    $answers | Select-Answer $Reader $Filters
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
                $health, $operation = if ($disk.IsLost) { 'Unhealthy', 'Lost Communication' }
                elseif ($disk.State -eq 'Failed') { 'Unhealthy', 'Failed' }
                elseif ($disk.State -eq 'Online' -and $disk.IsAttached) { 'Healthy', 'Online' }
                else { 'Healthy', 'Offline' }
                New-Answer Disk ([ordered] @{
                        Number = $disk.Number; FriendlyName = $disk.Name; HealthStatus = $health; OperationalStatus = $operation
                        IsOffline = $operation -ne 'Online'; IsClustered = $disk.IsClustered; IsBoot = $false; IsSystem = $false; Size = $disk.Size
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
            foreach ($disk in $storage.Disks | Where-Object { $_.Partition -and $_.IsAttached -and $_.State -eq 'Online' }) {
                $letter = Get-Letter $disk
                New-Answer Partition ([ordered] @{
                        DiskNumber = $disk.Number; PartitionNumber = $disk.Partition.PartitionNumber; DriveLetter = $letter
                        Size = [uint64] $disk.Partition.TotalSize * 1MB; Type = $(if ($disk.Guid) { 'Basic' } else { 'IFS' }); ObjectId = $disk.Id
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
            foreach ($disk in $storage.Disks | Where-Object { $_.IsAttached -and $_.Number }) {
                $partition = $disk.Partition
                $health = Get-Health ($disk.State -eq 'Online') Offline ($storage.IsDegraded -and $disk.IsVirtual)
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
            foreach ($disk in $storage.Disks | Where-Object { -not $_.IsVirtual }) {
                $health = if ($disk.IsLost) { Get-Health $false 'Lost Communication' } else { Get-Health ($disk.State -ne 'Failed') 'IO Error' }
                New-Answer PhysicalDisk ([ordered] @{ FriendlyName = $disk.Name } + $health + [ordered] @{
                        Usage = 'Auto-Select'; CanPool = $false; DeviceId = "$($disk.Number)"; Size = $disk.Size; UniqueId = $disk.Id; ObjectId = $disk.Id
                    }) $unknown
            }
            foreach ($each in $storage.Nodes | Where-Object { $storage.Pool }) {
                $health, $operation = if ($each.Name -in $storage.AbsentNodes) { 'Warning', 'Lost Communication' } else { 'Healthy', 'OK' }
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
            foreach ($disk in $storage.Disks | Where-Object IsVirtual) {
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
            $name = ($storage.Pool | Get-ClusterParameter | Where-Object Name -EQ Name).Value
            if (-not $name) { $name = "S2D on $($storage.Cluster)" }
            New-Answer StoragePool ([ordered] @{ FriendlyName = $name } + (Get-Health $isOnline Read-only $storage.IsDegraded) +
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
            New-Answer StorageSubSystem ([ordered] @{ FriendlyName = "Clustered Windows Storage on $($storage.Cluster)" } +
                (Get-Health $storage.Works Error $storage.IsDegraded) + [ordered] @{ Name = $storage.Cluster; Model = 'Clustered Windows Storage' })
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
            foreach ($disk in $storage.Disks | Where-Object { $_.IsVirtual -and $storage.IsDegraded }) {
                New-Answer StorageJob ([ordered] @{
                        Name = "$(Get-VirtualName $disk)-Repair"; JobState = 'Suspended'; PercentComplete = 0; IsBackgroundTask = $true; BytesProcessed = 0
                    }) BytesTotal, ElapsedTime
            }
        }
    }
}

Export-ModuleMember -Function Get-Disk, Get-Partition, Get-Volume, Get-PhysicalDisk, Get-VirtualDisk, Get-StoragePool,
    Get-StorageSubSystem, Get-StorageJob
