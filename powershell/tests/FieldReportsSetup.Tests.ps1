# Public reports on votes, setup, releases, domains and accounts: each with its cause, and the answer of Windows.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    $space = 'Microsoft.FailoverClusters.PowerShell'

    function Use-Folder([string] $Config = '{"instant": true}') {
        $env:CLUSAPI_STATE_DIR = Join-Path $TestDrive ([guid]::NewGuid())
        $env:CLUSAPI_CONFIG = "$env:CLUSAPI_STATE_DIR.json"
        $env:COMPUTERNAME = 'NODE1'
        Set-Content $env:CLUSAPI_CONFIG $Config
    }

    function New-DomainCluster([string] $Name = 'LAB') {
        Use-Folder
        $null = New-Cluster -Name $Name -Node NODE1.corp.example, NODE2.corp.example -StaticAddress 10.0.0.50 -NoStorage
    }

    function Get-Failure([scriptblock] $Command) {
        try { $ErrorActionPreference = 'Stop'; $null = & $Command } catch { return $_ }
        throw "It has succeeded: $Command"
    }

    function Get-Votes { (Get-ClusterNode).DynamicWeight -join '' }
}

Describe 'public reports' {
    AfterEach { $env:CLUSAPI_ACCOUNT = $env:CLUSAPI_DOMAIN = $env:CLUSAPI_RELEASE = $env:CLUSAPI_CONFIG = $null }

    # https://learn.microsoft.com/en-us/archive/blogs/askcore/behavior-of-dynamic-witness-on-windows-server-2012-r2-failover-clustering-3
    It 'the last node of four stops when the witness fails' {
        New-Nodes $TestDrive 4 '{"instant": true}'
        $null = Set-ClusterQuorum -FileShareWitness \\FILES\witness
        'NODE4', 'NODE3', 'NODE2' | ForEach-Object { $null = Stop-VirtualClusterNode $_ }
        Get-Votes | Should -Be '1100'
        (Get-Cluster).WitnessDynamicWeight | Should -Be 1
        $null = Add-VirtualClusterFault 'File Share Witness' -ErrorCode 53
        $null = Get-CimInstance -Namespace root/MSCluster MSCluster_Resource -Filter "Name='File Share Witness'" |
            Invoke-CimMethod -MethodName FailResource -ErrorAction SilentlyContinue
        (Get-Failure { Get-ClusterNode }).CategoryInfo.Category | Should -Be 'ConnectionError'
    }

    # https://learn.microsoft.com/en-us/answers/questions/248770
    # Which node yields is not documented, unless the property names it.
    It 'three nodes have three votes, and the last two have one' {
        New-Nodes $TestDrive 3 '{"instant": true}'
        $env:COMPUTERNAME = 'NODE3'
        Get-Votes | Should -Be '111'
        $null = Stop-VirtualClusterNode NODE1
        Get-Votes | Should -BeIn '010', '001'
        (Get-Cluster).LowerQuorumPriorityNodeId = 2
        Get-Votes | Should -Be '001'
    }

    # https://github.com/retracement/me.blog/blob/HEAD/content/posts/2017/04/03/problems-creating-windows-cluster-through-powershell.md
    It 'New-Cluster fails as a whole for a node that cannot be contacted, and Add-ClusterNode with 53' {
        Use-Folder '{"instant": true, "scenario": {"nodes": {"NODE3": {"unreachable": true}}}}'
        $failure = Get-Failure { New-Cluster -Name LAB -Node NODE1, NODE2, NODE3 -StaticAddress 10.0.0.50 -NoStorage }
        $failure.FullyQualifiedErrorId | Should -BeExactly "ClusterNodeNotReachable,$space.NewClusterCommand"
        Get-Cluster * | Should -BeNullOrEmpty

        Use-Folder '{"instant": true, "scenario": {"nodes": {"NODE3": {"phase": "ValidateNodeState", "status": 53}}}}'
        $null = New-Cluster -Name LAB -Node NODE1, NODE2 -StaticAddress 10.0.0.50 -NoStorage
        $failure = Get-Failure { Add-ClusterNode NODE3 }
        $failure.FullyQualifiedErrorId | Should -BeExactly "Add-ClusterNode,$space.AddClusterNodeCommand"
        $failure.CategoryInfo.Category | Should -Be 'NotSpecified'
        $failure.Exception.InnerException.NativeErrorCode | Should -Be 53
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/185
    It 'a node is refused if the user is not its administrator' {
        Use-Folder
        $env:CLUSAPI_DOMAIN, $env:CLUSAPI_ACCOUNT = 'corp.example', 'CORP\setup'
        $failure = Get-Failure { New-Cluster -Name LAB -Node NODE1 -StaticAddress 10.0.0.50 -NoStorage }
        $failure.Exception.Message | Should -BeExactly "There was an error adding node 'NODE1' to the cluster"
        "$failure" | Should -BeLike "*You do not have administrative privileges on the server 'NODE1'.*"
        $env:CLUSAPI_ACCOUNT = 'CORP\setup,Administrators'
        (New-Cluster -Name LAB -Node NODE1 -StaticAddress 10.0.0.50 -NoStorage).Domain | Should -Be 'corp.example'
    }

    # https://blogs.technet.microsoft.com/rischwen/2012/12/06/exchange-2013-dag-cluster-network-object/
    It 'a cluster is not created if the directory refuses its account' {
        Use-Folder
        $null = Add-VirtualClusterFault -Cluster LAB -Call Create -Phase ConfigureClusterAccount -ErrorCode 5
        $failure = Get-Failure { New-Cluster -Name LAB -Node NODE1.corp.example -StaticAddress 10.0.0.50 -NoStorage }
        $failure.Exception.InnerException.NativeErrorCode | Should -Be 5
        Get-Cluster * | Should -BeNullOrEmpty
    }

    # https://learn.microsoft.com/en-us/answers/questions/358031
    # The cluster never hears the new node's service, as behind a firewall.
    It 'adding a node times out if it never comes up' {
        New-Nodes $TestDrive 2 '{"timeouts": {"create_ms": 3000, "grace_ms": 100}}'
        $null = Add-VirtualClusterFault -Call Add -Phase NodeUp -DelayMilliseconds 3600000
        (Get-Failure { Add-ClusterNode NODE3 }).Exception.InnerException.NativeErrorCode | Should -Be 1460
        (Get-ClusterNode).Name | Should -Be 'NODE1', 'NODE2'
    }

    # https://docs.microsoft.com/en-us/archive/blogs/askcore/cluster-installation-time-out-issues
    It 'where nodes cannot hear each other, only a cluster of one node forms' {
        New-Nodes $TestDrive 1 '{"timeouts": {"create_ms": 3000, "grace_ms": 100}}'
        $null = Add-VirtualClusterFault -Cluster NEW -Call Create -Phase NodeUp -DelayMilliseconds 3600000
        (Get-Failure { New-Cluster NEW -Node M1, M2 -NoStorage }).Exception.InnerException.NativeErrorCode | Should -Be 1460
        (New-Cluster NEW -Node M1 -NoStorage -ErrorAction Stop).Name | Should -Be 'NEW'
    }

    # http://www.miru.ch/?p=4496
    It 'a cloud witness that Azure refuses is not left behind' {
        New-Nodes $TestDrive 2 '{"instant": true}'
        $null = Add-VirtualClusterFault -ResourceType 'Cloud Witness' -ErrorCode 5
        $failure = Get-Failure { Set-ClusterQuorum -CloudWitness -AccountName lab -AccessKey secret }
        $failure.FullyQualifiedErrorId | Should -BeExactly "Set-ClusterQuorum,$space.SetClusterQuorumCommand"
        $failure.CategoryInfo.Category | Should -Be 'NotSpecified'
        Get-ClusterResource *Witness* | Should -BeNullOrEmpty
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/pull/153
    It 'the key of a cloud witness cannot be read back' {
        New-Nodes $TestDrive 2 '{"instant": true}'
        $values = ((Set-ClusterQuorum -CloudWitness -AccountName lab -AccessKey secret).QuorumResource | Get-ClusterParameter).Value
        $values | Should -Contain 'lab'
        $values | Should -Not -Contain 'secret'
    }

    # https://github.com/MicrosoftDocs/windowsserverdocs/issues/601
    It 'validation refuses a node that is two releases ahead' {
        $env:CLUSAPI_RELEASE = '2016'
        New-Nodes $TestDrive 2 '{"instant": true}'
        $env:CLUSAPI_RELEASE = '2022'
        $null = Test-Cluster NODE1, NODE2, NODE3 -WarningVariable said -WarningAction SilentlyContinue
        "$said" | Should -BeLike '*HadFailures*'
        (Get-Failure { Add-ClusterNode NODE3 }).Exception.InnerException.NativeErrorCode | Should -Be 5075
        $env:CLUSAPI_RELEASE = '2019'
        $null = Test-Cluster NODE1, NODE2, NODE3 -WarningVariable said -WarningAction SilentlyContinue
        "$said" | Should -Not -BeLike '*HadFailures*'
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/259
    It 'the domain knows a long name by 15 characters, and connecting needs all' {
        New-DomainCluster 'PRODUCTION-SQL-CLUSTER'
        $env:CLUSAPI_DOMAIN = 'corp.example'
        (Get-Cluster -Domain corp.example).Name | Should -Be 'PRODUCTION-SQL-'
        Get-Cluster -Name PRODUCTION-SQL-CLUSTER -Domain corp.example | Should -BeNullOrEmpty
        (Get-Failure { Get-ClusterNode -Cluster PRODUCTION-SQL- }).FullyQualifiedErrorId | Should -BeLike 'ClusterRpcConnection,*'
        (Get-ClusterNode -Cluster PRODUCTION-SQL-CLUSTER).Count | Should -Be 2
    }

    It 'Get-Cluster lists a destroyed cluster whose account was kept' {
        Use-Folder '{"instant": true}'
        & (Join-Path (Get-Module FailoverClusters).ModuleBase clusctl) computer account STAGED --disabled
        foreach ($name in 'KEPT', 'CLEANED') {
            $null = New-Cluster $name -Node NODE1.corp.example -StaticAddress 10.0.0.50 -Force
            Remove-Cluster -Force -CleanupAD:($name -eq 'CLEANED')
        }
        "$(Get-Cluster -Domain corp.example)" | Should -Be KEPT
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/7
    It 'a computer with another DNS suffix finds the cluster only with its domain' {
        New-DomainCluster
        $env:COMPUTERNAME, $env:CLUSAPI_DOMAIN = 'NODE3', 'cloud.example'
        (Get-Cluster -Name LAB -Domain corp.example).Name | Should -Be 'LAB'
        Get-Cluster -Domain cloud.example | Should -BeNullOrEmpty
        (Get-Failure { Add-ClusterNode NODE3 -Cluster LAB }).Exception.Message | Should -BeLike 'Check the spelling of the cluster name.*'
        Add-ClusterNode NODE3 -Cluster LAB.corp.example
        (Get-Cluster LAB.corp.example | Get-ClusterNode).Count | Should -Be 3
    }

    # https://github.com/MicrosoftDocs/azure-docs/issues/42640
    It 'a user without rights is refused, and one who may read changes nothing' {
        New-DomainCluster
        $env:CLUSAPI_ACCOUNT = 'CORP\install'
        $failure = Get-Failure { Get-ClusterResource }
        $failure.Exception.Message | Should -BeLike 'You do not have administrative privileges on the cluster.*'
        $failure.Exception.InnerException.NativeErrorCode | Should -Be 5

        $env:CLUSAPI_ACCOUNT = 'CORP\Administrator'
        Grant-ClusterAccess -User corp\install -ReadOnly
        $env:CLUSAPI_ACCOUNT = 'CORP\install'
        (Get-ClusterAccess install).IdentityReference | Should -BeExactly 'CORP\install'
        (Get-ClusterResource 'Cluster Name').State | Should -Be 'Online'
        (Get-CimInstance -Namespace root/MSCluster MSCluster_Cluster).Fqdn | Should -Be 'LAB.corp.example'
        (Get-Failure { Stop-ClusterResource 'Cluster Name' }).Exception.InnerException.NativeErrorCode | Should -Be 5
        (Get-Failure { Stop-ClusterNode NODE2 }).Exception.InnerException.NativeErrorCode | Should -Be 5
        (Get-ClusterNode).State | Should -Be 'Up', 'Up'
    }

    # https://github.com/influxdata/telegraf/blob/HEAD/plugins/inputs/win_wmi/README.md
    It 'a monitor reads the type of the quorum and whether it is dynamic' {
        New-Nodes $TestDrive 2 '{"instant": true}'
        $null = Set-ClusterQuorum -FileShareWitness \\FILES\witness
        $found = Get-CimInstance -Namespace root/MSCluster -Query 'SELECT Name, QuorumType, DynamicQuorumEnabled FROM MSCluster_Cluster'
        $found.QuorumType | Should -Be 'Node and File Share Majority'
        $found.DynamicQuorumEnabled | Should -Be 1
    }
}
