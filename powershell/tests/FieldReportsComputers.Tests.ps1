# Public reports whose cause is in a computer. Each test describes that cause, and injects no error.

BeforeAll {
    Import-Module FailoverClusters
    $WarningPreference = 'SilentlyContinue'
    $ErrorActionPreference = 'Stop'
    $clusctl = 'clusctl'
    $lan = '10.42.0.0/24,gateway=10.42.0.1'

    function Invoke-Computer {
        & $clusctl computer @args
        if ($LASTEXITCODE) { throw "clusctl computer $args has failed." }
    }

    function Get-Failure([scriptblock] $Command) {
        try { $null = & $Command } catch { return $_ }
        throw "It has succeeded: $Command"
    }

    function Get-Verdict {
        $null = Test-Cluster @args -ReportName "$TestDrive/report" -WarningVariable said
        "$said"
    }

    function Measure-Disk { @(Get-ClusterResource 'Cluster Disk*').Count }
}

Describe 'public reports on computers' {
    BeforeEach {
        $env:CLUSAPI_STATE_DIR = Join-Path $TestDrive ([guid]::NewGuid())
        $env:CLUSAPI_CONFIG = "$env:CLUSAPI_STATE_DIR.json"
        $env:COMPUTERNAME = 'N1'
        Set-Content $env:CLUSAPI_CONFIG '{"instant": true}'
    }
    AfterEach { $env:CLUSAPI_CONFIG = $null }

    # https://github.com/technology-toolbox/Notebook, Infrastructure/EXT-GW01A
    It 'two nodes without a shared disk get a warning and a report' {
        Invoke-Computer set N1 N2 --disk none
        $null = New-Cluster LAB -Node N1, N2 -WarningVariable said
        $report = "$($said[1])" -replace '^Report file location: '
        Get-Content -Raw $report | Should -BeLike '*witness*'
        Remove-Item $report
        Invoke-Computer set M1 M2 --disk 7
        $null = New-Cluster OTHER -Node M1, M2 -WarningVariable said
        $said | Should -BeNullOrEmpty
    }

    # https://github.com/aws-samples/sample-mssql-aoag-on-ec2
    It 'a leftover computer account blocks the creation' {
        Invoke-Computer set N1 --domain corp.example
        Invoke-Computer account LAB
        "$(Get-Failure { New-Cluster LAB })" | Should -BeLike '*enabled computer account*LAB*'
        Invoke-Computer account --delete LAB
        (New-Cluster LAB).Domain | Should -Be 'corp.example'
    }

    # https://github.com/git-cgallagher/ansible-collection-windows/blob/HEAD/AGENTS.md
    It 'a static address needs a network with a gateway' {
        Invoke-Computer set N1 --adapter 10.42.0.0/24
        (Get-Failure { New-Cluster LAB -StaticAddress 10.42.0.100 }).Exception.Message | Should -BeLike '*no appropriate ClusterAndClient network*'
        Invoke-Computer set N1 --adapter $lan
        "$(Get-Failure { New-Cluster LAB })" | Should -BeLike '*10.42.0.0/24*-StaticAddress*'
        $null = New-Cluster LAB -StaticAddress 10.42.0.100
        (Get-ClusterNetwork).Role | Should -Be 'ClusterAndClient'
    }

    It 'a cluster leases an address on each other client network, unless it is ignored' {
        Invoke-Computer set N1 --adapter $lan --adapter '10.1.0.0/16,gateway=10.1.0.1,dhcp' --adapter '10.2.0.0/24,gateway=10.2.0.1'
        $null = New-Cluster LAB -StaticAddress 10.42.0.100 -IgnoreNetwork 10.2.0.0/24
        (Get-ClusterResource 'Cluster IP*').State | Should -Be 'Online', 'Online'
    }

    # https://github.com/git-cgallagher/ansible-collection-windows/blob/HEAD/AGENTS.md
    It 'a cluster in a domain starts with a site, and one in a workgroup does not' {
        Invoke-Computer set N1 N2 --domain corp.example --adapter $lan
        $null = New-Cluster LAB -StaticAddress 10.42.0.100
        Add-ClusterNode N2
        (Get-ClusterFaultDomain -Type Node).ParentName | Should -Be 'Site 10.42.0.0/24', 'Site 10.42.0.0/24'
        Invoke-Computer set M1 --domain WORKGROUP
        $null = New-Cluster OTHER -Node M1 -AdministrativeAccessPoint Dns
        Get-ClusterFaultDomain -CimSession OTHER -Type Site | Should -BeNullOrEmpty
    }

    # http://blog.dba-ob.com/post/2017/03/03/Windows-2012-Cluster-et-les-droits
    It 'validation warns unless the nodes share a disk' {
        Invoke-Computer set N1 --disk 7
        Get-Verdict N1, N2 -Include Inventory, Storage | Should -BeLike '*No disk is visible*ClusterConditionallyApproved*'
        Invoke-Computer set N2 --disk 7
        Get-Verdict N1, N2 | Should -BeLike '*ClusterApproved*'
    }

    It 'validation and creation refuse a computer without the feature' {
        Invoke-Computer set N3 --feature missing
        "$(Get-Failure { Get-Verdict N1, N2, N3 })" | Should -BeLike '*Computer N3*feature*'
        "$(Get-Failure { New-Cluster LAB -Node N1, N2, N3 })" | Should -BeLike '*Computer N3*feature*'
    }

    It 'validation and creation fail for <Change>' -ForEach @(
        @{ Change = 'set', 'N3', '--release', '2016'; Text = '2016' }
        @{ Change = 'off', 'N3'; Text = 'switched off' }
    ) {
        Invoke-Computer @Change
        Get-Verdict N1, N2, N3 | Should -BeLike '*HadFailures*'
        Get-Content -Raw "$TestDrive/report.htm" | Should -BeLike "*Computer N3*$Text*"
        "$(Get-Failure { New-Cluster LAB -Node N1, N2, N3 })" | Should -BeLike "*Computer N3*$Text*"
        Get-Cluster * | Should -BeNullOrEmpty
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/4
    It 'Add-ClusterNode adds all shared disks' {
        Invoke-Computer set N1 N2 N3 --disk 7 --disk 8
        $null = New-Cluster LAB -NoStorage
        Add-ClusterNode N2 -NoStorage
        Measure-Disk | Should -Be 0
        Add-ClusterNode N3 | Should -BeNullOrEmpty
        Measure-Disk | Should -Be 2
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/200
    It 'a disk that only one node sees is not available' {
        Invoke-Computer set N1 --disk 7
        $null = New-Cluster LAB -Node N1, N2, N3
        Measure-Disk | Should -Be 0
        Get-ClusterAvailableDisk | Should -BeNullOrEmpty
        Invoke-Computer set N2 N3 --disk 7
        (Get-ClusterAvailableDisk | Add-ClusterDisk).State | Should -Be 'Online'
    }

    # https://sqlozano.com/2020/01
    It 'evicting the old node of a rebuilt computer disables it in its new cluster' {
        $null = New-Cluster OLD -Node N1, N2, N3
        $null = New-Cluster NEW -Node M1
        Invoke-Computer reinstall N3
        Add-ClusterNode N3 -Cluster NEW
        (Get-ClusterNode N3 -Cluster OLD).State, (Get-ClusterNode N3 -Cluster NEW).State | Should -Be 'Down', 'Up'
        Remove-ClusterNode N3 -Cluster OLD -Force
        (Get-ClusterNode N3 -Cluster NEW).State | Should -Be 'Down'
        (Invoke-Computer show N3 --json | ConvertFrom-Json).service | Should -Be 'Disabled'
        $null = Get-Failure { Start-ClusterNode N3 -Cluster NEW }
    }

    # https://learn.microsoft.com/en-us/exchange/high-availability/manage-ha/datacenter-switchovers
    It 'a stopped node is cleared first, and evicted afterwards' {
        $null = New-Cluster LAB -Node N1, N2, N3
        $null = Stop-ClusterNode N3
        Clear-ClusterNode N3 -Force
        (Get-ClusterNode N3).State | Should -Be 'Down'
        Remove-ClusterNode N3 -Force
        Add-ClusterNode N3
    }

    It 'a computer that was evicted while off needs Clear-ClusterNode' {
        $null = New-Cluster LAB -Node N1, N2, N3
        Invoke-Computer off N3
        Remove-ClusterNode N3 -Force -WarningVariable said
        "$said" | Should -BeLike '*Clear-ClusterNode*'
        Invoke-Computer on N3
        "$(Get-Failure { Add-ClusterNode N3 })" | Should -BeLike '*Clear-ClusterNode*'
        Clear-ClusterNode N3 -Force
        Add-ClusterNode N3
    }
}
