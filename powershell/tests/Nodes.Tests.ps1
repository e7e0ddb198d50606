# Stopping and starting nodes and clusters, with and without quorum, and which cluster is that of this computer.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'stopping nodes' {
    It 'hands the vote over down to the last node, which stays: <_>' -ForEach 'NODE1,NODE2,NODE3', 'NODE3,NODE1,NODE4' {
        New-Nodes $TestDrive 4
        (Stop-ClusterNode $_.Split(',')).State | Should -Be 'Down', 'Down', 'Down'
        $last = Get-ClusterNode -Cluster LAB | Where-Object State -EQ 'Up'
        $last.DynamicWeight | Should -Be 1
        { $last | Stop-ClusterNode -ErrorAction Stop } | Should -Throw '*would lose its quorum*Stop-Cluster*'
        ($last | Get-ClusterNode).State | Should -Be 'Up'
    }

    It 'is refused where votes cannot move: <_>' -ForEach '(Get-Cluster).DynamicQuorum = 0', '(Get-ClusterNode NODE2).NodeWeight = 0' {
        New-Nodes $TestDrive 2
        & ([scriptblock]::Create($_))
        { Stop-ClusterNode NODE1 -ErrorAction Stop } | Should -Throw '*would lose its quorum*'
        (Get-ClusterNode).State | Should -Be 'Up', 'Up'
    }
}

Describe 'starting a cluster that is stopped' {
    BeforeEach {
        New-Nodes $TestDrive 3
        Add-Service Web
        $null = Start-ClusterGroup Web
        $nodes = Get-ClusterNode
        Stop-Cluster -Force
    }

    It 'takes a majority, for which nodes wait as Joining' {
        $first = Start-ClusterNode NODE3 -WarningAction SilentlyContinue -WarningVariable told
        "$first $($first.Id) $($first.State) $($first.Cluster)" | Should -Be 'NODE3 3 Joining LAB'
        "$told" | Should -BeLike '*-ForceQuorum*'
        (Start-ClusterNode NODE3 -WarningAction SilentlyContinue).State | Should -Be 'Joining'
        ($nodes[1] | Start-ClusterNode).State | Should -Be 'Up'
        (Get-ClusterGroup Web -Cluster LAB).State | Should -Be 'Online'
        (Get-Cluster LAB).FixQuorum | Should -Be 0
    }

    It 'can be forced, which it tells until a majority is back' {
        (Start-ClusterNode NODE3 -ForceQuorum).State | Should -Be 'Up'
        (Get-ClusterNode -Cluster LAB).State | Should -Be 'Down', 'Down', 'Up'
        Get-ClusterGroup Web -Cluster LAB | ForEach-Object { "$($_.State) $($_.OwnerNode)" } | Should -Be 'Online NODE3'
        (Get-Cluster LAB).FixQuorum | Should -Be 1
        (Start-ClusterNode).Name | Should -Be 'NODE1'
        (Get-Cluster).FixQuorum | Should -Be 0
    }

    It 'leaves the roles offline with -IgnorePersistentState: <_>' -ForEach 'Start-Cluster -ips', 'Start-ClusterNode NODE3 -fq -ips' {
        $null = & ([scriptblock]::Create("$_ -ErrorAction Stop"))
        (Get-ClusterGroup Web, 'Cluster Group' -Cluster LAB).State | Should -Be 'Offline', 'Online'
        $null = Start-ClusterGroup Web -Cluster LAB
        $null = Start-Cluster -IgnorePersistentState
        (Get-ClusterGroup Web).State | Should -Be 'Online'
    }

    It 'can be repeated' {
        (Start-Cluster -ErrorAction Stop).Name | Should -Be 'LAB'
        (Start-Cluster -ErrorAction Stop).Name | Should -Be 'LAB'
    }

    It 'fails for a name that no node has' {
        { Start-ClusterNode NOBODY -ForceQuorum -ErrorAction Stop } | Should -Throw '*NOBODY*'
        Get-Cluster -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
    }
}

Describe 'among two clusters' {
    BeforeAll {
        New-Nodes $TestDrive 3
        $null = New-Cluster -Name OTHER -Node M1, M2, M3 -StaticAddress 10.0.0.51
    }

    BeforeEach { $env:COMPUTERNAME = 'm2' }

    It 'this computer is the node that COMPUTERNAME names' {
        (Get-Cluster), (Get-Cluster .), (Get-Cluster localhost) | Should -Be 'OTHER', 'OTHER', 'OTHER'
        (Suspend-ClusterNode).Name | Should -Be 'M2'
        (Resume-ClusterNode).Cluster | Should -Be 'OTHER'
        (Get-ClusterNode -Cluster LAB NODE3 | Stop-ClusterNode | Start-ClusterNode).Cluster | Should -Be 'LAB'
    }

    It 'a stopped cluster is not taken for the other one, and the domain still has it' {
        Stop-Cluster -Force
        { Get-Cluster -ErrorAction Stop } | Should -Throw -ErrorId 'ClusterEndpointNotRegistered,*'
        (Get-Cluster -Domain example.com).Name | Should -Be 'LAB', 'OTHER'
        (Start-Cluster).Name | Should -Be 'OTHER'
    }

    It 'a computer outside has none, and finds them in the domain' {
        $env:COMPUTERNAME = 'DESK'
        { Get-Cluster -ErrorAction Stop } | Should -Throw -ErrorId 'ClusterEndpointNotRegistered,*'
        (Get-Cluster -Domain example.com | Get-ClusterNode).Count | Should -Be 6
        Get-Cluster -Name 'OT*' -Domain example.com | Should -Be 'OTHER'
        Get-Cluster -Name NODE1 -Domain example.com | Should -BeNullOrEmpty
    }
}

Describe 'without COMPUTERNAME' {
    It 'the library says which node this computer is' {
        $env:CLUSAPI_STATE_DIR = "$TestDrive/alone"
        $env:COMPUTERNAME = $env:CLUSAPI_CONFIG = $null
        $null = New-Cluster -Name SOLO
        (Suspend-ClusterNode).Name | Should -Be ([Environment]::MachineName.Split('.')[0])
        Stop-Cluster -Force
        (Start-ClusterNode).State | Should -Be 'Paused'
    }

    It 'this computer waits for the quorum under its own name' {
        $env:CLUSAPI_STATE_DIR = "$TestDrive/three"
        $env:COMPUTERNAME = $env:CLUSAPI_CONFIG = $null
        $own = [Environment]::MachineName.Split('.')[0]
        New-Cluster -Name TRIO -Node OTHER1, OTHER2, $own | Stop-Cluster -Force
        $node = Start-ClusterNode -WarningAction SilentlyContinue
        "$node $($node.Id) $($node.State)" | Should -Be "$own 3 Joining"
    }
}
