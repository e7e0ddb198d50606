# The readers of Hyper-V. A virtual machine is a resource of the type Virtual Machine, on the node that owns its role.
# Each has one hard disk in its folder, and one network adapter.
. $PSScriptRoot/Common.ps1

$states = @{ Online = 'Running'; Offline = 'Off'; OnlinePending = 'Starting'; OfflinePending = 'Stopping'; Failed = 'Off' }

function Test-Storage([string] $Path, $Volumes) {
    -not ($Volumes | Where-Object { $_.State -ne 'Online' -and "$Path\" -like "$($_.SharedVolumeInfo[0].FriendlyVolumeName)\*" })
}

# Returns the machines of one owner, or of the whole cluster.
function Read-Machine([string] $Node, [string] $Owner = '*') {
    $volumes = Get-ClusterSharedVolume -Cluster $Node
    foreach ($resource in Get-ClusterResource -Cluster $Node) {
        if ($resource.ResourceType -ne 'Virtual Machine' -or $resource.OwnerNode.Name -notlike $Owner) { continue }
        $name = $resource.Name -replace '^Virtual Machine '
        $id = ($resource | Get-ClusterParameter | Where-Object Name -EQ VmID).Value -as [guid]
        $path = ($resource.OwnerGroup | Get-ClusterResource | Get-ClusterParameter | Where-Object Name -EQ VmStoreRootPath | Select-Object -First 1).Value
        if (-not $path) { $path = 'C:\ProgramData\Microsoft\Windows\Hyper-V' }
        $state, $status = $states["$($resource.State)"], 'Operating normally'
        if ($resource.State -eq 'Failed') { $status = 'Failed' }
        if (-not (Test-Storage $path $volumes)) { $state, $status = "${state}Critical", 'Cannot connect to virtual machine configuration storage' }
        $machine = [ordered] @{ VMName = $name; VMId = $id; ComputerName = $resource.OwnerNode.Name }
        $drive = New-Answer HardDiskDrive ([ordered] @{
                Name = 'Hard Drive'; Path = "$path\Virtual Hard Disks\$name.vhdx"; ControllerType = 'SCSI'; ControllerNumber = 0; ControllerLocation = 0
            } + $machine)
        $adapter = New-Answer VMNetworkAdapter ([ordered] @{
                Name = 'Network Adapter'; Status = @(if ($state -eq 'Running') { 'Ok' }); IsManagementOs = $false
                MacAddress = '00155D' + ("$id" -replace '.*(.{6})$', '$1').ToUpper()
            } + $machine) Connected, IPAddresses, SwitchName, VlanSetting
        New-Answer VM ([ordered] @{ Name = $name; State = $state; Status = $status; Path = $path } + $machine + [ordered] @{
                Id = $id; IsClustered = $true; ConfigurationLocation = $path; HardDrives = @($drive); NetworkAdapters = @($adapter)
            }) CPUUsage, DynamicMemoryEnabled, Generation, Heartbeat, IntegrationServicesState, MemoryAssigned, MemoryDemand, MemoryMaximum,
            MemoryMinimum, MemoryStartup, ProcessorCount, ReplicationHealth, ReplicationState, Uptime, Version
    }
}

function Get-Machine($Reader, $Computers) {
    Invoke-OnComputer $Reader $Computers { param($node, $cluster) if ($cluster) { Read-Machine $node -Owner $node } }
}

function Get-VM {
    [CmdletBinding(DefaultParameterSetName = 'Name')]
    param(
        [Parameter(ParameterSetName = 'Name', Position = 0, ValueFromPipeline)] [Alias('VMName')] [string[]] $Name,
        [Parameter(ParameterSetName = 'Id', ValueFromPipeline)] [Alias('VMId')] [guid] $Id,
        [Parameter(ParameterSetName = 'Role', Position = 0, ValueFromPipeline)]
        [PSTypeName('Microsoft.FailoverClusters.PowerShell.ClusterObject')] $ClusterObject,
        [Alias('CimSession')] [object[]] $ComputerName,
        $Credential
    )
    process {
        if (-not $ClusterObject) { return Get-Machine $PSCmdlet $ComputerName | Select-Answer $PSCmdlet Name, Id }
        $resources = if ($ClusterObject.ResourceType) { $ClusterObject } else { $ClusterObject | Get-ClusterResource }
        $ids = ($resources | Get-ClusterParameter | Where-Object Name -EQ VmID).Value | ForEach-Object { $_ -as [guid] }
        Get-Machine $PSCmdlet $ClusterObject.OwnerNode | Where-Object Id -In $ids
    }
}

# Returns the machines that the parameters -VM and -VMName select.
function Select-Machine($Reader, $VM, $Computers) {
    if (-not $VM) { return Get-Machine $Reader $Computers | Select-Answer $Reader VMName }
    foreach ($each in $VM) {
        if ($each -is [string]) { Get-VM $each -ComputerName $Computers } else { Get-VM $each.Name -ComputerName $each.ComputerName }
    }
}

function Get-VMHardDiskDrive {
    param(
        [Parameter(Position = 0, ValueFromPipeline)] [object[]] $VM,
        [string[]] $VMName, [string] $ControllerType, [int] $ControllerNumber, [int] $ControllerLocation,
        [Alias('CimSession')] [object[]] $ComputerName, $Credential
    )
    process {
        Select-Machine $PSCmdlet $VM $ComputerName | ForEach-Object { $_.HardDrives } |
            Select-Answer $PSCmdlet ControllerType, ControllerNumber, ControllerLocation
    }
}

# The adapters of the host are its cluster network interfaces.
function Get-VMNetworkAdapter {
    param(
        [Parameter(Position = 0, ValueFromPipeline)] [object[]] $VM,
        [string[]] $VMName, [string] $Name, [switch] $ManagementOS, [switch] $All,
        [Alias('CimSession')] [object[]] $ComputerName, $Credential
    )
    process {
        $(
            if (-not $ManagementOS) { Select-Machine $PSCmdlet $VM $ComputerName | ForEach-Object { $_.NetworkAdapters } }
            if ($ManagementOS -or $All) {
                Invoke-OnComputer $PSCmdlet $ComputerName {
                    param($node)
                    foreach ($each in Get-ClusterNetworkInterface -Cluster $node -Node $node) {
                        New-Answer VMNetworkAdapter ([ordered] @{
                                Name = $each.Network.Name; Status = @(if ($each.State -eq 'Up') { 'Ok' } else { 'LostCommunication' })
                                IsManagementOs = $true; ComputerName = $node
                            }) MacAddress, SwitchName, VlanSetting
                    }
                }
            }
        ) | Select-Answer $PSCmdlet Name
    }
}

function Get-VHD {
    param(
        [Parameter(Position = 0, ValueFromPipeline)] [Alias('VMId')] [object[]] $Path,
        [Parameter(ValueFromPipelineByPropertyName)] [Alias('CimSession')] [object[]] $ComputerName, $Credential
    )
    process {
        Invoke-OnComputer $PSCmdlet $ComputerName {
            param($node)
            $machines = Read-Machine $node
            foreach ($each in $Path) {
                $key = if ($each.VMId) { "$($each.VMId)" } else { "$each" }
                $machine = $machines | Where-Object { $key -in "$($_.Id)", $_.HardDrives[0].Path } | Select-Object -First 1
                if (-not $machine -or $machine.State -like '*Critical') { throw "The virtual hard disk '$key' cannot be opened." }
                New-Answer VHD ([ordered] @{
                        Path = $machine.HardDrives[0].Path; VhdFormat = 'VHDX'; VhdType = 'Dynamic'; Attached = $machine.State -ne 'Off'
                        ComputerName = $node; ParentPath = ''
                    }) FileSize, FragmentationPercentage, MinimumSize, Size
            }
        }
    }
}

Export-ModuleMember -Function Get-VM, Get-VMHardDiskDrive, Get-VMNetworkAdapter, Get-VHD
