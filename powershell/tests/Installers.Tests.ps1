# Scripts in the style of installers and runbooks, written for Windows Server.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'a script that restarts a SQL Server role' {
    BeforeAll {
        New-Nodes $TestDrive 3 $threeDisks -WithDisks
        $null = Add-ClusterResourceType 'SQL Server' sqsrvres.dll
        $null = Add-ClusterResourceType 'SQL Server Agent' sqagtres.dll
        $role = Add-ClusterServerRole SQL1 -StaticAddress 10.0.0.70 -Storage 'Cluster Disk 2'
        $role | Add-ClusterResource -Name 'SQL Server (SALES)' -ResourceType 'SQL Server' | Set-ClusterParameter InstanceName SALES -Create
        $null = $role | Add-ClusterResource -Name Agent -ResourceType 'SQL Server Agent'
        Set-ClusterResourceDependency 'SQL Server (SALES)' '[SQL1] and [Cluster Disk 2]'
        Set-ClusterResourceDependency Agent '[SQL Server (SALES)]'
        $null = $role | Start-ClusterGroup
        $script = "$PSScriptRoot/scripts/Restart-SqlRole.ps1"
    }

    It 'stops dependents first, and starts them last' {
        $steps = & $script -Instance SALES
        $steps.Resource | Should -Be 'Agent', 'SQL Server (SALES)', 'SQL1', 'IP Address 10.0.0.70', 'IP Address 10.0.0.70', 'SQL1', 'SQL Server (SALES)', 'Agent'
        (Get-ClusterGroup SQL1).State | Should -Be 'Online'
    }

    It 'notices a server that does not come back' {
        (Get-ClusterResource 'SQL Server (SALES)').RestartAction = 0
        $null = Add-VirtualClusterFault -ResourceType 'SQL Server'
        { & $script -Instance SALES } | Should -Throw "*starting the cluster resource 'SQL Server (SALES)'*"
    }
}

Describe 'a script that sets up a hyper-converged cluster' {
    It 'leaves everything online, also when it runs twice' {
        New-Nodes $TestDrive 1 $threeDisks
        $arguments = @{ ClusterName = 'HCI'; Servers = 'S1', 'S2', 'S3', 'S4'; Address = '10.5.0.10'; WitnessShare = '\\FILES\hci' }
        $results = 1..2 | ForEach-Object { & "$PSScriptRoot/scripts/Install-HyperConverged.ps1" @arguments }
        $results.Witness | Should -Be 'File Share Witness', 'File Share Witness'
        $results[1].Volumes | Should -HaveCount 3
        $results[0].NotOnline | Should -BeNullOrEmpty
        (Get-ClusterGroup -Cluster HCI HCI-FS, 'SDDC Group').GroupType | Should -Be 'ScaleoutFileServer', 'CoreSddc'
        (Get-ClusterNode -Cluster HCI S4).FaultDomain | Should -Be 'Site:Primary', 'Rack:Rack02'
    }
}
