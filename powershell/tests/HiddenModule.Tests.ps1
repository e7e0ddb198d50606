# Microsoft's module has the same name. The warning comes once in a process, so each case starts one.

BeforeAll {
    Import-Module FailoverClusters

    function Get-Warning([string] $Other, [string] $Setup) {
        $null = New-Item -ItemType File -Force "$TestDrive/system/FailoverClusters/FailoverClusters.psd1"
        Set-Content "$TestDrive/admin.ps1" @"
`$env:PSModulePath += [IO.Path]::PathSeparator + '$Other'
`$env:CLUSAPI_STATE_DIR = `$env:CLUSAPI_CONFIG = `$null
`$env:XDG_STATE_HOME = '$TestDrive'
$Setup
1, 2 | ForEach-Object { Get-ClusterNode -Cluster NONE -ErrorAction Ignore -WarningAction Ignore }
'done'
"@
        $program = (Get-Process -Id $PID).Path
        $assembly = @("$PSHOME/pwsh.dll").Where({ [IO.Path]::GetFileNameWithoutExtension($program) -eq 'dotnet' })
        $lines = @(& $program @assembly -NoProfile -NonInteractive -File "$TestDrive/admin.ps1")
        $lines[-1] | Should -Be 'done'
        # Windows PowerShell wraps a warning at the width of the console, so the result has no white space.
        [regex]::Matches(("$lines" -replace '\s'), 'doesnotmanageWindowsclusters.*?PSModulePath') | ForEach-Object { $_.Value }
    }
}

Describe 'a module of the same name' {
    It 'is named once, whatever the WarningAction' {
        $warnings = @(Get-Warning "$TestDrive/system")
        $warnings | Should -HaveCount 1
        $warnings[0] | Should -Match 'hidesthemodulein.*system.FailoverClusters'
    }

    It 'is not named to a test that has chosen its state folder' {
        Get-Warning "$TestDrive/system" "`$env:CLUSAPI_STATE_DIR = '$TestDrive/state'" | Should -BeNullOrEmpty
    }

    It 'draws no warning if there is none' {
        Get-Warning "$TestDrive/empty" | Should -BeNullOrEmpty
    }
}
