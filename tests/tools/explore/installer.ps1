# A correct installer for `clusctl explore --rerun`. With the argument "skips", it takes a cluster for finished.
param($Variant)
$ErrorActionPreference = 'Stop'
$exists = try { Get-Cluster N1 } catch { $null }
if ($exists -and $Variant -eq 'skips') { exit }
if (-not $exists) { $null = New-Cluster C1 -Node N1, N2, N3 -StaticAddress 10.0.0.30 }
if (-not (Get-ClusterGroup -Cluster N1 | Where-Object Name -EQ Shop)) { $null = Add-ClusterGroup Shop -Cluster N1 }
if (-not (Get-ClusterResource -Cluster N1 | Where-Object Name -EQ Till)) {
    $null = Add-ClusterResource Till -Group Shop -ResourceType 'Generic Service' -Cluster N1
}
Get-ClusterResource Till -Cluster N1 | Set-ClusterParameter ServiceName till -WarningAction Ignore
$null = Start-ClusterGroup Shop -Cluster N1
