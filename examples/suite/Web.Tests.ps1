# Tests a nightly failback and a retry, without sleeping. Run: Invoke-Pester
BeforeAll {
    function Move-Web { # the code under test
        foreach ($attempt in 1..5) { if (Move-ClusterGroup Web -ErrorAction Ignore) { return $true } }
        $false
    }
}

Describe 'The role Web' {
    BeforeEach { $cluster = New-VirtualClusterFixture -Path $PSScriptRoot/web.json -ComputerName N2 -Instant -FailOnWarnings }
    AfterEach { Remove-VirtualClusterFixture }

    It 'fails back only at night' {
        $cluster.AdvanceUntil('12:00')
        $cluster.NodeDown('N1')
        $cluster.NodeUp('N1')
        $cluster.Advance('13h')
        (Get-ClusterGroup Web).OwnerNode.Name | Should -Be N2
        $cluster.AdvanceUntil('02:01')
        (Get-ClusterGroup Web).OwnerNode.Name | Should -Be N1
    }

    It 'is retried exactly twice' {
        $fault = Add-VirtualClusterFault -Function MoveClusterGroup -ErrorCode ERROR_INVALID_STATE -Times 2
        Move-Web | Should -BeTrue
        $fault.Hits | Should -Be 2
        $cluster.Calls('MoveClusterGroup').Error | Should -Be 5023, 5023, 0
    }
}
