# Sourced by tests: the layout of the zip, in a folder with a space, and a way to run it under Wine.
$root = (Resolve-Path "$PSScriptRoot/../..").Path
$package = "$TestDrive/the package"
$null = New-Item -ItemType Directory "$package/x64/bin", "$package/powershell"
Copy-Item "$env:CLUS_WINDOWS_BINARIES/*" "$package/x64/bin" -Include clus*.dll, clus*.exe, mi.dll, resutils.dll
Copy-Item $env:CLUS_MODULE "$package/powershell" -Recurse
Copy-Item "$root/tools/compare" $package -Recurse

# Runs a script of the package in TestDrive. With Run, the options of a "clusctl run" that plays Windows' part.
function Invoke-UnderWine([string] $Script, [string[]] $Arguments, [string] $Run) {
    $path = "Z:$package/compare/$Script"
    $Arguments += '-TimeoutSeconds', '3000'
    $start = @('-File', $path) + $Arguments
    if ($Run) {
        $start = '-Command', ("& 'Z:$package/x64/bin/clusctl.exe' run --keep never $Run '--' `$PSHOME/pwsh.exe -NoProfile -File '$path' $Arguments" +
            ' | ForEach-Object { $_ }; exit $LASTEXITCODE')
    }
    $trace = New-Item "$TestDrive/trace.txt" -Force
    if ($Run) { $env:CLUSAPI_TRACE = "Z:$trace" }
    Push-Location $TestDrive
    try { $lines = & "$root/powershell/tests/windows/pwsh" -NoProfile @start 2>&1 | ForEach-Object { "$_" } }
    finally { Pop-Location; $env:CLUSAPI_TRACE = $null }
    @{ Status = $LASTEXITCODE; Lines = @($lines); Text = $lines -join "`n"; Calls = [IO.File]::ReadAllLines($trace) }
}
