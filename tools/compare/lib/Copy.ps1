# Turns the output of "clusctl export" into a cluster file without names, addresses or secrets.
#
# The result is built from known keys only. Aliases are counters, so they cannot be traced back as hashes could. Objects
# are visited in the order of their aliases, so that the copy of a copy is the same file.
$Collections = [ordered] @{
    networks = 'network'; nodes = 'node'; types = 'type'; groups = 'group'; resources = 'resource'
    sharedVolumes = 'resource'; groupSets = 'set'; affinityRules = 'rule'
}
# Keys whose values clusctl chooses: numbers, flags and words of the file format.
$PlainKeys = New-Set @(
    'version', 'state', 'service', 'splitOff', 'quarantined', 'isolated', 'cleared', 'paused', 'failures', 'offline', 'core'
    'drive', 'witnessOnly', 'witnessVotes', 'forced', 'type'
)
$ReferringKeys = @{
    node = 'node'; nodes = 'node'; preferredOwners = 'node'; possibleOwners = 'node'; voters = 'node'; lowerPriorityNode = 'node'
    groups = 'group'; needsSets = 'set'; witness = 'resource'
}

# Returns the number of a value among those of its kind, counted in the order of their first use.
function Get-Number([hashtable] $Aliases, [string] $Kind, [string] $Value) {
    if (-not $Aliases.ContainsKey("$Kind/$Value")) { $Aliases["$Kind/$Value"] = ++$Aliases[$Kind] }
    $Aliases["$Kind/$Value"]
}

function Get-ObjectAlias([hashtable] $Aliases, [string] $Kind, [string] $Name) {
    if ($Kind -ne 'node' -and ($StandardNames.Contains($Name) -or $StandardTypes.Contains($Name))) { return $Name }
    if (-not $Aliases.ContainsKey("$Kind/$Name")) { return 'unlisted' }
    '{0}{1:d5}' -f $Kind.ToUpperInvariant(), $Aliases["$Kind/$Name"]
}

function Get-NamesByAlias([hashtable] $Aliases, [string] $Kind, [Collections.IDictionary] $Objects) {
    Get-Keys $Objects | Sort-Object -Culture en-US { Get-ObjectAlias $Aliases $Kind $_ }
}

function Add-ObjectAliases([hashtable] $Aliases, [Collections.IDictionary] $Parent) {
    foreach ($key in $Collections.Keys | Where-Object { $Parent[$_] -is [Collections.IDictionary] }) {
        $kind = $Collections[$key]
        foreach ($name in Get-Keys $Parent[$key]) {
            if ((Get-ObjectAlias $Aliases $kind $name) -eq 'unlisted') { $null = Get-Number $Aliases $kind $name }
        }
        foreach ($name in Get-NamesByAlias $Aliases $kind $Parent[$key]) { Add-ObjectAliases $Aliases $Parent[$key][$name] }
    }
}

function Convert-Reference([hashtable] $Aliases, [string] $Kind, [object] $Value) {
    if ($Value -isnot [array]) { return Get-ObjectAlias $Aliases $Kind $Value }
    , @(foreach ($item in $Value) { , (Convert-Reference $Aliases $Kind $item) })
}

function Test-InSubnet([ipaddress] $Address, [string] $Subnet) {
    $base, $length = $Subnet -split '/'
    $bits = foreach ($each in $Address, [ipaddress] $base) {
        -join ($each.GetAddressBytes() | ForEach-Object { [Convert]::ToString($_, 2).PadLeft(8, '0') })
    }
    $bits[0].Length -eq $bits[1].Length -and $bits[0].Substring(0, $length) -eq $bits[1].Substring(0, $length)
}

function Convert-Subnet([hashtable] $Aliases, [string] $Subnet) {
    $Aliases.Subnets += $Subnet
    $(if ($Subnet.Contains(':')) { 'fd00:{0:x}::/64' } else { '10.{0}.0.0/16' }) -f $Aliases.Subnets.Count
}

# Returns an address in the substitute of the same subnet, or outside all subnets if the original is.
function Convert-Address([hashtable] $Aliases, [string] $Text) {
    $address = $Text -as [ipaddress]
    $subnet = $Aliases.Subnets.Count
    while ($subnet -and -not ($address -and (Test-InSubnet $address $Aliases.Subnets[$subnet - 1]))) { $subnet-- }
    $number = Get-Number $Aliases 'address' $Text
    if ($Text.Contains(':')) { return 'fd00:{0:x}::1:{1:x}' -f $subnet, $number }
    "10.$subnet.$(1 + ($number -shr 8)).$($number -band 255)"
}

# Returns a substitute of the form that the property requires.
function Convert-Text([hashtable] $Aliases, [string] $Name, [string] $Text) {
    if (-not $Text -or $StandardStrings.Contains($Text)) { return $Text }
    if ($Name -eq 'Address') { return Convert-Address $Aliases $Text }
    if ($Name -eq 'Network') { return Get-ObjectAlias $Aliases 'network' $Text }
    if ($Name -eq 'SubnetMask') { return '255.255.0.0' }
    $form = switch -Regex ($Name) {
        '^(VmID|DiskIdGuid)$' { '{{00000000-0000-4000-8000-{0:d12}}}'; break }
        '^SharePath$' { '\\server.invalid\TEXT{0}'; break }
        '(Path|Directory|Root)$' { 'C:\TEXT{0}'; break }
        default { 'TEXT{0}' }
    }
    $form -f (Get-Number $Aliases $form $Text)
}

function Convert-Properties([hashtable] $Aliases, [Collections.IDictionary] $Properties, [switch] $Private) {
    $copy = [ordered] @{}
    foreach ($name in Get-Keys $Properties) {
        if ($Private -and -not ($PrivateNumbers.Contains($name) -or $PrivatePresence.Contains($name))) { continue }
        $value = $Properties[$name]
        if ($value -is [Collections.IDictionary]) { $value = if ($value.Contains('qword')) { $value['qword'] } else { $value['expand'] } }
        if ($value -is [string]) { $copy[$name] = Convert-Text $Aliases $name $value }
        elseif ($value -is [array]) { $copy[$name] = @($value | ForEach-Object { Convert-Text $Aliases $name $_ }) }
        elseif ($null -eq $value) { continue }  # binary
        elseif (-not $Private -or $PrivateNumbers.Contains($name) -or $value -eq 0) { $copy[$name] = $value }
        elseif ($name -eq 'PrefixLength') { $copy[$name] = 64 }
        else { $copy[$name] = Get-Number $Aliases 'identifier' $value }
    }
    $copy
}

function Convert-Collection([hashtable] $Aliases, [string] $Kind, [Collections.IDictionary] $Objects) {
    $copy = [ordered] @{}
    foreach ($name in Get-NamesByAlias $Aliases $Kind $Objects) {
        $copy[(Get-ObjectAlias $Aliases $Kind $name)] = Convert-Object $Aliases $Kind $Objects[$name]
    }
    $copy
}

function Convert-Object([hashtable] $Aliases, [string] $Kind, [Collections.IDictionary] $Object) {
    $copy = [ordered] @{}
    $isStandard = $Kind -eq 'resource' -and (-not $Object['type'] -or $StandardTypes.Contains($Object['type']))  # a CSV has no type
    foreach ($key in Get-Keys $Object) {
        $value = $Object[$key]
        $new = $null
        if ($Collections.Contains($key) -and $value -isnot [array]) { $new = Convert-Collection $Aliases $Collections[$key] $value }
        elseif ($ReferringKeys.Contains($key)) { $new = Convert-Reference $Aliases $ReferringKeys[$key] $value }
        elseif ($key -eq 'needs') { $new = Convert-Reference $Aliases $Kind $value }
        elseif ($key -eq 'type' -and $Kind -eq 'resource') { $new = Get-ObjectAlias $Aliases 'type' $value }
        elseif ($PlainKeys.Contains($key)) { $new = $value }
        elseif ($key -eq 'name') { $new = 'RECORDED' }
        elseif ($key -eq 'domain') { $new = 'recorded.invalid' }
        elseif ($key -eq 'subnet') { $new = Convert-Subnet $Aliases $value }
        elseif ($key -eq 'quorum') { $new = Convert-Object $Aliases 'quorum' $value }
        elseif ($key -eq 'interfaces') { $new = Convert-Collection $Aliases 'network' $value }
        elseif ($key -in 'dll', 'displayName', 'address') { $new = Convert-Text $Aliases $key $value }
        elseif ($key -eq 'properties') { $new = Convert-Properties $Aliases $value }
        elseif ($key -eq 'private' -and $isStandard) { $new = Convert-Properties $Aliases $value -Private }
        if ($null -ne $new -and ($new -isnot [Collections.IDictionary] -or $new.get_Count())) { $copy[$key] = $new }
    }
    $copy
}

# Returns the new cluster file as File, and as Aliases the table for Get-ObjectAlias, which must not be saved.
function New-AnonymousCopy([string] $Export) {
    $original = Read-Json $Export
    $aliases = @{ Subnets = @() }
    Add-ObjectAliases $aliases $original
    @{ File = Convert-Object $aliases 'cluster' $original; Aliases = $aliases }
}
