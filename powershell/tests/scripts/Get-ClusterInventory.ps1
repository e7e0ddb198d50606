<#
.SYNOPSIS
Collects what a monitoring system wants to know of a failover cluster. It needs only WMI, not the cluster cmdlets.
#>
[CmdletBinding()]
param([string] $ComputerName = $env:COMPUTERNAME)

Set-StrictMode -Version 2
$ErrorActionPreference = 'Stop'

if (-not (Get-CimInstance -Namespace root -ClassName __NAMESPACE -Filter "Name='MSCluster'" -ComputerName $ComputerName)) {
    Write-Warning "$ComputerName is not clustered."
    return
}

$nodeStates = @{ 0 = 'Up'; 1 = 'Down'; 2 = 'Paused'; 3 = 'Joining' }
$session = New-CimSession -ComputerName $ComputerName
try {
    $cim = @{ Namespace = 'root\MSCluster'; CimSession = $session }
    $alerts = @()

    $nodes = foreach ($node in Get-CimInstance @cim -ClassName MSCluster_Node) {
        $node | Add-Member -Force -MemberType NoteProperty -Name State -Value $nodeStates[[int] $node.State]
        if ($node.State -ne 'Up') { $alerts += "Node $($node.Name) is $($node.State)" }
        "$($node.Name) $($node.State)"
    }

    $roles = foreach ($group in Get-CimInstance @cim -Class mscluster_resourcegroup -Filter 'GroupType >= 100') {
        $members = $group | Get-CimAssociatedInstance -Association MSCluster_ResourceGroupToResource | Sort-Object -Property Name
        $owners = (Invoke-CimMethod -InputObject $group -MethodName GetPreferredOwners).NodeNames
        $alerts += $members | Where-Object { $_.State -ne 2 } | ForEach-Object { "Resource $($_.Name) has the state $($_.State)" }
        '{0} on {1} (prefers {2}): {3}' -f $group.Name, $group.OwnerNode, ($owners -join ', '), ($members.Name -join ', ')
    }

    foreach ($interface in Get-CimInstance @cim -Query 'SELECT Name, Node FROM MSCluster_NetworkInterface WHERE State <> 3') {
        $alerts += "Interface $($interface.Name) of $($interface.Node) is not up"
    }

    $addresses = Get-CimInstance @cim -ClassName MSCluster_Resource -Filter 'Type = "IP Address"' |
        ForEach-Object { $_.PrivateProperties.Address } | Sort-Object

    $shared = @{}
    foreach ($link in Get-CimInstance @cim -ClassName MSCluster_ClusterSharedVolumeToResource) {
        $shared[$link.PartComponent.Name] = $link.GroupComponent.Name
    }

    $wmi = @{ Namespace = 'root/mscluster'; ComputerName = $ComputerName }
    $volumes = foreach ($resource in Get-WmiObject @wmi -Class MSCluster_Resource -Filter "Type='Physical Disk'") {
        $disk = Get-WmiObject @wmi -Query "Associators of {$resource} Where ResultClass=MSCluster_Disk"
        foreach ($partition in $disk.GetRelated('MSCluster_DiskPartition')) {
            [pscustomobject]@{
                Resource    = $resource.Name
                SharedAs    = $shared[$resource.Name]
                SizeGB      = [math]::Round($partition.TotalSize / 1024, 1)
                PercentFree = [math]::Round(100 * $partition.FreeSpace / $partition.TotalSize)
            }
        }
    }

    [pscustomobject]@{
        Cluster   = (Get-CimInstance @cim -ClassName MSCluster_Cluster).Name
        Nodes     = $nodes
        Roles     = $roles
        Addresses = $addresses
        Volumes   = $volumes
        Alerts    = $alerts
    }
}
finally {
    Remove-CimSession $session
}
