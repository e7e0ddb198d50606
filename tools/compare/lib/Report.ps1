# Compares recordings, and prints verdicts. A probe is the same only if it ran to its end on both sides.
function New-Verdict([string] $Verdict, [string] $Probe, [string[]] $Details) {
    [pscustomobject] @{ Verdict = $Verdict; Probe = $Probe; Details = $Details }
}

function Get-KeysOfBoth([Collections.IDictionary] $Left, [Collections.IDictionary] $Right) {
    Get-Keys $Left
    foreach ($key in Get-Keys $Right) { if ($null -eq $Left[$key]) { $key } }
}

# Returns one line for each difference, with the objects that have it.
function Compare-Facts([Collections.IDictionary] $Left, [Collections.IDictionary] $Right) {
    $found = [ordered] @{}
    foreach ($object in Get-KeysOfBoth $Left $Right) {
        if (-not $Left.Contains($object)) { "${object}: absent | present"; continue }
        if (-not $Right.Contains($object)) { "${object}: present | absent"; continue }
        foreach ($member in Get-KeysOfBoth $Left[$object] $Right[$object]) {
            $values = foreach ($side in $Left[$object], $Right[$object]) { if ($null -ne $side[$member]) { $side[$member] } else { 'absent' } }
            if ($values[0] -cne $values[1]) { $found["${member}: $($values -join ' | ')"] += @($object) }
        }
    }
    foreach ($each in $found.GetEnumerator()) {
        $more = if ($each.Value.Count -gt 1) { " and $($each.Value.Count - 1) more" }
        "$($each.Value[0])$more, $($each.Key)"
    }
}

function Get-Obstacle([string] $Side, [hashtable] $Probe) {
    if ($Probe.Failure) { "${Side}: $($Probe.Failure)" }
    elseif (-not (Get-Keys $Probe.Objects)) { "${Side}: not recorded" }
}

function Compare-Recording([hashtable] $Left, [hashtable] $Right) {
    foreach ($probe in Get-KeysOfBoth $Left.Probes $Right.Probes) {
        $obstacles = @(Get-Obstacle 'left' $Left.Probes[$probe]; Get-Obstacle 'right' $Right.Probes[$probe])
        if ($obstacles) { New-Verdict 'not run' $probe $obstacles; continue }
        $differences = @(Compare-Facts $Left.Probes[$probe].Objects $Right.Probes[$probe].Objects)
        New-Verdict $(if ($differences) { 'differs' } else { 'same' }) $probe $differences
    }
}

function Get-RecordedProbes([hashtable] $Recording) {
    foreach ($probe in $Recording.Probes.GetEnumerator()) {
        if ($probe.Value.Failure) { New-Verdict 'not run' $probe.Key $probe.Value.Failure } else { New-Verdict 'recorded' $probe.Key }
    }
}

# Prints the piped verdicts and their totals. Sets ReportStatus to 0 if there are some, and all are the first of Words.
function Write-Report([string[]] $Words) {
    begin { $seen = @() }
    process {
        $seen += $_.Verdict
        '{0,-9} {1}' -f $_.Verdict, $_.Probe
        foreach ($detail in $_.Details) { "            $detail" }
    }
    end {
        ($Words + 'not run' | ForEach-Object { "${_}: $(@($seen -eq $_).Count)" }) -join ', '
        $script:ReportStatus = [int] (-not $seen -or @($seen -ne $Words[0]).Count -gt 0)
    }
}
