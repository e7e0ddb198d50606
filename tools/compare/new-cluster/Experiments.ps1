# What Compare-NewCluster.ps1 does on each side. A probe of an inferred error starts with the name of its strict rule.
$AccessPoint = @{ None = 0; Directory = 1; Dns = 2 }
$DefaultTypes = 'Generic Application', 'Generic Script', 'Generic Service', 'IP Address', 'IPv6 Address', 'Network Name',
'Distributed Network Name', 'Physical Disk', 'File Share Witness', 'Cloud Witness'

# A resource of the Type is created, perhaps Twice, gets the private properties of Set, and may then Start.
$NoService = 'clusapi-no-such-service'
$WrongResources = [ordered] @{
    'required-property: no ServiceName' = @{ Type = 'Generic Service'; Start = $true }
    'required-property: UseNetworkName' = @{ Type = 'Generic Service'; Set = @{ ServiceName = $NoService; UseNetworkName = 1 }; Start = $true }
    'required-property: no CurrentDirectory' = @{ Type = 'Generic Application'; Set = @{ CommandLine = 'hostname.exe' } }
    'malformed-property: CurrentDirectory' = @{ Type = 'Generic Application'; Set = @{ CommandLine = 'hostname.exe'; CurrentDirectory = '?' } }
    'malformed-property: Name' = @{ Type = 'Network Name'; Set = @{ Name = 'LONGER-THAN-NETBIOS-ALLOWS' } }
    'malformed-property: DnsName' = @{ Type = 'Network Name'; Set = @{ DnsName = 'not/a*name' } }
    'malformed-property: ADAware' = @{ Type = 'Network Name'; Set = @{ ADAware = 7 } }
    'malformed-property: DiskIdGuid' = @{ Type = 'Physical Disk'; Set = @{ DiskIdGuid = 'not a GUID' } }
    'malformed-property: DiskIdType' = @{ Type = 'Physical Disk'; Set = @{ DiskIdType = 7 } }
    'malformed-property: SharePath' = @{ Type = 'File Share Witness'; Set = @{ SharePath = 'not a share' } }
    'malformed-property: TunnelType' = @{ Type = 'IPv6 Tunnel Address'; Set = @{ TunnelType = 'none' } }
    'malformed-property: ShareName' = @{ Type = 'Distributed File System'; Set = @{ ShareName = 'twice' }; Twice = $true }
    'singleton: MSMQ' = @{ Type = 'MSMQ'; Twice = $true }
    'singleton: Cloud Witness' = @{ Type = 'Cloud Witness'; Twice = $true }
}

$WrongClusters = [ordered] @{
    'setup: unreachable computer' = @{ Node = 'CMP-NO-SUCH-PC.invalid' }
    'setup: account in a workgroup' = @{ AccessPoint = $AccessPoint.Directory; Address = '198.51.100.10' }
    'setup: address in no subnet' = @{ AccessPoint = $AccessPoint.Dns; Address = '198.51.100.10' }
    'setup: other domain' = @{ Node = "$env:COMPUTERNAME.compare.invalid" }
    'setup: name of the node' = @{ Name = $env:COMPUTERNAME }
}

$OutOfReach = [ordered] @{
    'online-name-account; setup with a leftover account' = 'a domain'
    'early-cloud-witness' = 'Windows Server 2012 R2'
    'singleton, through the cmdlets' = 'a storage account, and shared storage'
    'contradicted-computer; setup with a missing feature, another release, or an address in use' = 'a second computer'
    'setup on a subnet without a gateway' = 'a second network'
}

function Add-Callbacks([hashtable] $Recording, [string] $Probe, [object] $Call, [string] $ClusterName) {
    $reports = @($Call.Reports | Where-Object { $_.Type -ne 'Continue' })  # those depend on time
    Add-Fact $Recording $Probe 'call' 'result' $Call.Status
    Add-Fact $Recording $Probe 'call' 'phases' "$($reports | Where-Object { $_.Type -eq 'Start' } | ForEach-Object { $_.Phase })"
    Add-Fact $Recording $Probe 'call' 'on the calling thread' $Call.StayedOnThread
    foreach ($phase in $reports | Group-Object Phase) {
        $steps = foreach ($each in $phase.Group) {
            $label = ($each.Subject -split '\.')[0]
            $subject = if (-not $label) { 'nothing' } elseif ($label -eq $ClusterName) { 'cluster' } elseif ($label -eq $env:COMPUTERNAME) { 'node' }
            elseif ($StandardNames.Contains($label)) { $label } else { 'text' }
            "$($each.Type) $($each.Severity) $($each.Status) $subject"
        }
        Add-Fact $Recording $Probe "phase $($phase.Name)" 'reports' ($steps -join ', ')
        Add-Fact $Recording $Probe "phase $($phase.Name)" 'percent' "$($phase.Group.Percent)"
    }
}

# Returns how the wrong request ended, or throws if its preparation fails.
function Invoke-WrongResource([object] $Own, [string] $Name, [hashtable] $Case) {
    $group = $Own.AddGroup($Name)
    if ($Case.Twice) {
        $first = $Own.AddResource($group, "$Name first", $Case.Type)
        if (-not $Case.Set) { return "creation: $($Own.TryAddResource($group, $Name, $Case.Type))" }
        $status = $Own.SetPrivate($first, $Case.Set)
        if ($status) { throw [ComponentModel.Win32Exception]::new($status) }
    }
    $resource = $Own.AddResource($group, $Name, $Case.Type)
    if ($Case.Set) {
        $status = $Own.SetPrivate($resource, $Case.Set)
        if ($status -or -not $Case.Start) { return "setting: $status" }
    }
    $Own.Start($resource, $Name)
}

function Invoke-OnOwnCluster([hashtable] $Recording, [object] $Own, [int] $Seconds) {
    $group = $Own.AddGroup('Defaults')
    foreach ($type in $DefaultTypes) { Add-Fact $Recording 'CreateClusterResource' $type 'result' $Own.TryAddResource($group, $type, $type) }
    try { $null = Get-Recording '' $Seconds $Recording } catch {
        Add-Failure $Recording 'export' (Get-ErrorCode $_)
        Write-Warning "$_"
    }
    $Own.RemoveGroups()
    foreach ($probe in $WrongResources.Keys) {
        try { Add-Fact $Recording $probe 'call' 'result' (Invoke-WrongResource $Own ($probe -replace ':') $WrongResources[$probe]) }
        catch { Add-Failure $Recording $probe (Get-ErrorCode $_) }
    }
    $Own.RemoveGroups()
    try { Add-Fact $Recording 'service-buffer-size' 'call' 'result' ([ClusapiCompare.OwnCluster]::QueryService(16KB)) }
    catch { Add-Failure $Recording 'service-buffer-size' (Get-ErrorCode $_) }
}

function Invoke-Experiments([hashtable] $Recording, [int] $Seconds) {
    $name = 'CMP{0:X8}' -f (Get-Random)
    $own = [ClusapiCompare.OwnCluster]::new($name, $env:COMPUTERNAME, $AccessPoint.None, '')
    try {
        Add-Callbacks $Recording 'CreateCluster' $own.Creation $name
        if (-not $own.Exists) { throw "CreateCluster failed with error $($own.Creation.Status)." }
        Invoke-OnOwnCluster $Recording $own $Seconds
        Add-Callbacks $Recording 'setup: node of a cluster' $own.CreateSecond("${name}B") "${name}B"
    } finally {
        if ($own.Exists) { Add-Callbacks $Recording 'DestroyCluster' $own.Destroy() $name }
    }
    foreach ($probe in $WrongClusters.Keys) {
        $request = @{ Name = 'CMP{0:X8}' -f (Get-Random); Node = $env:COMPUTERNAME; AccessPoint = $AccessPoint.None; Address = '' }
        foreach ($each in $WrongClusters[$probe].GetEnumerator()) { $request[$each.Key] = $each.Value }
        try {
            $own = [ClusapiCompare.OwnCluster]::new($request.Name, $request.Node, $request.AccessPoint, $request.Address)
            if ($own.Exists) { $null = $own.Destroy() }
            Add-Callbacks $Recording $probe $own.Creation $request.Name
        } catch {
            Add-Failure $Recording $probe (Get-ErrorCode $_)
            Write-Warning "${probe}: $_"
        }
    }
}
