# Credentials and warnings of sessions on simulated computers.

BeforeAll {
    $ErrorActionPreference = 'Stop'
    $account = [pscredential]::new('CORP\admin', [securestring]::new())
}

Describe 'remoting' {
    BeforeAll {
        $null = New-VirtualClusterFixture N1, N2, N3 -Name LAB -ComputerName N1
        $session = New-PSSession N2
    }

    AfterAll {
        Remove-PSSession $session
        Remove-VirtualClusterFixture
    }

    It 'refuses a second hop: <_>' -ForEach @(
        { Stop-ClusterNode N3 }
        { Get-ClusterNode N3 | Remove-ClusterNode -Force }
        { Start-ClusterNode N3 }
        { Clear-ClusterNode N3 -Force }
        { Add-ClusterNode N4 }
        { Get-ClusterLog }
        { Test-Cluster }
        { Start-Cluster }
        { Remove-Cluster -Force }
        { New-Cluster OTHER -Node M1 -AdministrativeAccessPoint Dns }
        { Add-ClusterScaleOutFileServerRole FS }
        { Get-Cluster -Domain corp.example }
        { Invoke-Command N3 { 1 } }
        { Get-WindowsFeature -ComputerName N3 -Credential ([pscredential]::Empty) }
        { Get-CimInstance Win32_Service -ComputerName N3 }
        { FailoverClusters.Computer\Stop-Computer -ComputerName N3.invalid }
    ) {
        $block = $_
        { Invoke-Command $session $block } | Should -Throw '*second hop*Credssp*'
        (Get-ClusterNode N3).State | Should -Be Up
    }

    It 'needs no delegation for the local cluster, or with explicit credentials' {
        Invoke-Command $session {
            $own = [pscredential]::new('admin', [securestring]::new())
            (Get-ClusterNode).Count, (Get-WindowsFeature Failover-Clustering -ComputerName N3 -Credential $own).Installed
        } | Should -Be 3, $true
    }

    It 'delegates by CredSSP, for one hop' {
        Invoke-Command N2 -Authentication Credssp -Credential $account {
            Invoke-Command N3 { try { Get-WindowsFeature -ComputerName N1 -ErrorAction Stop } catch { "${env:COMPUTERNAME}: $_" } }
        } | Should -BeLike 'N3: *second hop*'
    }

    It 'delegates by Kerberos if the test says so' {
        $env:CLUSAPI_KERBEROS_DELEGATION = '1'
        try { Invoke-Command N2 { (Get-WindowsFeature Failover-Clustering -ComputerName N3).Installed } | Should -BeTrue }
        finally { $env:CLUSAPI_KERBEROS_DELEGATION = $null }
    }

    It 'refuses to connect: <Reason>' -ForEach @(
        @{ Reason = 'needs a user name'; Use = { New-PSSession N2 -Authentication Credssp } }
        @{ Reason = 'excludes -Credential'; Use = { New-PSSession N2 -CertificateThumbprint 01 -Credential $account } }
        @{ Reason = 'needs explicit credentials'; Use = { Invoke-Command $address { 1 } } }
        @{ Reason = 'Kerberos cannot'; Use = { New-PSSession $address -Authentication Kerberos -Credential $account } }
    ) {
        $address = @(Get-ClusterNetworkInterface -Node N2)[0].Address
        $Use | Should -Throw "*$Reason*"
    }

    It 'has no Get-Service -ComputerName in PowerShell 7 for Windows' -Skip:(-not $IsWindows -or $PSEdition -eq 'Desktop') -Tag 'needs PowerShell 7 for Windows' {
        { Get-Service ClusSvc -ComputerName N2 } | Should -Throw -ErrorId 'NamedParameterNotFound*'
    }
}

Describe 'a session without CredSSP' {
    BeforeEach { $null = New-VirtualClusterFixture N1, N2, N3 -Name LAB -ComputerName N1 -Computers @{ ADMIN = @{} } }
    AfterEach { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'adds a virtual machine and clears its own node without a warning' {
        $null = Invoke-Command N2 { Add-ClusterVirtualMachineRole -VMName Guest; Clear-ClusterNode -Force }
        "$((Get-ClusterGroup Guest).GroupType) $((Get-ClusterNode N2).State)" | Should -Be 'VirtualMachine Down'
        "$(Remove-VirtualClusterFixture 3>&1)" | Should -Not -BeLike '*second hop*'
    }

    It 'gets an advisory where no source shows the answer of Windows' {
        Invoke-Command N2 {
            $null = Get-ClusterNode -Cluster N3
            $null = Get-ClusterLog N2
            "$((Stop-ClusterNode N2).State)"
        } | Should -Be Down
        "$(Remove-VirtualClusterFixture 3>&1)" | Should -BeLike '*may fail Get-ClusterNode*may fail Get-ClusterLog*may fail Stop-ClusterNode*'
    }

    It 'does not reach a cluster from outside' {
        { Invoke-Command ADMIN { Get-ClusterNode -Cluster LAB } } | Should -Throw '*second hop to LAB*'
    }

    It 'shows standard error as warnings, once, and keeps the session' {
        $env:CLUSAPI_TRACE = 'stderr'
        try { $session = New-PSSession N2 } finally { $env:CLUSAPI_TRACE = $null }
        try {
            "$(Invoke-Command $session { (Get-Cluster).Name } 3>&1)" | Should -BeLike 'LAB*OpenCluster*'
            "$(Invoke-Command $session { 'again' } 3>&1)" | Should -Not -BeLike '*OpenCluster*'
            $session.State | Should -Be Opened
        }
        finally { Remove-PSSession $session }
    }
}
