#Requires -Modules FailoverClusters
<#
.SYNOPSIS
Installs the clustering feature, validates and creates a cluster, and then reboots its nodes one at a time.
#>
param([string] $Name, [string[]] $Nodes, [string] $Address)

$ErrorActionPreference = 'Stop'
$feature = 'Failover-Clustering'

Invoke-Command -ComputerName $Nodes -ScriptBlock { Install-WindowsFeature -Name $using:feature -IncludeManagementTools } |
    Sort-Object PSComputerName | ForEach-Object { "$($_.PSComputerName): $($_.ExitCode)" }
foreach ($node in $Nodes) {
    if (-not (Get-WindowsFeature -Name $feature -ComputerName $node).Installed) { throw "$node lacks $feature." }
}

Test-Cluster -Node $Nodes | Out-Null
New-Cluster -Name $Name -Node $Nodes -StaticAddress $Address -NoStorage | Out-Null

foreach ($node in Get-ClusterNode -Cluster $Name) {
    $node | Suspend-ClusterNode -Drain -Wait | Out-Null
    Restart-Computer -ComputerName $node.Name -Force -Wait -For PowerShell -Timeout 600
    Invoke-Command $node.Name { (Get-Service -Name ClusSvc).WaitForStatus('Running', '00:05:00') }
    while ((Get-ClusterNode -Cluster $Name -Name $node.Name).State -ne 'Paused') { Start-Sleep -Seconds 1 }
    "${node}: $((Resume-ClusterNode -Cluster $Name -Name $node.Name -Failback Immediate).State)"
}
