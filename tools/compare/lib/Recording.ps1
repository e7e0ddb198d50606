# A recording, and its file of tab-separated lines:
#
#   clusapi recording 1
#   source   Windows or simulated
#   node     the node that was asked
#   copy     a line of the cluster file
#   fact     probe, object, member, value
#   not run  probe, reason
#   end
$RecordingHeader = 'clusapi recording 1'

function New-Recording {
    @{ Source = $(if (Test-Simulated) { 'simulated' } else { 'Windows' }); Node = ''; Copy = ''; Probes = [ordered] @{} }
}

# Adds a probe if it is new, and returns it.
function Add-Probe([hashtable] $Recording, [string] $Probe) {
    if (-not $Recording.Probes.Contains($Probe)) { $Recording.Probes[$Probe] = @{ Objects = [ordered] @{}; Failure = '' } }
    $Recording.Probes[$Probe]
}

function Add-Fact([hashtable] $Recording, [string] $Probe, [string] $Object, [string] $Member, [string] $Value) {
    $objects = (Add-Probe $Recording $Probe).Objects
    if (-not $objects.Contains($Object)) { $objects[$Object] = [ordered] @{} }
    $objects[$Object][$Member] = $Value
}

function Add-Failure([hashtable] $Recording, [string] $Probe, [string] $Reason) { (Add-Probe $Recording $Probe).Failure = $Reason }

function Save-Recording([hashtable] $Recording, [string] $Path) {
    $lines = @(
        $RecordingHeader, "source`t$($Recording.Source)", "node`t$($Recording.Node)"
        $Recording.Copy -split '\r?\n' -replace '^', "copy`t"
        foreach ($probe in $Recording.Probes.GetEnumerator()) {
            if ($probe.Value.Failure) { "not run`t$($probe.Key)`t$($probe.Value.Failure)" }
            foreach ($object in $probe.Value.Objects.GetEnumerator()) {
                foreach ($member in $object.Value.GetEnumerator()) { 'fact', $probe.Key, $object.Key, $member.Key, $member.Value -join "`t" }
            }
        }
        'end'
    )
    [IO.File]::WriteAllLines($Path, [string[]] $lines)
}

function Read-Recording([string] $Path) {
    $lines = [IO.File]::ReadAllLines($Path)
    if ($lines.Count -lt 3 -or $lines[0] -ne $RecordingHeader -or $lines[-1] -ne 'end') { throw "$Path is not a complete recording." }
    $recording = New-Recording
    $previous = ''
    $copy = foreach ($index in 1..($lines.Count - 2)) {
        $fields = $lines[$index] -split "`t"
        switch ("$($fields[0]) $($fields.Count)") {
            'fact 5' {
                if ($previous -ne "$($fields[1, 2])") {
                    $previous = "$($fields[1, 2])"
                    Add-Fact $recording $fields[1] $fields[2] $fields[3] $fields[4]
                } else { $recording.Probes[$fields[1]].Objects[$fields[2]][$fields[3]] = $fields[4] }
            }
            'not run 3' { Add-Failure $recording $fields[1] $fields[2] }
            'source 2' { $recording.Source = $fields[1] }
            'node 2' { $recording.Node = $fields[1] }
            'copy 2' { $fields[1] }
            default { throw "Line $($index + 1) of $Path is invalid." }
        }
    }
    $recording.Copy = $copy -join "`n"
    $recording
}
