<#
.SYNOPSIS
Compares clusapi with Windows. See docs/guides/compare.md.
.DESCRIPTION
compare                              Try Windows' own clients on a simulated cluster.
compare record FILE [-Cluster NAME]  Read a cluster, and write a recording without names, addresses or secrets.
compare replay FILE                  Compare a recording with its simulated copy.
compare diff FILE OTHER              Compare two recordings.

The exit status is 0 if everything ran and agreed, 1 if not, and 2 after an error.
#>
[CmdletBinding(PositionalBinding = $false)]
param(
    [Parameter(Position = 0)] [string] $Command = 'clients',
    [Parameter(Position = 1)] [string] $File,
    [Parameter(Position = 2)] [string] $Other,
    [string] $Cluster,
    [ValidateRange(1, 86400)] [int] $TimeoutSeconds = 300
)

$ErrorActionPreference = 'Stop'
try {
    . "$PSScriptRoot/lib/Library.ps1"
    $files = @($File, $Other | Where-Object { $_ } | ForEach-Object { $PSCmdlet.GetUnresolvedProviderPathFromPSPath($_) })
    if ($Cluster -and $Command -ne 'record') { throw 'Only "record" takes -Cluster.' }
    switch ("$Command $($files.Count)") {
        'clients 0' { Test-Clients $TimeoutSeconds | Write-Report 'works', 'fails' }
        'record 1' {
            $recording = Get-Recording $Cluster $TimeoutSeconds
            Save-Recording $recording $files[0]
            "Recorded a $($recording.Source) cluster in $File."
            Get-RecordedProbes $recording | Write-Report 'recorded'
        }
        'replay 1' {
            $recording = Read-Recording $files[0]
            "Left: the recorded $($recording.Source) cluster. Right: its simulated copy."
            Compare-Recording $recording (Get-RecordingOfCopy $recording $TimeoutSeconds) | Write-Report 'same', 'differs'
        }
        'diff 2' { Compare-Recording (Read-Recording $files[0]) (Read-Recording $files[1]) | Write-Report 'same', 'differs' }
        default { throw 'Usage: compare [clients | record FILE [-Cluster NAME] | replay FILE | diff FILE OTHER] [-TimeoutSeconds N]' }
    }
    exit $ReportStatus
} catch {
    [Console]::Error.WriteLine("compare: $_")
    Write-Verbose $_.ScriptStackTrace
    exit 2
}
