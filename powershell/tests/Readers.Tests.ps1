# Each reader answers from the cluster.

Describe 'the readers' -Skip:$IsWindows -Tag 'on Windows, the commands of the system hide the readers' {
    BeforeAll {
        function Stop-ForGood([string] $Name) {
            (Get-ClusterResource $Name).RestartAction = 0
            $null = Test-ClusterResourceFailure $Name
        }
        function Get-Gaps { @(($lab.Request('warning list') | ConvertFrom-Json).advisories.text) -like '*missing*' }
    }
    BeforeEach { $lab = New-VirtualClusterFixture -Path $PSScriptRoot/../../samples/clusters/hyper-v.json -ComputerName HV1 -Instant }
    AfterEach { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'let a virtual machine follow its role' {
        $read = {
            $vm = Get-ClusterGroup Web1 | Get-VM
            $drive = $vm | Get-VMHardDiskDrive
            "$($vm.State) $($drive.ComputerName) $(($drive | Get-VHD).Attached) $(($vm | Get-VMNetworkAdapter).Status)"
        }
        & $read | Should -Be 'Running HV3 True Ok'
        (Hyper-V\Get-VM).Name | Should -Be DC1
        { Get-VM Web1 -ErrorAction Stop } | Should -Throw '*Web1*'
        $null = Stop-ClusterGroup Web1 | Move-ClusterGroup -Node HV1
        & $read | Should -Be 'Saved HV1 False '
        (Get-VM -ComputerName (Get-ClusterNode)).ComputerName | Should -Be HV1, HV1, HV2
        (Get-VMNetworkAdapter -ManagementOS).Status | Should -Be Ok, Ok, Ok
        $null = $lab.Request('fault add', '{"kind": "network", "name": "Storage"}')
        (Get-VMNetworkAdapter -ManagementOS -Name Storage).Status | Should -Be LostCommunication
    }

    It 'do not call a failed disk healthy' {
        $read = { $disk = Get-Disk 1; ($disk, ($disk | Get-Volume), ($disk | Get-PhysicalDisk), (Get-StorageSubSystem Cluster*)).HealthStatus }
        & $read | Should -Be (, 'Healthy' * 4)
        (Get-Partition 1).AccessPaths | Should -Contain 'C:\ClusterStorage\Volume1\'
        Get-HealthFault | Should -BeNullOrEmpty
        Stop-ForGood 'Cluster Disk 1'
        & $read | Should -Be (, 'Unhealthy' * 4)
        (Get-Partition).DiskNumber | Should -Be 2
        (Get-VM DC1).State | Should -Be RunningCritical
        Get-ClusterSharedVolume 'Cluster Disk 2' | Set-ClusterParameter -Create SimulatedFreeSpace ([uint64] 1GB) -WarningAction SilentlyContinue
        (Get-Disk 2 | Get-Volume).SizeRemaining | Should -Be 1GB
        (Get-HealthFault).FaultType -replace '.*\.' | Should -Be Detached, Capacity
    }

    It 'show a pool as degraded while a node is down' {
        Get-StoragePool | Should -BeNullOrEmpty
        $null = Enable-ClusterS2D -Confirm:$false -WarningAction SilentlyContinue
        $read = { ((Get-StoragePool -IsPrimordial $false), (Get-VirtualDisk 'Cluster Disk 1'), (Get-PhysicalDisk '*HV3')).HealthStatus }
        & $read | Should -Be (, 'Healthy' * 3)
        Get-StorageJob | Should -BeNullOrEmpty
        $null = Stop-VirtualClusterNode HV3
        & $read | Should -Be (, 'Warning' * 3)
        (Get-StorageJob -CimSession HVCLUSTER).JobState | Should -Contain Suspended
        (Get-HealthFault).FaultType | Should -Be Microsoft.Health.FaultType.Server.Isolated
        $refusal = { Suspend-ClusterNode HV2 -Drain -ErrorAction Stop } | Should -Throw -PassThru
        $refusal.Exception.InnerException.Message | Should -BeLike '*space is in a degraded condition*'
        Disable-ClusterS2D -Confirm:$false
        Get-StorageJob | Should -BeNullOrEmpty
        (Suspend-ClusterNode HV2 -Drain).State | Should -Be Paused
    }

    It 'give each node the events that it has seen' {
        Get-WinEvent *Clustering/Operational -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
        $null = Stop-ClusterNode HV3 | Start-ClusterNode
        { Get-WinEvent System -ErrorAction Stop } | Should -Throw -ErrorId 'NoMatchingEventsFound*'
        $null = Add-VirtualClusterFault 'Virtual Machine DC1' -ErrorCode 31 -Times 1
        $null = Stop-ClusterGroup DC1 | Start-ClusterGroup -WarningAction SilentlyContinue
        $null = Stop-VirtualClusterNode HV3
        (Get-WinEvent System -ComputerName HV2).Id | Should -Be 1135
        $null = Start-VirtualClusterNode HV3
        (Get-WinEvent *Clustering/Operational -ComputerName HV3).Message | Should -BeLike "*'Web1' is moving from cluster node 'HV3'*"
        $null = Block-VirtualClusterQuorum
        (Get-WinEvent System -Oldest).Id | Should -Be 1069, 1135, 1135, 1135, 1177
        (Get-WinEvent @{ LogName = 'System'; Id = 1069; StartTime = (Get-Date).AddDays(-1) }).Properties.Value | Should -Be 'Virtual Machine DC1', DC1, 'Virtual Machine'
        $query = "<QueryList><Query Path='System'><Select>*[System[Level=2 and TimeCreated[timediff(@SystemTime) &lt; 86400000]]]</Select></Query></QueryList>"
        (Get-WinEvent -FilterXml $query -MaxEvents 1).Id | Should -Be 1069
        $null = $lab.Run('clock', 'advance', '25h')
        Get-WinEvent -FilterXml $query -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
    }

    It 'follow a computer' {
        Test-NetConnection HV3 -Port 3343 -InformationLevel Quiet | Should -BeTrue
        Test-WSMan HV3 | Should -Not -BeNullOrEmpty
        $null = Invoke-WmiMethod -Path "Win32_Service.Name='ClusSvc'" -Name StopService -ComputerName HV3
        $test = tnc HV3 -Port 3343 -WarningAction SilentlyContinue
        $test.PingSucceeded, $test.TcpTestSucceeded | Should -Be $true, $false
        $null = $lab.Run('computer', 'off', 'HV3')
        { Test-WSMan HV3 -ErrorAction Stop } | Should -Throw '*HV3*'
        (Get-VM -ComputerName HV3, HV2 -ErrorAction SilentlyContinue).Name | Should -Contain DC2
        (Get-ComputerInfo).CsNumberOfLogicalProcessors | Should -Be 4
        $null = $lab.Request('computer set', '{"name": "HV1", "processors": 6}')
        (Get-ComputerInfo CsNumber*).CsNumberOfLogicalProcessors | Should -Be 6
    }

    It 'report what they do not simulate' {
        Get-VM | Get-VM | Out-String | Should -Match Running
        (Get-Partition 1 | ConvertTo-Json | ConvertFrom-Json).DiskNumber | Should -Be (Get-VM).Count
        Get-Gaps | Should -BeNullOrEmpty
        (Get-VM).ReplicationHealth, (Get-VM | Select-Object Notes).Notes -ne $null | Should -BeNullOrEmpty
        Get-WinEvent @{ LogName = 'System'; Id = 5120 } -ErrorAction SilentlyContinue
        { Get-Disk -SerialNumber 1 } | Should -Throw
        Get-Gaps | Should -BeLike '*: Get-Disk -SerialNumber, Get-WinEvent 5120, VM.Notes, VM.ReplicationHealth. *'
    }

    It 'do not call a log free of errors without a warning' {
        Get-WinEvent @{ LogName = '*Clustering/Operational'; Level = 2 } -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
        Get-Gaps | Should -BeLike '*Get-WinEvent IDs other than 1069*'
    }

    It 'make way for a stub that is defined only if its command is missing' {
        $script = { if (-not (Get-Command Get-VHD -ErrorAction Ignore)) { function Get-VHD { 'own' } }; Get-VHD; [bool] (Get-Command Get-VM) }
        Start-Job $script | Receive-Job -Wait -AutoRemoveJob | Should -Be 'own', $true
    }

    It 'can be mocked' {
        Mock Get-VM { 'mock' } -ParameterFilter { $Name -eq 'DC1' }
        Get-VM DC1 | Should -Be mock
    }

    It 'can be turned off, together with the short names and the folders' {
        Get-VM | Should -Not -BeNullOrEmpty
        $env:CLUSAPI_READERS = '0'
        try {
            @(Get-Command Get-VM, gsv -ErrorAction Ignore; Get-Module Hyper-V -ListAvailable; Get-PSDrive C*) | Should -BeNullOrEmpty
            10, 9 | sort | Should -Be 10, 9
        }
        finally { $env:CLUSAPI_READERS = $null }
        Get-VM | Should -Not -BeNullOrEmpty
    }

    It 'obey the preferences of their caller, unless a parameter overrides them' {
        $ErrorActionPreference, $WarningPreference, $WhatIfPreference = 'SilentlyContinue', 'Stop', $true
        Get-VM Unknown 2>&1 | Should -BeNullOrEmpty
        { Get-VM Unknown -ErrorAction Stop } | Should -Throw '*Unknown*'
        { Test-NetConnection Unknown 3> $null } | Should -Throw '*does not answer*'
        Invoke-WmiMethod -Path "Win32_Service.Name='ClusSvc'" -Name StopService -ComputerName HV3
        $WarningPreference, $WhatIfPreference = 'Continue', $false
        (Get-ClusterNode HV3).State | Should -Be Up
    }

    It 'find a virtual machine in any case, and by a copy of its members' {
        $drive = Get-VM dc1 | Select-Object Name, ComputerName | Get-VMHardDiskDrive
        ($drive.Path.ToLower(), ($drive | Select-Object Path) | Get-VHD).Attached | Should -Be $true, $true
        (Get-ClusterNode | Get-VM).Name | Should -Be DC1, DC2, Web1
        Remove-ClusterGroup DC1 -RemoveResources -Force
        { Get-VM dc1 -ErrorAction Stop } | Should -Throw 'No virtual machine*'
    }

    It 'return nothing for no input or no match' {
        @(Get-VMHardDiskDrive -VM @(); Get-VM | Get-VMHardDiskDrive -ControllerType IDE; $null | Get-Volume; Get-VM None*).Count | Should -Be 0
    }

    It 'let a kept virtual machine follow its resource' {
        $vm = Get-VM DC1
        $null = Stop-ClusterGroup DC1
        $vm | ForEach-Object -Parallel { $_.State } | Should -Be Saved
        Get-ClusterResource 'Virtual Machine DC1' | Set-ClusterParameter OfflineAction 2
        $null = Start-ClusterGroup DC1 | Stop-ClusterGroup
        (Get-VM DC1).State, (Add-ClusterVirtualMachineRole New | Get-VM).State | Should -Be Off, Off
    }

    It 'show a lost path only on its node' {
        $null = $lab.Run('fault', 'add', '--resource', 'Cluster Disk 1', '--at', 'path', '--node', 'HV3')
        (Get-Disk 1 -CimSession HV1, HV3).OperationalStatus | Should -Be Online, 'Lost Communication'
        (Get-Disk 1 -CimSession HV3 | Get-Volume).HealthStatus | Should -Be Healthy
    }

    It 'make no more calls for each object of a longer pipeline' {
        $pipelines = { Get-VM | Get-VMHardDiskDrive | Get-VHD }, { (Get-VM).Name | Get-VM }, { (Get-VM).Id | ForEach-Object { Get-VHD $_ } }, { Get-ClusterGroup vm* | Get-VM }
        function Get-CallCount { [IO.File]::ReadAllLines("$($lab.Folder)/calls.jsonl").Count }
        $costs = foreach ($round in 1..3) {
            1..2 | ForEach-Object { $null = Add-ClusterVirtualMachineRole "vm$round$_" | Where-Object OwnerNode -NE HV1 | Move-ClusterGroup -Node HV1 }
            $before = Get-CallCount
            foreach ($each in $pipelines) { @(& $each).Count | Should -BeGreaterOrEqual (2 * $round) }
            (Get-CallCount) - $before
        }
        $costs[2] - $costs[1] | Should -Be ($costs[1] - $costs[0])
        $costs[1] | Should -BeGreaterThan $costs[0]
    }
}
