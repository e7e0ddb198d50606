# An unset variable is not the same as an omitted parameter.

BeforeAll {
    $refused = @{ Throw = $true; ErrorId = 'ParameterArgumentValidationError,*' }
}

Describe 'a null or empty argument' {
    BeforeEach {
        $cluster = New-VirtualClusterFixture N1, N2, N3 -ComputerName N1 -Instant
        $cluster.AddGroup('Web', 'N1')
    }
    AfterEach { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'changes nothing: <_>' -ForEach @(
        { Get-ClusterNode -Name $null }
        { Remove-ClusterNode -Name $null -Force }
        { Remove-ClusterNode -Name N2, '' -Force }
        { Suspend-ClusterNode -Name @() }
        { Stop-ClusterNode $null -ErrorAction SilentlyContinue }
        { Remove-Cluster -Cluster '' -Force }
        { Stop-Cluster -InputObject $null -Force }
        { Get-ClusterGroup Web | Move-ClusterGroup -Node $null }
    ) {
        $_ | Should @refused -ExceptionType ([Management.Automation.ParameterBindingException])
        "$((Get-ClusterNode).State) $($cluster.Owner('Web'))" | Should -Be 'Up Up Up N1'
    }

    It 'in the pipeline spoils only its own turn' {
        $null = $null, (Get-ClusterNode N2) | Suspend-ClusterNode -ErrorAction SilentlyContinue -ErrorVariable failures
        $failures.FullyQualifiedErrorId | Should -BeLike $refused.ErrorId
        "$((Get-ClusterNode).State)" | Should -Be 'Up Paused Up'
    }

    It 'is accepted where Windows accepts it' {
        Set-ClusterOwnerNode -Group Web -Owners N2
        Set-ClusterOwnerNode -Group Web -Owners @()
        (Get-ClusterOwnerNode -Group Web).OwnerNodes | Should -BeNullOrEmpty
        (Move-ClusterGroup Web N2 -Reason $null).OwnerNode.Name | Should -Be N2
    }
}
