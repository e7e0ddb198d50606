# What Windows refuses, in and outside strict mode. A Row is a cause of tests/data/refusals.tsv.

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

Describe 'with strict: <Strict>' -ForEach @{ Strict = 'true'; Facility = 0x80070000 }, @{ Strict = 'false'; Facility = 0 } {
    BeforeEach { New-Nodes $TestDrive 3 "{`"instant`": true, `"strict`": $Strict}" }

    It 'a wrong parent of a fault domain gives <Row>' -ForEach @{ Row = 5994; Parent = 'Nowhere' }, @{ Row = 5995; Parent = 'NODE1' } {
        $refusal = Get-Refusal { New-ClusterFaultDomain -Name R -Type Rack -Parent $Parent }
        $refusal.ErrorCode | Should -Be ($Facility + $Row)
        $refusal.HResult | Should -Be (0x80070000 + $Row)
    }

    It 'refuses or warns of <Code>: <Reason>' -ForEach @(
        @{ Code = 5937; Reason = 'Web'; Act = { Add-ClusterGroup Web; Remove-Cluster -Force } }
        @{ Code = 13; Reason = 'CurrentDirectory'; Act = {
                Add-ClusterGroup Web | Add-ClusterResource App -Type 'Generic Application' | Set-ClusterParameter CommandLine app.exe } }
        @{ Code = 1722; Reason = 'Cluster Name'; Act = { Stop-ClusterResource 'Cluster Name'; Get-ClusterNode -Cluster LAB } }
        @{ Code = 1722; Reason = 'stopped'; Act = { Stop-Cluster -Force; Start-Cluster LAB } }
        @{ Code = 5940; Reason = 'First'; Act = { 'First', 'Second' | ForEach-Object { Add-ClusterScaleOutFileServerRole $_ -Infrastructure } } }
        @{ Code = 5940; Reason = 'Old'; Act = {
                1, 2 | ForEach-Object { Set-ClusterQuorum -CloudWitness -AccountName lab -AccessKey $_ }
                Add-ClusterResource Old 'Cluster Group' 'Cloud Witness'; Set-ClusterQuorum -CloudWitness -AccountName lab -AccessKey 3 } }
        @{ Code = 5019; Reason = 'offline first'; Act = { Remove-ClusterNameAccount } }
    ) {
        $refusal = Get-Refusal $Act
        if ($Strict -eq 'true') {
            $refusal.ErrorCode | Should -Be ($Facility + $Code)
            $refusal.InnerException.NativeErrorCode | Should -Be $Code
            $refusal.InnerException.Message | Should -Match $Reason
        } else {
            $refusal | Should -BeNullOrEmpty
            Get-WarnedCode | Should -Be $Code
        }
    }

    It 'the code <Code> of <Act> is for strict mode only' -ForEach @(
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
        $refusal.ErrorCode | Should -Be $(if ($Strict -eq 'true') { $Facility + $Code } else { 0 })
        Get-WarnedCode | Should -BeNullOrEmpty
    }

    It 'a role warns before it takes the disk of another role' {
        New-Nodes $TestDrive 1 "{`"instant`": true, `"strict`": $Strict, `"disks`": [{`"signature`": 1}]}" -WithDisks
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
