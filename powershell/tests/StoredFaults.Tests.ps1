# The cmdlets for the faults that a cluster keeps.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'stored faults' {
    BeforeEach {
        New-Nodes $TestDrive 3
        Add-Service Web '--Dienst "ä" 1'
    }

    It 'are added through the pipe, met, and removed through the pipe' {
        $fault = Get-ClusterGroup Web | Get-ClusterResource | Add-VirtualClusterFault -ErrorCode ERROR_TIMEOUT -Node NODE1, NODE3
        $fault.Kind, $fault.Name, $fault.At, $fault.ErrorCode | Should -Be 'resource', '--Dienst "ä" 1', 'start', 1460
        $fault.Node | Should -Be 'NODE1', 'NODE3'
        $fault.Times | Should -Be $null
        (Start-ClusterGroup Web).OwnerNode | Should -Be 'NODE2'
        Get-VirtualClusterFault | Remove-VirtualClusterFault
        Get-VirtualClusterFault | Should -BeNullOrEmpty
    }

    It 'count down' {
        $fault = Add-VirtualClusterFault -Function MoveClusterGroupEx2 -ErrorCode 5023 -Times 2
        Move-ClusterGroup Web -ErrorAction SilentlyContinue -ErrorVariable refused
        $refused[0].Exception.InnerException.NativeErrorCode | Should -Be 5023
        (Get-VirtualClusterFault $fault.Number).Times | Should -Be 1
    }

    It 'take conditions' {
        $fault = Add-VirtualClusterFault -Function MoveClusterGroupEx2 -ObjectName Web -Nth 2 -ErrorCode ERROR_CLUSTER_NODE_SHUTTING_DOWN
        $fault.ObjectName, $fault.Nth, $fault.Times | Should -Be 'Web', 2, 1
        $null = Move-ClusterGroup Web -ErrorAction Stop
        Move-ClusterGroup Web -ErrorAction SilentlyContinue -ErrorVariable refused
        $refused[0].Exception.InnerException.NativeErrorCode | Should -Be 5073
    }

    It 'need no quorum' {
        $null = Get-ClusterNetwork | Add-VirtualClusterFault -Wait
        Get-Cluster -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
        Remove-VirtualClusterFault -All -Wait
        (Get-Cluster).Name | Should -Be 'LAB'
    }

    It 'are there before their cluster' {
        $fault = Add-VirtualClusterFault -Cluster NEXT -Call Create -Phase FormingCluster
        { New-Cluster NEXT -Node X1 -ErrorAction Stop } | Should -Throw
        $fault | Remove-VirtualClusterFault
        New-Cluster NEXT -Node X1 | Should -Be 'NEXT'
    }

    It 'that cannot be are refused' {
        { Add-VirtualClusterFault Nobody -ErrorAction Stop } | Should -Throw '*Nobody*'
        { Get-ClusterNode NODE1 | Add-VirtualClusterFault -ErrorAction Stop } | Should -Throw '*cannot have a fault*'
        { Remove-VirtualClusterFault 99 -ErrorAction Stop } | Should -Throw
    }
}
