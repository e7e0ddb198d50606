# A parameter takes effect or causes an advisory, unless it could not change the result.
BeforeAll {
    Import-Module FailoverClusters

    function New-TwoNodes([hashtable] $First, [hashtable] $Second = $First, [hashtable] $More = @{}) {
        New-VirtualClusterFixture -Node @() -ComputerName N1 -Instant -Computers @{ N1 = $First; N2 = $Second }
        $null = New-Cluster LAB -Node N1, N2 -StaticAddress 10.0.0.50 -NoStorage -Force -WarningAction SilentlyContinue @More
    }

    function Get-Advisory($Fixture) { ($Fixture.Request('warning list', '{"clear": true}') | ConvertFrom-Json).advisories.text }
}

Describe 'a setting' {
    AfterEach { Remove-VirtualClusterFixture }

    It 'selects one available disk' {
        $null = New-TwoNodes @{ disks = '101', '102', '103' }
        $disks = Get-Disk
        (Get-Cluster | Get-ClusterAvailableDisk).Number | Should -Be 1, 2, 3
        ($disks[0, 2] | Get-ClusterAvailableDisk).Number | Should -Be 1, 3
        (Get-Cluster | Get-ClusterAvailableDisk -Disk $disks[0, 1]).Number | Should -Be 1, 2
        Get-ClusterAvailableDisk -Disk $disks[1] | Add-ClusterDisk | Should -HaveCount 1
        (Get-ClusterAvailableDisk).Number | Should -Be 1, 3
        (Get-ClusterAvailableDisk -Disk second -WarningVariable said -WarningAction SilentlyContinue).Number | Should -Be 1, 3
        "$said" | Should -BeLike '*not a disk*'
    }

    It 'adds the disks that only one node sees' {
        $null = New-TwoNodes @{ disks = , '101' } @{ disks = , '201' }
        Get-ClusterAvailableDisk | Should -BeNullOrEmpty
        (Get-ClusterAvailableDisk -All | Add-ClusterDisk -ErrorAction Stop -WarningAction SilentlyContinue).State | Should -Be Online, Offline
    }

    It 'cannot ignore a network with DHCP, and says so' {
        $adapters = @{ Lan = @{ subnet = '10.0.0.0/24'; gateway = '10.0.0.1' }; Nat = @{ subnet = '10.0.2.0/24'; gateway = '10.0.2.2'; dhcp = $true } }
        $lab = New-TwoNodes @{ adapters = $adapters } -More @{ IgnoreNetwork = '10.0.2.0/24' }
        $null = Add-ClusterServerRole WEB -StaticAddress 10.0.0.60 -IgnoreNetwork 10.0.2.0/24
        Get-ClusterResource | Where-Object ResourceType -EQ 'IP Address' | Should -HaveCount 4
        "$(Get-Advisory $lab)" | Should -BeLike '*10.0.2.0/24 has no effect*DHCP*'
    }

    It 'names the container of a cloud witness' {
        $null = New-TwoNodes @{}
        $quorum = Set-ClusterQuorum -CloudWitness -AccountName store -AccessKey key -ContainerName votes
        ($quorum.QuorumResource | Get-ClusterParameter ContainerName).Value | Should -Be votes
    }
}

Describe 'the witness' {
    AfterEach { Remove-VirtualClusterFixture }

    It 'stops on request, but not for a deletion that is refused' {
        $null = New-TwoNodes @{}
        $name = (Set-ClusterQuorum -FileShareWitness '\\files\votes').QuorumResource.Name
        { Remove-ClusterResource $name -Force -ErrorAction Stop } | Should -Throw
        (Get-ClusterResource $name).State | Should -Be Online
        (Stop-ClusterResource $name).State | Should -Be Offline
    }
}

Describe 'a setting without an effect' {
    BeforeAll {
        $lab = New-VirtualClusterFixture -ComputerName N1 -Instant
        function Get-Warning([scriptblock] $Use) { & $Use 3>&1 | Where-Object { $_ -is [Management.Automation.WarningRecord] }; Get-Advisory $lab }
    }
    AfterAll { Remove-VirtualClusterFixture }

    It 'is not mentioned if it cannot change the result' {
        Get-Warning { Get-ClusterFaultDomainXML -Flags 0 -AsJob:$false -ThrottleLimit 2; Start-ClusterNode N2 -PreventQuorum } | Should -BeNullOrEmpty
    }

    It 'is named once: <Name>' -ForEach @(
        @{ Name = 'AsJob'; Use = { Get-ClusterGroupSet -AsJob } }
        @{ Name = 'Flags'; Use = { Get-ClusterFaultDomainXML -Flags 1 } }
        @{ Name = 'Health'; Use = { Get-ClusterLog -Health -Destination $TestDrive } }
        @{ Name = 'CacheDeviceModel'; Use = { Enable-ClusterS2D -CacheDeviceModel fast -WhatIf } }
        @{ Name = 'UpgradeVCOs'; Use = { New-ClusterNameAccount -Name C1 -UpgradeVCOs -ErrorAction SilentlyContinue } }
        @{ Name = 'AvoidPlacement'; Use = { Suspend-ClusterNode N2 -AvoidPlacement | Resume-ClusterNode } }
        @{ Name = 'RetryDrainOnFailure'; Use = { Suspend-ClusterNode N2 -Drain -RetryDrainOnFailure | Resume-ClusterNode } }
        @{ Name = 'FailbackVMs'; Use = { Suspend-ClusterNode N2 | Resume-ClusterNode -FailbackVMs } }
        @{ Name = 'ReserveSpareNode'; Use = { New-ClusterAvailabilitySet -Name Set -FaultDomains 2 -UpdateDomains 2 -ReserveSpareNode $true } }
        @{ Name = 'Shallow'; Use = { Get-CimInstance MSCluster_Node -Namespace root/MSCluster -Shallow } }
        @{ Name = 'PreventQuorum'; Use = { Stop-Cluster -Force; Start-ClusterNode N3 -PreventQuorum; $lab.RestoreQuorum() } }
    ) {
        @(Get-Warning $Use) -match "$Name.* has no effect" | Should -HaveCount 1
    }
}
