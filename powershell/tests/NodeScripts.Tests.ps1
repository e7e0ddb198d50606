# What an admin script finds on a node under Linux, and what it is told about the rest.

BeforeAll {
    Import-Module FailoverClusters
    $pwsh = Join-Path $PSHOME pwsh
}

Describe 'a node of a fixture' -Skip:$IsWindows -Tag 'only Linux gets the Windows folders' {
    BeforeEach { $lab = New-VirtualClusterFixture N1, N2, N3 -Name LAB -ComputerName N1 -Instant -FailOnWarnings }
    AfterEach { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'has its own drive and variables, and shares ClusterStorage' {
        $write = { Add-Content C:\own, "$env:temp\own", "$env:SystemDrive\ClusterStorage\shared" $env:COMPUTERNAME }
        & $write
        Invoke-Command N2 $write
        Get-Content C:\own, "$env:temp\own", "$($lab.Folder)/computers/N2/C/own" | Should -Be N1, N1, N2
        Get-Content "$($lab.Folder)/ClusterStorage/shared" | Should -Be N1, N2
        Remove-VirtualClusterFixture
        (Get-PSDrive).Name | Should -Not -Contain C
        $env:SystemDrive | Should -BeNullOrEmpty
    }

    It 'has the folder of a CSV for the first command of a session' {
        Remove-VirtualClusterFixture
        $null = New-VirtualClusterFixture -Path $PSScriptRoot/../../samples/clusters/hyper-v.json -ComputerName ADMIN -Instant
        $folder = 'C:\Cluster' + 'Storage\Volume2'
        Invoke-Command HV2 { Test-Path $using:folder } | Should -BeTrue
    }

    It 'has its registry at <_>' -ForEach 'Registry::HKEY_LOCAL_MACHINE', 'Microsoft.PowerShell.Core\Registry::HKLM' {
        (Get-ItemProperty $_\Cluster).ClusterName | Should -Be LAB
        (Get-ChildItem $_\Cluster\Nodes | Get-ItemProperty).NodeName | Should -Be N1, N2, N3
        Stop-Service ClusSvc
        Test-Path $_\Cluster | Should -BeFalse
    }

    It 'ends with one warning about all that was missed, which fails no test' {
        try { Get-SmbShare } catch { }
        try { cluster.exe } catch { }
        $null = Test-Path D:\Logs
        Get-ClusterPerformanceHistory -ErrorAction Ignore
        Get-CimInstance Win32_Fan -ComputerName N2 -ErrorAction Ignore
        if (-not (Get-Command Get-Stubbed -ErrorAction Ignore)) { function Get-Stubbed { } }
        Get-Stubbed
        Remove-VirtualClusterFixture -WarningVariable warnings -WarningAction SilentlyContinue
        $warnings | Should -HaveCount 1
        $warnings | Should -BeLike '*: Get-CimInstance Win32_Fan, Get-ClusterPerformanceHistory, Get-SmbShare, cluster.exe, drive D:. *scripts.md.'
    }
}

Describe 'a script under clusctl run' -Skip:($IsWindows -or -not $env:STAND_IN_CALLS) -Tag 'needs Linux, and the namespaces of the script isolate' {
    BeforeAll {
        $env:CLUSAPI_STATE_DIR = $env:CLUSAPI_CONFIG = $null
        $null = New-Item $TestDrive/modules/Own/Own.psm1 -Force -Value 'function Get-VHD { "module" }'
        Set-Content $TestDrive/script.ps1 @'
#Requires -Modules Hyper-V
Test-Path HKLM:\Cluster, C:\ClusterStorage\Volume2
$env:PSModulePath += ":$PSScriptRoot/modules"
function Get-VMHardDiskDrive { 'function' }
Import-Module Hyper-V
(Get-VM).Name; Get-VHD; Get-VMHardDiskDrive
New-PSDrive C FileSystem $PSScriptRoot | Out-Null
Test-Path C:\script.ps1
shutdown.exe /s /t 0 /m \\HV3
"$((Get-ClusterNode HV3).State)"
1 | ForEach-Object -Parallel { try { Get-NetAdapter } catch { } }
try { Set-Date -Adjust 0 } catch { }
'@
        $file = "$PSScriptRoot/../../samples/clusters/hyper-v.json"
        $output = clusctl run --keep never --instant --from $file --as HV1 '--' $pwsh -NoProfile -File $TestDrive/script.ps1 2>$TestDrive/errors
        $errors = Get-Content $TestDrive/errors
    }

    It 'has the registry and the shared volumes in its first line' { $output[0, 1] | Should -Be True, True }
    It 'keeps its own modules, functions and drive' { $output[2..5] | Should -Be DC1, module, function, True }
    It 'shuts down the computer that it names' { $output[6] | Should -Be Down }
    It 'is warned once of its gaps, including a refused command' {
        $errors -replace '^Warning: .*?: (.*?)\. .*', '$1' | Should -Be 'Get-NetAdapter, Set-Date'
    }
}

Describe 'two tests that run at once' -Skip:$IsWindows -Tag 'needs sh and env' {
    It 'read their own logs, and leave nothing in the home folder or the temporary folder' {
        $folders = New-Item $TestDrive/home, $TestDrive/temp -ItemType Directory
        Set-Content $TestDrive/files.ps1 @'
param($Name, $Other)
$ErrorActionPreference, $WarningPreference = 'Stop', 'SilentlyContinue'
$null = New-VirtualClusterFixture N1, N2 -Name $Name -ComputerName N1 -Instant
try {
    $log = Get-ClusterLog -Node N1
    $null = (Test-Cluster), (Get-ClusterResourceDependencyReport -Group 'Cluster Group'), (Enable-ClusterS2D -Confirm:$false)
    Invoke-Command N2 { Set-Content relative.txt 1; $null = (Get-ClusterLog N2), (New-TemporaryFile) }
}
finally { Set-Content $PSScriptRoot/$Name '' }
while (-not (Test-Path $PSScriptRoot/$Other)) { Start-Sleep -Milliseconds 50 }
(Get-Content $log)[2] | Set-Content $PSScriptRoot/$Name.txt
Remove-VirtualClusterFixture
'@
        # The calling PowerShell keeps its own caches in the XDG folders.
        $variables = "HOME=$($folders[0])", "TMPDIR=$($folders[1])", "XDG_CACHE_HOME=$TestDrive", "XDG_DATA_HOME=$TestDrive", "XDG_CONFIG_HOME=$TestDrive"
        # Each process writes its result to a file, because the lines of two processes in one pipe can mix.
        env @variables sh -c '"$@" ONE TWO & "$@" TWO ONE; wait' sh $pwsh -NoProfile -File $TestDrive/files.ps1 | Should -BeNullOrEmpty
        Get-Content $TestDrive/ONE.txt, $TestDrive/TWO.txt | Should -Be ONE, TWO
        (Get-ChildItem $folders -Force).Name | Should -BeNullOrEmpty
    }
}

Describe 'the home of a session' -Skip:$IsWindows -Tag 'needs env' {
    It 'is on its node <Where>, and the user''s modules still load' -ForEach @(
        @{ Where = 'in a fixture'; Start = '$null = New-VirtualClusterFixture N1, N2 -ComputerName N1 -Instant'; End = 'Remove-VirtualClusterFixture' }
        @{ Where = 'outside a test'; Start = 'Import-Module FailoverClusters.Computer; $null = New-Cluster LAB -Node N1, N2'; End = '' }
    ) {
        $own = New-Item "$TestDrive/$Where" -ItemType Directory
        $null = New-Item $own/Downloads/own.iso, $own/data/powershell/Modules/Own/Own.psm1 -Force -Value 'function Get-Own { "module" }'
        $block = {
            Remove-Item $HOME\Downloads\*.iso, ~\Downloads\*.iso -ErrorAction Ignore
            Get-Own
            (Get-ClusterNode).Count
            $HOME, "$PWD", (Convert-Path ~), $PROFILE.CurrentUserAllHosts, [Environment]::GetFolderPath('LocalApplicationData', 'DoNotVerify') |
                Where-Object { $_ -and $_ -notlike '*/computers/N2/C/Users/Administrator*' }
        }
        $Start += '; $env:PSModulePath = ($env:PSModulePath -split ":" -notlike "$HOME/*") -join ":"'
        Set-Content $TestDrive/home.ps1 "`$WarningPreference = 'SilentlyContinue'; $Start; Invoke-Command N2 { $block }; $End"
        env -u CLUSAPI_STATE_DIR -u CLUSAPI_CONFIG -u XDG_STATE_HOME HOME=$own XDG_DATA_HOME=$own/data $pwsh -NoProfile -File $TestDrive/home.ps1 |
            Should -Be module, 2
        "$own/Downloads/own.iso" | Should -Exist
    }

    It 'does not change the meaning of <Settings>' -ForEach @(
        @{ Settings = 'CLUSAPI_CONFIG=~/lab.json', 'CLUSAPI_TRACE=~/trace'; Folder = 'lab' }
        @{ Settings = 'CLUSAPI_STATE_DIR=$HOME/lab', 'CLUSAPI_TRACE=${XDG_STATE_HOME}/../trace'; Folder = 'lab' }
        @{ Settings = @('CLUSAPI_TRACE=~/trace'); Folder = 'state/clusapi' }
    ) {
        $own = New-Item "$TestDrive/$(New-Guid)" -ItemType Directory
        $null = New-Item $own/state -ItemType Directory
        Set-Content $own/lab.json '{"state_dir": "~/lab"}'
        Set-Content $own/paths.ps1 @'
$WarningPreference = 'SilentlyContinue'
Import-Module FailoverClusters.Computer
$null = New-Cluster LAB -Node N1, N2
Invoke-Command N2 { (Get-ClusterNode).Count; $null = Suspend-ClusterNode N2; Invoke-Command N2 { "$((Get-ClusterNode N2).State)" } }
'@
        # PowerShell would expand a ~ in the arguments.
        Set-Content $own/start.sh "exec env -u CLUSAPI_STATE_DIR -u CLUSAPI_CONFIG '$($Settings -join "' '")' `"`$@`""
        sh $own/start.sh HOME=$own XDG_STATE_HOME=$own/state CLUSAPI_INSTANT=1 $pwsh -NoProfile -File $own/paths.ps1 | Should -Be 2, Paused
        "$own/$Folder/computers/N2" | Should -Exist
        "$own/trace" | Should -FileContentMatch PauseClusterNode
    }
}

Describe 'the profile of a session' {
    It 'is on its node, and is where the session starts' {
        $null = New-VirtualClusterFixture N1, N2 -ComputerName N1 -Instant
        try {
            $folders = Invoke-Command N2 {
                "$PWD", $HOME, (Convert-Path ~), $env:TEMP, $env:TMP, $env:APPDATA, $env:LOCALAPPDATA, $env:USERPROFILE
                if ($env:OS -eq 'Windows_NT') { $env:HOMEDRIVE + $env:HOMEPATH }
            }
            $folders[0] | Should -BeLike '*Documents'
            $folders | Should -BeLike '*computers?N2?C?Users?Administrator*'
            $folders | Should -Exist
        }
        finally { Remove-VirtualClusterFixture }
    }
}

Describe 'a state folder that is named with a variable' -Skip:$IsWindows -Tag 'needs env' {
    It 'has the folders of the computer' {
        $script = '$null = New-Cluster LAB -Node N1; Get-ClusterLog | ForEach-Object FullName'
        env -u CLUSAPI_CONFIG PLACE=$TestDrive 'CLUSAPI_STATE_DIR=${PLACE}/own' CLUSAPI_COMPUTER_NAME=N1 $pwsh -NoProfile -Command $script |
            Should -BeLike "$TestDrive/own/computers/N1/*"
        Get-Content -Raw (Get-ChildItem $TestDrive/own/computers/N1 -Recurse -Filter Cluster.log) | Should -BeLike '*cluster LAB was created*'
    }
}

Describe 'a job of a shell without the startup hook' -Skip:$IsWindows -Tag 'needs env' {
    It 'is guarded by the means of the edition <_>' -ForEach Core, Desktop {
        $mark = New-Item $TestDrive/mark -Force
        $script = "& '$((Get-Module FailoverClusters).ModuleBase)/Protect-Children.ps1' $_; Start-Job { (Get-Command Stop-Computer).Source } | Receive-Job -Wait"
        env -u DOTNET_STARTUP_HOOKS -u PSModulePath CLUSAPI_STATE_DIR=$TestDrive CLUSCTL_DESKTOP_MARK=$mark $pwsh -NoProfile -Command $script |
            Should -Be FailoverClusters.Computer
        Test-Path $mark | Should -Be ($_ -eq 'Core')
    }
}
