# The cmdlets for cluster files.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'a cluster file' {
    BeforeEach {
        New-Nodes $TestDrive 3
        $null = Add-ClusterGenericServiceRole DRUCK -ServiceName 'spüler' -StaticAddress 10.0.0.60
        $null = New-ClusterFaultDomain -Name East -Type Site
        Push-Location $TestDrive
        $file = Get-Cluster | Export-VirtualCluster 'my lab.json'
    }

    AfterEach { Pop-Location }

    It 'makes the cluster again in an empty state folder' {
        $text = Export-VirtualCluster
        $text | Should -BeExactly ((Get-Content $file -Raw -Encoding UTF8) -replace '\r?\n', [Environment]::NewLine)
        $env:CLUSAPI_STATE_DIR = "$TestDrive/$(New-Guid)"
        ($file | Import-VirtualCluster).Action | Should -Contain 'add'
        (Get-ClusterResource 'spüler').State | Should -Be 'Online'
        Get-ClusterFaultDomain -Type Site | Should -Be 'East'
        Export-VirtualCluster | Should -BeExactly $text
        Import-VirtualCluster 'my lab.json' | Should -BeNullOrEmpty
    }

    It 'keeps Storage Spaces Direct' {
        $null = Enable-ClusterS2D -Confirm:$false
        $file = Export-VirtualCluster s2d.json
        $env:CLUSAPI_STATE_DIR = "$TestDrive/$(New-Guid)"
        $null = $file | Import-VirtualCluster
        "$((Get-ClusterS2D).State) $((Get-ClusterResource 'Cluster Pool 1').State)" | Should -Be 'Enabled Online'
    }

    It 'tells with -WhatIf what it would change' {
        Remove-ClusterGroup DRUCK -RemoveResources -Force
        (Import-VirtualCluster $file -WhatIf).Name | Should -Contain 'DRUCK'
        Get-ClusterGroup 'DRUCK*' | Should -BeNullOrEmpty
    }

    It 'names the line of a mistake' {
        Set-Content wrong.json "{`n`"nonsense`": 1}"
        { Import-VirtualCluster wrong.json -ErrorAction Stop } | Should -Throw '*wrong.json:2*'
    }
}
