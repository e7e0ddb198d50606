# Nodes that are lost and come back: what the cmdlets with names of their own are for.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    New-Lab $TestDrive
    Add-ClusterNode NODE3
}

Describe 'faults' {
    It 'a lost node loses its roles to another one, and comes back' {
        (Stop-VirtualClusterNode NODE1).State | Should -Be 'Down'
        while ((Get-ClusterGroup Web -Cluster LAB -ErrorAction Stop).State -ne 'Online') { Start-Sleep -Milliseconds 20 }
        (Get-ClusterGroup Web -Cluster LAB).OwnerNode | Should -Not -Be 'NODE1'
        (Get-ClusterNode NODE1 -Cluster LAB | Start-VirtualClusterNode).State | Should -BeIn 'Up', 'Joining'
    }

    It 'a cluster without quorum cannot be reached until it is back' {
        Block-VirtualClusterQuorum LAB
        Get-Cluster -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
        Unblock-VirtualClusterQuorum LAB
        (Get-Cluster).Name | Should -Be 'LAB'
    }

    It 'services of nodes and clusters stop and start' {
        (Stop-ClusterNode NODE3).State | Should -Be 'Down'
        (Start-ClusterNode NODE3).State | Should -Be 'Up'
        Stop-Cluster -Force
        Get-ClusterNode -Cluster LAB -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
        (Start-Cluster NODE2).Name | Should -Be 'LAB'
        (Get-ClusterNode).State | Select-Object -Unique | Should -Be 'Up'
    }

    It 'nodes and faults need no clusctl' {
        $program = Join-Path (Get-Module FailoverClusters).ModuleBase $(if ($IsLinux) { 'clusctl' } else { 'clusctl.exe' })
        Move-Item $program "$program.away"
        try {
            Add-VirtualClusterFault -Function MoveClusterGroup -ErrorCode 0x42B -ErrorAction Stop |
                Select-Object -ExpandProperty Description | Should -BeLike '*ERROR_PROCESS_ABORTED (1067)'
            Remove-VirtualClusterFault -All -ErrorAction Stop
            (Stop-ClusterNode NODE3 -ErrorAction Stop).State | Should -Be 'Down'
            (Start-ClusterNode NODE3 -ErrorAction Stop).State | Should -Be 'Up'
        } finally { Move-Item "$program.away" $program }
    }

    It 'a name that no node has is an error' {
        Stop-VirtualClusterNode 'no "such" node\' -ErrorAction SilentlyContinue -ErrorVariable refused
        "$refused" | Should -BeLike '*ERROR_CLUSTER_NODE_NOT_FOUND*'
    }

    It 'a failed resource is restarted' {
        $null = Test-ClusterResourceFailure WebSvc
        $null = clusctl clock advance 1m
        (Get-ClusterResource WebSvc).State | Should -Be Online
        "$env:CLUSAPI_STATE_DIR/cluster.log" | Should -FileContentMatch 'Resource "WebSvc" is restarted'
    }

    It 'an evicted node is free, and the last one leaves with its cluster' {
        Remove-ClusterNode NODE3 -Force
        (Get-ClusterNode).Name | Should -Be 'NODE1', 'NODE2'
        Remove-ClusterGroup Web -RemoveResources -Force
        Get-Cluster | Remove-Cluster -Force
        Get-Cluster -ErrorAction SilentlyContinue | Should -BeNullOrEmpty
    }
}
