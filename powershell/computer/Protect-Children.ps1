# Gives the jobs and child shells of a test the commands for simulated computers, where no startup hook does that already.
param([string] $Edition = $PSVersionTable.PSEdition)

if ($Edition -eq 'Desktop') {
    # management/preload/node/session.hpp has marked this process as unguarded.
    if ([System.IO.File]::Exists($env:CLUSCTL_DESKTOP_MARK)) { [System.IO.File]::Delete($env:CLUSCTL_DESKTOP_MARK) }

    $manifest = [System.Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent("$PSScriptRoot/FailoverClusters.Computer.psd1")
    $key = 'Start-Job:InitializationScript'
    if ($null -ne $global:PSDefaultParameterValues -and -not $global:PSDefaultParameterValues.Contains($key)) {
        # PowerShell runs the outer block to get the default value.
        $global:PSDefaultParameterValues[$key] = [scriptblock]::Create("{ if (`$env:CLUSAPI_STATE_DIR) { Import-Module '$manifest' } }")
    }
}
elseif ($env:CLUSAPI_STATE_DIR -and $env:CLUSAPI_PRELOAD -ne '0' -and $env:DOTNET_STARTUP_HOOKS -notlike '*FailoverClusters.Startup.dll*') {
    $hook, $separator = [System.IO.Path]::Combine($PSScriptRoot, 'FailoverClusters.Startup.dll'), [System.IO.Path]::PathSeparator
    if (-not $hook.Contains($separator)) { $env:DOTNET_STARTUP_HOOKS = "$hook$separator$env:DOTNET_STARTUP_HOOKS".TrimEnd($separator) }
}
