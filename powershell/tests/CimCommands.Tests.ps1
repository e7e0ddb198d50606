# How scripts find the CIM cmdlets, which computer answers, and what goes to the cmdlets of the system.

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    New-StorageLab $TestDrive
    $null = New-Cluster -Name FAR -Node FAR1 -StaticAddress 10.2.0.50 -NoStorage
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'a script that imports nothing' -Skip:$IsWindows -Tag 'Windows does not load the CIM module by itself' {
    It 'takes an inventory by CIM alone, and leaves no error behind' {
        $report, $errors = Invoke-Fresh "& '$PSScriptRoot/scripts/Get-ClusterInventory.ps1' -ComputerName LAB; `$Error.Count"
        $errors | Should -Be 0
        $report.Nodes | Should -Be 'NODE1 Up', 'NODE2 Up'
        $report.Roles | Should -Be 'Web on NODE1 (prefers NODE2, NODE1): Cluster Disk 1, WebSvc'
        $report.Addresses | Should -Be '10.0.0.50', '10.1.0.50'
        $report.Volumes.Resource | Should -Be 'Cluster Disk 1', 'Cluster Disk 2', 'Cluster Disk 3'
        $report.Volumes.SharedAs | Should -Be $null, 'C:\ClusterStorage\Volume1', $null
        $report.Volumes.PercentFree | Should -Be 100, 100, 100
        $report.Alerts | Should -BeNullOrEmpty
    }

    It 'finds the short names' {
        Invoke-Fresh '(gwmi -n ROOT\mscluster -q "select * from mscluster_cluster" -ComputerName FAR1).Name' | Should -Be 'FAR'
    }

    It 'keeps its commands when it imports FailoverClusters' {
        Invoke-Fresh 'Import-Module FailoverClusters; (Get-Module FailoverClusters*).ExportedCommands.Keys -match "-Cim|-Wmi"' | Should -BeNullOrEmpty
    }
}

Describe 'computers' {
    It 'are clusters or nodes, and an instance remembers its own' {
        $nodes = Get-CimInstance MSCluster_Node -ComputerName NODE2, far.example.org @ns
        $nodes | ForEach-Object { "$($_.PSComputerName) $($_.Name)" } | Should -Be 'NODE2 NODE1', 'NODE2 NODE2', 'far.example.org FAR1'
        ($nodes | Get-CimAssociatedInstance -ResultClassName MSCluster_Cluster).Name | Should -Be 'LAB', 'LAB', 'FAR'
    }

    It 'are named by sessions' {
        $session = New-CimSession FAR
        (Get-CimInstance MSCluster_Cluster -CimSession $session, LAB @ns).Name | Should -Be 'FAR', 'LAB'
        ($session | Get-CimInstance -ClassName MSCluster_Cluster @ns).Name | Should -Be 'FAR'
        $session | Remove-CimSession -ErrorAction Stop
        { Remove-CimSession -Id $session.Id -ErrorAction Stop } | Should -Throw $(if ($IsWindows) { '*CimSession*' } else { '*no session*' })
        # On Windows, an unknown computer is left to the system.
        if (-not $IsWindows) { { New-CimSession NOWHERE -ErrorAction Stop } | Should -Throw '*NOWHERE*' }
    }

    It 'that cannot be reached are an error, and the next one is asked' {
        $found = Get-CimInstance MSCluster_Cluster -Namespace root/MSCluster -CN NOWHERE, FAR -ErrorVariable failures -ErrorAction SilentlyContinue
        $found.Name | Should -Be 'FAR'
        $failures.CategoryInfo.Category | Should -Be 'ConnectionError'
    }

    It 'without a cluster have no such namespace' {
        # On Windows, Get-CimInstance also asks the system, which fails under Wine.
        $get = if ($IsWindows) { 'Get-WmiObject' } else { 'Get-CimInstance' }
        (& $get __NAMESPACE -Namespace root -Filter "Name='mscluster'").Name | Should -Be 'MSCluster'
        $folder, $env:CLUSAPI_STATE_DIR = $env:CLUSAPI_STATE_DIR, "$TestDrive/empty"
        try {
            & $get __NAMESPACE -Namespace root -Filter "Name='mscluster'" -ErrorAction Stop | Should -BeNullOrEmpty
            (Get-Failure { Get-CimInstance MSCluster_Node @ns }).Exception.StatusCode | Should -Be 3
        }
        finally { $env:CLUSAPI_STATE_DIR = $folder }
    }
}

Describe 'failures' {
    It 'have the status <Status> and the category <Category>' -Skip:$IsWindows -Tag 'on Windows, the system answers some of these' -ForEach @(
        @{ Status = 3; Category = 'MetadataError'; Body = { Get-CimInstance Win32_Process -ErrorAction Stop } }
        @{ Status = 5; Category = 'MetadataError'; Body = { Get-CimInstance MSCluster_Nothing @ns } }
        @{ Status = 5; Category = 'InvalidType'; Body = { Get-WmiObject -ClassName MSCluster_Nothing @ns } }
        @{ Status = 7; Category = 'NotImplemented'; Body = { Get-WmiObject -List @ns } }
        @{ Status = 4; Category = 'InvalidArgument'; Body = { Get-Date | Get-CimAssociatedInstance -ErrorAction Stop } }
        @{ Status = 2; Category = 'PermissionDenied'; Body = { Add-Fault --cluster LAB --function OpenCluster --error 5 --times 1; Get-One Node X } }
    ) {
        $failure = Get-Failure $Body
        "$($failure.Exception.StatusCode) $($failure.CategoryInfo.Category)" | Should -Be "$Status $Category"
    }
}

Describe 'on a system with CIM cmdlets of its own' {
    BeforeAll {
        # Stands for the module of Windows. Its commands tell how they were called.
        $null = New-Item -ItemType Directory "$TestDrive/CimCmdlets"
        Set-Content "$TestDrive/CimCmdlets/CimCmdlets.psm1" @'
foreach ($name in 'Get-CimInstance', 'Get-CimAssociatedInstance', 'Invoke-CimMethod', 'New-CimSession', 'Remove-CimSession') {
    Set-Item "Function:$name" {
        [CmdletBinding()]
        param($ClassName, $Namespace, $Filter, $MethodName, $ComputerName, $CimSession, [Parameter(ValueFromPipeline)] $InputObject)
        process {
            if ($ClassName -eq 'Missing') { Write-Error 'no such class' }
            else { "system $($PSBoundParameters.GetEnumerator() | Sort-Object Key | ForEach-Object { "$($_.Key)=$($_.Value)" })" }
        }
    }
}
'@
        $os, $env:OS = $env:OS, 'Windows_NT'
        $imports = "Import-Module '$cimModule'; Import-Module '$TestDrive/CimCmdlets'"
    }

    AfterAll { $env:OS = $os }

    It 'this namespace is answered here, and all else goes there' {
        Invoke-Fresh @"
            $imports
            (Get-CimInstance MSCluster_Cluster -Namespace root/MSCluster -ComputerName LAB).Name
            Get-CimInstance Win32_Process -Filter x -OutVariable kept
            `$kept.Count
            1, (Get-CimInstance MSCluster_Node -Namespace root/MSCluster -CN FAR), 2 |
                Get-CimAssociatedInstance | Where-Object { `$_ -is [string] -or `$_.Name -eq 'FAR' } | ForEach-Object { "`$_" }
            Invoke-CimMethod 5 -MethodName Stop
            try { Get-CimInstance Win32_Service -CimSession SERVER9 -ErrorAction Stop } catch { "`$_" -replace '\..*' }
            `$env:CLUSAPI_ALLOW_ON_HOST = 'SERVER*'
            `$own, `$other = New-CimSession FAR, SERVER9
            `$other
            Get-CimInstance Win32_Service -CimSession SERVER9
            Get-CimInstance Win32_Service -Filter "State='Stopped'"
            (`$own | Get-CimInstance -ClassName Win32_Service).SystemName
            try { Get-CimInstance Win32_Process -CimSession `$own -ErrorAction Stop } catch { `$_.Exception.StatusCode }
            `$own, 1.5 | Remove-CimSession
            Get-CimInstance __NAMESPACE -Namespace root | ForEach-Object { "`$_" }
            try { Get-CimInstance Missing -ErrorAction Stop } catch { "caught `$_" }
"@ | Should -Be @(
            'LAB'
            'system ClassName=Win32_Process Filter=x'
            1
            'system InputObject=1', 'MSCluster_Cluster (Name = "FAR")', 'system InputObject=2'
            'system InputObject=5 MethodName=Stop'
            'The network path was not found'
            'system ComputerName=SERVER9'
            'system CimSession=SERVER9 ClassName=Win32_Service'
            "system ClassName=Win32_Service Filter=(State='Stopped') AND Name <> 'ClusSvc' AND Name <> 'W3SVC'"
            'FAR1', 5
            'system CimSession=1.5'
            'system ClassName=__NAMESPACE Namespace=root', '__NAMESPACE (Name = "MSCluster")'
            'caught no such class'
        )
    }
}

Describe 'the module' {
    It 'has help, and needs nothing that Windows PowerShell 5.1 lacks' {
        (Get-Help Invoke-CimMethod).Synopsis | Should -BeLike 'Calls a method*'
        $ours = Get-Command Get-*WmiObject -ListImported -CommandType Cmdlet | Where-Object ModuleName -NE Microsoft.PowerShell.Management
        $ours.ImplementingType.Assembly.GetReferencedAssemblies() |
            Where-Object Name -NotIn 'FailoverClusters', 'FailoverClusters.Computer' | ForEach-Object { "$($_.Name) $($_.Version)" } |
            Should -Be 'netstandard 2.0.0.0', 'System.Management.Automation 3.0.0.0'
    }
}
