# Breaks each rule of strict mode that the cmdlets have. SetupParameters.Tests.ps1 starts it on N1 of three nodes.
$ErrorActionPreference = 'Stop'
Import-Module FailoverClusters, FailoverClusters.Computer

Get-ClusterGroup -Name $null
Get-Service ClusSvc -ComputerName N2
FailoverClusters.Computer\Restart-Computer N3 -Timeout 5 -Force
Invoke-Command N2 -Authentication Basic { Remove-ClusterNode N3 -WhatIf }
Remove-ClusterNameAccount

Add-ClusterGroup Web | Add-ClusterResource Service -Type 'Generic Service' | Set-ClusterOwnerNode -Owners N1
Start-ClusterGroup Web
Suspend-ClusterNode N1 -Drain -Wait
Resume-ClusterNode N1
$broken = Add-ClusterGroup Broken | Add-ClusterResource Failing -Type 'Generic Service'
$broken.RestartAction = 0
clusctl fault add --resource Failing --error 31 --delay 1000
$broken | Start-ClusterResource

clusctl computer off N3
Start-ClusterNode N3
clusctl computer set M1 --feature missing
$env:CLUSAPI_ACCOUNT = 'Users'
Test-Cluster M1 -ReportName "$env:CLUSAPI_STATE_DIR/report"
$env:CLUSAPI_ACCOUNT = $null

New-Cluster BARE -Node B1 -AdministrativeAccessPoint None
Set-Content "$env:CLUSAPI_STATE_DIR/old.json" '{"name": "OLD", "nodes": {"O1": {"version": "6.3.9600"}}}'
clusctl apply "$env:CLUSAPI_STATE_DIR/old.json"
Set-ClusterQuorum -Cluster O1 -CloudWitness -AccountName lab -AccessKey key
