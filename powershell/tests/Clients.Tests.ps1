# What FailoverClusterDsc, Icinga and Windows Admin Center rely on, in our own words.

BeforeAll {
    Import-Module FailoverClusters
    Import-Module (Join-Path (Get-Module FailoverClusters).ModuleBase FailoverClusters.Cim.psd1)
    $null = New-VirtualClusterFixture N1, N2, N3 -Name LAB -ComputerName N1 -StaticAddress 10.0.0.50 -Instant
    $role = Add-ClusterServerRole Web -StaticAddress 10.0.0.60
}

AfterAll { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

Describe 'Set-ClusterOwnerNode' {
    It 'takes the owners as remaining arguments: <Act>' -ForEach @(
        @{ Act = { $role | Set-ClusterOwnerNode N3, N2 }; Owners = 'N3,N2' }
        @{ Act = { Set-ClusterOwnerNode -Group Web N2 N1 }; Owners = 'N2,N1' }
        @{ Act = { $role | Set-ClusterOwnerNode (Get-ClusterNode).Name }; Owners = 'N1,N2,N3' }
        @{ Act = { $role | Set-ClusterOwnerNode '' }; Owners = '' }
    ) {
        $role | Set-ClusterOwnerNode -Owners N1
        & $Act
        ($role | Get-ClusterOwnerNode).OwnerNodes -join ',' | Should -Be $Owners
    }
}

Describe 'Remove-ClusterResource' {
    BeforeEach {
        $first = $role | Get-ClusterResource | Where-Object ResourceType -EQ 'IP Address'
        $second = $role | Add-ClusterResource Second -ResourceType 'IP Address'
        Set-ClusterResourceDependency Web "[$first] or [Second]"
    }

    It 'removes one of two alternative addresses, and the name stays online' {
        $second | Remove-ClusterResource -Force
        "$(Get-ClusterResourceDependency Web)" | Should -Be "[$first]"
        (Get-ClusterResource Web).State | Should -Be Online
    }

    It 'restores the dependency if the deletion fails' {
        $null = Add-VirtualClusterFault -Function DeleteClusterResourceEx -Nth 2
        { $second | Remove-ClusterResource -Force -ErrorAction Stop } | Should -Throw
        "$(Get-ClusterResourceDependency Web)" | Should -Match ' or '
        $second | Remove-ClusterResource -Force
    }

    It 'refuses the last address' {
        $second | Remove-ClusterResource -Force
        { $first | Remove-ClusterResource -Force -ErrorAction Stop } | Should -Throw
        ($role | Start-ClusterGroup).State | Should -Be Online
    }
}

Describe 'an inventory' {
    It 'imports <_> by name on Linux' -ForEach 'CimCmdlets', 'ServerManager' -Skip:(-not $IsLinux) -Tag 'Windows has these modules itself' {
        Import-Module $_ -ErrorAction Stop
        (Get-WindowsFeature Failover-Clustering).Installed | Should -BeTrue
        Get-CimInstance __NAMESPACE -Namespace root/MSCluster | Should -HaveCount 1
        Remove-Module $_
    }

    It 'tells a stopped cluster service from a computer that does not answer' {
        $null = Stop-ClusterNode N2
        Get-CimInstance MSCluster_Node -Namespace root/MSCluster -ComputerName N2, NOWHERE -ErrorAction SilentlyContinue -ErrorVariable failures
        $failures.CategoryInfo.Category | Should -Be NotSpecified, ConnectionError
    }

    It 'learns which node answers for the name of a role' {
        $null = $role | Move-ClusterGroup -Node N3
        (Get-WmiObject MSCluster_Cluster -Namespace root/MSCluster -ComputerName Web).__SERVER | Should -Be N3
    }

    It 'learns which node answers for the address of <_>' -ForEach 'N1', 'N3' {
        $address = (Get-ClusterNetworkInterface -Node $_).Address
        (Get-WmiObject MSCluster_Cluster -Namespace root/MSCluster -ComputerName $address).__SERVER | Should -Be $_
    }
}
