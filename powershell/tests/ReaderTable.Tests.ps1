# Runs every reader on two nodes of each sample cluster, in several conditions, and compares it with the cluster's cmdlets.

$clusters = @(@{ Name = 'the default fixture'; File = $null }) +
    @(Get-ChildItem $PSScriptRoot/../../samples/clusters/*.json | ForEach-Object { @{ Name = $_.BaseName; File = $_.FullName } })

Describe 'the readers on <Name>' -Skip:$IsWindows -Tag 'on Windows, the commands of the system hide the readers' -ForEach $clusters {
    BeforeAll {
        $WarningPreference = 'SilentlyContinue'
        $own = if ($File) { @((Get-Content $File -Raw | ConvertFrom-Json).nodes.PSObject.Properties.Name)[0] } else { 'N1' }
        $source = if ($File) { @{ Path = $File } } else { @{} }
        $lab = New-VirtualClusterFixture @source -ComputerName $own -Instant
        if (-not $File) { $null = Add-ClusterVirtualMachineRole Guest | Start-ClusterGroup }
        $other = (Get-ClusterNode | Where-Object Name -NE $own | Select-Object -First 2)[-1].Name
        $known = @{ Events = [System.Collections.Generic.List[string]]::new() }  # what the conditions have done

        function Get-OfType([string] $Type) { Get-ClusterResource | Where-Object ResourceType -EQ $Type }
        function Get-Guest([string] $Node) { Get-OfType 'Virtual Machine' | Where-Object OwnerNode -EQ $Node }
        function Get-DiskResource { Get-OfType 'Physical Disk'; Get-ClusterSharedVolume }
        function Get-Mounted([string] $Node) { Get-DiskResource | Where-Object { $_.SharedVolumeInfo -or $_.OwnerNode -eq $Node } }
        function Get-InPool { if (Get-OfType 'Storage Pool') { Get-ClusterSharedVolume } }
        function Test-Degraded { (Get-OfType 'Storage Pool') -and (Get-ClusterNode).State -contains 'Down' }
        function Get-Health([bool] $Works, [bool] $IsOfPool) { if (-not $Works) { 'Unhealthy' } elseif ($IsOfPool -and (Test-Degraded)) { 'Warning' } else { 'Healthy' } }
        function Test-Critical($Guest) {
            $path = ($Guest.OwnerGroup | Get-ClusterResource | Get-ClusterParameter | Where-Object Name -EQ VmStoreRootPath).Value
            [bool] (Get-ClusterSharedVolume | Where-Object { $_.State -ne 'Online' -and $path -like "$($_.SharedVolumeInfo.FriendlyVolumeName)\*" })
        }

        # For each reader: its answer for $node, and the cluster's.
        $table = @{
            'Get-VM' = { Get-VM -ComputerName $node | ForEach-Object { "Virtual Machine $($_.Name) $($_.State)" } },
                { Get-Guest $node | ForEach-Object { "$_ $(@{ Online = 'Running' }["$($_.State)"])$(if (Test-Critical $_) { 'Critical' })" } }
            'Get-VMHardDiskDrive' = { (Get-VM -ComputerName $node | Get-VMHardDiskDrive).VMId }, { (Get-Guest $node | Get-ClusterParameter VmID).Value }
            'Get-VHD' = { (Get-VM -ComputerName $node | Get-VHD -ErrorAction SilentlyContinue).Attached },
                { Get-Guest $node | Where-Object { -not (Test-Critical $_) } | ForEach-Object { $_.State -eq 'Online' } }
            'Get-VMNetworkAdapter' = { Get-VMNetworkAdapter -All -ComputerName $node | Where-Object Status -Contains Ok },
                { (Get-ClusterNetworkInterface -Node $node | Where-Object State -EQ Up).Network; Get-Guest $node | ForEach-Object { 'Network Adapter' } }
            'Get-Disk' = { Get-Disk -CimSession $node | Where-Object IsClustered | ForEach-Object { "$($_.FriendlyName) $($_.HealthStatus) $($_.IsOffline)" } },
                { Get-DiskResource | ForEach-Object { "$_ $(Get-Health ($_.State -ne 'Failed')) $($_.State -ne 'Online' -or $_.Id -notin (Get-Mounted $node).Id)" } }
            'Get-Partition' = { (Get-Partition -CimSession $node).ObjectId }, { (Get-Mounted $node | Where-Object State -EQ Online).Id }
            'Get-Volume' = { Get-Volume -CimSession $node | ForEach-Object { "$($_.ObjectId) $($_.HealthStatus)" } },
                { Get-Mounted $node | ForEach-Object { "$($_.Id) $(Get-Health ($_.State -eq 'Online') ($_.Id -in (Get-InPool).Id))" } }
            'Get-PhysicalDisk' = { Get-PhysicalDisk -CimSession $node | Where-Object HealthStatus -NE Healthy },
                { Get-OfType 'Physical Disk' | Where-Object State -EQ Failed; if (Test-Degraded) { "Drive of $other" } }
            'Get-VirtualDisk' = { Get-VirtualDisk -CimSession $node | ForEach-Object { "$_ $($_.HealthStatus)" } },
                { Get-InPool | ForEach-Object { "$_ $(Get-Health ($_.State -eq 'Online') $true)" } }
            'Get-StoragePool' = { Get-StoragePool -CimSession $node | ForEach-Object { "$_ $($_.HealthStatus)" } },
                { Get-OfType 'Storage Pool' | ForEach-Object { "Fast $(Get-Health ($_.State -eq 'Online') $true)" } }
            'Get-StorageSubSystem' = { (Get-StorageSubSystem -CimSession $node).HealthStatus }, { Get-Health ((Get-DiskResource).State -notcontains 'Failed') $true }
            'Get-StorageJob' = { Get-StorageJob -CimSession $node }, { if (Test-Degraded) { Get-InPool | ForEach-Object { "$_-Repair" } } }
            'Test-WSMan' = { (Test-WSMan $node -Authentication Default).ProductVersion -replace 'OS: 10\.0\.| .*' }, { (Get-ClusterNode $node).BuildNumber }
            'Invoke-WmiMethod' = { (Invoke-WmiMethod -Path "Win32_Service.Name='ClusSvc'" -Name StartService -ComputerName $node).ReturnValue }, { 10 }
        }
        # These need no running node.
        $fromHere = @{
            'Get-ComputerInfo' = { $info = Get-ComputerInfo; $info.CsName, $info.OsBuildNumber }, { $own, (Get-ClusterNode $own).BuildNumber }
            'Test-NetConnection' = { ((Get-ClusterNetworkInterface).Address | Test-NetConnection | Where-Object PingSucceeded).RemoteAddress },
                { (Get-ClusterNetworkInterface | Where-Object { $_.Node.State -eq 'Up' -and $_.Name -ne $known.Cut }).Address }
            'Get-WinEvent' = { Get-WinEvent System -ErrorAction SilentlyContinue | ForEach-Object { "$($_.Id) $($_.Properties[0].Value)" } }, { $known.Events }
        }
        if (Get-ClusterSharedVolume) { $null = Enable-ClusterS2D -PoolFriendlyName Fast -CollectPerformanceHistory $false -Confirm:$false }

        function Get-Text([scriptblock] $Read) { (& $Read | ForEach-Object { "$_" } | Where-Object { $_ } | Sort-Object) -join ', ' }
        function Find-Difference([hashtable] $Rows, [string] $node) {
            $isDown = $node -and (Get-ClusterNode $node).State -eq 'Down'
            foreach ($reader in $Rows.Keys) {
                $answer = try { Get-Text $Rows[$reader][0] } catch { if ("$_" -match "\b$node\b") { 'unreachable' } else { "$_" } }
                $truth = if ($isDown) { 'unreachable' } else { Get-Text $Rows[$reader][1] }
                if ($answer -ne $truth) { "$reader on ${node}: '$answer' instead of '$truth'" }
            }
        }
    }
    AfterAll { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'are all in the table' {
        $files = Get-ChildItem $PSScriptRoot/../readers/*.psm1 -Exclude ShortNames.psm1
        $exported = (Get-Content $files -Raw) -replace '(?s).*Export-ModuleMember -Function' -split ',' | ForEach-Object Trim
        $exported | Sort-Object | Should -Be ($table.Keys + $fromHere.Keys | Sort-Object)
    }

    # Each condition adds to those before it.
    It 'agree with the cluster <Condition>' -ForEach @(
        @{ Condition = 'while it is healthy'; Cause = { } }
        @{ Condition = 'after a move'; Cause = { Get-ClusterGroup | Where-Object { $_.OwnerNode -eq $own -and -not $_.IsCoreGroup } | Move-ClusterGroup -Node $other } }
        @{ Condition = 'with a node down'; Cause = { $lab.Run('computer', 'off', $other); $known.Events.Add("1135 $other") } }
        @{ Condition = 'with a failed disk or network'; Cause = {
                $lab.Run('computer', 'on', $other)
                if ($disk = Get-DiskResource | Where-Object { $_.OwnerNode -eq $own -and -not $_.IsCoreResource } | Select-Object -Last 1) {
                    ($resource = Get-ClusterResource $disk.Name).RestartAction = 0
                    Test-ClusterResourceFailure $disk.Name
                    $known.Events.AddRange([string[]] ("1069 $disk", "1205 $($resource.OwnerGroup)"))
                }
                $interfaces = @(Get-ClusterNetworkInterface -Node $other)
                if ($disk -and $interfaces.Count -eq 1) { return }
                $known.Cut = $interfaces[0].Name
                $lab.Run('fault', 'add', '--interface', $known.Cut)
                if ((Get-ClusterNode $other).State -eq 'Down') { $known.Events.Add("1135 $other") }
            }
        }
    ) {
        $null = & $Cause
        $ErrorActionPreference = 'Stop'
        @(Find-Difference $fromHere; Find-Difference $table $own; Find-Difference $table $other) -join "`n" | Should -BeNullOrEmpty
    }
}
