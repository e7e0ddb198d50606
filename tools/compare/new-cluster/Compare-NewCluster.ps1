<#
.SYNOPSIS
Forms a one-node cluster on this computer and in the simulation, and lists where they differ.
.DESCRIPTION
This is a job of the Windows workflow, and is not packaged. It needs an administrator and the Failover Clustering feature.
It changes only the clusters that it creates, and destroys them. The exit status is that of Compare-Windows.ps1.
.PARAMETER Folder
Receives the recordings system.tsv and simulated.tsv.
.PARAMETER DisposableComputer
Confirms that this computer may become a cluster node.
.PARAMETER SecondComputer
Another disposable computer. The two also form a cluster, which shows the phases of several nodes, and a move.
.PARAMETER WitnessShare
A file share that both computers can write. It becomes their witness, which is then taken offline.
.PARAMETER Inside
Marks the script's own call under "clusctl run".
#>
param([Parameter(Mandatory)] [string] $Folder, [switch] $DisposableComputer, [int] $TimeoutSeconds = 300, [string] $SecondComputer,
    [string] $WitnessShare, [switch] $Inside)

function Invoke-SimulatedSide {
    $release = @{ 14393 = '2016'; 17763 = '2019'; 26100 = '2025' }[[Environment]::OSVersion.Version.Build]
    $options = '--from', "$PSScriptRoot/computers.json", '--as', 'CMP-NODE', '--release', $(if ($release) { $release } else { '2022' })
    $arguments = $Folder, '-DisposableComputer', '-Inside', '-TimeoutSeconds', $TimeoutSeconds
    if ($SecondComputer) { $arguments += '-SecondComputer', 'CMP-SECOND' }
    if ($WitnessShare) { $arguments += '-WitnessShare', '\\CMP-FILES\witness' }
    $run = Invoke-Simulated $options (Get-ScriptCommand $PSCommandPath $arguments) (10 * $TimeoutSeconds)
    if ($run.Failure) { throw "The simulation failed ($($run.Failure)). $($run.Errors)" }
}

$ErrorActionPreference = 'Stop'
try {
    if (-not $DisposableComputer) { throw 'This script makes the computer a cluster node. Confirm that with -DisposableComputer.' }
    . "$PSScriptRoot/../lib/Library.ps1"
    . "$PSScriptRoot/Experiments.ps1"
    if ($Inside -and -not (Test-Simulated)) { throw 'clusctl did not preload its libraries.' }
    Add-Type -LiteralPath "$PSScriptRoot/../lib/ClusterReader.cs", "$PSScriptRoot/OwnCluster.cs"
    [ClusapiCompare.OwnCluster]::RequireFreeComputer()
    $Folder = [IO.Directory]::CreateDirectory($PSCmdlet.GetUnresolvedProviderPathFromPSPath($Folder)).FullName
    # First, while no cluster of the system could answer in its place. Windows is worth recording even if this fails.
    $failure = $null
    try { if (-not $Inside) { Invoke-SimulatedSide } } catch { $failure = $_ }

    $recording = New-Recording
    try { Invoke-Experiments $recording $TimeoutSeconds $SecondComputer $WitnessShare }
    finally { Save-Recording $recording (Join-Path $Folder $(if ($Inside) { 'simulated.tsv' } else { 'system.tsv' })) }
    if ($Inside) { exit 0 }
    if ($failure) { throw $failure }

    "Left: this computer's $($recording.Source) cluster. Right: the simulation."
    Compare-Recording (Read-Recording "$Folder/system.tsv") (Read-Recording "$Folder/simulated.tsv") | Write-Report 'same', 'differs'
    if (-not $SecondComputer) { $OutOfReach['the phases of several nodes; OwnerNode of a kept group; one alternative for each node; an early addition that can succeed'] = '-SecondComputer' }
    if (-not ($SecondComputer -and $WitnessShare)) { $OutOfReach['an offline witness'] = '-SecondComputer and -WitnessShare' }
    foreach ($each in $OutOfReach.GetEnumerator()) { "Not tried: $($each.Key). That needs $($each.Value)." }
    exit $ReportStatus
} catch {
    [Console]::Error.WriteLine("compare: $($_.Exception.GetBaseException().Message)")
    Write-Verbose $_.ScriptStackTrace
    exit 2
}
