# Public reports about witnesses, owners, addresses and teardown. Each test expects what Windows did.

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

    function Get-Code([scriptblock] $Command) { (Get-Failure $Command).Exception.InnerException.NativeErrorCode }
    function Add-Web { $null = Add-ClusterGenericServiceRole Web -ServiceName W3SVC -StaticAddress 10.0.0.60 }
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'public reports of ordinary tasks' {
    BeforeEach { New-Nodes $TestDrive 3 '{"instant": true}' }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/197
    # The report does not show the cause, so a fault stands for it.
    It 'a second cloud witness that cannot be created is named in the error' {
        $null = Add-ClusterResource 'Cloud Witness' 'Cluster Group' 'Cloud Witness'
        $null = Add-VirtualClusterFault -Function CreateClusterResource -ErrorCode 5940
        (Get-Failure { Set-ClusterQuorum -CloudWitness -AccountName account -AccessKey a2V5 }).Exception.Message |
            Should -Be "An error occurred while creating resource 'Cloud Witness (2)' for the clustered role 'Cluster Group'."
    }

    # https://github.com/MicrosoftDocs/windowsserverdocs/issues/4890
    It 'a cloud witness needs Windows Server 2016' {
        Set-Content "$TestDrive/old.json" '{"name": "OLD", "nodes": {"M1": {"version": "6.3.9600"}}}'
        Set-Content "$TestDrive/new.json" '{"name": "NEW", "nodes": {"M2": {"version": "10.0.14393"}}}'
        $null = 'old', 'new' | ForEach-Object { Import-VirtualCluster "$TestDrive/$_.json" }
        Get-Code { Set-ClusterQuorum -Cluster M1 -CloudWitness -AccountName account -AccessKey a2V5 } | Should -Be 5078
        (Set-ClusterQuorum -Cluster M2 -CloudWitness -AccountName account -AccessKey a2V5).QuorumResource | Should -Be 'Cloud Witness'
    }

    # https://github.com/dsccommunity/FailoverClusterDsc/issues/96
    It 'a role does not move to $null' {
        Add-Web
        { Get-ClusterGroup Web | Move-ClusterGroup -Node $null } | Should -Throw
    }

    # KB313882
    It 'a role whose only possible owner is down starts after another is added' {
        Add-Web
        $null = Move-ClusterGroup Web NODE3
        Set-ClusterOwnerNode -Resource Web -Owners NODE3
        $null = Stop-VirtualClusterNode NODE3
        (Get-ClusterGroup Web).State | Should -Be 'Offline'
        Get-Code { Start-ClusterGroup Web } | Should -Be 5015
        Get-Code { Start-ClusterResource Web } | Should -Be 5071
        Set-ClusterOwnerNode -Resource Web -Owners NODE1, NODE2, NODE3
        (Start-ClusterGroup Web).State | Should -Be 'Online'
    }

    # KB4556018
    It 'the address of a cluster or role has no NetBIOS until it is enabled' {
        (Get-ClusterResource 'Cluster IP Address' | Get-ClusterParameter EnableNetBIOS).Value | Should -Be 0
        Add-Web
        (Get-ClusterResource IP* | Get-ClusterParameter EnableNetBIOS).Value | Should -Be 0
        Get-ClusterResource IP* | Set-ClusterParameter EnableNetBIOS 1
        (Get-ClusterResource IP* | Stop-ClusterResource | Start-ClusterResource | Get-ClusterParameter EnableNetBIOS).Value | Should -Be 1
    }

    # https://learn.microsoft.com/en-us/answers/questions/1190476. A fault stands for the unknown cause.
    It 'a file share witness fails when its properties are saved' {
        & $clusctl fault add --type 'File Share Witness' --error 1168 | Out-Null
        $failure = Get-Failure { Set-ClusterQuorum -FileShareWitness \\files\witness }
        $failure.Exception.InnerException.NativeErrorCode | Should -Be 1168
        "$failure" | Should -BeLike "*Unable to save property changes for 'File Share Witness'.*"
    }

    # https://github.com/dataplat/dbatools/issues/10573
    It 'a file share witness has five parameters' {
        (Set-ClusterQuorum -FileShareWitness \\files\witness).QuorumResource | Get-ClusterParameter | Sort-Object Name |
            ForEach-Object { "$($_.Name)=$($_.Value)" } |
            Should -Be 'ArbitrationDelay=6', 'ImpersonateCNO=1', 'Password=', 'SharePath=\\files\witness', 'UserName='
    }

    # The notes of a public Hyper-V agent. A fault stands for the missing right to create computer accounts.
    It 'a denied creation names the cluster' {
        & $clusctl fault add --cluster Primary --call create --phase ConfigureClusterAccount --error 5 | Out-Null
        "$(Get-Failure { New-Cluster Primary -Node M1 -StaticAddress 10.1.0.9 })" |
            Should -BeLike "An error occurred while performing the operation.*while creating the cluster 'Primary'.*denied*"
    }

    # A public script for the Host Guardian Service
    It 'a cluster with a distributed name gets an account and an address' {
        $null = New-Cluster HGS -Node M1 -AdministrativeAccessPoint Dns -ManagementPointNetworkType Distributed
        $env:COMPUTERNAME = 'M1'
        $null = Stop-ClusterResource 'Cluster Name'
        New-ClusterNameAccount -Name HGS -Domain hgs.example -ManagementPointNetworkType Singleton
        $network = @(Get-ClusterNetwork | Where-Object Role -EQ '3')[0]
        Add-ClusterResource 'Cluster IP Address' 'Cluster Group' 'IP Address' | Set-ClusterParameter -Multiple @{
            Address = $network.Address -replace '0$', '131'; SubnetMask = '255.255.255.0'; Network = $network.Name; EnableDhcp = 0
        }
        $null = Set-ClusterResourceDependency 'Cluster Name' '[Cluster IP Address]'
        (Start-ClusterResource 'cluster name').State | Should -Be 'Online'
    }

    # https://github.com/rmscode/binary-garden/blob/HEAD/docs/servers/windows-server/msft-cluster.md
    It 'a cluster is taken apart node by node' {
        Add-Web
        'NODE2', 'NODE3' | ForEach-Object { $null = Stop-ClusterNode $_ }
        Remove-ClusterNode NODE2, NODE3 -Force
        Remove-ClusterGroup Web -RemoveResources -Force
        Remove-Cluster -Force
        Get-Cluster * | Should -BeNullOrEmpty
    }

    # The same page
    It 'a virtual machine is saved by default, can be pinned, and is removed by its ID' {
        $null = Add-ClusterVirtualMachineRole VM | Start-ClusterGroup
        $machine = Get-ClusterResource 'Virtual Machine VM'
        ($machine | Get-ClusterParameter OfflineAction).Value | Should -Be 1
        $machine | Set-ClusterOwnerNode -Owners NODE1
        { Move-ClusterVirtualMachineRole VM NODE2 } | Should -Throw
        Remove-ClusterGroup -VMId ($machine | Get-ClusterParameter VmId).Value -Force -RemoveResources
        Get-ClusterGroup V* | Should -BeNullOrEmpty
    }

    # Microsoft, "Can't bring an IP address online in a failover cluster", event 1361
    It 'a tunnel address needs an IPv4 address' {
        $null = Add-ClusterGroup G | Add-ClusterResource Tunnel -Type 'IPv6 Tunnel Address' | Start-ClusterResource -ErrorAction Ignore
        (Get-ClusterResource Tunnel).State | Should -Not -Be 'Online'
    }

    # The same page, event 1223. The registry stands for the unknown cause: the property refuses this role.
    It 'an address starts only while its network allows clients' {
        Add-Web
        $null = Get-ClusterResource *Address* | Stop-ClusterResource
        & $clusctl registry set --json "Networks\$((Get-ClusterNetwork).Id)" Role=1
        $null = Get-ClusterResource IP* | Start-ClusterResource -ErrorAction Ignore
        (Get-ClusterResource IP*).State | Should -Be 'Failed'
        (Get-ClusterNetwork).Role = 3
        (Start-ClusterGroup Web).State | Should -Be 'Online'
    }

    # A question in Microsoft Q&A about a datacenter switchover of Exchange
    It 'the survivor of a lost datacenter has no endpoint' {
        $null = New-Cluster DAG -Node M1, M2, M3 -AdministrativeAccessPoint None -Force
        & $clusctl quorum cut --cluster DAG | Out-Null
        Get-Code { Get-Cluster M1 } | Should -Be 0x6d9
    }
}
