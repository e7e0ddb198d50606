# Sourced by the tests of root\MSCluster.
. $PSScriptRoot/Cluster.ps1
Import-Module FailoverClusters
$cimModule = Join-Path (Get-Module FailoverClusters).ModuleBase FailoverClusters.Cim.psd1
Import-Module $cimModule

$ns = @{ Namespace = 'root/MSCluster'; ErrorAction = 'Stop' }

# The lab, with an instance of every class: a disk in a role, a shared volume, a witness and a disk that is left.
function New-StorageLab([string] $Folder) {
    Set-Content "$Folder/disks.json" ('{"disks": [{"guid": "0f8fad5b-d9cb-469f-a165-70867728950e"}, ' +
        '{"signature": 1001}, {"signature": 1002}, {"signature": 1003}]}')
    $env:CLUSAPI_CONFIG = "$Folder/disks.json"
    New-Lab $Folder
    $null = Get-ClusterAvailableDisk | Select-Object -First 3 | Add-ClusterDisk
    $null = Move-ClusterResource 'Cluster Disk 1' -Group Web
    $null = Add-ClusterResourceDependency WebSvc 'Cluster Disk 1'
    $null = Add-ClusterSharedVolume 'Cluster Disk 2'
    $null = Set-ClusterQuorum -DiskWitness 'Cluster Disk 3'
    Set-ClusterOwnerNode -Group Web -Owners NODE2, NODE1
    $null = New-ClusterGroupSet Tier
    $null = New-ClusterAffinityRule Apart -RuleType DifferentNode
    $null = Start-ClusterGroup Web
}

function Get-One([string] $Class, [string] $Name) { Get-CimInstance "MSCluster_$Class" -Filter "Name='$Name'" @ns }

# The error that a script block ends with.
function Get-Failure([scriptblock] $Body) {
    try { $null = & $Body } catch { return $_ }
    throw "No failure: $Body"
}

function Add-Fault { $null = clusctl fault add @args }

# Runs a script in a session that has loaded no module, and fails with its first error.
function Invoke-Fresh([string] $Script) {
    $shell = [powershell]::Create()
    try {
        $shell.AddScript($Script).Invoke()
        if ($shell.Streams.Error) { throw $shell.Streams.Error[0] }
    }
    finally { $shell.Dispose() }
}

# PowerShell 7 for Windows lacks Get-Service -ComputerName.
function Get-ServiceOn([string] $Name, [string] $ComputerName) {
    if ($IsWindows) { [pscustomobject] @{ Name = $Name; PSComputerName = $ComputerName } | Get-Service }
    else { Get-Service $Name -ComputerName $ComputerName }
}
