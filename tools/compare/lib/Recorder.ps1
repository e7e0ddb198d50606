# Records a cluster: exports it, has each client read it, and keeps what Allowlist.ps1 permits.
$RecordedClients = 'api', 'cmdlets', 'cim', 'wmi', 'node'

function Export-ClusterText([string] $Cluster, [int] $Seconds) {
    Use-TemporaryFolder {
        param([string] $Folder)
        $alone = Join-Path $Folder 'clusctl.exe'  # without our DLL next to it, it loads the system's
        [IO.File]::Copy($Clusctl, $alone)
        # Copy.ps1 replaces every string of the export, but must see which command lines are set.
        $export = Invoke-Program @($alone, 'export', '--secrets'; if ($Cluster) { '--cluster', $Cluster }) $Seconds
        if ($export.Failure) { throw "Cannot export the cluster ($($export.Failure)). $($export.Errors)" }
        $export.Output
    }
}

# Returns what a recording says of a value, or nothing if it omits the member. Read-Cluster.ps1 explains the forms.
function Protect-Value([hashtable] $Aliases, [string] $Member, [string] $Form, [string] $Value, [bool] $IsPrivate) {
    if ($IsPrivate) {
        if ($PrivateTypeOnly.Contains($Member)) { return 'not recorded' }
        if (-not ($PrivateNumbers.Contains($Member) -or $PrivatePresence.Contains($Member))) { return }
    }
    if ($Form -eq 'shape') { return $Value }
    if ($Form -eq 'number') {
        $isHidden = if ($IsPrivate) { $PrivatePresence.Contains($Member) } else { $Identifiers.Contains($Member) }
        if ($isHidden -and $Value -ne '0') { return 'set' }
        return $Value
    }
    if (-not $Value) { return 'empty' }
    if ($References.Contains($Member)) { return Get-ObjectAlias $Aliases $References[$Member] $Value }
    if ($StandardStrings.Contains($Value)) { return $Value }
    'set'
}

function Protect-Name([hashtable] $Aliases, [string] $Kind, [string] $Name) {
    switch ($Kind) {
        'cluster' { 'cluster' }
        'label' { $Name }
        'interface' {
            $node, $network = $Name -split '/', 2
            "$(Get-ObjectAlias $Aliases 'node' $node) on $(Get-ObjectAlias $Aliases 'network' $network)"
        }
        default { Get-ObjectAlias $Aliases $Kind $Name }
    }
}

function Split-Answer([string] $Line) {
    foreach ($field in $Line -split "`t") { if ($field -like '*\*') { [regex]::Unescape($field) } else { $field } }
}

# Adds the output of Read-Cluster.ps1. A probe has failed until its last line arrives.
function Add-Answers([hashtable] $Recording, [hashtable] $Aliases, [string] $Output) {
    foreach ($line in $Output -split '\r?\n' -like '>*') {
        if ($line -like '>member*') {
            if (-not $known[$line]) {  # most lines repeat from object to object
                $null, $member, $type, $form, $value = Split-Answer $line
                $kept = Protect-Value $Aliases $member $form $value $isPrivate
                $known[$line] = $member, $(if ($kept -and $type) { "$type $kept" } else { $kept })
            }
            $member, $kept = $known[$line]
            if ($kept) { $members[$member] = $kept }
            continue
        }
        $tag, $first, $second = Split-Answer $line
        switch ($tag) {
            '>probe' {
                $name, $isPrivate, $count, $known = $first, ($first -like '* private'), 0, [hashtable]::new()
                $probe = Add-Probe $Recording $name
                $probe.Failure = 'it did not finish'
            }
            '>object' {
                $count++
                $members = [ordered] @{}
                $alias = Protect-Name $Aliases $first $second
                if ($alias -ne 'unlisted') { $probe.Objects[$alias] = $members }  # the hidden group of a CSV is only counted
            }
            '>order' { $members['(order)'] = "$($members.psbase.Keys)" }
            '>done' { Add-Fact $Recording $name 'objects' 'count' $count; $probe.Failure = '' }
            '>failed' { $probe.Failure = $first; Write-Warning "${name}: $second" }
        }
    }
}

# Adds what only the cluster file says, such as dependencies and owner lists.
function Add-ExportedFacts([hashtable] $Recording, [string] $Name, [Collections.IDictionary] $Object) {
    Add-Fact $Recording 'export' $Name 'exported' $true
    foreach ($key in @(Get-Keys $Object) -notmatch '^(properties|private|interfaces|types)$') {
        $value = $Object[$key]
        if ($key -eq 'quorum') { Add-ExportedFacts $Recording $key $value }
        elseif ($value -is [Collections.IDictionary]) {
            foreach ($child in Get-Keys $value) { Add-ExportedFacts $Recording "$($Collections[$key]) $child" $value[$child] }
        } else {
            $items = $value | ForEach-Object { ($_ | Sort-Object -Culture en-US) -join ' or ' }
            if ($key -ne 'preferredOwners') { $items = $items | Sort-Object -Culture en-US }
            Add-Fact $Recording 'export' $Name $key ($items -join ', ')
        }
    }
}

function Get-Recording([string] $Cluster, [int] $Seconds, [hashtable] $Recording = (New-Recording)) {
    $copy = New-AnonymousCopy (Export-ClusterText $Cluster $Seconds)
    $Recording.Copy = Format-Json $copy.File
    $Recording.Node = Get-ObjectAlias $copy.Aliases 'node' $(if ($Cluster) { $Cluster } else { $env:COMPUTERNAME })
    if ($Recording.Node -eq 'unlisted') {
        $Recording.Node = @(Get-Keys $copy.File.nodes | Where-Object { $copy.File.nodes[$_]['state'] -ne 'Down' })[0]
    }
    Add-ExportedFacts $Recording 'cluster' $copy.File
    foreach ($client in $RecordedClients) {
        $reader = Get-ScriptCommand "$PSScriptRoot/Read-Cluster.ps1" @($client; if ($Cluster) { $Cluster })
        $answers = Invoke-Program $reader $Seconds
        Add-Answers $Recording $copy.Aliases $answers.Output
        if (-not $answers.Failure -and $answers.Output -notmatch '(?m)^>end') { $answers.Failure = 'it did not finish' }
        if ($answers.Failure) {
            Add-Failure $Recording $client $answers.Failure
            Write-Warning "${client}: $($answers.Errors)"
        }
    }
    $Recording
}

function Get-RecordingOfCopy([hashtable] $Recording, [int] $Seconds) {
    if (Test-Path 'HKLM:\Cluster') { throw 'This computer is a cluster node, so it could answer in place of the copy. Use another computer.' }
    Use-TemporaryFolder {
        param([string] $Folder)
        [IO.File]::WriteAllText("$Folder/copy.json", $Recording.Copy)
        $record = Get-ScriptCommand "$PSScriptRoot/../Compare-Windows.ps1" 'record', "$Folder/copy.tsv", '-TimeoutSeconds', $Seconds
        $run = Invoke-Simulated '--from', "$Folder/copy.json", '--as', $Recording.Node $record (($RecordedClients.Count + 3) * $Seconds)
        if (-not [IO.File]::Exists("$Folder/copy.tsv")) { throw "Cannot record the copy ($($run.Failure)). $($run.Errors)" }
        Read-Recording "$Folder/copy.tsv"
    }
}
