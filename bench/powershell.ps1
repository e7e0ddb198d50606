<#
.SYNOPSIS
Compares the PowerShell module with clusctl, in one run and on one cluster, as ratios.
#>
param(
    [Parameter(Mandatory)] [string] $Module,
    [Parameter(Mandatory)] [string] $Shell,
    [int] $Resources = 10000,
    [int] $Rounds = 5
)

$ErrorActionPreference = 'Stop'
# In memory where that is possible: making the cluster takes longest, and is not what is measured.
$temporary = if (Test-Path /dev/shm) { '/dev/shm' } else { [System.IO.Path]::GetTempPath() }
$folder = Join-Path $temporary "clusapi-bench-$PID"
$null = New-Item -ItemType Directory -Path $folder
$env:CLUSAPI_STATE_DIR = "$folder/state"

# The best of several: what disturbs a measurement only makes it longer.
function Measure-Best([scriptblock] $Body) {
    (1..$Rounds | ForEach-Object { (Measure-Command $Body).TotalMilliseconds } | Measure-Object -Minimum).Minimum
}

function Measure-Import([string] $Path) {
    (1..$Rounds | ForEach-Object {
        [double] (& $Shell -NoProfile -NonInteractive -Command "(Measure-Command { Import-Module '$Path' }).TotalMilliseconds")
    } | Measure-Object -Minimum).Minimum
}

function Write-Ratio([string] $What, [double] $Time, [string] $Peer, [double] $PeerTime) {
    '{0,-40} {1,8:n0} ms = {2:n1} times {3} ({4:n0} ms)' -f $What, $Time, ($Time / $PeerTime), $Peer, $PeerTime
}

try {
    $start = Measure-Best { & $Shell -NoProfile -NonInteractive -Command '1' }
    $cim = Join-Path $Module FailoverClusters.Cim.psd1
    $import, $importCim = (Measure-Import $Module), (Measure-Import $cim)
    Write-Ratio 'Import-Module' $import 'the start of pwsh' $start
    Write-Ratio 'Import-Module of the CIM cmdlets' $importCim 'the start of pwsh' $start

    Import-Module $Module, $cim
    $null = New-Cluster -Name BENCH -Node N1, N2, N3
    $each = 100
    for ($group = 1; $group -le $Resources / $each; ++$group) {
        $role = Add-ClusterGroup "Role $group"
        for ($index = 1; $index -le $each; ++$index) { $null = $role | Add-ClusterResource -Name "Resource $group-$index" -ResourceType 'Generic Service' }
    }

    $program = Join-Path $Module $(if ($IsWindows) { 'clusctl.exe' } else { 'clusctl' })
    $show = Measure-Best { & $program show }
    $list = Measure-Best { Get-ClusterResource }
    Write-Ratio "Get-ClusterResource, $Resources resources" $list 'clusctl show' $show
    Write-Ratio 'with every common property read' (Measure-Best { foreach ($resource in Get-ClusterResource) { $null = $resource.RestartAction } }) 'clusctl show' $show

    $class = @{ Namespace = 'root/MSCluster'; ClassName = 'MSCluster_Resource' }
    $queries = [ordered]@{
        'Get-CimInstance, all members' = { Get-CimInstance @class }
        'Get-WmiObject, all members'   = { Get-WmiObject @class }
        'with a filter that all meet'  = { Get-CimInstance @class -Filter "Type = 'Generic Service' AND State <> 2 AND Name LIKE '%-%'" }
        'the resources of each role'   = {
            Get-CimInstance MSCluster_ResourceGroup -Namespace root/MSCluster | Get-CimAssociatedInstance -ResultClassName MSCluster_Resource
        }
    }
    foreach ($query in $queries.GetEnumerator()) {
        Write-Ratio $query.Key (Measure-Best $query.Value) 'Get-ClusterResource' $list
    }
}
finally {
    Remove-Item -Recurse -Force -Path $folder
}
