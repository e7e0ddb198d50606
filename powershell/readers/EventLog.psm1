# Get-WinEvent, with the best-known events of FailoverClustering. They come from cluster.log in the state folder.
# Source of the IDs and levels: Microsoft, "Failover Clustering system log events".
. $PSScriptRoot/Common.ps1

$provider = 'Microsoft-Windows-FailoverClustering'
$levels = 'LogAlways', 'Critical', 'Error', 'Warning', 'Information'
$wordsOfXPath = 'Event', 'System', 'Provider', '@Name', 'EventID', 'Level', 'TimeCreated', '@SystemTime', 'timediff', 'Channel', 'Computer', 'and', 'or'
$failure = '^Resource "(?<resource>.+?)" failed (?:[a-z ]+ )?on (?<on>\S+) with '

# The group "on" has the nodes that log the event. Values names the groups that fill the message.
$rules = @(
    @{ Id = 1069; Level = 2; Log = 'System'; Line = $failure
        Values = 'resource', 'role', 'type'; Message = "Cluster resource '{0}' of type '{2}' in clustered role '{1}' failed." }
    @{ Id = 1205; Level = 2; Log = 'System'; Line = $failure
        Values = , 'role'; Message = "The Cluster service failed to bring clustered role '{0}' completely online or offline." }
    @{ Id = 1135; Level = 1; Log = 'System'; Line = '^Node (?<node>\S+) left unexpectedly\. Remaining nodes: (?<on>.+)\.$'
        Values = , 'node'; Message = "Cluster node '{0}' was removed from the active failover cluster membership." }
    @{ Id = 1177; Level = 1; Log = 'System'; Line = '^The cluster stops\. Remaining nodes: (?<on>.+)\.$|^Node (?<on>\S+) is down: no network'
        Values = @(); Message = 'The Cluster service is shutting down because quorum was lost.' }
    @{ Id = 1641; Level = 4; Log = "$provider/Operational"; Line = '^Group "(?<role>.+)" moved from (?<on>\S+) to (?<to>[^\s,]+?)(,|\.$)'
        Values = 'role', 'on', 'to'; Message = "Clustered role '{0}' is moving from cluster node '{1}' to cluster node '{2}'." }
)

# Returns the time and text of the clusters' lines in the log, without those with which clusctl sets a new cluster up.
function Read-Log {
    $log = Join-Path (Send-Request 'store folder').folder cluster.log
    $lines = @("$log.1", $log | Where-Object { Test-Path -LiteralPath $_ } | ForEach-Object { Get-Content -LiteralPath $_ -Encoding UTF8 })
    if (-not ($lines -like '*] INFO *')) { Add-Gap 'Get-WinEvent without the default cluster log' }
    $programs, $creator = @{}, $null
    foreach ($line in $lines) {
        if ($line -notmatch '^(\S+) (\S+) \[(\d+).*?\] \w+ (.*)') { continue }
        $time, $process, $text = "$($Matches[1])T$($Matches[2])Z", $Matches[3], $Matches[4]
        if ($process -ne $creator) { $creator = $null }
        if ($text -like 'clusapi * in program *') { $programs[$process] = $true }
        elseif ($text -like 'cluster * was created with *' -and -not $programs[$process]) { $creator = $process }
        elseif ($creator -and $text -like '*, because a program requested it.') { continue }
        elseif ($text -match '^\S+: (.*)') { @{ Time = [datetime] $time; Text = $Matches[1] } }
    }
}

# Returns the members of the events of a node, the oldest first.
# A role has not failed if its resource is restarted there at once, rather than after its RetryPeriodOnFailure.
function Read-Event([string] $Node, [string] $Cluster) {
    $resources, $failedRoles, $recovered, $number = @{}, @{}, @{}, 0
    if ($Cluster) { foreach ($each in (Send-Request 'cluster show' @{ with = , 'resources' } $Cluster).resources) { $resources[$each.name] = $each } }
    $entries = foreach ($line in Read-Log) {
        if ($line.Text -match '^Resource "(.+?)" is restarted on (\S+),' -and $Matches[2] -eq $Node -and ($failed = $failedRoles[$Matches[1]])) {
            $recovered[$failed.RecordId] = $line.Time -lt $failed.TimeCreated.AddMinutes(5)
        }
        foreach ($rule in $rules) {
            if ($line.Text -notmatch $rule.Line -or $Node -notin $Matches.on.Split(',').Trim()) { continue }
            if ($Matches.resource) { $Matches.role, $Matches.type = $resources[$Matches.resource].group, $resources[$Matches.resource].type }
            $values = @(foreach ($name in $rule.Values) { "$($Matches[$name])" })
            $entry = [ordered] @{
                TimeCreated = $line.Time; Id = $rule.Id; LevelDisplayName = $levels[$rule.Level]; Message = $rule.Message -f $values
                Level = $rule.Level; LogName = $rule.Log; ProviderName = $provider; MachineName = $Node; RecordId = (++$number)
                Properties = @(foreach ($value in $values) { [pscustomobject] @{ Value = $value } })
            }
            if ($rule.Id -eq 1205) { $failedRoles[$Matches.resource] = $entry }
            $entry
        }
    }
    $entries | Where-Object { -not $recovered[$_.RecordId] }
}

function Test-Like([string] $Value, $Patterns) { $null -eq $Patterns -or @($Patterns | Where-Object { $Value -like $_ }).Count -gt 0 }

# XPath 1.0 has no timediff() and compares no dates, so both become numbers of milliseconds.
function Test-XPath($Entry, [string] $XPath) {
    $now, $time = (Send-Request 'clock show').time, ([DateTimeOffset] $Entry.TimeCreated).ToUnixTimeMilliseconds()
    $XPath = $XPath -replace 'timediff\(\s*@SystemTime\s*\)', "($now - @SystemTime)"
    $XPath = [regex]::Replace($XPath, '[''"](\d{4}-\d\d-\d\dT[^''"]+)[''"]', { ([DateTimeOffset] $args[0].Groups[1].Value).ToUnixTimeMilliseconds() })
    $xml = [xml] ("<Event><System><Provider Name='$provider'/><EventID>$($Entry.Id)</EventID><Level>$($Entry.Level)</Level>" +
        "<TimeCreated SystemTime='$time'/><Channel>$($Entry.LogName)</Channel><Computer>$($Entry.MachineName)</Computer></System></Event>")
    $xml.CreateNavigator().Evaluate("boolean($XPath)")
}

function Test-Filter($Entry, [hashtable] $Filter) {
    foreach ($key in 'LogName', 'ProviderName', 'Id', 'Level') { if (-not (Test-Like $Entry.$key $Filter[$key])) { return $false } }
    if (($Filter.StartTime -and $Entry.TimeCreated -lt $Filter.StartTime) -or ($Filter.EndTime -and $Entry.TimeCreated -gt $Filter.EndTime)) { return $false }
    -not $Filter.XPath -or (Test-XPath $Entry $Filter.XPath)
}

# Returns whether only events of the listed IDs can match: the query is false without them, whatever else holds.
function Test-ListOfIds([string] $XPath) {
    $comparison = '(timediff\([^)]*\)|@?\w+)\s*[<>!=]+\s*(\d+|''.*?''|".*?")'
    $skeleton = $XPath -replace 'EventID\s*=\s*[''"]?\d+[''"]?', 'false()' -replace '(\w+/)*false\(\)', 'false()' -replace "(\w+/)*$comparison", 'true()'
    try { $XPath -match 'EventID' -and -not (Test-XPath @{ TimeCreated = [datetime]::Now } $skeleton) } catch { $false }
}

# Returns what a filter asks for that no rule can produce.
function Find-NotSimulated([hashtable] $Filter) {
    $Filter.Keys | Where-Object { $_ -notin 'LogName', 'ProviderName', 'Id', 'Level', 'StartTime', 'EndTime', 'XPath' }
    $Filter.LogName | Where-Object { $_ -and -not ($rules.Log -like $_) }
    $inXPath = { param($pattern) [regex]::Matches("$($Filter.XPath)", $pattern) | ForEach-Object { $_.Groups[1].Value } }
    @($Filter.ProviderName; & $inXPath '@Name\s*=\s*.([^''"]+)') | Where-Object { $_ -and $provider -notlike $_ }
    @($Filter.Id; & $inXPath 'EventID\s*=\s*[''"]?(\d+)') | Where-Object { $_ -and $_ -notin $rules.Id }
    $words = [regex]::Matches(("$($Filter.XPath)" -replace '''.*?''|".*?"'), '@?[A-Za-z]\w*') | ForEach-Object { $_.Value }
    $words | Where-Object { $_ -cnotin $wordsOfXPath }
    if (-not $Filter.Id -and -not (Test-ListOfIds "$($Filter.XPath)")) { "IDs other than $($rules.Id -join '/')" }
}

function ConvertFrom-QueryList([xml] $List, [string] $Element) {
    foreach ($each in $List.SelectNodes("//$Element")) {
        @{ LogName = $each.SelectSingleNode('ancestor-or-self::*[@Path][1]').Path; XPath = $each.InnerText }
    }
}

function Get-WinEvent {
    param(
        [Parameter(Position = 0)] [object[]] $LogName,
        [string[]] $ProviderName, [hashtable[]] $FilterHashtable, [xml] $FilterXml, [string] $FilterXPath,
        [long] $MaxEvents = [int]::MaxValue, [switch] $Oldest, [switch] $Force, [Alias('Cn')] [string] $ComputerName, $Credential
    )
    $wanted = if ($FilterXml) { ConvertFrom-QueryList $FilterXml Select }
    elseif ($FilterHashtable) { $FilterHashtable }
    elseif ($LogName -and $LogName[0] -is [hashtable]) { $LogName }
    else { @{ LogName = $LogName; ProviderName = $ProviderName; XPath = $FilterXPath } }
    $unwanted = if ($FilterXml) { ConvertFrom-QueryList $FilterXml Suppress }
    foreach ($filter in $wanted) { foreach ($gap in Find-NotSimulated $filter) { Add-Gap "Get-WinEvent $gap" } }
    $hasDates = $wanted | Where-Object { $_.StartTime -or $_.EndTime -or "$($_.XPath)" -match '@SystemTime\s*[<>]' }

    Invoke-OnComputer $PSCmdlet $ComputerName {
        param($node, $cluster)
        $found = foreach ($entry in Read-Event $node $cluster) {
            if ($hasDates -and $entry.TimeCreated -gt [datetime]::Now) { Add-Gap 'Get-Date after the clock was advanced' }
            if (($wanted | Where-Object { Test-Filter $entry $_ }) -and -not ($unwanted | Where-Object { Test-Filter $entry $_ })) { $entry }
        }
        if (-not $found) { Write-NotFound $PSCmdlet 'No events were found that match the specified selection criteria.' NoMatchingEventsFound }
        $found | Sort-Object { $_.RecordId } -Descending:(-not $Oldest) | Select-Object -First $MaxEvents | ForEach-Object { New-Answer Event $_ }
    }
}

Export-ModuleMember -Function Get-WinEvent
