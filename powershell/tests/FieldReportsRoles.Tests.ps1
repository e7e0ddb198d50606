# Public reports of ordinary tasks. Each test expects what its reporter saw on Windows.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    $ErrorActionPreference = 'Stop'
    $WarningPreference = 'SilentlyContinue'
    $clusctl = 'clusctl'

    function Get-Failure([scriptblock] $Command) {
        try { $null = & $Command } catch { return $_ }
        throw "It has succeeded: $Command"
    }

    function Add-Address([hashtable] $Parameters, [string] $Cluster = '.') {
        $address = Add-ClusterGroup AG -Cluster $Cluster | Add-ClusterResource IP -Type 'IP Address'
        $address | Set-ClusterParameter -Multiple ($Parameters + @{ Network = 'Cluster Network 1'; EnableDhcp = 0 })
        $address
    }
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'public reports' {
    BeforeEach { New-Nodes $TestDrive 3 '{"instant": true, "disks": [{"signature": 1}]}' -WithDisks }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/28
    It 'all groups can be searched for a resource by its name' {
        (Get-ClusterGroup -Cluster LAB | Get-ClusterResource -Name 'Cluster IP Address' | Get-ClusterParameter Address).Value | Should -Be 10.0.0.50
    }

    # https://github.com/awsdocs/amazon-ec2-user-guide-windows/pull/20
    It 'restarting a listener leaves its dependent offline until the group is started' {
        $null = Add-ClusterGenericServiceRole AG -ServiceName Sql -StaticAddress 10.0.0.60
        $null = Stop-ClusterResource AG | Start-ClusterResource
        (Get-ClusterResource Sql).State | Should -Be Offline
        (Start-ClusterGroup AG).State | Should -Be Online
    }

    # https://github.com/dsccommunity/SqlServerDsc/issues/484
    It 'CIM shows the class and characteristics of an available disk' {
        $null = Set-ClusterQuorum -NoWitness
        Import-Module (Join-Path (Get-Module FailoverClusters).ModuleBase FailoverClusters.Cim.psd1)
        $disk = Get-CimInstance -Namespace root/MSCluster MSCluster_Resource -Filter "OwnerGroup='Available Storage'"
        $disk.Characteristics, $disk.ResourceClass, $disk.State, $disk.QuorumCapable, $disk.PersistentState, $disk.CoreResource -join ' ' |
            Should -Be '2081 1 2 True True False'
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/183
    It 'New-Cluster names a static address that is on no network' {
        & $clusctl computer set M1 --adapter '10.12.5.0/24,gateway=10.12.5.1,dhcp'
        (Get-Failure { New-Cluster C2 -Node M1 -StaticAddress 10.12.4.15/24 }).Exception.Message |
            Should -Be "Static address '10.12.4.15/24' was not found on any cluster network."
    }

    # The notes of a public script that restarts a file share witness
    It 'the name of a stopped cluster is a connection error, even on a node' {
        Stop-Cluster -Force
        (Get-Failure { Get-ClusterResource -Cluster LAB }).FullyQualifiedErrorId | Should -BeLike 'ClusterRpcConnection,*'
    }

    # https://learn.microsoft.com/en-us/archive/blogs/askcore/deleting-a-cluster-resource-do-it-the-supported-way
    It 'a removed resource leaves no trace in the cluster database' {
        $null = Add-ClusterGenericServiceRole AG -ServiceName Sql -StaticAddress 10.0.0.60 -CheckpointKey Software\Sql
        $id = (Get-ClusterResource Sql).Id
        "$(& $clusctl dump)" | Should -Match $id
        Remove-ClusterResource Sql -Force
        "$(& $clusctl dump)" | Should -Not -Match $id
    }

    # http://blogs.technet.com/b/timmcmic/archive/2014/07/17/part-10-datacenter-activation-coordination-my-nodes-not-invalid.aspx
    It 'eviction frees the ID of a node' {
        Remove-ClusterNode NODE2, NODE3 -Force
        Add-ClusterNode NODE3
        (Get-ClusterNode NODE3).Id | Should -Be 2
    }

    # https://lokna.no/?tag=cluster
    It 'the broadcast address of a small subnet fails the setup with error 87' {
        $null = New-Cluster C2 -Node M1 -StaticAddress 10.5.0.10/26 -NoStorage
        $failure = Get-Failure { Add-Address @{ Address = '10.5.0.63'; SubnetMask = '255.255.255.192' } C2 | Start-ClusterResource }
        $failure.Exception.InnerException.NativeErrorCode | Should -Be 87
    }

    # https://lokna.no/?tag=aoag
    It 'a node that cannot reach the other room neither joins nor forms a cluster' {
        Split-VirtualCluster NODE3
        $null = Start-ClusterNode NODE3 -ErrorAction Ignore
        (Get-ClusterNode).State | Should -Be Up, Up, Down
    }

    # https://github.com/MicrosoftDocs/windowsserverdocs/issues/3050
    It 'in Azure a cluster gets a distributed name instead of its static address' {
        New-Nodes $TestDrive 2 '{"cloud": "azure", "release": 2019}'
        (Get-ClusterResource).ResourceType.Name | Should -Be 'Distributed Network Name', 'Storage QoS Policy Manager'
    }

    # https://techcommunity.microsoft.com/t5/failover-clustering/failover-clustering-sets-for-start-ordering/ba-p/372105
    It 'a new set shows its defaults' {
        $null = Add-ClusterGroup App
        (New-ClusterGroupSet -Name S -Group App | Get-Screen) -replace ' ' | Should -Be @(
            'Name:S', 'GroupNames:{App}', 'ProviderNames:{}', 'StartupDelayTrigger:Delay', 'StartupCount:4294967295', 'IsGlobal:False', 'StartupDelay:20')
    }

    # https://github.com/MicrosoftDocs/azure-docs/issues/109687
    It 'the address of a load balancer works with a host mask and a probe port' {
        (Add-Address @{ Address = '10.0.0.70'; SubnetMask = '255.255.255.255'; ProbePort = 59999 } | Start-ClusterResource).State | Should -Be Online
    }

    # https://github.com/MicrosoftDocs/windowsserverdocs/issues/5709
    It 'the heartbeat thresholds can be relaxed to 40' {
        (Get-Cluster).SameSubnetThreshold = 40
        (Get-Cluster).CrossSubnetThreshold = 40
        (Get-Cluster).SameSubnetThreshold, (Get-Cluster).CrossSubnetThreshold | Should -Be 40, 40
    }

    # https://github.com/MicrosoftDocs/sql-docs/pull/8145. A fault stands for the process that has the port.
    It 'a probe port that is taken fails the address, and the log has the socket error' {
        $address = Add-Address @{ Address = '10.0.0.70'; SubnetMask = '255.255.255.255'; ProbePort = 59999 }
        $null = Add-VirtualClusterFault IP -ErrorCode 10048
        $null = $address | Start-ClusterResource -ErrorAction Ignore
        (Get-ClusterResource IP).State | Should -Be Failed
        Get-Content (Get-ClusterLog NODE1 -Destination $TestDrive).FullName -Raw | Should -Match 10048
    }

    # The notes of a public script for a cloud witness. A fault stands for the premium storage account.
    It 'an unsuitable storage account fails the validation of a cloud witness' {
        $null = Set-ClusterQuorum -NoWitness
        & $clusctl fault add --type 'Cloud Witness' --error ERROR_ACCESS_DENIED | Out-Null
        (Get-Failure { Set-ClusterQuorum -CloudWitness -AccountName premium -AccessKey a2V5 }).Exception.Message |
            Should -BeLike "An error occurred while validating access to Azure from cluster node 'NODE1*"
        (Get-ClusterQuorum).QuorumResource | Should -BeNullOrEmpty
    }
}
