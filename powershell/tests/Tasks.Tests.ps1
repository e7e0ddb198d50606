# Fifteen everyday tasks, as administrators' scripts do them, with what they print.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

Describe 'everyday tasks' {
    BeforeEach {
        New-Lab $TestDrive
        $Error.Clear()
    }

    AfterEach {
        # Health checks look there after a cmdlet.
        $Error | Should -BeNullOrEmpty
    }

    It 'tells which cluster this computer is in' {
        (Get-Cluster).Name | Should -Be 'LAB'
        & { if (-not (Get-Cluster -ErrorAction SilentlyContinue)) { 'stand-alone' } } | Should -BeNullOrEmpty
    }

    It 'lists roles and where they run' {
        Get-ClusterGroup | Get-Screen | Should -Be @(
            'Name OwnerNode State'
            '---- --------- -----'
            'Available Storage NODE1 Offline'
            'Cluster Group NODE1 Online'
            'Web NODE1 Online'
        )
        Get-ClusterGroup | Where-Object OwnerNode -eq $env:COMPUTERNAME | ForEach-Object Name |
            Should -Be 'Available Storage', 'Cluster Group', 'Web'
    }

    It 'lists nodes that are not up' {
        Get-ClusterNode | Where-Object State -ne 'Up' | Select-Object Name, State, DrainStatus | Should -BeNullOrEmpty
        $null = Move-ClusterGroup Web NODE2  # a node without roles has nothing to drain, and tells of no drain
        $null = Suspend-ClusterNode NODE2 -Drain -Wait
        $node = Get-ClusterNode | Where-Object State -ne 'Up' | Select-Object Name, State, DrainStatus
        "$($node.Name) $($node.State) $($node.DrainStatus)" | Should -Be 'NODE2 Paused Completed'
    }

    It 'gives a network a better name' {
        (Get-ClusterNetwork | Where-Object Role -eq 'ClusterAndClient' | Select-Object -First 1).Name = 'Office'
        Get-ClusterNetwork | Format-Table Name, Address, AddressMask, Role | Get-Screen | Select-Object -Last 1 |
            Should -Match '^Office\s+10\.0\.0\.0\s+255\.255\.255\.0\s+ClusterAndClient$'
    }

    It 'finds the folders of shared volumes' {
        (Get-ClusterSharedVolume).SharedVolumeInfo.FriendlyVolumeName | Should -BeNullOrEmpty
    }

    It 'does something on every node' {
        (Get-ClusterNode -Cluster LAB).Name | ForEach-Object { "backup of $_" } | Should -Be 'backup of NODE1', 'backup of NODE2'
    }

    It 'makes a cluster' {
        $env:CLUSAPI_STATE_DIR = "$TestDrive/new"
        New-Cluster -Name LAB -Node NODE1, NODE2 -StaticAddress 10.0.0.50 -NoStorage | Get-Screen | Should -Be 'Name', '----', 'LAB'
    }

    It 'lists resources that need attention' {
        $attention = { Get-ClusterResource | Where-Object { $_.State -ne 'Online' -and $_.OwnerGroup -ne 'Available Storage' } }
        & $attention | Should -BeNullOrEmpty
        $null = Stop-ClusterResource 'Cluster IP Address'
        $address = & $attention | Where-Object Name -eq 'Cluster IP Address'
        "$($address.State), $($address.OwnerGroup), $($address.ResourceType)" | Should -Be 'Offline, Cluster Group, IP Address'
    }

    It 'moves a role' {
        Move-ClusterGroup -Name Web -Node NODE2 | Get-Screen | Select-Object -Last 1 | Should -Be 'Web NODE2 Online'
        (Move-ClusterGroup -Name Web).OwnerNode | Should -Be 'NODE1'
        $null = Add-VirtualClusterFault WebSvc -At Stop -Hang
        (Move-ClusterGroup -Name Web -Wait 0).State | Should -Be 'Pending'
    }

    It 'patches a node' {
        Suspend-ClusterNode -Name NODE1 -Drain -Wait | Out-Null
        (Get-ClusterGroup Web).OwnerNode.Name | Should -Be 'NODE2'
        Resume-ClusterNode -Name NODE1 -Failback Immediate | Get-Screen | Select-Object -Last 1 | Should -Be 'NODE1 Up Node'
        while ((Get-ClusterGroup Web).OwnerNode -ne 'NODE1') { Start-Sleep -Milliseconds 50 }
    }

    It 'adds a node' {
        & { Add-ClusterNode -Cluster LAB -Name NODE3 -NoStorage; (Get-ClusterNode).Count } | Should -Be 3
    }

    It 'reads and sets what a resource is configured with' {
        Get-ClusterResource 'Cluster Name' | Set-ClusterParameter HostRecordTTL 300 -WarningVariable warning -WarningAction SilentlyContinue
        "$warning" | Should -Be (
            'The properties were stored, but not all changes will take effect until Cluster Name is taken offline and then online again.')
        $value = (Get-ClusterResource 'Cluster Name' | Get-ClusterParameter HostRecordTTL).Value
        $value | Should -Be 300
        $value | Should -BeOfType [uint32]
    }

    It 'validates before going live' {
        $report = Test-Cluster -Node NODE1, NODE2 -Ignore Storage -WarningVariable warnings -WarningAction SilentlyContinue
        $report.Extension | Should -Be '.htm'
        $report.Exists | Should -BeTrue
        Remove-Item $report
        "$($warnings[-1])" | Should -Match '(?s)^\r?\nTest Result:\r?\nHadUnselectedTests, ClusterConditionallyApproved\r?\n.*Test report file path: .+\.htm$'
    }

    It 'gives the cluster a witness' {
        Set-ClusterQuorum -FileShareWitness \\FILES\lab-witness | Get-Screen | Should -Be @(
            'Cluster QuorumResource'
            '------- --------------'
            'LAB File Share Witness'
        )
        (Get-ClusterQuorum).QuorumType | Should -Be 'Majority'
    }

    It 'makes a service highly available by hand' {
        Add-ClusterGroup App | Add-ClusterResource -Name AppSvc -ResourceType 'Generic Service' | Set-ClusterParameter ServiceName spooler
        Start-ClusterGroup App | Get-Screen | Select-Object -Last 1 | Should -Be 'App NODE1 Online'
        (Stop-ClusterGroup App).State | Should -Be 'Offline'
        Remove-ClusterGroup App -RemoveResources -Force | Should -BeNullOrEmpty
        Get-ClusterGroup App* | Should -BeNullOrEmpty
    }
}
