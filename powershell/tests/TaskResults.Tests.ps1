# What the tasks leave behind, above all when they fail midway.

BeforeAll {
    Import-Module FailoverClusters
    $ErrorActionPreference, $WarningPreference = 'Stop', 'SilentlyContinue'

    function New-Lab {
        $disks = @{ disks = '1', '2', '3' }
        New-VirtualClusterFixture N1, N2 -Instant -WindowsDefaults -StaticAddress 10.0.0.50/24 -ComputerName N1 -Computers @{ N1 = $disks; N2 = $disks } @args
    }

    function Add-FileServer { Add-ClusterFileServerRole FS -StaticAddress 10.0.0.51 -Storage 'Cluster Disk 2', 'Cluster Disk 3' }

    function Get-Verdict {
        $null = Test-Cluster @args -ReportName "$TestDrive/report" -WarningVariable said
        "$said"
    }
}

Describe 'tasks' {
    AfterEach { Remove-VirtualClusterFixture }

    It 'removes a new cluster with the groups of its release' {
        $lab = New-Lab -Release 2025
        (Get-ClusterGroup).Name | Should -Contain 'User Manager Group'
        Remove-Cluster -Force
        $lab.Request('cluster list') | Should -Be '[]'
    }

    It 'returns only the disks of a role that fails' {
        $null = (New-Lab).Run('fault', 'add', '--function=AddClusterResourceDependency', '--nth=2', '--error=5')
        { Add-FileServer } | Should -Throw
        (Get-ClusterGroup).Name | Should -Not -Contain FS
        (Get-ClusterGroup 'Available Storage' | Get-ClusterResource).Name | Should -Be 'Cluster Disk 2', 'Cluster Disk 3'
    }

    It 'keeps a failed role whose disk cannot go back' {
        $lab = New-Lab
        2, 3 | ForEach-Object { $lab.Run('fault', 'add', '--function=ChangeClusterResourceGroup', "--nth=$_", '--error=5') }
        { Add-FileServer } | Should -Throw
        (Get-ClusterResource 'Cluster Disk 2').OwnerGroup.Name | Should -Be FS
    }

    It 'keeps a drain completed when a role fails later' {
        $lab = New-Lab
        $lab.AddGroup('Web', 'N1', @{ App = 'Generic Service' })
        $null = Suspend-ClusterNode N1 -Drain -Wait
        (Get-ClusterResource App).RestartAction = 0
        $null = Test-ClusterResourceFailure App
        (Get-ClusterGroup Web).State, (Get-ClusterNode N1).DrainStatus | Should -Be Failed, Completed
        $lab.Run('group', 'history', 'Web') | Should -Match N2
    }

    It 'lists a node that has the name of a rack' {
        $null = New-Lab
        $null = New-ClusterFaultDomain -Name N3 -Type Rack
        $null = Add-ClusterNode N3
        (Get-ClusterFaultDomain | Where-Object Name -EQ N3).Type | Sort-Object | Should -Be Rack, Node
    }

    It 'does not approve <_> without examining it' -ForEach 'Network', 'Storage Spaces Direct', 'Validate Operating System Edition' {
        $null = New-VirtualClusterFixture -Node @()
        Get-Verdict A, B -Include $_ | Should -Not -BeLike '*ClusterApproved*'
    }

    It 'gives a cluster of <Release> its restart period' -ForEach @{ Release = 2016; Period = 900000 }, @{ Release = 2022; Period = 600000 } {
        $null = New-Lab -Release $Release
        (Get-ClusterResource 'Cluster Name').RestartPeriod | Should -Be $Period
    }
}
