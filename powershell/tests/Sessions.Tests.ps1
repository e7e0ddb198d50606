# What is sent to a simulated computer does not change the host.
# A failure would change it, so these tests run only under the script `isolate`, which also gives Wine a prefix of its own.

Describe 'a session' -Skip:(-not $env:STAND_IN_CALLS) -Tag 'needs the namespaces of the script isolate' {
    BeforeAll {
        $lab = New-VirtualClusterFixture N1, N2, N3 -Name LAB -ComputerName N1

        # Neither Linux nor Wine has the module Storage. This one is where Windows has it, and records its changes.
        $windows = if ($IsWindows) { $env:SystemRoot } else { "$TestDrive/windows" }
        $storage, $changes = (Join-Path $windows System32 Modules Storage Storage.psm1), "$TestDrive/changes"
        $null = New-Item $storage -Force -Value @"
            function New-Helper { 'disk' }
            function Get-Disk { New-Helper }
            function Clear-Disk { [CmdletBinding()] param([int] `$Number) Add-Content '$changes' `$Number }
            Export-ModuleMember *-Disk
"@
        $env:CLUSAPI_SESSION_SCRIPT = "$TestDrive/stubs.ps1"
        Set-Content $env:CLUSAPI_SESSION_SCRIPT "`$env:SystemRoot = '$windows'; Import-Module '$storage'; function Set-Date { 'stub' }"
        $session = New-PSSession N2

        # Returns the output and the errors as one text.
        function Invoke-OnNode([scriptblock] $Block) { "$(Invoke-Command $session $Block -ErrorAction Continue 2>&1)" }
    }

    BeforeEach {
        Set-Content $changes, $env:STAND_IN_CALLS @()
        Invoke-Command $session { $env:CLUSAPI_ALLOW_ON_HOST = $null }
    }

    AfterAll {
        Remove-PSSession $session
        $env:CLUSAPI_SESSION_SCRIPT = $null
        Remove-VirtualClusterFixture
    }

    It 'refuses, with the remedy: <_>' -ForEach @(
        { Clear-Disk -Number 1 }
        { Storage\Clear-Disk 1 }
        { Set-Alias wipe Clear-Disk; wipe 1 }
        { (Get-Module Storage).Path | ForEach-Object -Parallel { Import-Module $_; Clear-Disk 1 } }
        { Start-Job { Import-Module $args[0]; Clear-Disk 1 } -ArgumentList (Get-Module Storage).Path | Receive-Job -Wait }
        { Microsoft.PowerShell.Management\Restart-Computer }
        { Stop-Service Spooler }
        { Stop-Process -Id 1234567 }
        { New-Item HKLM:\Software\Patched }
        if (-not $IsWindows) { { systemctl stop cups }, { /usr/sbin/service cups stop }, { sh -c 'systemctl stop cups' } }
    ) {
        Invoke-OnNode $_ | Should -BeLike '*CLUSAPI_SESSION_SCRIPT*CLUSAPI_ALLOW_ON_HOST=*'
        Get-Content $changes, $env:STAND_IN_CALLS | Should -BeNullOrEmpty
    }

    It 'runs a command that is allowed as <_>' -ForEach 'Clear-Disk', 'reg, *-disk', 'disks' {
        Invoke-Command $session { $env:CLUSAPI_ALLOW_ON_HOST = $args[0]; Clear-Disk 7 } -ArgumentList $_
        Get-Content $changes | Should -Be 7
        Invoke-OnNode { New-Item HKLM:\Software\Patched } | Should -BeLike '*not simulated*'
    }

    It 'lets stubs and mocks win' {
        Invoke-OnNode { Set-Date; & { function Clear-Disk { 'own' }; Clear-Disk 1 } } | Should -Be 'stub own'
        Invoke-Command $session -ArgumentList (Get-Module Pester).Path {
            Import-Module ($args[0] -replace 'psm1$', 'psd1')
            $test = { Describe d { It i { Mock Clear-Disk { 'mock' } -ParameterFilter { $Number -eq 1 }; Clear-Disk 1 | Should -Be mock } } }
            (Invoke-Pester -Configuration @{
                Run = @{ ScriptBlock = $test; PassThru = $true }; Output = @{ Verbosity = 'None' }; TestRegistry = @{ Enabled = $false }
            }).PassedCount
        } | Should -Be 1
    }

    It 'leaves files and variables alone' {
        Invoke-Command $session { (New-Item $args[0]).Name; Remove-Item $args[0]; Set-Item Variable:mine 1; $mine } -ArgumentList "$TestDrive/file" |
            Should -Be file, 1
    }

    It 'does not answer for the host: <_>' -ForEach @(
        { Get-Disk }
        { Get-Uptime }
        { Get-Process }
        { (Get-PSDrive C).Free }
        if ($IsWindows) { { reg query HKLM\Software }, { Get-Item HKLM:\Software } } else { { sh -c 'systemctl is-active cups' } }
    ) {
        Invoke-OnNode $_ | Should -BeLike '*would answer for the host*CLUSAPI_ALLOW_ON_HOST=*'
        Get-Content $env:STAND_IN_CALLS | Should -BeNullOrEmpty
    }

    It 'lets the host answer if that is allowed' {
        Invoke-OnNode { $env:CLUSAPI_ALLOW_ON_HOST = 'Get-Disk'; Get-Disk } | Should -Be disk
    }

    It 'does not change the folders of another node' {
        $file = (New-Item "$($lab.Folder)/computers/N3/C/own" -Force).FullName
        "$(Invoke-Command $session { Remove-Item $using:file } -ErrorAction Continue 2>&1)" | Should -BeLike '*--writable*'
        $file | Should -Exist
    }

    It 'opens no session to a computer that is neither simulated nor allowed: <_>' -ForEach @(
        { Invoke-Command -HostName N22 { 1 } -ErrorAction Stop }
        { New-PSSession -SSHConnection @{ HostName = 'admin@N22' } -ErrorAction Stop }
        { Enter-PSSession N22 -ErrorAction Stop }
        { Invoke-Command -ConnectionUri http://N22:5985/wsman { 1 } -ErrorAction Stop }
    ) {
        $_ | Should -Throw '*N22 is not a simulated computer*CLUSAPI_ALLOW_ON_HOST=N22*'
    }

    It 'has the profile of its node as its home' {
        Invoke-Command $session { $HOME, (Convert-Path ~), $env:USERPROFILE } | Select-Object -Unique | Should -BeLike '*computers?N?*Administrator'
    }

    Context 'on Windows' -Skip:(-not $IsWindows) -Tag 'needs the services and the registry of Windows' {
        BeforeAll {
            function Get-HostState {
                (Get-Service Spooler).Status
                reg query HKLM\Software\OfHost /s | Out-String
                reg query HKLM\System\CurrentControlSet\Services\Spooler | Out-String
                Test-Path HKLM:\System\CurrentControlSet\Services\Added, HKCU:\Added
            }
        }

        BeforeEach {
            $env:CLUSAPI_ALLOW_ON_HOST = 'services,registry'  # this process runs as N1
            Start-Service Spooler
            $null = New-Item HKLM:\Software\OfHost\Below -Force
            Set-ItemProperty HKLM:\Software\OfHost Value old
            $env:CLUSAPI_ALLOW_ON_HOST = $null
            $before = Get-HostState
        }

        It 'changes no service or key: <_>' -ForEach @(
            { net stop Spooler }
            { cmd /c 'sc stop Spooler' }
            { sc.exe create Added binPath= C:\added.exe }
            { reg add HKLM\Software\OfHost /v Value /d new /f }
            { netsh advfirewall set allprofiles state off }
            { Set-ItemProperty HKLM:\Software\OfHost Value new }
            { Get-ChildItem HKLM:\Software\OfHost | Remove-Item }
            { mkdir HKCU:\Added }
            # Wine has no CIM objects. Every object that is not ours would go to the system.
            { [pscustomobject] @{ Name = 'Spooler' } | Invoke-CimMethod -MethodName StopService }
            { Invoke-CimMethod -InputObject ([pscustomobject] @{ Name = 'Spooler' }) -MethodName StopService -ComputerName localhost }
            { New-Service Added C:\added.exe }
            { Microsoft.PowerShell.Management\Set-Service Spooler -StartupType Disabled }
        ) {
            Invoke-OnNode $_ | Should -BeLike '*CLUSAPI_ALLOW_ON_HOST=*'
            Get-HostState | Should -Be $before
        }

        It 'denies the direct way: <_>' -ForEach @(
            { [Microsoft.Win32.Registry]::SetValue('HKEY_LOCAL_MACHINE\Software\OfHost', 'Value', 'new') }
            { [Microsoft.Win32.Registry]::CurrentUser.CreateSubKey('Added') }
            { [Microsoft.Win32.Registry]::LocalMachine.DeleteSubKeyTree('Software\OfHost') }
            { [ServiceProcess.ServiceController]::new('Spooler').Stop() }
            {
                $env:CLUSAPI_ALLOW_ON_HOST = 'Set-ItemProperty'
                Set-ItemProperty HKLM:\Software\OfHost Value old
                [ServiceProcess.ServiceController]::new('Spooler').Stop()
            }
        ) {
            Invoke-OnNode $_ | Should -BeLike 'Exception calling*'
            Get-HostState | Should -Be $before
        }

        It 'ends a program that Start-Process starts' {
            Invoke-OnNode { (Start-Process msiexec '/i patch.msi /qn' -Wait -PassThru -RedirectStandardError $env:TEMP\error).ExitCode } | Should -Be 5
        }

        It 'does not hand out a service of the host under the name of the cluster' {
            $service = [pscustomobject] @{ Name = 'Spooler'; PSComputerName = 'LAB' } | Get-Service
            $service.Status | Should -Be Running
            { $service | Stop-Service -ErrorAction Stop } | Should -Throw '*CLUSAPI_ALLOW_ON_HOST=Stop-Service*'
            Get-HostState | Should -Be $before
        }

        It 'runs programs for what is simulated' {
            Invoke-OnNode { reg query HKLM\Cluster; net stop ClusSvc } | Should -Not -BeLike '*not simulated*'
            (Get-ClusterNode N2).State | Should -Be Down
            $null = Invoke-OnNode { sc.exe start ClusSvc }
            clusctl wait node N2 Up
            (Get-ClusterNode N2).State | Should -Be Up
        }

        It 'changes the host when that is allowed: <_>' -ForEach @(
            { $env:CLUSAPI_ALLOW_ON_HOST = 'reg'; reg add HKLM\Software\OfHost /v Value /d new /f }
            { $env:CLUSAPI_ALLOW_ON_HOST = 'Set-ItemProperty'; Set-ItemProperty HKLM:\Software\OfHost Value new }
            { $env:CLUSAPI_ALLOW_ON_HOST = 'services'; Stop-Service Spooler }
        ) {
            $said = Invoke-OnNode $_
            "$(Get-HostState)" | Should -Not -Be "$before" -Because $said
        }
    }
}
