# Fault domains, affinity rules and group sets.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'fault domains' {
    BeforeEach {
        New-Nodes $TestDrive 4
        'East', 'West' | ForEach-Object { $null = New-ClusterFaultDomain -Name $_ -Type Site -Location "$_ <&> Street" }
        $null = New-ClusterFaultDomain -Name R1 -Type Rack -Parent East
        Set-ClusterFaultDomain NODE1, NODE2, NODE3 -Parent R1
        Get-ClusterFaultDomain NODE4 | Set-ClusterFaultDomain -Parent West
    }

    It 'move and are renamed with their children' {
        $rack = Set-ClusterFaultDomain R1 -Parent West -NewName 'Rack: 1' -PassThru
        $rack.ChildrenNames | Should -Be 'NODE1', 'NODE2', 'NODE3'
        (Get-ClusterNode NODE2).FaultDomain | Should -Be 'Site:West', 'Rack:Rack: 1'
        (Get-ClusterFaultDomain -Id $rack.Id).ParentName | Should -Be 'West'
        (Set-ClusterFaultDomain NODE2 -Parent '' -PassThru).ParentName | Should -Be ''
        Remove-ClusterFaultDomain East -Confirm:0
        (Get-ClusterFaultDomain -Type Site).Location | Should -Be 'West <&> Street'
    }

    It 'are what affinity rules go by' {
        'One', 'Two' | ForEach-Object { Add-Service $_ }
        New-ClusterAffinityRule Apart -RuleType DifferentFaultDomain | Add-ClusterGroupToAffinityRule -Groups One, Two
        (Start-ClusterGroup One).OwnerNode | Should -Be 'NODE1'
        (Start-ClusterGroup Two -ChooseBestNode).OwnerNode | Should -Be 'NODE4'
    }

    It 'come back from their XML, also line by line' {
        $xml = Get-ClusterFaultDomainXML
        $id = (Get-ClusterFaultDomain East).Id
        Set-ClusterFaultDomainXML '<topology><site name="East"><node name="node4" location="U7"/></site></topology>'
        (Get-ClusterFaultDomain | ForEach-Object { "$($_.ParentName)/$_" }) | Should -Be '/East', '/NODE1', '/NODE2', '/NODE3', 'East/NODE4'
        $xml -split "`n" | Set-ClusterFaultDomainXML
        Get-ClusterFaultDomainXML | Should -BeExactly $xml
        (Get-ClusterFaultDomain East).Id | Should -Be $id
    }

    It 'stay as they are after a mistake' {
        $xml = Get-ClusterFaultDomainXML
        $ErrorActionPreference = 'Stop'
        { New-ClusterFaultDomain -Name node1 -Type Rack } | Should -Throw '*already exists*'
        { New-ClusterFaultDomain -Name N -Type Node } | Should -Throw '*Site, a Rack or a Chassis*'
        { New-ClusterFaultDomain -Name R2 -Type Rack -Parent North } | Should -Throw '*not found*'
        { Set-ClusterFaultDomain East -Parent R1 } | Should -Throw '*cannot be a child of*'
        { Set-ClusterFaultDomain R1 -Parent West -NewName West } | Should -Throw '*already exists*'
        { Set-ClusterFaultDomain R1 -Description "bell`a" } | Should -Throw '*control character*'
        { Remove-ClusterFaultDomain R1 -Confirm:0 } | Should -Throw '*has children*'
        { Remove-ClusterFaultDomain NODE1 -Confirm:0 } | Should -Throw '*is a node*'
        { Set-ClusterFaultDomainXML "<Topology>`n<Node Name='NODE9'/></Topology>" } | Should -Throw 'Line 2*not a node*'
        { Set-ClusterFaultDomainXML '<!DOCTYPE a [<!ENTITY b "c">]><Topology/>' } | Should -Throw '*not XML*'
        Get-ClusterFaultDomainXML | Should -BeExactly $xml
    }

    It 'lose no change that is made at the same time' -Skip:($PSVersionTable.PSVersion.Major -lt 7) -Tag 'needs ForEach-Object -Parallel' {
        1..3 | ForEach-Object -Parallel { foreach ($name in "A$_", "B$_", 'Same') { New-ClusterFaultDomain -Name $name -Type Chassis -ErrorAction Ignore } } |
            Should -HaveCount 7
        Get-ClusterFaultDomain -Type Chassis | Should -HaveCount 7
    }

    It 'forget a node that was evicted' {
        Remove-ClusterNode NODE4 -Force
        Add-ClusterNode NODE4
        (Get-ClusterFaultDomain West).ChildrenNames | Should -BeNullOrEmpty
    }
}

Describe 'rules and sets' {
    BeforeEach {
        New-Nodes $TestDrive 3
        'Web', 'Sql', 'Dns' | ForEach-Object { Add-Service $_ }
    }

    It 'a rule is changed, emptied and removed' {
        $null = New-ClusterAffinityRule Near -RuleType SameNode
        { Add-ClusterGroupToAffinityRule Near Web, Nobody -ErrorAction Stop } | Should -Throw '*Nobody*'
        Add-ClusterGroupToAffinityRule Near Web, Sql
        $rule = Get-ClusterAffinityRule near | Set-ClusterAffinityRule -Enabled 0 -PassThru | Remove-ClusterGroupFromAffinityRule -Groups Web -PassThru
        "$($rule.RuleType) $($rule.Enabled) $($rule.Groups)" | Should -Be 'SameNode 0 Sql'
        $rule | Remove-ClusterAffinityRule -Confirm:0
        Get-ClusterAffinityRule | Should -BeNullOrEmpty
    }

    It 'a role starts the sets that its own depends on' {
        'Sql', 'Dns' | ForEach-Object { New-ClusterGroupSet "$_ set" -Group $_ | Set-ClusterGroupSet -StartupDelayTrigger Online }
        $null = New-ClusterGroupSet Apps -Group Web -Providers 'Sql set'
        (Add-ClusterGroupSetDependency Apps 'Dns set' -PassThru).ProviderNames | Sort-Object | Should -Be 'Dns set', 'Sql set'
        (Get-ClusterGroupSetDependency -DependentGroup Web).Name | Should -Be 'Dns set', 'Sql set'
        Get-ClusterGroupSetDependency -Provider 'Dns set' -ContainedGroup Web | Should -Be 'Apps'
        Remove-ClusterGroupSetDependency Apps 'Dns set'
        (Start-ClusterGroup Web).State | Should -Be 'Online'
        (Get-ClusterGroup Sql, Dns).State | Should -Be 'Online', 'Offline'
    }

    It 'a set is made whole or not at all, and its roles outlive it' {
        { New-ClusterGroupSet Apps -Group Web -Providers Nobody -ErrorAction Stop } | Should -Throw '*Nobody*'
        $null = New-ClusterAvailabilitySet Farm -Group Web, Sql -FaultDomains 2 -UpdateDomains 2
        (Get-ClusterGroup Web, Sql).FaultDomain | Should -Be 0, 1
        New-ClusterGroupSet Apps | Add-ClusterGroupToSet -Group Dns
        { Remove-ClusterGroupFromSet Apps Web -ErrorAction Stop } | Should -Throw '*is not in*'
        (Remove-ClusterGroupFromSet Farm Web -PassThru).GroupNames | Should -Be 'Sql'
        Get-ClusterGroupSet Apps, Farm | Remove-ClusterGroupSet -Confirm:0
        Get-ClusterGroupSet 'Apps*', 'Farm*' | Should -BeNullOrEmpty
        Get-ClusterGroup Web, Sql, Dns | Should -HaveCount 3
    }
}
