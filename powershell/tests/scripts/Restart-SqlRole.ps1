#Requires -Modules FailoverClusters
<#
.SYNOPSIS
Restarts a SQL Server role resource by resource: dependents stop first, and start last.
.DESCRIPTION
Resources that were offline before stay offline. Disks keep running.
#>
[CmdletBinding(SupportsShouldProcess)]
param(
    [string] $Instance = 'MSSQLSERVER',
    [string] $Cluster = '.'
)

$ErrorActionPreference = 'Stop'
Set-StrictMode -Version Latest

$server = Get-ClusterResource -Cluster $Cluster |
    Where-Object { $_.ResourceType -eq 'SQL Server' -and ($_ | Get-ClusterParameter -Name InstanceName).Value -eq $Instance }
if (-not $server) { throw "The cluster has no instance $Instance." }
$role = $server.OwnerGroup
$resources = @($role | Get-ClusterResource | Where-Object { $_.State -eq 'Online' -and -not $_.IsStorageClassResource })

$needs = @{}
foreach ($dependency in $resources | Get-ClusterResourceDependency) {
    $needs[$dependency.Resource.Name] = @([regex]::Matches($dependency.DependencyExpression, '\[(.+?)\]') | ForEach-Object { $_.Groups[1].Value })
}

$order = [System.Collections.Generic.List[string]]::new()
function Add-InOrder([string] $Name) {
    if ($order.Contains($Name) -or -not $needs.ContainsKey($Name)) { return }
    foreach ($provider in $needs[$Name]) { Add-InOrder $provider }
    $order.Add($Name)
}
$resources | ForEach-Object { Add-InOrder $_.Name }

if (-not $PSCmdlet.ShouldProcess($role.Name, 'Restart')) { return }

function Invoke-Step([string] $Verb, [string] $Name, [string] $Expected) {
    $resource = & "$Verb-ClusterResource" -Cluster $Cluster -Name $Name
    if ($resource.State -ne $Expected) { throw "$Name is $($resource.State) on $($resource.OwnerNode), not $Expected." }
    [pscustomobject]@{ Step = $Verb; Resource = $Name; Node = $resource.OwnerNode.Name }
}

for ($index = $order.Count - 1; $index -ge 0; --$index) { Invoke-Step Stop $order[$index] Offline }
foreach ($name in $order) { Invoke-Step Start $name Online }
