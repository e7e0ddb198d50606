# Finds the package's programs, and runs each probe in a process of its own, so that a crash or hang costs only that probe.
$Package = [IO.Path]::GetFullPath("$PSScriptRoot/../..")
$Clusctl = [IO.Path]::GetFullPath("$Package/x64/bin/clusctl.exe")
$OurModule = [IO.Path]::GetFullPath("$Package/powershell/FailoverClusters")
$Shell = @('powershell.exe', 'pwsh.exe', 'pwsh' | ForEach-Object { Join-Path $PSHOME $_ } | Where-Object { [IO.File]::Exists($_) })[0]

# Returns whether this process runs under "clusctl run".
function Test-Simulated {
    [bool] ([Diagnostics.Process]::GetCurrentProcess().Modules | Where-Object { $_.ModuleName -match 'clusapi.preload' })
}

function Get-ScriptCommand([string] $Script, [string[]] $Arguments, [string] $Program = $Shell) {
    @($Program, '-NoProfile', '-NonInteractive', '-ExecutionPolicy', 'Bypass', '-File', [IO.Path]::GetFullPath($Script)) + $Arguments
}

function ConvertTo-Argument([string] $Text) {
    if ($Text -match '^[^\s"]+$') { return $Text }
    '"' + ($Text -replace '(\\*)"', '$1$1\"' -replace '(\\+)$', '$1$1') + '"'
}

# Returns Status, Output, Errors and Failure. Failure is empty after a success, and never quotes the program's output.
function Invoke-Program([string[]] $CommandLine, [int] $Seconds, [hashtable] $Variables = @{}) {
    $arguments = $CommandLine | Select-Object -Skip 1 | ForEach-Object { ConvertTo-Argument $_ }
    $start = [Diagnostics.ProcessStartInfo]::new($CommandLine[0], "$arguments")
    $start.UseShellExecute = $false
    $start.RedirectStandardInput = $start.RedirectStandardOutput = $start.RedirectStandardError = $true
    $start.StandardOutputEncoding = [Text.Encoding]::UTF8
    foreach ($name in $Variables.Keys) {
        $start.EnvironmentVariables.Remove($name)
        if ($Variables[$name]) { $start.EnvironmentVariables.Add($name, $Variables[$name]) }
    }
    $process = [Diagnostics.Process]::Start($start)
    try {
        $process.StandardInput.Close()
        $streams = @{ Output = $process.StandardOutput.ReadToEndAsync(); Errors = $process.StandardError.ReadToEndAsync() }
        $result = @{ Output = ''; Errors = '' }
        if ($process.WaitForExit(1000 * $Seconds)) {
            $result.Status = $process.ExitCode
            if ($result.Status) { $result.Failure = "exit status $($result.Status)" }
        } else {
            $process.Kill()
            $result.Failure = "timed out after $Seconds s"
        }
        foreach ($name in $streams.Keys) {
            if ($streams[$name].Wait(30000)) { $result[$name] = $streams[$name].Result.Replace("`0", '').Trim("`r`n".ToCharArray()) }
            elseif (-not $result.Failure) { $result.Failure = 'its output did not end' }
        }
        $result
    } finally { $process.Dispose() }
}

# Runs a command under "clusctl run", without the user's own settings.
function Invoke-Simulated([string[]] $Options, [string[]] $CommandLine, [int] $Seconds) {
    $unset = @{}
    foreach ($name in 'CONFIG', 'STRICT', 'RELEASE', 'DOMAIN', 'ACCOUNT', 'COMPUTER_NAME', 'PRELOAD', 'WMI') { $unset["CLUSAPI_$name"] = '' }
    Invoke-Program (@($Clusctl, 'run', '--keep', 'never') + $Options + '--' + $CommandLine) $Seconds $unset
}

function Use-TemporaryFolder([scriptblock] $Action) {
    $temporary = [IO.Directory]::CreateDirectory((Join-Path ([IO.Path]::GetTempPath()) "clusapi-compare-$([guid]::NewGuid())")).FullName
    try { & $Action $temporary } finally {
        # The Remove-Item of Windows PowerShell 5.1 can follow links.
        try { [IO.Directory]::Delete($temporary, $true) } catch { Write-Warning "Cannot delete ${temporary}: $_" }
    }
}

# Returns the type and number of an error. Its message can contain names.
function Get-ErrorCode([Management.Automation.ErrorRecord] $Record) {
    $cause = $Record.Exception.GetBaseException()
    $codes = @($cause.NativeErrorCode, $cause.ErrorCode, $cause.HResult | Where-Object { $_ -is [ValueType] })
    "$($cause.GetType().Name) $($codes[0])"
}
