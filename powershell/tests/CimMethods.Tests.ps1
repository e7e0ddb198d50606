# The methods of root\MSCluster. The cmdlets tell what they have done.

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    New-StorageLab $TestDrive

    function Get-Wmi([string] $Class, [string] $Name) { Get-WmiObject "MSCluster_$Class" -Filter "Name='$Name'" @ns }
    function Wait-Web { while ((Get-ClusterGroup Web).State -eq 'Pending') { Start-Sleep -Milliseconds 10 } }
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'methods' {
    It 'stop and start a <Class>' -ForEach @{ Class = 'Resource'; Name = 'WebSvc' }, @{ Class = 'ResourceGroup'; Name = 'Web' } {
        $null = Get-One $Class $Name | Invoke-CimMethod -MethodName takeoffline -Arguments @{ timeout = '600' }
        (Get-ClusterResource WebSvc).State | Should -Be 'Offline'
        (Get-Wmi $Class $Name).BringOnline(600) | Should -BeNullOrEmpty
        (Get-ClusterResource WebSvc).State | Should -Be 'Online'
    }

    It 'move a role and a shared volume' {
        (Get-Wmi ResourceGroup Web).MoveToNewNode('NODE2')
        (Get-ClusterGroup Web).OwnerNode | Should -Be 'NODE2'
        $null = Invoke-CimMethod -Query "SELECT * FROM MSCluster_ResourceGroup WHERE Name='Web'" -MethodName MoveToNewNodeEx @ns
        Wait-Web
        (Get-ClusterGroup Web).OwnerNode | Should -Be 'NODE1'
        $other = Get-ClusterNode | Where-Object Name -NE (Get-ClusterSharedVolume).OwnerNode.Name
        (Get-WmiObject MSCluster_ClusterSharedVolume @ns).MoveToNewHost($other)
        (Get-ClusterSharedVolume).OwnerNode | Should -Be $other
    }

    It 'drain and resume a node' {
        $null = Invoke-CimMethod (Get-One Node NODE1) @{ DrainType = 1; TargetNode = '' } Pause
        while ((Get-One Node NODE1).NodeDrainStatus -eq 1) { Start-Sleep -Milliseconds 10 }
        "$((Get-ClusterNode NODE1).State) $((Get-ClusterGroup Web).OwnerNode)" | Should -Be 'Paused NODE2'
        Wait-Web  # a drain is over when the role has left, which may be before it runs again
        (Get-Wmi Node NODE1).Resume()
        (Get-ClusterNode NODE1).State | Should -Be 'Up'
    }

    It 'read and set owners and dependencies' {
        (Get-One ResourceGroup Web | Invoke-CimMethod -Name GetPreferredOwners).NodeNames | Should -Be 'NODE2', 'NODE1'
        (Get-Wmi ResourceGroup Web).SetPreferredOwners('NODE1')
        (Get-ClusterOwnerNode -Group Web).OwnerNodes | Should -Be 'NODE1'
        $service = Get-Wmi Resource WebSvc
        $service.GetPossibleOwners().NodeNames | Should -Be 'NODE1', 'NODE2'
        $service.GetDependencies().Expression | Should -Be '[Cluster Disk 1]'
        $service.GetDependencies($true).Expression | Should -Be "[$((Get-ClusterResource 'Cluster Disk 1').Id)]"
        $service.SetDependencies('')
        (Get-ClusterResourceDependency WebSvc).DependencyExpression | Should -BeNullOrEmpty
    }

    It 'create a role, and add a disk' {
        $made = Invoke-CimMethod -ClassName MSCluster_ResourceGroup -MethodName CreateGroup -Arguments @{ GroupName = 'New'; GroupType = 108 } @ns
        Get-ClusterGroup New | ForEach-Object { "$($_.Id) $($_.GroupType)" } | Should -Be "$($made.Id) GenericService"
        (Get-WmiObject MSCluster_AvailableDisk @ns).AddToCluster('Data').Path | Should -Be 'MSCluster_Resource.Name="Data"'
        (Get-ClusterResource Data | Get-ClusterParameter DiskSignature).Value | Should -Be 1003
    }

    It 'change nothing with -WhatIf' {
        Get-One Node NODE2 | Invoke-CimMethod -MethodName Pause -WhatIf
        (Get-ClusterNode NODE2).State | Should -Be 'Up'
    }

    It 'refuse <Method> with <Cause>' -ForEach @(
        @{ Method = 'Explode'; Arguments = @{}; Status = 17; Cause = 'Its methods are: Pause, Resume' }
        @{ Method = 'Pause'; Arguments = @{ Drain = 1 }; Status = 4; Cause = "no parameter 'Drain'" }
        @{ Method = 'Pause'; Arguments = @{ DrainType = 'much' }; Status = 4; Cause = 'the type uint32' }
        @{ Method = 'Pause'; Arguments = @{ DrainType = 3 }; Status = 4; Cause = '0, 1 or 2' }
        @{ Method = 'Pause'; Arguments = @{ DrainType = 1; TargetNode = 'NODE9' }; Status = 6; Cause = ' failed' }
    ) {
        $failure = Get-Failure { Get-One Node NODE2 | Invoke-CimMethod -MethodName $Method -Arguments $Arguments -ErrorAction Stop }
        $failure.Exception.StatusCode | Should -Be $Status
        "$failure" | Should -BeLike "*$Cause*"
        (Get-ClusterNode NODE2).State | Should -Be 'Up'
    }

    It 'fail when a resource does not come online, or not in time' {
        $resource = Get-ClusterResource WebSvc
        $resource.RestartAction = 0
        $service = Get-Wmi Resource WebSvc
        $service.FailResource()
        while ((Get-ClusterResource WebSvc).State -ne 'Failed') { Start-Sleep -Milliseconds 10 }
        Add-Fault --resource WebSvc --error 1067 --times 1
        { $service.BringOnline(600) } | Should -Throw '*BringOnline*WebSvc*1067*'
        Add-Fault --resource WebSvc --hang
        (Get-Failure { $service | Invoke-CimMethod -Name BringOnline -Arguments @{ TimeOut = 1 } @ns }).Exception.ErrorCode | Should -Be 1460
        $service.BringOnline(0)
        (Get-ClusterResource WebSvc).State | Should -Be 'OnlinePending'
    }
}
