# What scripts rely on in the objects that cmdlets return.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    New-Lab $TestDrive
}

Describe 'objects' {
    It 'print as their name and equal it in any case' {
        $role = Get-ClusterGroup Web
        "$role" | Should -BeExactly 'Web'
        $role.OwnerNode -eq 'node1' | Should -BeTrue
        'node1' -eq $role.OwnerNode | Should -BeTrue
        $role.OwnerNode -in 'NODE1', 'NODE2' | Should -BeTrue
        (Get-ClusterResource WebSvc).ResourceType -like 'Generic*' | Should -BeTrue
        (Get-ClusterNode -Cluster (Get-Cluster)).Count | Should -Be 2
        (Get-ClusterNode) -join ',' | Should -Be 'NODE1,NODE2'
    }

    It 'have enumerations as states, which are numbers and texts' {
        $node = Get-ClusterNode NODE1
        $node.State -eq [Microsoft.FailoverClusters.PowerShell.ClusterNodeState]::Up | Should -BeTrue
        $node.State -eq 'Up' | Should -BeTrue
        $node.State.value__ | Should -Be 0
        [int] (Get-ClusterResource WebSvc).State | Should -Be 2
    }

    It 'keep their values with CLUSAPI_SNAPSHOT_OBJECTS' {
        $env:CLUSAPI_SNAPSHOT_OBJECTS = '1'
        try {
            $before = Get-ClusterGroup Web
            $null = Stop-ClusterGroup Web
            $before.State | Should -Be 'Online'
            $before.Update()
            $before.State | Should -Be 'Offline'
        }
        finally {
            $env:CLUSAPI_SNAPSHOT_OBJECTS = $null
            $null = Start-ClusterGroup Web
        }
    }

    It 'set a common property in the cluster at once' {
        (Get-Cluster).SameSubnetThreshold = 30
        (Get-Cluster).SameSubnetThreshold | Should -Be 30
        $role = Get-ClusterGroup Web
        $role.Priority = 3000
        $role.AntiAffinityClassNames = 'web'
        $role.Update()
        $role = Get-ClusterGroup Web
        $role.Priority | Should -Be 3000
        $role.AntiAffinityClassNames | Should -Be 'web'
        $network = Get-ClusterNetwork | Select-Object -First 1
        $network.Metric = '900'
        $network.Role = 'Client'
        $network = Get-ClusterNetwork $network.Name
        "$($network.Metric) $($network.AutoMetric) $($network.Role)" | Should -Be '900 False Client'
    }

    It 'refuse a value at the assignment' {
        { (Get-Cluster).SameSubnetThreshold = 1 } | Should -Throw '*SameSubnetThreshold*cannot be set*'
        (Get-Cluster).SameSubnetThreshold | Should -Not -Be 1
    }

    It 'take another name' {
        (Get-ClusterGroup Web).Name = 'Shop'
        (Get-ClusterGroup Shop).Name = 'Web'
        (Get-ClusterResource WebSvc).Name = 'ShopSvc'
        (Get-ClusterResource ShopSvc).Name = 'WebSvc'
        (Get-ClusterResource -InputObject (Get-ClusterGroup Web)).Name | Should -Be 'WebSvc'
    }

    It 'become JSON, CSV and XML' {
        $role = Get-ClusterGroup Web | ConvertTo-Json -WarningAction SilentlyContinue | ConvertFrom-Json
        $role.Name | Should -Be 'Web'
        (Get-ClusterResource WebSvc | ConvertTo-Csv | ConvertFrom-Csv).OwnerGroup | Should -Be 'Web'
        Get-ClusterResource | Export-Clixml "$TestDrive/resources.xml"
        (Import-Clixml "$TestDrive/resources.xml").Name | Should -Contain 'WebSvc'
    }
}

Describe 'names' {
    It 'may be lists and patterns, and exact names may have wildcards in them' {
        (Get-ClusterGroup web, 'Cluster Group').Name | Should -Be 'Web', 'Cluster Group'
        (Get-ClusterGroup *Group*).Name | Should -Be 'Cluster Group'
        Get-ClusterGroup nothing* | Should -BeNullOrEmpty
        $null = Add-ClusterGroup 'Role [1]'
        (Get-ClusterGroup 'Role [1]').Name | Should -Be 'Role [1]'
        Remove-ClusterGroup 'Role [1]' -Force
        Get-ClusterGroup 'Role*' | Should -BeNullOrEmpty
    }

    It 'find the cluster by any of its nodes, short or with a domain' {
        (Get-Cluster NODE2).Name | Should -Be 'LAB'
        (Get-Cluster lab.example.com).Name | Should -Be 'LAB'
        (Get-Cluster .).Name | Should -Be 'LAB'
    }
}

Describe 'the pipe' {
    It 'goes from clusters, nodes and roles to what they have' {
        (Get-Cluster | Get-ClusterNode).Count | Should -Be 2
        (Get-ClusterNode NODE1 | Get-ClusterGroup).Name | Should -Contain 'Web'
        (Get-ClusterNode NODE2 | Get-ClusterGroup) | Should -BeNullOrEmpty
        (Get-ClusterGroup Web | Get-ClusterResource).Name | Should -Be 'WebSvc'
        (Get-ClusterNode NODE1 | Get-ClusterNetworkInterface).Node | Select-Object -Unique | Should -Be 'NODE1'
    }

    It 'never takes nothing for the cluster of this computer' {
        $null | Remove-Cluster -Force -ErrorAction SilentlyContinue -ErrorVariable refused
        $refused.FullyQualifiedErrorId | Should -BeLike 'ParameterArgumentValidationError,*'
        (Get-Cluster).Name | Should -Be 'LAB'
    }
}

Describe 'private properties' {
    It 'are set together when they are valid together only' {
        $address = Get-ClusterResource 'Cluster IP Address'
        $parameters = @(
            New-Object Microsoft.FailoverClusters.PowerShell.ClusterParameter $address, Address, '10.0.0.77'
            New-Object Microsoft.FailoverClusters.PowerShell.ClusterParameter $address, SubnetMask, '255.255.255.0'
        )
        $parameters | Set-ClusterParameter -WarningAction SilentlyContinue
        $address | Set-ClusterParameter -Multiple @{ ProbePort = '59999'; EnableDhcp = 0 } -WarningAction SilentlyContinue
        ($address | Get-ClusterParameter Address, ProbePort).Value | Should -Be '10.0.0.77', 59999
    }

    It 'are made with -Create only, and deleted' {
        $role = Get-ClusterGroup Web
        $role | Set-ClusterParameter Colour blue -ErrorAction SilentlyContinue -ErrorVariable refused
        "$refused" | Should -Match '-Create'
        $role | Set-ClusterParameter Colour blue -Create
        ($role | Get-ClusterParameter Colour).Value | Should -Be 'blue'
        $role | Set-ClusterParameter -Name Colour -Delete
        ($role | Get-ClusterParameter Colour -ErrorAction Ignore).Value | Should -BeNullOrEmpty
    }

    It 'take no text where a number is stored' {
        Get-ClusterResource 'Cluster IP Address' | Set-ClusterParameter ProbePort many -ErrorAction SilentlyContinue -ErrorVariable refused
        $refused[0].FullyQualifiedErrorId | Should -BeLike 'PSArgument,*'
    }
}
