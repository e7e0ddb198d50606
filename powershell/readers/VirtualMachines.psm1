# The readers of Hyper-V. A virtual machine is a resource of the type Virtual Machine, on the node that owns its role.
# Each has one hard disk in its folder, and one network adapter.
. $PSScriptRoot/Common.ps1

# An object that a script keeps follows its resource, as on Windows.
$readState = {
    param($machine)
    if ($machine.Resource.OwnerNode.Name -ne $machine.Node) { [Microsoft.FailoverClusters.PowerShell.Simulation]::NoteMissing('VM.State after a move') }
    $states = @{ Online = 'Running'; OnlinePending = 'Starting'; Offline = 'Off'; OfflinePending = 'Stopping'; Failed = 'Off' }
    if ($machine.Saves) { $states.Offline, $states.OfflinePending = 'Saved', 'Saving' }
    $states["$($machine.Resource.State)"] + $(if ($machine.Volume -and $machine.Volume.State -ne 'Online') { 'Critical' })
}
$readStatus = {
    param($machine)
    if ($machine.Volume -and $machine.Volume.State -ne 'Online') { 'Cannot connect to virtual machine configuration storage' }
    elseif ($machine.Resource.State -eq 'Failed') { 'Failed' }
    else { 'Operating normally' }
}

function Find-Volume($Reader, [string] $Node, [string] $Path) {
    $memory = Get-Memory $Reader
    if (-not $memory["volumes of $Node"]) {
        $byFolder = @{}
        foreach ($each in Get-ClusterSharedVolume -Cluster $Node) { $byFolder["$($each.SharedVolumeInfo.FriendlyVolumeName)"] = $each }
        $memory["volumes of $Node"] = $byFolder
    }
    $memory["volumes of $Node"][$Path.Split('\')[0..2] -join '\']
}

# Returns what the cluster knows of the machine of a resource.
function Read-Machine($Reader, [string] $Node, $Resource) {
    $own = @{}
    foreach ($each in $Resource | Get-ClusterParameter) { $own[$each.Name] = $each.Value }
    $configurations = @($Resource.OwnerGroup | Get-ClusterResource | Where-Object ResourceType -EQ 'Virtual Machine Configuration')
    if ($configurations.Count -gt 1) { $configurations = @($configurations | Where-Object { ($_ | Get-ClusterParameter VmID).Value -eq $own.VmID }) }
    $path = ($configurations | Get-ClusterParameter | Where-Object Name -EQ VmStoreRootPath | Select-Object -First 1).Value
    if (-not $path) { $path = 'C:\ProgramData\Microsoft\Windows\Hyper-V' }
    $name = $Resource.Name -replace '^Virtual Machine '
    @{
        Resource = $Resource; Node = $Node; Name = $name; Id = $own.VmID -as [guid]; Path = $path; Disk = "$path\Virtual Hard Disks\$name.vhdx"
        Volume = Find-Volume $Reader $Node $path
        Saves = $(if ($Resource.State -eq 'Offline') { $own.VmState -eq 32769 } else { $own.OfflineAction -eq 1 })
    }
}

function Select-MachineResource { $input | Where-Object ResourceType -EQ 'Virtual Machine' }

$index = @{}  # resources by state folder, node, and name, ID or disk

# Returns the resource of a machine or drive, or of its name, ID or disk, on any node. Only a miss reads all resources.
function Find-Resource($Reader, [string] $Node, $Key) {
    $resource = (Get-Memory $Key).Resource
    $text = "$(@('VMId', 'VMName', 'Name', 'Path' | ForEach-Object { $Key.PSObject.Properties[$_].Value } | Where-Object { $_ }; $Key)[0])"
    $prefix = "$env:CLUSAPI_STATE_DIR $Node"
    if (-not $resource) { $resource = $index["$prefix $text"] }
    $machine = if ($resource) { try { $resource.Update(); Read-Machine $Reader $Node $resource } catch { $null } }  # it may be deleted
    if ($text -in $machine.Name, "$($machine.Id)", $machine.Disk) { return $resource }
    $index.Remove("$prefix $text")
    foreach ($resource in Get-ClusterResource -Cluster $Node | Select-MachineResource) {
        $index["$prefix $($resource.Name -replace '^Virtual Machine ')"] = $resource
        if (-not ($text -as [guid]) -and $text -notlike '*\*') { continue }
        $machine = Read-Machine $Reader $Node $resource
        $index["$prefix $($machine.Id)"] = $index["$prefix $($machine.Disk)"] = $resource
    }
    $index["$prefix $text"] | Where-Object { $_ }
}

function New-Machine([hashtable] $Machine, [string] $Node) {
    $shared = [ordered] @{ VMName = $Machine.Name; VMId = $Machine.Id; ComputerName = $Node }
    $drive = New-Answer HardDiskDrive ([ordered] @{
            Name = 'Hard Drive'; Path = $Machine.Disk; ControllerType = 'SCSI'; ControllerNumber = 0; ControllerLocation = 0
        } + $shared)
    $adapter = New-Answer VMNetworkAdapter ([ordered] @{
            Name = 'Network Adapter'; Status = { , @(if ($args[0].Resource.State -eq 'Online') { 'Ok' }) }; IsManagementOs = $false
            MacAddress = '00155D' + ("$($Machine.Id)" -replace '.*(.{6})$', '$1').ToUpper()
        } + $shared) Connected, IPAddresses, SwitchName, VlanSetting $Machine
    $vm = New-Answer VM ([ordered] @{ Name = $Machine.Name; State = $readState; Status = $readStatus; Path = $Machine.Path } + $shared + [ordered] @{
            Id = $Machine.Id; IsClustered = $true; ConfigurationLocation = $Machine.Path; HardDrives = @($drive); NetworkAdapters = @($adapter)
        }) CPUUsage, DynamicMemoryEnabled, Generation, Heartbeat, IntegrationServicesState, MemoryAssigned, MemoryDemand, MemoryMaximum,
        MemoryMinimum, MemoryStartup, ProcessorCount, ReplicationHealth, ReplicationState, Uptime, Version $Machine
    (Get-Memory $vm).Resource = (Get-Memory $drive).Resource = $Machine.Resource
    $vm
}

# Returns the machines on these computers. $Key is a name, a pattern, an ID, a machine, a role or a resource.
function Get-Machine($Reader, $Computers, $Key) {
    $isPattern = $Key -is [string] -and [WildcardPattern]::ContainsWildcardCharacters($Key)
    $isOfCluster = $Key -is [Microsoft.FailoverClusters.PowerShell.ClusterObject]
    $found = Invoke-OnComputer $Reader $Computers {
        param($node, $cluster)
        if (-not $cluster) { return }
        $resources = if ($isPattern) { Get-ClusterResource -Cluster $node | Where-Object { $_.Name -replace '^Virtual Machine ' -like $Key } }
        elseif (-not $isOfCluster) { Find-Resource $Reader $node $Key }
        elseif ($Key.ResourceType -eq 'Virtual Machine Configuration') { $Key.OwnerGroup | Get-ClusterResource }
        elseif ($Key.ResourceType) { $Key }
        else { $Key | Get-ClusterResource }
        foreach ($resource in $resources | Select-MachineResource) {
            if ($resource.OwnerNode.Name -eq $node) { New-Machine (Read-Machine $Reader $node $resource) $node }
        }
    }
    $found
    if (-not ($found -or $isOfCluster -or $isPattern)) { Write-NotFound $Reader "No virtual machine '$Key' was found." }
}

# Returns the machines that the first given one of these parameters selects, or else all.
function Select-Machine($Reader, [string[]] $Parameters) {
    $given = $Reader.MyInvocation.BoundParameters
    $parameter = $Parameters.Where({ $given.ContainsKey($_) }, 'First')
    foreach ($key in $(if ($parameter) { $given[$parameter[0]] } else { '*' })) {
        if ($key -is [string] -or $key -is [guid]) { Get-Machine $Reader $given['ComputerName'] "$key" }
        elseif ($key -is [Microsoft.FailoverClusters.PowerShell.ClusterNode]) { Get-Machine $Reader $key * }
        elseif ($key -is [Microsoft.FailoverClusters.PowerShell.ClusterObject]) { Get-Machine $Reader $key.OwnerNode $key }
        elseif ($key) { Get-Machine $Reader $key.ComputerName $key }
    }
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
    process { Select-Machine $PSCmdlet ClusterObject, Id, Name }
}

function Get-VMHardDiskDrive {
    param(
        [Parameter(Position = 0, ValueFromPipeline)] [object[]] $VM,
        [string[]] $VMName, [string] $ControllerType, [int] $ControllerNumber, [int] $ControllerLocation,
        [Alias('CimSession')] [object[]] $ComputerName, $Credential
    )
    process {
        Select-Machine $PSCmdlet VM, VMName | ForEach-Object { $_.HardDrives } |
            Select-Answer $PSCmdlet ControllerType, ControllerNumber, ControllerLocation -MayBeEmpty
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
            if (-not $ManagementOS) { Select-Machine $PSCmdlet VM, VMName | ForEach-Object { $_.NetworkAdapters } }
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
        foreach ($disk in $Path) {
            Invoke-OnComputer $PSCmdlet $ComputerName {
                param($node)
                $resource = Find-Resource $PSCmdlet $node $disk
                if ($resource) { $machine = Read-Machine $PSCmdlet $node $resource } else { $machine = Add-Gap "Get-VHD $disk" }
                $isReached = if ($machine.Volume) { $machine.Volume.State -eq 'Online' }
                else { $machine.Disk -match '^\\\\|\\ClusterStorage\\' -or $resource.OwnerNode.Name -eq $node }
                if (-not $isReached) { throw "The virtual hard disk '$(if ($machine) { $machine.Disk } else { $disk })' cannot be opened." }
                New-Answer VHD ([ordered] @{
                        Path = $machine.Disk; VhdFormat = 'VHDX'; VhdType = 'Dynamic'; Attached = "$($resource.State)" -notin 'Offline', 'Failed'
                        ComputerName = $node; ParentPath = ''
                    }) FileSize, FragmentationPercentage, MinimumSize, Size
            }
        }
    }
}

Export-ModuleMember -Function Get-VM, Get-VMHardDiskDrive, Get-VMNetworkAdapter, Get-VHD
