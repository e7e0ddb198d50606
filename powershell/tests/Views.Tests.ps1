# PowerShell prints an object that has no view and up to four properties as a table, and all later objects in its columns.

BeforeDiscovery {
    $calls = @{
        'Get-WinEvent' = 'Get-WinEvent @{ Id = 1135 }'; 'Get-VHD' = '(Get-VM)[0].HardDrives | Get-VHD'; 'Test-NetConnection' = 'Test-NetConnection HV2'
        'Invoke-WmiMethod' = 'Get-WmiObject Win32_Service -Filter "Name=''ClusSvc''" | Invoke-WmiMethod -Name StartService'
    }
    $readers = Get-ChildItem $PSScriptRoot/../readers/*.psm1 -Exclude ShortNames.psm1 | ForEach-Object {
        ((Get-Content $_ -Raw) -replace '(?s).*Export-ModuleMember -Function' -split ',').Trim()
    } | ForEach-Object { if ($calls[$_]) { $calls[$_] } else { $_ } }
}

BeforeAll {
    Import-Module FailoverClusters
    $WarningPreference = 'SilentlyContinue'
    $lab = New-VirtualClusterFixture -Path $PSScriptRoot/../../samples/clusters/hyper-v.json -ComputerName HV1 -Instant
    Import-Module (Join-Path (Get-Module FailoverClusters).ModuleBase FailoverClusters.Cim.psd1)
    $null = (Enable-ClusterS2D -Confirm:$false), (Stop-VirtualClusterNode HV3)

    function Assert-LaterOutput([string] $Call) {
        $first = @(& ([scriptblock]::Create($Call)))[0]
        $null -eq $first | Should -BeFalse
        $first, [pscustomobject]@{ Later = 'still shown' } | Out-String -Width 200 | Should -Match 'still shown'
    }
}

AfterAll { Remove-VirtualClusterFixture }

Describe 'later output is shown' {
    It 'after each class that a cmdlet can return' {
        # These are only the values of properties, or serve PowerShell itself.
        $neverOutput = 'ClusterAccount', 'CimClass', 'CimMember', 'CimMethod', 'CimParameter', 'CimSystemProperties', 'EmbeddedObject', 'PropertyValue',
            'PropertyValues', 'EarlierNames', 'ModuleInitializer', 'ClusterRegistryProvider', 'SimulatedConnection', 'UnsimulatedProperties'
        $shownWithMore = 'SimulatedObject', 'ComputerInstance', 'ClusterRegistryKey'  # see the next tests
        $assemblies = [AppDomain]::CurrentDomain.GetAssemblies() | Where-Object FullName -Match '^FailoverClusters(\.Computer|\.Cim)?,'
        $assemblies | Should -HaveCount 3
        $viewed = (Get-FormatData Microsoft.FailoverClusters.*).TypeNames
        $assemblies.GetExportedTypes() | Where-Object {
            $_.IsClass -and -not $_.IsAbstract -and $_.Namespace -like 'Microsoft.FailoverClusters.*' -and $_.Name -notin $neverOutput + $shownWithMore -and
            -not $_.IsSubclassOf([System.Management.Automation.Cmdlet]) -and $_.BaseType.Name -ne 'CimObject' -and  # which has no view on Windows
            $_.FullName -notin $viewed -and $_.GetProperties().Count -le 4
        } | ForEach-Object FullName | Should -BeNullOrEmpty
    }

    It 'after <_>' -ForEach @(
        '$lab', 'Get-HealthFault', 'Install-WindowsFeature DHCP', 'Get-WindowsFeature', 'Get-Service ClusSvc', 'Test-Connection HV2 -Count 1'
        'New-CimSession HV2', 'Get-CimInstance MSCluster_Node -Namespace root/MSCluster', 'Get-WmiObject MSCluster_NodeToActiveGroup -Namespace root/MSCluster'
        'Get-CimInstance Win32_ComputerSystem', 'Get-CimInstance Win32_OperatingSystem', 'Get-CimInstance Win32_Processor', 'Get-CimInstance Win32_Service'
        '(Get-WmiObject MSCluster_ResourceGroup -Namespace root/MSCluster -Filter "Name=''DC1''").GetGroupType()'
    ) { Assert-LaterOutput $_ }

    It 'after <_>' -Skip:$IsWindows -Tag 'on Windows, the commands of the system hide the readers' -ForEach @(
        $readers; 'Get-Item HKLM:\Cluster', 'Get-ItemProperty HKLM:\Cluster ClusterName', 'Invoke-Command HV2 { Get-Disk }'
    ) { Assert-LaterOutput $_ }

    It 'in a script that imports no module, and ends with exit' -Skip:$IsWindows -Tag 'needs Linux: it starts PowerShell by its Linux name' {
        & "$PSHOME/pwsh" -NoProfile -Command 'Install-WindowsFeature DHCP; [pscustomobject]@{ Later = "still shown" }; exit' | Out-String |
            Should -Match '(?s)NoChangeNeeded.*still shown'
    }

    It 'after each table, because its columns have widths' {
        $tables = (Get-FormatData Microsoft.FailoverClusters.*, Simulated.*).FormatViewDefinition | Where-Object Control -Is ([System.Management.Automation.TableControl])
        $tables.Count | Should -BeGreaterThan 30
        $tables.Where{ $_.Control.AutoSize -or -not $_.Control.Headers[0].Width }.Name | Should -BeNullOrEmpty
    }

    It 'after a table of nodes and <_>' -Skip:$IsWindows -Tag 'needs Linux: it starts PowerShell by its Linux name' -ForEach 'exit 2', 'throw' {
        & "$PSHOME/pwsh" -NoProfile -Command "Get-ClusterNode; 'still shown'; $_" 2>$null | Out-String | Should -Match '(?s)HV3.*still shown'
    }

    It 'and a name that is wider than its column is not cut' {
        $group = Add-ClusterGroup ('Q' * 100)
        ($group | Out-String -Width 80) -creplace '[^Q]' | Should -Be $group.Name
    }

    It 'after the result of Enable-ClusterS2D and an exit' -Skip:$IsWindows -Tag 'needs Linux: it starts PowerShell by its Linux name' {
        & "$PSHOME/pwsh" -NoProfile -Command 'Enable-ClusterS2D -Confirm:$false; "still shown"; exit' | Out-String |
            Should -Match '(?s)EnableReportName.*still shown'
    }

    It 'after FailoverClusters.Computer is removed' -Skip:$IsWindows -Tag 'needs Linux: it starts PowerShell by its Linux name' {
        $script = '$PSStyle.OutputRendering = "PlainText"; Import-Module FailoverClusters; Remove-Module FailoverClusters.Computer; Get-ClusterQuorum; Get-ClusterNode HV3'
        & "$PSHOME/pwsh" -NoProfile -Command $script | Out-String | Should -Match 'State +: Down'
    }
}
