# A failover in Windows PowerShell 5.1, without Pester. Start it with clusctl run.
param([Parameter(Mandatory = $true)] [string] $Module)

$ErrorActionPreference = 'Stop'
Import-Module (Resolve-Path $Module).Path
$null = New-Cluster -Name LAB -Node N1, N2, N3 -StaticAddress 10.0.0.50 -NoStorage
$owner = (Add-ClusterGenericServiceRole -Name Web -ServiceName W3SVC -StaticAddress 10.0.0.51).OwnerNode.Name
$null = Suspend-ClusterNode $owner -Drain -Wait
$role = Get-ClusterGroup Web
$role | Format-Table
if ($role.State -ne 'Online' -or $role.OwnerNode.Name -eq $owner) { throw "Web has not moved away from $owner." }
