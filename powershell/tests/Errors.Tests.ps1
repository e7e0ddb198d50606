# Errors as scripts match them: ids, types and first sentences.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    $space = 'Microsoft.FailoverClusters.PowerShell'
}

Describe 'without a cluster' {
    BeforeAll { $env:CLUSAPI_STATE_DIR = "$TestDrive/empty" }

    It 'Get-Cluster says that the service is not running, and does not end the script' {
        $result = & { Get-Cluster -ErrorAction SilentlyContinue -ErrorVariable script:failure; 'goes on' }
        $result | Should -Be 'goes on'
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "ClusterEndpointNotRegistered,$space.GetClusterCommand"
        $failure[0].Exception.Message | Should -BeExactly (
            'The cluster service is not running.  Make sure that the service is running on all nodes in the cluster.')
        $failure[0].CategoryInfo | Should -BeExactly 'ConnectionError: (:) [Get-Cluster], ClusterCmdletException'
        "$($failure[0])" | Should -Match '\n    \S'
    }

    It 'a name that nobody has is a connection error' {
        Get-ClusterNode -Cluster nope -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "ClusterRpcConnection,$space.GetNodeCommand"
        $failure[0].Exception.Message | Should -BeLike 'Check the spelling of the cluster name. Otherwise,*'
    }

    It 'errors can be caught by type' {
        $caught = try { Get-Cluster -ErrorAction Stop } catch [Microsoft.FailoverClusters.PowerShell.ClusterCmdletException] { $_.Exception.ErrorCode }
        $caught | Should -Be 0x800706D9
    }

    It 'clearing a node succeeds' {
        Clear-ClusterNode -Name NODE9 -Force -ErrorAction Stop | Should -BeNullOrEmpty
    }
}

Describe 'with a cluster' {
    BeforeAll { New-Lab $TestDrive }

    It 'a missing object is reported, and the next one goes on' {
        $roles = Get-ClusterGroup nope, Web -ErrorAction SilentlyContinue -ErrorVariable failure
        $roles.Name | Should -Be 'Web'
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "ClusterObjectNotFound,$space.GetClusterGroupCommand"
    }

    It 'a failure without an id of its own has that of the cmdlet' {
        $null = Stop-VirtualClusterNode NODE2
        Move-ClusterGroup Web NODE2 -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "Move-ClusterGroup,$space.MoveClusterGroupCommand"
        $failure[0].Exception.Message | Should -BeExactly "An error occurred while moving the clustered role 'Web'."
        $null = Start-VirtualClusterNode NODE2
    }

    It 'a refusal tells its cause below the first sentence' {
        $null = Add-ClusterGroup Lacking | Add-ClusterResource -Name Lonely -ResourceType 'Network Name'
        Start-ClusterGroup Lacking -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].Exception.Message | Should -BeExactly "An error occurred while starting the clustered role 'Lacking'."
        "$($failure[0])" | Should -BeLike '*"Lonely" cannot come online*'
        Remove-ClusterGroup Lacking -RemoveResources -Force
    }

    It 'a wait for what cannot come ends with an error' {
        $null = Add-ClusterGroup Lacking | Add-ClusterResource -Name Lonely -ResourceType 'Network Name'
        $null = Add-ClusterResource -Group Lacking -Name Slow -ResourceType 'Generic Service' | Set-ClusterParameter ServiceName Slow
        Start-ClusterGroup Lacking -ErrorAction SilentlyContinue -ErrorVariable told | Should -BeNullOrEmpty
        "$told" | Should -BeLike '*"Lonely" cannot come online*'
        Remove-ClusterGroup Lacking -RemoveResources -Force
    }

    It 'parameters of no object are an argument error' {
        Get-ClusterParameter -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "PSArgument,$space.GetParameterCommand"
        $failure[0].Exception.Message | Should -BeExactly 'No cluster object was specified.'
    }

    It 'a virtual machine is an argument error, and all zeros mean none' {
        Get-ClusterGroup -VMId ([guid]::NewGuid()) -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "PSArgument,$space.GetClusterGroupCommand"
        (Get-ClusterGroup -VMId ([guid]::Empty)).Count | Should -Be 3
        { Get-ClusterGroup -VMId nonsense } | Should -Throw -ErrorId "CannotConvertArgumentNoMessage,$space.GetClusterGroupCommand"
    }

    It 'a role with resources is not removed by mistake' {
        Remove-ClusterGroup Web -Force -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].Exception.Message | Should -BeExactly "Group 'Web' is not empty. Please use -RemoveResources"
    }

    It 'nobody is asked where nobody can answer: <_>' -ForEach 'Remove-Cluster', 'Remove-ClusterNode NODE2', 'Stop-Cluster' {
        & ([scriptblock]::Create("$_ -ErrorAction SilentlyContinue -ErrorVariable script:failure"))
        "$failure" | Should -BeLike '*-Force*'
        (Get-ClusterNode).Count | Should -Be 2
    }

    It '-WhatIf changes nothing' {
        Remove-Cluster -Force -WhatIf
        Suspend-ClusterNode NODE1 -WhatIf
        (Get-ClusterNode NODE1).State | Should -Be 'Up'
    }

    It 'what is not supported says so, and can be silenced' {
        Get-ClusterPerf -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "NotSupported,$space.GetClusterPerformanceHistoryCommand"
    }

    It 'New-Cluster names the node that is not there' {
        Set-Content "$TestDrive/nodes.json" '{"timeouts": {"retries": 0}, "scenario": {"nodes": {"GONE": {"status": 5051}}}}'
        $env:CLUSAPI_CONFIG = "$TestDrive/nodes.json"
        New-Cluster -Name OTHER -Node GONE -ErrorAction SilentlyContinue -ErrorVariable failure
        $env:CLUSAPI_CONFIG = $null
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "ClusterNodeNotReachable,$space.NewClusterCommand"
        $failure[0].Exception.Message | Should -BeExactly "There was an error adding node 'GONE' to the cluster"
        New-Cluster -Name LAB -Node NODE7 -ErrorAction SilentlyContinue -ErrorVariable failure
        $failure[0].FullyQualifiedErrorId | Should -BeExactly "New-Cluster,$space.NewClusterCommand"
    }
}
