# What cmdlets answer, as public reports show it on Windows.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    $space = 'Microsoft.FailoverClusters.PowerShell'
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'as reported' {
    BeforeEach { New-Nodes $TestDrive 3 }

    # https://github.com/MicrosoftDocs/azure-docs/issues/67481
    It 'a taken resource name is refused with the name of the role' {
        $null = Add-ClusterGroup AG01, AG02
        $null = Add-ClusterResource -Name 1433 -Group AG01 -ResourceType 'Distributed Network Name'
        Add-ClusterResource -Name 1433 -Group AG02 -ResourceType 'Distributed Network Name' -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].Exception.InnerException.NativeErrorCode | Should -Be 5010
        $failure[0].Exception.Message | Should -BeExactly "An error occurred while creating resource '1433' for the clustered role 'AG02'."
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/180
    It 'New-Cluster <_> names the node that is in a cluster' -ForEach 'LAB', 'OTHER' {
        New-Cluster -Name $_ -Node NODE1 -StaticAddress 10.0.0.60 -NoStorage -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].Exception.Message | Should -BeExactly "There was an error adding node 'NODE1' to the cluster"
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/195
    It 'a distinguished name gives the cluster its first part' {
        $name = 'CN=mycluster,OU=ClusterOU,OU=Main,DC=example,DC=com'
        $null = New-Cluster -Name $name -Node M1 -StaticAddress 10.0.0.60 -NoStorage -ErrorAction Stop
        (Get-Cluster mycluster).Name | Should -Be 'mycluster'
        New-Cluster -Name $name -Node M1 -StaticAddress 10.0.0.60 -NoStorage -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].Exception.Message | Should -BeExactly "There was an error adding node 'M1' to the cluster"
    }

    It 'a distinguished name can also come with a later account' {
        $null = New-Cluster -Name FIRST -Node M1 -StaticAddress 10.0.0.60 -AdministrativeAccessPoint Dns -NoStorage -ErrorAction Stop
        New-ClusterNameAccount -Name 'CN=SECOND,OU=Main,DC=example,DC=com' -Cluster FIRST -ErrorAction Stop
        (Get-Cluster SECOND).Domain | Should -Be 'example.com'
    }

    # https://github.com/hansenms/iac/issues/4
    It 'New-Cluster refuses an address that is in use' {
        $made = New-Cluster -Name OTHER -Node M1 -StaticAddress 10.0.0.50 -NoStorage -ErrorAction SilentlyContinue -ErrorVariable failure
        $made | Should -BeNullOrEmpty
        "$failure" | Should -BeLike "*The IP Address '10.0.0.50' is already used.*"
    }

    # https://github.com/MicrosoftDocs/windows-powershell-docs/issues/1596
    It 'beside a piped resource, -Resource names the provider' {
        Add-Service App Front, Back
        $null = Get-ClusterResource Front | Add-ClusterResourceDependency -Resource Back -ErrorAction Stop
        (Get-ClusterResourceDependency Front).DependencyExpression | Should -Match '^\(?\[Back\]\)?$'
    }

    # https://github.com/aws-quickstart/quickstart-microsoft-sql/issues/11
    It 'an address that is in use cannot be set' {
        $address = Add-ClusterGroup AG | Add-ClusterResource -Name Listener -ResourceType 'IP Address'
        $values = @{ Address = '10.0.0.50'; SubnetMask = '255.255.255.0'; Network = @(Get-ClusterNetwork)[0].Name; EnableDhcp = 0 }
        $address | Set-ClusterParameter -Multiple $values -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].Exception.InnerException.NativeErrorCode | Should -Be 5057
    }

    # https://github.com/MicrosoftDocs/sql-docs/pull/9524
    It 'a probe port waits for the next start' {
        $null = Add-ClusterServerRole AG -StaticAddress 10.0.0.60
        Get-ClusterResource 'IP Address 10.0.0.60' | Set-ClusterParameter ProbePort 59999 -WarningAction SilentlyContinue -WarningVariable told
        "$told" | Should -BeExactly (
            'The properties were stored, but not all changes will take effect until IP Address 10.0.0.60 is taken offline and then online again.')
    }

    # https://github.com/MicrosoftDocs/windowsserverdocs/blob/02b3e1fccc526ea04bc606cd92d094e12d1478d0/WindowsServerDocs/storage/storage-replica/storage-replica-known-issues.md
    It 'a role does not move to a node that is no possible owner' {
        Add-Service Files
        $null = Move-ClusterGroup Files NODE1 -ErrorAction SilentlyContinue
        Set-ClusterOwnerNode -Resource FilesSvc -Owners NODE1, NODE2
        Move-ClusterGroup Files NODE3 -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "Move-ClusterGroup,$space.MoveClusterGroupCommand"
        $failure[0].CategoryInfo.Category | Should -Be 'NotSpecified'
        $failure[0].Exception.Message | Should -BeExactly "An error occurred while moving the clustered role 'Files'."
        $failure[0].Exception.InnerException.NativeErrorCode | Should -Be 5016
    }

    # https://github.com/MicrosoftDocs/windowsserverdocs/issues/4187
    It 'a paused node is listed as such' {
        $null = New-Cluster S2D -Node s2dnode1, s2dnode2, s2dnode3, s2dnode4 -StaticAddress 10.0.0.60 -NoStorage
        $null = Suspend-ClusterNode s2dnode3 -Cluster S2D
        Get-ClusterNode -Cluster S2D | Get-Screen | Select-Object -First 5 | Should -Be @(
            'Name State Type', '---- ----- ----', 's2dnode1 Up Node', 's2dnode2 Up Node', 's2dnode3 Paused Node')
    }
}
