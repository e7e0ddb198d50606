# A cmdlet does not fall back on "all" or "this computer" when it is given something else.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    New-Nodes $TestDrive 3
    Add-Service Web
    $null = New-ClusterGroupSet Front -Group Web
    $null = New-ClusterAffinityRule Apart -RuleType DifferentNode
    Add-ClusterGroupToAffinityRule Apart Web
    $null = New-ClusterFaultDomain -Name East -Type Site
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'a variable that is not set' {
    It 'is refused by <_>' -ForEach @(
        'Remove-ClusterGroupSet -Name $null -Confirm:$false'
        'Remove-ClusterGroupSet Front -CimSession $null -Confirm:$false'
        'Remove-ClusterGroupFromSet -Name $null -Group Web'
        'Remove-ClusterAffinityRule $null -Confirm:$false'
        'Remove-ClusterGroupFromAffinityRule -Name $null -Groups Web'
        'Remove-ClusterFaultDomain -Id $null -Confirm:$false'
    ) {
        { & ([scriptblock]::Create($_)) } | Should -Throw -ErrorId 'ParameterArgumentValidationError*'
        "$((Get-ClusterGroupSet).GroupNames) $((Get-ClusterAffinityRule).Groups) $(Get-ClusterFaultDomain -Type Site)" | Should -Be 'Web Web East'
    }
}

Describe 'a cmdlet for nodes' {
    It 'refuses a role: <_>' -ForEach 'Suspend-ClusterNode', 'Stop-ClusterNode', 'Start-ClusterNode' {
        $cmdlet = $_
        { Get-ClusterGroup Web | & $cmdlet -ErrorAction Stop } | Should -Throw "*'Web' is not a node*"
        (Get-ClusterNode).State | Should -Be 'Up', 'Up', 'Up'
    }

    It 'takes the fault domain of a node for that node, and a cluster for this computer' {
        Get-ClusterFaultDomain NODE2 | Suspend-ClusterNode | Resume-ClusterNode | Should -Be 'NODE2'
        Get-Cluster | Suspend-ClusterNode | Resume-ClusterNode | Should -Be 'NODE1'
    }
}

Describe 'a list' {
    It 'has only the members of a set, a rule or a fault domain from the pipe' {
        Set-ClusterFaultDomain NODE3 -Parent East
        Get-ClusterGroupSet Front | Get-ClusterGroup | Should -Be 'Web'
        Get-ClusterAffinityRule Apart | Get-ClusterGroup | Should -Be 'Web'
        Get-ClusterFaultDomain East, NODE2 | Get-ClusterNode | Should -Be 'NODE3', 'NODE2'
    }
}
