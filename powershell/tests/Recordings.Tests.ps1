# What public recordings of Microsoft's module show.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    New-Nodes $TestDrive 3 $threeDisks -WithDisks
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'objects' {
    It 'have the recorded properties in their order' {
        foreach ($line in (Get-Content $PSScriptRoot/member-order.txt) -notlike '#*') {
            $type = [type] "Microsoft.FailoverClusters.PowerShell.$($line.Split(' ')[0])"
            "$($type.Name) $(($type.GetProperties() | Sort-Object MetadataToken).Name)" | Should -BeExactly $line
        }
        @(Get-ClusterNetwork | ConvertTo-Csv -NoTypeInformation)[0] | Should -BeLike '"Address","AddressMask",*,"Role","State"'
    }
}

Describe 'values' {
    It 'have the type <Type>' -ForEach @(
        @{ Type = 'ClusterCloudType'; Read = { (Get-Cluster).DetectedCloudPlatform } }
        @{ Type = 'S2DCacheState'; Read = { (Get-Cluster).S2DCacheDesiredState } }
        @{ Type = 'ClusterNodeFailbackStatus'; Read = { (Get-ClusterNode NODE1).FailbackStatus } }
        @{ Type = 'ClusterQuorumType'; Read = { (Get-ClusterQuorum).QuorumType } }
        @{ Type = 'ClusterApplicationStatusInformation'; Read = { (Get-ClusterGroup 'Cluster Group').StatusInformation } }
        @{ Type = 'ClusterResourceAndResourceTypeCharacteristics'; Read = { (Get-ClusterResource 'Cluster Name').Characteristics } }
    ) {
        & $Read | Should -BeOfType "Microsoft.FailoverClusters.PowerShell.$Type"
    }

    It 'of -MigrationType have the nested type that scripts name' {
        (Get-Command Move-ClusterVirtualMachineRole).Parameters.MigrationType.ParameterType.FullName |
            Should -Be 'Microsoft.FailoverClusters.NativeHelp.NativeGroupHelp+VmMigrationType'
    }

    It 'of an access rule are an account and the enumeration of .NET' {
        Block-ClusterAccess BUILTIN\Users
        $rule = Get-ClusterAccess | Where-Object IdentityReference -EQ builtin\users
        $rule.IdentityReference.Value | Should -BeExactly BUILTIN\Users
        $rule.AccessControlType | Should -BeOfType System.Security.AccessControl.AccessControlType
        $rule.AccessControlType | Should -Be Deny
    }

    It 'of a time that was never set are the first day of year 1' {
        (Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter LeaseObtainedTime).Value | Should -Be ([datetime]::MinValue)
    }
}

Describe 'listings' {
    It 'have the parameters in the order of their resource type' {
        "$(Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter)" | Should -Be ('Network Address SubnetMask EnableNetBIOS ' +
            'OverrideAddressMatch EnableDhcp ProbePort ProbeFailureThreshold LeaseObtainedTime LeaseExpiresTime DhcpServer DhcpAddress DhcpSubnetMask')
        "$(Get-ClusterResource 'Cluster Name' | Get-ClusterParameter)" |
            Should -BeLike 'Name DnsName Aliases RemapPipeNames HostRecordTTL * ResourceData StatusNetBIOS StatusDNS * ObjectGUID DnsSuffix*'
    }

    It 'mark a redirected volume, and show its states as a list' {
        $volume = Add-ClusterSharedVolume 'Cluster Disk 3'
        ($volume | Get-Screen)[-1] | Should -Match ' Online +NODE'
        $null = $volume | Suspend-ClusterResource -RedirectedAccess -Force
        (Get-ClusterSharedVolume | Get-Screen)[-1] | Should -Match ' Online\(Redirected\) '
        (Get-ClusterSharedVolumeState | Get-Screen)[0] | Should -Match 'BlockRedirectedIOReason +: .*NotBlockRedirected'
    }
}

Describe 'errors' {
    It 'of <_> name the missing object before the missing cluster' -ForEach 'Get-ClusterParameter', 'Set-ClusterParameter' {
        $cmdlet = $_
        { & $cmdlet -Cluster NOWHERE -ErrorAction Stop } | Should -Throw -ErrorId 'PSArgument,*'
    }

    It 'of Remove-ClusterNameAccount end with the name of its class' {
        { Remove-ClusterNameAccount -Cluster NOWHERE -ErrorAction Stop } | Should -Throw -ErrorId 'ClusterRpcConnection,*.RemoveClusterNameAccount'
    }

    It 'of New-Cluster come with a report' {
        New-Cluster LAB -Node OTHER -StaticAddress 10.0.0.51 -ErrorAction Ignore -WarningAction SilentlyContinue -WarningVariable warnings
        $report = "$($warnings[-1])" -replace '^Report file location: '
        Get-Content $report -Raw | Should -Match '<td>Create</td><td>LAB</td>'
        Remove-Item $report
    }
}

Describe 'as on Windows' {
    BeforeEach { $null = New-VirtualClusterFixture N1, N2, N3 }
    AfterEach { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'a failed start by <Cmdlet> is an error' -ForEach @{ Cmdlet = 'Start-ClusterGroup' }, @{ Cmdlet = 'Start-ClusterResource' } {
        $service = Add-ClusterGroup Web | Add-ClusterResource Web -ResourceType 'Generic Service'
        $service | Set-ClusterParameter ServiceName W3SVC
        $service.RestartAction = 0
        $null = Add-VirtualClusterFault Web -ErrorCode ERROR_PROCESS_ABORTED
        $null = & $Cmdlet Web -ErrorAction SilentlyContinue -ErrorVariable failures
        $failures.Count | Should -Be 1
        "$failures" | Should -Match ERROR_PROCESS_ABORTED
    }

    It 'the log has the format of Windows' {
        $file = (Get-ClusterLog N1 -Destination $TestDrive).FullName
        $lines = Get-Content $file
        [IO.File]::ReadAllBytes($file)[0] | Should -Be 0xFF
        "$($lines -like '`[===*' -replace '\W')" | Should -Be 'Cluster Resources Groups Nodes Networks ClusterLogs'
        "$($lines -like '*was created*')" | Should -Match '^\w{8}\.\w{8}::\d{4}/\d\d/\d\d-[\d:]{8}\.\d{3} INFO  \[\w+\] cluster'
    }
}
