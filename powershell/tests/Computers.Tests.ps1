# The module FailoverClusters.Computer. Restart-Computer and Stop-Computer always name a computer, so
# that no failure can shut down this one.

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    $folder = (Get-Module FailoverClusters).ModuleBase
    Import-Module (Join-Path $folder FailoverClusters.Computer.psd1)
    function Invoke-Clusctl { clusctl @args }
    function Get-State([string] $Node) { "$((Get-ClusterNode $Node -Cluster LAB).State)" }
    $ErrorActionPreference = 'Stop'
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'a script of the usual form' {
    It 'installs, validates, creates and patches a cluster' {
        $env:CLUSAPI_STATE_DIR, $env:COMPUTERNAME = "$TestDrive/new", 'DESK'
        Invoke-Clusctl computer set S1 S2 S3 --feature missing
        Invoke-Fresh "& '$PSScriptRoot/scripts/Install-AndPatchCluster.ps1' LAB S1, S2, S3 10.0.0.50" |
            Should -Be 'S1: Success', 'S2: Success', 'S3: Success', 'S1: Up', 'S2: Up', 'S3: Up'
        Select-String 'was rebooted' "$TestDrive/new/cluster.log" | Should -HaveCount 3
    }
}

Describe 'a fixture' {
    It 'simulates its computers, although the module was imported outside a test' {
        $env:CLUSAPI_STATE_DIR = $null
        Invoke-Fresh ('$null = New-VirtualClusterFixture A, B; (Get-Command Restart-Computer, Invoke-Command).Source; ' +
            '([pscustomobject] @{ Name = ''ClusSvc''; PSComputerName = ''B.invalid'' } | Get-Service).Status; Remove-VirtualClusterFixture') |
            Should -Be FailoverClusters.Computer, FailoverClusters.Computer, Running
    }
}

Describe 'a simulated computer' {
    BeforeEach { New-Nodes $TestDrive 3 '{"instant": true}' }

    It 'has ClusSvc by name, by display name and once in the list' {
        $found = (Get-Service clussvc), (Get-Service -DisplayName 'Cluster S*'), ('ClusSvc' | Get-Service)
        $found += Get-Service -ErrorAction Ignore | Where-Object Name -EQ ClusSvc
        $found | ForEach-Object { "$($_.Name) $($_.Status) $($_.StartType)" } | Should -Be (, 'ClusSvc Running Automatic' * 4)
        Get-Service Clus* -Exclude *svc | Should -BeNullOrEmpty
        (Get-Failure { Get-Service NoSuchService }).FullyQualifiedErrorId | Should -BeLike 'NoServiceFoundForGivenName,*'
    }

    It 'stops and starts its node with the service' {
        Stop-Service ClusSvc -WhatIf
        Get-State NODE1 | Should -Be Up
        $service = Get-ServiceOn ClusSvc NODE2 | Stop-Service -PassThru
        "$($service.Status) $(Get-State NODE2) $(Get-State NODE1)" | Should -Be 'Stopped Down Up'
        Stop-Service $service
        [pscustomobject]@{ ComputerName = 'NODE2' } | Set-Service ClusSvc -StartupType Automatic -Status Running
        Get-State NODE2 | Should -Be Up
        Restart-Service ClusSvc
        (Get-ClusterGroup 'Cluster Group').OwnerNode.Name | Should -Not -Be NODE1
        { Set-Service ClusSvc -StartupType Disabled } | Should -Throw '*only be started and stopped*'
    }

    It 'gets a disabled service with the feature, which a node cannot lose' {
        Invoke-Clusctl computer set NEW --feature missing
        (Get-WindowsFeature failover* -ComputerName NEW).InstallState | Should -Be Available
        { Get-ServiceOn ClusSvc NEW } | Should -Throw '*Cannot find any service*'
        (1, 2 | ForEach-Object { Add-WindowsFeature Failover-Clustering, RSAT-Clustering -ComputerName NEW }).ExitCode |
            Should -Be Success, NoChangeNeeded
        { Get-ServiceOn ClusSvc NEW | Start-Service } | Should -Throw '*disabled*'
        (Uninstall-WindowsFeature Failover-Clustering -ComputerName NEW).ExitCode | Should -Be Success
        { Uninstall-WindowsFeature Failover-Clustering } | Should -Throw '*belongs to a cluster*'
    }

    It 'has Win32_ComputerSystem and Win32_Service' {
        Invoke-Clusctl computer set NEW --domain corp.example
        $session = New-CimSession NEW
        (Get-CimInstance Win32_ComputerSystem), (Get-CimInstance Win32_ComputerSystem -CimSession $session) |
            ForEach-Object { "$($_.Name) $($_.Domain) $($_.PartOfDomain)" } | Should -Be 'NODE1 WORKGROUP False', 'NEW corp.example True'
        Remove-CimSession $session
        $service = Get-CimInstance Win32_Service -Filter "Name='clussvc'" -ComputerName NODE2
        ($service, $service | Invoke-CimMethod -MethodName StopService).ReturnValue | Should -Be 0, 5
        $stopped = Get-WmiObject -Query "SELECT * FROM Win32_Service WHERE Started=FALSE AND Name LIKE 'Clus%'" -ComputerName NODE2, NODE3
        { Invoke-CimMethod Win32_OperatingSystem -MethodName Reboot -WhatIf } | Should -Throw '*real computer*'
        $stopped.SystemName | Should -Be NODE2
        $stopped.StartService().ReturnValue | Should -Be 0
        Get-State NODE2 | Should -Be Up
    }

    It 'hands no shutdown method to the system' -Skip:(-not $IsWindows) -Tag 'needs the CIM cmdlets of Windows' {
        { Invoke-CimMethod NoSuchClass -ComputerName localhost -MethodName Reboot } | Should -Throw '*real computer*'
    }

    It 'answers nothing while it is off' {
        Stop-Computer -ComputerName NODE3.invalid
        Get-State NODE3 | Should -Be Down
        { Get-ServiceOn ClusSvc NODE3 } | Should -Throw '*switched off*'
        { Get-WindowsFeature -ComputerName NODE3 } | Should -Throw '*switched off*'
        { Restart-Computer -ComputerName NODE3.invalid } | Should -Throw -ErrorId 'RestartcomputerFailed,*'
        { Get-CimInstance Win32_Service -ComputerName NODE3 } | Should -Throw '*switched off*'
        { New-PSSession NODE3 } | Should -Throw -ErrorId '*PSSessionOpenFailed*'
        { Invoke-Command NODE3 { 1 } } | Should -Throw -ExceptionType ([Management.Automation.Remoting.PSRemotingTransportException])
    }

    It 'stays simulated after its node or cluster is removed' {
        Remove-ClusterNode NODE3 -Force
        (Get-ServiceOn ClusSvc NODE3.invalid).StartType | Should -Be Disabled
        Remove-Cluster -Force
        (Get-ServiceOn ClusSvc NODE2.invalid).StartType | Should -Be Disabled
    }

    It 'answers to the name of its cluster while it owns the core group' {
        $null = Move-ClusterGroup 'Cluster Group' NODE2
        if ($IsWindows) { Get-ServiceOn ClusSvc LAB | Set-Service -Status Stopped } else { Set-Service ClusSvc -ComputerName LAB -Status Stopped }
        (Get-ClusterNode NODE2).State | Should -Be Down
    }

    It 'has HKLM:\Cluster while its service runs' -Skip:$IsWindows -Tag 'on Windows, the registry needs clusctl run' {
        (Get-ChildItem HKLM:\Cluster\Nodes | Get-ItemProperty).NodeName | Should -Be NODE1, NODE2, NODE3
        (Get-ChildItem HKLM:\Cluster -Recurse).Name | Should -Contain 'HKEY_LOCAL_MACHINE\Cluster\Nodes\3'
        Get-ItemProperty HKLM:\Cluster\Resources\*\Parameters | ForEach-Object { $_.Address } | Should -Contain 10.0.0.50
        $id = (Add-ClusterGroup Web).Id
        (Get-Item HKLM:\Cluster\Groups\$id).GetValue('name') | Should -Be Web
        { Set-ItemProperty HKLM:\Cluster ClusterName X } | Should -Throw '*read-only*'
        Test-Path HKLM:\Software\Other | Should -BeFalse
        Stop-Service ClusSvc
        Test-Path HKLM:\Cluster | Should -BeFalse
    }

    It 'runs the blocks of a session until it restarts' {
        $session = New-PSSession NODE2 -Credential ([pscredential]::new('admin', [securestring]::new())) -Name mine
        try {
            (Get-PSSession -Name mine).ComputerName | Should -Be NODE2
            $table = @{ Key = 'used' }
            Invoke-Command $session { param($given) $kept = "$given $(($using:table).Key)" } -ArgumentList passed
            1, 2 | Invoke-Command $session { "$kept $input $env:COMPUTERNAME $([Environment]::MachineName) $([Net.Dns]::GetHostName())" } |
                Should -Be 'passed used 1 2 NODE2 NODE2 NODE2'
            Invoke-Command $session { Get-ItemPropertyValue HKLM:\Cluster ClusterName; (Get-Service).Name } | Should -Be LAB, ClusSvc
            { Invoke-Command $session { throw 'mine' } } | Should -Throw mine
            Invoke-Command $session { Stop-Service ClusSvc; Test-Path HKLM:\Cluster } | Should -BeFalse
            Get-State NODE2 | Should -Be Down
            Invoke-Command $session { FailoverClusters.Computer\Restart-Computer -ComputerName NODE2.invalid -Force }
            Get-State NODE2 | Should -Be Up
            { Invoke-Command $session { 1 } } | Should -Throw -ErrorId '*InvalidSessionState*'
            $session.State | Should -Be Broken
        }
        finally { Remove-PSSession $session }
    }

    It 'breaks a session whose process is killed, without waiting for its answer' {
        $session = New-PSSession NODE2
        try {
            [Diagnostics.Process]::GetProcessById((Invoke-Command $session { $PID })).Kill()
            for ($tries = 300; $tries -and $session.State -eq 'Opened'; --$tries) { [Threading.Thread]::Sleep(100) }
            $session.State | Should -Be Broken
        }
        finally { Remove-PSSession $session }
    }

    It 'finishes the block that shuts it down' {
        Invoke-Command NODE2 { FailoverClusters.Computer\Stop-Computer -ComputerName NODE2.invalid; Start-Sleep -Milliseconds 300; 'done' } |
            Should -Be done
        Get-State NODE2 | Should -Be Down
    }

    It 'runs a job, and leaves no process behind' {
        $job = Invoke-Command -ComputerName NODE3 { $env:COMPUTERNAME, $PID } -AsJob
        $name, $process = Receive-Job $job -Wait
        Remove-Job $job  # On busy cores, -AutoRemoveJob can report that the job is already gone.
        "$($job.Location) $name" | Should -Be 'NODE3 NODE3'
        # A zombie has no memory.
        [Threading.SpinWait]::SpinUntil({ -not (Get-Process -Id $process -ErrorAction Ignore).WorkingSet64 }, 60000) | Should -BeTrue
    }
}

Describe 'what is not simulated' {
    BeforeEach { New-Nodes $TestDrive 1 }

    It 'includes a local Invoke-Command, with its scope and input' {
        $value = 1
        Invoke-Command { param($more) $value = $value + $more; $value } -ArgumentList 2 | Should -Be 3
        $value | Should -Be 1
        Invoke-Command { $value = 5 } -NoNewScope
        $value | Should -Be 5
        1, 2 | Invoke-Command { "$input" } | Should -Be '1 2'
    }

    It 'includes the other services of Windows' -Skip:(-not $IsWindows) -Tag 'needs the service cmdlets of Windows' {
        (Get-Service -ErrorAction Ignore).Name -ne 'ClusSvc' | Should -Be (Microsoft.PowerShell.Management\Get-Service -ErrorAction Ignore).Name
        Get-Service EventLog | Get-Service | Should -BeOfType ServiceProcess.ServiceController
    }

    It 'keeps the stubs and mocks of a test' {
        Invoke-Fresh 'function Get-Service { "stub" }; Import-Module FailoverClusters; Get-Service' | Should -Be stub
        Mock Invoke-Command { 'mock' } -ParameterFilter { $ComputerName -eq 'NODE1' }
        Invoke-Command -ComputerName NODE1 { 1 } | Should -Be mock
    }

    It 'keeps the system cmdlets outside a test' {
        $env:CLUSAPI_STATE_DIR = $null
        Invoke-Fresh 'Import-Module FailoverClusters; (Get-Command Invoke-Command).Source' | Should -Be Microsoft.PowerShell.Core
    }
}
