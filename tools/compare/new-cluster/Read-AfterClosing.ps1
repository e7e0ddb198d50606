# Prints the error of using a group after CloseCluster, or 0. The call might crash, so it has a process of its own.
$ErrorActionPreference = 'Stop'
Add-Type -LiteralPath "$PSScriptRoot/../lib/ClusterReader.cs", "$PSScriptRoot/OwnCluster.cs"
[ClusapiCompare.OwnCluster]::ReadAfterClosing()
