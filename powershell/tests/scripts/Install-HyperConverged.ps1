#Requires -Modules FailoverClusters
<#
.SYNOPSIS
Sets up a hyper-converged cluster in two racks, with shared volumes and a scale-out file server. It can be run again.
#>
[CmdletBinding()]
param(
    [Parameter(Mandatory)] [string] $ClusterName,
    [Parameter(Mandatory)] [string[]] $Servers,
    [Parameter(Mandatory)] [string] $Address,
    [Parameter(Mandatory)] [string] $WitnessShare,
    [string] $FileServerName = "$ClusterName-FS"
)

$ErrorActionPreference = 'Stop'

if (-not (Get-Cluster -Name $ClusterName -ErrorAction SilentlyContinue)) {
    Test-Cluster -Node $Servers -Include Inventory, Network, 'System Configuration' -WarningAction SilentlyContinue -WarningVariable verdict | Remove-Item
    if ("$verdict" -notmatch 'Cluster(Conditionally)?Approved') { throw "Validation has failed: $verdict" }
    New-Cluster -Name $ClusterName -Node $Servers -StaticAddress $Address -NoStorage | Out-Null
}

$cluster = Get-Cluster -Name $ClusterName
$cluster.BlockCacheSize = 2048
$cluster.SecurityLevelForStorage = 1
($cluster | Get-ClusterNetwork | Where-Object Role -EQ 'ClusterAndClient').Name = 'Management'

if (-not ($cluster | Get-ClusterQuorum).QuorumResource) { $cluster | Set-ClusterQuorum -FileShareWitness $WitnessShare | Out-Null }

if (-not (Get-ClusterFaultDomain -CimSession $ClusterName -Type Rack)) {
    New-ClusterFaultDomain -CimSession $ClusterName -Name Primary -FaultDomainType Site | Out-Null
    1..2 | ForEach-Object { New-ClusterFaultDomain -CimSession $ClusterName -Name "Rack0$_" -FaultDomainType Rack -Parent Primary | Out-Null }
    for ($index = 0; $index -lt $Servers.Count; ++$index) {
        Set-ClusterFaultDomain -CimSession $ClusterName -Name $Servers[$index] -Parent "Rack0$($index % 2 + 1)"
    }
}

if ((Get-ClusterS2D -CimSession $ClusterName).State -ne 'Enabled') {
    $enabled = Enable-ClusterS2D -CimSession $ClusterName -Confirm:0
    Remove-Item $enabled.EnableReportName
}

Get-ClusterAvailableDisk -Cluster $ClusterName | Add-ClusterDisk | Add-ClusterSharedVolume | Out-Null

if ($FileServerName -notin ($cluster | Get-ClusterGroup).Name) {
    Add-ClusterScaleOutFileServerRole -Name $FileServerName -Cluster $ClusterName | Out-Null
}

[pscustomobject]@{
    Cluster   = $cluster.Name
    Witness   = ($cluster | Get-ClusterQuorum).QuorumResource.Name
    Volumes   = ($cluster | Get-ClusterSharedVolume).SharedVolumeInfo.FriendlyVolumeName
    NotOnline = ($cluster | Get-ClusterResource | Where-Object State -NE 'Online').Name
}
