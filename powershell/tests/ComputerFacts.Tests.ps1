# Every front end tells the same of a simulated computer, in each state and by each kind of name.
# tests/wmi/facts_test.py takes the same table through the interfaces of Windows.

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    $ErrorActionPreference = 'Stop'

    # N2 owns the names of the cluster and of the role.
    function New-WebLab([switch] $Timed) {
        $cluster = New-VirtualClusterFixture N1, N2, N3 -Name LAB -StaticAddress 10.0.0.50/24 -ComputerName N1 -Instant:(-not $Timed)
        $null = Add-ClusterGenericServiceRole -Name Web -ServiceName W3SVC -StaticAddress 10.0.0.51
        $null = Get-ClusterGroup Web, 'Cluster Group' | Where-Object OwnerNode -NE N2 | Move-ClusterGroup -Node N2
        $cluster
    }

    function Get-Answer([scriptblock] $Ask) {
        try { "$(& $Ask)" } catch { if ("$_" -match 'RPC server is unavailable|RPC_S_SERVER_UNAVAILABLE') { 'unreachable' } else { "$_" } }
    }
}

Describe 'a simulated computer' {
    AfterEach { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'gives the same answers as <Names> after "<Change>"' -ForEach @(
        (Get-Content $PSScriptRoot/../../tests/wmi/computer_states.json -Raw | ConvertFrom-Json) |
            ForEach-Object { $row = @{}; $_.PSObject.Properties | ForEach-Object { $row[$_.Name] = $_.Value }; $row }
    ) {
        $cluster = New-WebLab
        $build = (Get-ClusterNode N2).BuildNumber
        if ($Change -eq 'quarantine') { 1..3 | ForEach-Object { $cluster.NodeDown('N2'); try { $cluster.NodeUp('N2') } catch { } } }
        elseif ($Change) { $null = $cluster.Run(-split $Change) }
        foreach ($name in $Names) {
            $at = @{ ComputerName = $name }
            Test-Connection $name -Quiet | Should -Be ([bool]$Service) -Because $name
            foreach ($row in @(
                    $Service, { (Get-ServiceOn ClusSvc @at).Status }, { (Get-CimInstance Win32_Service -Filter "Name='ClusSvc'" @at).State }
                ), @(
                    $Web, { (Get-ServiceOn W3* @at).Status }, { (Get-WmiObject Win32_Service -Filter "Name='W3SVC'" @at).State }
                ), @(
                    'N2', { (Get-CimInstance Win32_ComputerSystem @at).Name }, { (Get-WmiObject Win32_OperatingSystem @at).CSName }
                ), @(
                    4, { (Get-CimInstance Win32_ComputerSystem @at).NumberOfLogicalProcessors }, { (Get-CimInstance Win32_Processor @at).NumberOfCores }
                ), @(
                    $build, { (Get-CimInstance Win32_OperatingSystem @at).BuildNumber }
                ), @(
                    'Installed', { (Get-WindowsFeature Failover-Clustering @at).InstallState }
                )) {
                $expected, $questions = $row
                foreach ($ask in $questions) { Get-Answer $ask | Should -Be $(if ($Service) { "$expected" } else { 'unreachable' }) -Because "$name $ask" }
            }
        }
    }

    It 'runs its service while it is split off' {
        (New-WebLab).Split('N3')
        (Get-CimInstance MSCluster_Service @ns -Filter "SystemName='N3'").State | Should -Be Running
    }

    It 'knows itself in a session' {
        $null = New-WebLab
        $env:computername | Should -Be N1
        Invoke-Command Web { $env:computername, $env:ComputerName, (Get-CimInstance Win32_OperatingSystem).CSName } | Should -Be N2, N2, N2
    }

    It 'has its facts in the registry' -Skip:$IsWindows -Tag 'on Windows, these keys are those of the host' {
        $null = New-WebLab
        (Get-ItemProperty 'HKLM:\Software\Microsoft\Windows NT\CurrentVersion').CurrentBuild | Should -Be (Get-ClusterNode N1).BuildNumber
        Get-ItemPropertyValue HKLM:\System\CurrentControlSet\Services\ClusSvc Start | Should -Be 2
        (Get-Item HKLM:\System\CurrentControlSet\Services\ClusSvc\Parameters).GetValue('clustername') | Should -Be LAB
        (Get-ChildItem HKLM:\System\CurrentControlSet\Services).PSChildName | Sort-Object | Should -Be ClusSvc, Tcpip
    }

    It 'records any feature' {
        $null = New-WebLab
        (1, 2 | ForEach-Object { Install-WindowsFeature Hyper-V, Multipath-IO -ComputerName N2 }).ExitCode | Should -Be Success, NoChangeNeeded
        (Uninstall-WindowsFeature multi* -ComputerName N2).FeatureResult.Name | Should -Be Multipath-IO
        (Get-WindowsFeature hyper-v, Multipath-IO -ComputerName N2).Installed | Should -Be $true, $false
        (Get-WindowsFeature Hyper-V).Installed | Should -BeFalse
    }

    It 'leaves the service of a role to its resource' {
        $null = New-WebLab
        { Get-ServiceOn W3SVC -ComputerName N2 | Stop-Service } | Should -Throw '*only ClusSvc*'
        { (Get-ServiceOn W3SVC -ComputerName N2).Stop() } | Should -Throw '*follows the resource*'
        { (Get-WmiObject Win32_Service -Filter "Name='W3SVC'" -ComputerName N2).StopService() } | Should -Throw '*follows its resource*'
        (Get-ClusterNode N2).State | Should -Be Up
    }

    It 'answers pings with its simulated address' {
        (New-WebLab).NodeDown('N3')
        $lost = if ($PSEdition -eq 'Desktop') { 'ResourceUnavailable' } else { 'TimedOut *' }
        Test-Connection Web, N3 -Count 2 -ErrorAction Continue 2>&1 | ForEach-Object {
            if ($_ -is [Management.Automation.ErrorRecord]) { "$($_.CategoryInfo.Category)" } else { "$($_.Status) $($_.DisplayAddress)" }
        } | Should -Be 'Success 10.0.0.51', 'Success 10.0.0.51', $lost, $lost
        Test-Connection -ComputerName N2, N3 -TcpPort 5985 | Should -Be $true, $false
    }

    It 'is shut down through WMI, and not switched on by a cmdlet' {
        $cluster = New-WebLab
        (Get-CimInstance Win32_OperatingSystem -ComputerName N3 | Invoke-CimMethod -MethodName Win32Shutdown -Arguments @{ Flags = 5 }).ReturnValue | Should -Be 0
        $cluster.Calls('InitiateShutdown') | Should -HaveCount 1
        { Start-ClusterNode N3 } | Should -Throw '*off*'
        Test-Connection N3 -Quiet | Should -BeFalse
    }

    It 'is waited for' {
        $null = New-WebLab -Timed
        $before = (Get-CimInstance Win32_OperatingSystem -ComputerName N3).LastBootUpTime
        Restart-Service -InputObject (Get-ServiceOn ClusSvc -ComputerName N3) -PassThru | ForEach-Object Status | Should -Be Running
        FailoverClusters.Computer\Restart-Computer N3.invalid -Wait
        (Get-CimInstance Win32_OperatingSystem -ComputerName N3).LastBootUpTime | Should -BeGreaterThan $before
    }

    It 'outlasts the timeout of a restart while a role does not stop' {
        (New-WebLab -Timed).Hold('Web', 'Stop')
        { FailoverClusters.Computer\Restart-Computer N2.invalid -Wait -Timeout 0 } | Should -Throw -ErrorId 'RestartComputerTimeout,*'
    }
}
