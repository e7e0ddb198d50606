# The workflow's job. Our DLL plays Microsoft's as release 2016, whose defaults must show as differences.
BeforeAll {
    . "$PSScriptRoot/Wine.ps1"
    Copy-Item "$package/compare/new-cluster/computers.json" $TestDrive
    $job = 'new-cluster/Compare-NewCluster.ps1'
}

Describe 'the job on a free computer' {
    BeforeAll {
        $done = Invoke-UnderWine $job results, -DisposableComputer, -SecondComputer, OTHER, -WitnessShare, '\\FILES\witness' '--from computers.json --as CMP-NODE --release 2016'
        $done.Status | Should -Be 1 -Because $done.Text
        $recording = Get-Content -Raw "$TestDrive/results/system.tsv"
    }

    It 'runs every probe' { $done.Text | Should -Match 'not run: 0' }

    It 'records the callbacks' {
        $done.Lines | Should -Contain 'same      CreateCluster'
        $recording | Should -Match '\tCreateCluster\tphase 200\treports\tStart Informational 0 cluster, End Informational 0 cluster'
    }

    It 'records <_>' -ForEach @(
        'two nodes.call.order.Start 1, End 1, Start 100, Start 100', 'two nodes.call.reports 300 to 302.True'
        'CreateCluster.call.reports 300 to 302.False', 'core resources.IP Address.is core.True'
        'IP Address.removal.dependencies: 0, move: 0, deletion: 0', 'read before the move.OwnerNode follows.True'
        'for each node.group.moves.True', 'for each node.dependent.after the move.state 2', 'offline witness.call.result.0'
        'com-apartment.call.result.0', 'early-add.at once.result.0', 'closed-cluster-handle.call.result.0'
        'wmi-flags.call.result.ExecQuery 0, InstancesOf 0', 'callback returns FALSE.call.result.0'
        'one property at a time.CommandLine first.results.13 13', 'one property at a time.CurrentDirectory first.results.13 13'
        '20 characters.long DnsName.DnsName.TWENTY-LETTERS-LONG1', 'objects of a new cluster.cluster.groups.Available Storage, Cluster Group'
        'with a name.cluster.resources.IP Address, Network Name', 'running.GetNodeClusterState.19', 'stopped.GetNodeClusterState.3'
        'stopped.start type.2', 'stopped.has the key Cluster.False', 'stopped.OpenCluster.1753'
    ) { $recording | Should -Match $_ }

    It 'provokes the error <Code> by <Cause>' -ForEach @(
        @{ Cause = 'unreachable computer'; Code = 53 }, @{ Cause = 'account in a workgroup'; Code = 1355 }
        @{ Cause = 'address in no subnet'; Code = 5894 }, @{ Cause = 'node of a cluster'; Code = 5065 }
        @{ Cause = 'address without an access point'; Code = 87 }, @{ Cause = 'leased address without an access point'; Code = 87 }
    ) {
        $recording -split '\r?\n' -match "setup: $Cause\tcall\tresult" | Should -BeLike "*`t$Code"
    }

    It 'really returns FALSE from a callback' { $done.Text | Should -Match 'progress callback returned FALSE' }

    It 'lists other defaults' { $done.Text | Should -Match 'RestartPeriod: Dword 900000 \| Dword 600000' }

    It 'destroys each cluster that it has created' {
        $created = $done.Calls -match ' CreateCluster\(.* = cluster#'
        $created | Should -Not -BeNullOrEmpty
        $done.Calls -match ' DestroyCluster\(.* = 0' | Should -HaveCount $created.Count
    }
}

# Each probe of a rule must provoke that rule, so it fails if Windows' part is played in strict mode.
Describe 'the job on a single computer that enforces the rules of strict mode' {
    BeforeAll {
        $done = Invoke-UnderWine $job strict, -DisposableComputer '--strict --from computers.json --as CMP-NODE'
        $done.Status | Should -Be 1 -Because $done.Text
        $recording = Get-Content -Raw "$TestDrive/strict/system.tsv"
    }

    It 'records <_>' -ForEach @(
        'com-apartment.call.result.-2147221008', 'early-add.at once.result.5041', 'early-add.after 30 seconds.result.53'
        'closed-cluster-handle.call.result.6', 'wmi-flags.call.result.ExecQuery 80041008, InstancesOf 80041008'
    ) { $recording | Should -Match $_ }
}

Describe 'the job elsewhere' {
    It 'needs a confirmation' { (Invoke-UnderWine $job refused).Text | Should -Match 'Confirm that with -DisposableComputer' }

    It 'refuses a computer that is <Reason>' -ForEach @(
        @{ Reason = 'already a cluster node'; Run = '--node N1 --as N1' }
        @{ Reason = 'in a domain'; Run = '--domain corp.invalid --as N1' }
    ) {
        $refused = Invoke-UnderWine $job refused, -DisposableComputer $Run
        $refused.Text | Should -Match "This computer is $Reason"
        $refused.Status | Should -Be 2
        $refused.Calls -match ' (Create|Destroy)Cluster' | Should -BeNullOrEmpty
    }
}
