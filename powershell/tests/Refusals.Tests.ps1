# What Windows refuses. A Row is a cause of tests/data/refusals.tsv.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    $ErrorActionPreference = 'Stop'
    $WarningPreference = 'SilentlyContinue'

    function Get-Refusal([scriptblock] $Command) {
        try { $null = & $Command } catch { $_.Exception }
    }

    function Get-WarnedCode {
        Get-Content "$env:CLUSAPI_STATE_DIR/warnings" -ErrorAction Ignore | ForEach-Object { $_.Split("`t")[0] }
    }
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'in a cluster of three nodes' {
    BeforeAll { $Facility = 0x80070000 }
    BeforeEach { New-Nodes $TestDrive 3 '{"instant": true}' }

    It 'a wrong parent of a fault domain gives <Row>' -ForEach @{ Row = 5994; Parent = 'Nowhere' }, @{ Row = 5995; Parent = 'NODE1' } {
        $refusal = Get-Refusal { New-ClusterFaultDomain -Name R -Type Rack -Parent $Parent }
        $refusal.ErrorCode | Should -Be ($Facility + $Row)
        $refusal.HResult | Should -Be (0x80070000 + $Row)
    }

    It 'refuses with <Code>: <Reason>' -ForEach @(
        @{ Code = 5937; Reason = 'Web'; Act = { Add-ClusterGroup Web; Remove-Cluster -Force } }
        @{ Code = 13; Reason = 'CurrentDirectory'; Act = {
                Add-ClusterGroup Web | Add-ClusterResource App -Type 'Generic Application' | Set-ClusterParameter CommandLine app.exe } }
        @{ Code = 1722; Reason = 'Cluster Name'; Act = { Stop-ClusterResource 'Cluster Name'; Get-ClusterNode -Cluster LAB } }
        @{ Code = 1722; Reason = 'stopped'; Act = { Stop-Cluster -Force; Start-Cluster LAB } }
        @{ Code = 5940; Reason = 'First'; Act = { 'First', 'Second' | ForEach-Object { Add-ClusterScaleOutFileServerRole $_ -Infrastructure } } }
        @{ Code = 1722; Reason = 'Cluster Name'; Act = { Stop-ClusterResource 'Cluster Name'; Start-Cluster LAB } }
        @{ Code = 5935; Reason = '64'; Act = { New-Cluster BIG -Node (1..65).ForEach({ "M$_" }) -NoStorage } }
        @{ Code = 5934; Reason = '64'; Act = { New-Cluster BIG -Node (1..64).ForEach({ "M$_" }) -NoStorage | Add-ClusterNode M65 } }
        @{ Code = 5078; Reason = '2016'; Act = {
                Set-Content $TestDrive/old.json '{"name": "OLD", "nodes": {"O1": {"version": "6.3.9600"}}}'
                clusctl apply $TestDrive/old.json; Set-ClusterQuorum -Cluster O1 -CloudWitness -AccountName lab -AccessKey key } }
        @{ Code = 5019; Reason = 'offline first'; Act = { Remove-ClusterNameAccount } }
    ) {
        $refusal = Get-Refusal $Act
        $refusal.ErrorCode | Should -Be ($Facility + $Code)
        $refusal.InnerException.NativeErrorCode | Should -Be $Code
        $refusal.InnerException.Message | Should -Match $Reason
    }

    It 'CIM does not destroy a cluster with roles' {
        $null = Add-ClusterGroup Web
        Import-Module (Join-Path (Get-Module FailoverClusters).ModuleBase FailoverClusters.Cim.psd1)
        $cluster = Get-CimInstance MSCluster_Cluster -Namespace root/MSCluster -ComputerName LAB
        $null = Stop-ClusterResource 'Cluster Name'
        (Get-Refusal { $cluster | Invoke-CimMethod -MethodName DestroyCluster }).ErrorCode | Should -Be 5937
    }

    It 'a leftover cloud witness only draws an advisory' {
        $null = Add-ClusterResource Old 'Cluster Group' 'Cloud Witness'
        (Set-ClusterQuorum -CloudWitness -AccountName lab -AccessKey key).QuorumResource.Name | Should -Be 'Cloud Witness'
        Get-Content -Raw $env:CLUSAPI_STATE_DIR/advisories | Should -BeLike "*'Old' is left over*"
    }

    It '<Remove> only warns of a computer that it cannot clean up' -ForEach @(
        @{ Remove = { Remove-ClusterNode NODE3 -Force -WarningAction Continue } }
        @{ Remove = { Remove-Cluster -Force -WarningAction Continue } }
    ) {
        $null = clusctl computer off NODE3
        "$(& $Remove 3>&1)" | Should -BeLike '*NODE3*'
        (clusctl computer show NODE3 --json | Out-String | ConvertFrom-Json).membership | Should -Be Stale
    }

    It 'the code <Code> of a missed cleanup is an error if nothing was removed' -ForEach @(
        @{ Code = 5896; Function = 'EvictClusterNode'; Remove = { Remove-ClusterNode NODE3 -Force } }
        @{ Code = 53; Function = 'DestroyCluster'; Remove = { Remove-Cluster -Force } }
    ) {
        $null = Add-VirtualClusterFault -Function $Function -ErrorCode $Code
        (Get-Refusal $Remove).InnerException.NativeErrorCode | Should -Be $Code
    }

    It 'Clear-ClusterNode on an evicted computer spares the other nodes' {
        Remove-ClusterNode NODE3 -Force
        $env:COMPUTERNAME = $env:CLUSAPI_COMPUTER_NAME = 'NODE3'
        try { Clear-ClusterNode -Force } finally { $env:CLUSAPI_COMPUTER_NAME = $null }
        (Get-ClusterNode -Cluster NODE2).State | Should -Be Up, Up
    }

    It 'a node is found by its full name, but not by the name of its cluster' {
        $null = clusctl cluster domain corp.example
        $name = 'NODE2.corp.example'
        (Get-ClusterNode $name).Name | Should -Be NODE2
        Get-ClusterNode LAB.corp.example, NODE9.corp.example -ErrorAction Ignore | Should -BeNullOrEmpty
        (Add-ClusterGroup Web | Move-ClusterGroup -Node $name).OwnerNode.Name | Should -Be NODE2
        Set-ClusterOwnerNode -Group Web -Owners $name
        (Suspend-ClusterNode $name -TargetNode NODE3.corp.example -Wait).State | Should -Be Paused
        (Get-ClusterGroup Web).OwnerNode.Name | Should -Be NODE3
        (Stop-ClusterNode $name).State | Should -Be Down
        (Start-ClusterNode $name).State | Should -Be Paused
        Remove-ClusterNode $name -Force
        (Get-ClusterNode).Name | Should -Be NODE1, NODE3
    }

    It '<Count> nodes of version <Version> get a disk witness: <Gets>' -ForEach @(
        @{ Count = 3; Version = '6.2.9200'; Gets = $false }, @{ Count = 2; Version = '6.2.9200'; Gets = $true }
        @{ Count = 3; Version = '6.3.9600'; Gets = $true }
    ) {
        $nodes = (1..$Count).ForEach({ "M$_" })
        $null = clusctl computer set @nodes --disk 7
        $members = $nodes.ForEach({ "`"$_`": {`"version`": `"$Version`"}" }) -join ','
        Set-Content $TestDrive/old.json "{`"name`": `"OLD`", `"nodes`": {$members}}"
        $null = clusctl apply $TestDrive/old.json --windows-defaults
        [bool] (Get-ClusterQuorum -Cluster M1).QuorumResource | Should -Be $Gets
    }

    It 'a cmdlet that finds the error itself has the code <Code>: <Act>' -ForEach @(
        @{ Code = 5013; Act = { Get-ClusterGroup Nope } }
        @{ Code = 5013; Act = { $gone = Add-ClusterGroup Web; Remove-ClusterGroup Web -Force; $gone | Start-ClusterGroup } }
        @{ Code = 5042; Act = { Get-ClusterNode Nope } }
        @{ Code = 5007; Act = { Get-ClusterResource Nope } }
        @{ Code = 5007; Act = { Get-ClusterSharedVolume Nope } }
        @{ Code = 5007; Act = { Add-ClusterServerRole Web -Storage Nope } }
        @{ Code = 5078; Act = { Get-ClusterResourceType Nope } }
        @{ Code = 5045; Act = { Get-ClusterNetwork Nope } }
        @{ Code = 5047; Act = { Get-ClusterNetworkInterface Nope } }
        @{ Code = 5992; Act = { Get-ClusterGroupSet Nope } }
        @{ Code = 1168; Act = { Get-ClusterAffinityRule Nope } }
        @{ Code = 145; Act = { Add-Service Web; Remove-ClusterGroup Web -Force } }
        @{ Code = 5894; Act = { Add-ClusterServerRole Web -StaticAddress 10.9.9.9 } }
    ) {
        $refusal = Get-Refusal $Act
        $refusal.ErrorCode | Should -Be ($Facility + $Code)
        Get-WarnedCode | Should -BeNullOrEmpty
    }

    It 'a role warns before it takes the disk of another role' {
        New-Nodes $TestDrive 1 '{"instant": true, "disks": [{"signature": 1}]}' -WithDisks
        $null = Add-ClusterFileServerRole FS -Storage 'Cluster Disk 1' -StaticAddress 10.0.0.60 -WarningVariable said
        $said | Should -BeNullOrEmpty
        $take = @{ Name = 'Web'; Storage = 'Cluster Disk 1'; StaticAddress = '10.0.0.61' }
        { Add-ClusterServerRole @take -WarningAction Stop 3>$null } | Should -Throw "*'Cluster Disk 1' is in the role 'FS'*"
        (Get-ClusterGroup).Name | Should -Not -Contain Web
        $null = Add-ClusterServerRole @take
        (Get-ClusterResource 'Cluster Disk 1').OwnerGroup.Name | Should -Be Web
    }

    It 'objects keep working while the name of their cluster is offline' {
        $name = Get-ClusterResource 'Cluster Name' -Cluster LAB | Stop-ClusterResource
        $name.OwnerGroup.IsCoreGroup | Should -BeTrue
        ($name | Start-ClusterResource).State | Should -Be Online
        Get-WarnedCode | Should -BeNullOrEmpty
    }

    It 'the result of <Start> knows the new name of its cluster' -ForEach @(
        @{ Start = { Start-ClusterResource 'Cluster Name' } }
        @{ Start = { Start-ClusterGroup 'Cluster Group' } }
    ) {
        Get-ClusterResource 'Cluster Name' | Set-ClusterParameter Name RENAMED
        $null = Stop-ClusterResource 'Cluster Name'
        $started = & $Start
        $started.Cluster.Name | Should -Be RENAMED
        $started.PersistentState | Should -Be 1
    }

    It 'the name of a role stands for its cluster' {
        $null = Add-ClusterServerRole SQL01 -StaticAddress 10.0.0.60
        $null = Stop-ClusterNode NODE3 -Cluster SQL01
        (Start-ClusterNode NODE3 -Cluster SQL01).State | Should -Be Up
        Remove-ClusterNode NODE3 -Cluster SQL01 -Force
        (Get-ClusterNode).Name | Should -Be NODE1, NODE2
    }

    It 'Storage Spaces Direct leaves no role that blocks Remove-Cluster' {
        $null = Enable-ClusterStorageSpacesDirect -Confirm:$false
        (Get-ClusterResource).State | Should -Not -Contain Failed
        Remove-Cluster -Force
        Get-WarnedCode | Should -BeNullOrEmpty
    }
}
