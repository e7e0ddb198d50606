# Each test of Test-Cluster sees the faults that concern it.

BeforeAll {
    Import-Module FailoverClusters
    $ErrorActionPreference, $WarningPreference = 'Stop', 'SilentlyContinue'
    Set-Content $TestDrive/lab.json @'
{"name": "LAB", "nodes": {"N1": {}, "N2": {}, "N3": {}}, "sharedVolumes": {"Data": {"private": {"DiskSignature": 101}}},
 "networks": {"Front": {"subnet": "10.0.1.0/24"}, "Back": {"subnet": "10.0.2.0/24", "properties": {"Role": 1}}}}
'@

    # Returns the tests that warn or fail.
    function Get-Finding {
        ((clusctl cluster validate --json @args) -join '' | ConvertFrom-Json).tests | Where-Object result -In Warning, Failure |
            ForEach-Object { "$($_.name): $($_.result)" }
    }
    function Get-Interface([string] $Node) { Get-ClusterNetworkInterface -Node $Node -Network Back }
    function Stop-ForGood([string] $Name) {
        $null = $lab.Run('resource', 'set', $Name, 'RestartAction=0'), $lab.Run('resource', 'fail', $Name)
    }
}

Describe 'validation' {
    BeforeEach { $lab = New-VirtualClusterFixture -Path $TestDrive/lab.json -ComputerName N1 -Instant }
    AfterEach { Remove-VirtualClusterFixture }

    It 'finds <Fault>' -ForEach @(
        @{ Fault = 'nothing in a healthy cluster'; Cause = { }; Found = @() }
        @{ Fault = 'a network that is down'; Cause = { Get-ClusterNetwork Back | Add-VirtualClusterFault }; Found = 'Validate Network Communication: Warning' }
        @{ Fault = 'a failed interface'; Cause = { Get-Interface N2 | Add-VirtualClusterFault }
            Found = 'Validate IP Configuration: Warning', 'Validate Network Communication: Warning' }
        @{ Fault = 'a failed interface of a stopped node'; Cause = { Get-Interface N2 | Add-VirtualClusterFault; Stop-ClusterNode N2 }
            Found = 'List Nodes: Warning', 'Validate IP Configuration: Warning', 'Validate Network Communication: Warning' }
        @{ Fault = 'a lost path of a stopped node'; Cause = { $lab.Run('fault', 'add', '--resource=Data', '--at=path', '--node=N3'); Stop-ClusterNode N3 }
            Found = 'List Nodes: Warning', 'List Disks: Warning', 'List Potential Cluster Disks: Warning' }
        @{ Fault = 'no network fault on a stopped node'; Cause = { Stop-ClusterNode N2 }; Found = 'List Nodes: Warning' }
        @{ Fault = 'a node without any network'; Cause = { Get-ClusterNetworkInterface -Node N3 | Add-VirtualClusterFault }
            Found = 'List Nodes: Warning', 'Validate Network Communication: Failure', 'Validate Required Services: Failure' }
        @{ Fault = 'a lost path'; Cause = { $lab.Run('fault', 'add', '--resource=Data', '--at=path', '--node=N3') }
            Found = 'List Disks: Warning', 'List Potential Cluster Disks: Warning' }
        @{ Fault = 'a failed CSV'; Cause = { Stop-ForGood Data }; Found = 'Validate Resource Status: Warning' }
        @{ Fault = 'a start that hangs'; Found = 'Validate Resource Status: Warning'
            Cause = { $lab.Run('resource', 'offline', 'Data'), $lab.Run('fault', 'add', '--resource=Data', '--hang'), $lab.Run('resource', 'online', 'Data') } }
        @{ Fault = 'a failed witness'; Cause = { Set-ClusterQuorum -FileShareWitness \\FILES\w; Stop-ForGood 'File Share Witness' }
            Found = 'Validate Quorum Configuration: Warning', 'Validate Resource Status: Warning' }
    ) {
        $null = & $Cause
        @(Get-Finding) | Should -Be $Found
    }

    It 'sees a split from a workstation' {
        Remove-VirtualClusterFixture
        $lab = New-VirtualClusterFixture -Path $TestDrive/lab.json -ComputerName ADMIN -Computers @{ ADMIN = @{} } -Instant
        $null = $lab.Run('cluster', 'split', 'N3')
        Get-Finding --cluster LAB | Should -Contain 'Validate Network Communication: Failure'
        $null = Test-Cluster -Node N1, N2 -Include Network -WarningVariable said
        "$said" | Should -BeLike '*ClusterApproved*'
        $null = $lab.Run('cluster', 'heal')
        Get-Finding --cluster LAB | Should -Not -BeLike 'Validate Network*'
    }

    It 'examines the computers of a stopped cluster, and finds <Fault>' -ForEach @(
        @{ Fault = 'no other fault'; Cause = { }; Found = @() }
        @{ Fault = 'a network that is down'; Cause = { Get-ClusterNetwork Back | Add-VirtualClusterFault }; Found = 'Validate Network Communication: Warning' }
        @{ Fault = 'a failed interface'; Cause = { Get-Interface N2 | Add-VirtualClusterFault }
            Found = 'Validate IP Configuration: Warning', 'Validate Network Communication: Warning' }
        @{ Fault = 'a lost path'; Cause = { $lab.Run('fault', 'add', '--resource=Data', '--at=path', '--node=N3') }
            Found = 'List Disks: Warning', 'List Potential Cluster Disks: Warning' }
    ) {
        $null = & $Cause
        Stop-Cluster -Force
        @(Get-Finding --cluster LAB --node 'N1,N2,N3') | Should -Be (@('Validate Quorum Configuration: Warning', 'List Nodes: Warning') + $Found)
    }

    It 'writes a report after the networks have cost the quorum' {
        $null = $lab.Run('fault', 'add', '--network=Back'), $lab.Run('fault', 'add', '--network=Front')
        Test-Cluster -Node N1, N2, N3 -Include Network -WarningVariable said | Should -Exist
        "$said" | Should -BeLike '*HadFailures*'
    }

    It 'examines a stopped node of a running cluster' {
        Remove-VirtualClusterFixture
        $lab = New-VirtualClusterFixture -Path $TestDrive/lab.json -ComputerName N1 -Instant
        $null = Stop-ClusterNode N3
        $null = Test-Cluster -Node N3 -Include 'List Nodes' -WarningVariable said
        "$said" | Should -BeLike '*ClusterConditionallyApproved*'
    }

    It 'lists a failed shared volume once' {
        Stop-ForGood Data
        $tests = ((clusctl cluster validate --json --include 'Validate Resource Status') -join '' | ConvertFrom-Json).tests
        $tests.details | Should -Be 'The resource Data has failed.'
    }

    It 'does not approve a state that it cannot read' {
        $null = Add-VirtualClusterFault -Function GetClusterNetInterfaceState -ErrorCode 5
        $null = Test-Cluster -Include Network -WarningVariable said
        "$said" | Should -BeLike '*ClusterConditionallyApproved*'
    }

    It 'examines the paths only of the named disks' {
        $null = $lab.Run('computer', 'set', 'N1', 'N2', 'N3', '--disk=101,102'), $lab.Run('fault', 'add', '--resource=Data', '--at=path', '--node=N3')
        $null = Test-Cluster -Include 'List Disks' -Disk 102 -WarningVariable said
        "$said" | Should -BeLike '*ClusterApproved*'
        $null = $lab.Run('fault', 'add', '--type=Physical Disk', '--at=path', '--node=N3')
        $null = Test-Cluster -Include 'List Disks' -Disk 102 -WarningVariable said
        "$said" | Should -BeLike '*ClusterConditionallyApproved*'
    }
}
