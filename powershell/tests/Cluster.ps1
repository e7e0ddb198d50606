# Sourced by tests: clusters of their own, in folders that go with the test.

# The cluster of the examples: LAB with NODE1, which is this computer, NODE2, two networks and one role.
function New-Lab([string] $Folder) {
    $env:CLUSAPI_STATE_DIR = Join-Path $Folder ([guid]::NewGuid())
    $env:COMPUTERNAME = 'NODE1'
    $null = New-Cluster -Name LAB -Node NODE1, NODE2 -StaticAddress 10.0.0.50, 10.1.0.50 -NoStorage -WarningAction SilentlyContinue
    $null = Add-ClusterGroup Web | Add-ClusterResource -Name WebSvc -ResourceType 'Generic Service' | Set-ClusterParameter ServiceName W3SVC
    $null = Start-ClusterGroup Web
}

# What a screen shows, without empty lines and without the padding of columns.
function Get-Screen {
    (($input | Out-String -Width 120) -split "`r?`n").TrimEnd() -replace ' +', ' ' | Where-Object { $_ }
}

# A cluster LAB of so many nodes, without roles. Config is the text of its configuration file.
function New-Nodes([string] $Folder, [int] $Count, [string] $Config = '{"timeouts": {"online_ms": 5, "offline_ms": 5}}', [switch] $WithDisks) {
    $env:CLUSAPI_STATE_DIR = Join-Path $Folder ([guid]::NewGuid())
    $env:CLUSAPI_CONFIG = "$env:CLUSAPI_STATE_DIR.json"
    $env:COMPUTERNAME = 'NODE1'
    Set-Content $env:CLUSAPI_CONFIG $Config
    $null = New-Cluster -Name LAB -Node (1..$Count).ForEach({ "NODE$_" }) -StaticAddress 10.0.0.50 -NoStorage:(-not $WithDisks) -WarningAction SilentlyContinue
}

function Add-Service([string] $Role, [string[]] $Name = "${Role}Svc") {
    $group = Add-ClusterGroup $Role
    foreach ($each in $Name) { $null = $group | Add-ClusterResource -Name $each -ResourceType 'Generic Service' | Set-ClusterParameter ServiceName $each }
}

$threeDisks = '{"disks": [{"signature": 11}, {"guid": "0f8fad5b-d9cb-469f-a165-70867728950e"}, {"signature": 33}]}'
