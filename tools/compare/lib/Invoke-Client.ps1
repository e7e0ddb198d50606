# Runs the script of one probe of Clients.ps1.
param([Parameter(Mandatory)] [string] $Name)

$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/Processes.ps1"
. "$PSScriptRoot/Clients.ps1"
try { & $ClientProbes[$Name].Script | ForEach-Object { "$_" } } catch {
    [Console]::Error.WriteLine("$_")
    exit 1
}
