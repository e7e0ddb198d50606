# Each use that an example on Microsoft's page of a cmdlet shows. documented-uses.txt has them.

BeforeDiscovery {
    $uses = foreach ($line in Get-Content $PSScriptRoot/documented-uses.txt) {
        if ($line -match '^\[(.*)\]$') { $page = $Matches[1] }
        elseif ($line -match '^([^#].*) => ?(.*)$') { @{ Page = $page; Use = $Matches[1]; Expected = $Matches[2] } }
        elseif ($line -notmatch '^(#|$)') { throw "A line lacks its result: $line" }
    }
}

BeforeAll {
    Import-Module FailoverClusters
    $ErrorActionPreference = 'Stop'
    $WarningPreference = 'SilentlyContinue'
    $env:COMPUTERNAME = 'N1'
    $env:CLUSAPI_CONFIG = "$TestDrive/config.json"

    function Use-Setting([string] $Setting) {
        $disks = (1..6).ForEach({ "{`"signature`": $_}" }) -join ','
        Set-Content $env:CLUSAPI_CONFIG "{`"disks`": [$disks], $Setting}"
    }
    function Use-SlowResources { Use-Setting '"timeouts": {"online_ms": 170000, "offline_ms": 170000}' }
    function Use-NoCluster { $env:CLUSAPI_STATE_DIR = Join-Path $TestDrive ([guid]::NewGuid()) }

    # Returns "Name State Owner" of a group, resource or volume.
    filter Get-Place { "$($_.Name) $($_.State) $($_.OwnerNode)" }
    filter Get-Text { Get-Content -LiteralPath $_.FullName }
    function Get-Value($Resource, $Name) { (Get-ClusterResource $Resource | Get-ClusterParameter $Name).Value }
    function Get-Part($Group) { (Get-ClusterGroup $Group | Get-ClusterResource).ResourceType.Name | Sort-Object }

    Use-Setting '"instant": true'
    $env:CLUSAPI_STATE_DIR = "$TestDrive/template"
    $null = New-Cluster LAB.corp.example -Node N1, N2, N3 -NoStorage
    $null = Get-ClusterAvailableDisk | Select-Object -First 4 | Add-ClusterDisk
    $null = Add-ClusterFileServerRole FS -Storage 'Cluster Disk 1'
    $null = Add-ClusterSharedVolume 'Cluster Disk 2' | Move-ClusterSharedVolume -Node N1
    $null = Add-ClusterVirtualMachineRole VM | Start-ClusterGroup
    Push-Location $TestDrive
}

AfterAll {
    Pop-Location
    $env:CLUSAPI_CONFIG = $null
}

Describe 'the documented use' {
    It 'of <Page>: <Use>' -ForEach $uses {
        Use-Setting '"instant": true'
        Use-NoCluster
        Copy-Item "$TestDrive/template" $env:CLUSAPI_STATE_DIR -Recurse
        $steps = $Use -split ' ;; '
        $steps | Select-Object -SkipLast 1 | ForEach-Object { $null = . ([scriptblock]::Create($_)) }
        "$(. ([scriptblock]::Create($steps[-1])))" | Should -BeLike $Expected
    }
}
