# Reads a cluster through one client, and prints the answers for Recorder.ps1. It must never change anything.
#
# A member's value has one of three forms: a "number", which includes flags and enumerations; a "text" of the cluster,
# which is confidential; or a "shape" that this script has worded. An object of the kind "label" has a fixed name.
param([Parameter(Mandatory)] [string] $Client, [string] $Cluster)

$ErrorActionPreference = 'Stop'
. "$PSScriptRoot/Processes.ps1"
. "$PSScriptRoot/Allowlist.ps1"
$Nouns = [ordered] @{
    cluster = ''; node = 'Node'; group = 'Group'; resource = 'Resource'; type = 'ResourceType'; network = 'Network'
    interface = 'NetworkInterface'
}
$NeedsEscape = '[^ -~]|\\'
$Absent = 'clusapi-no-such-object'

# Returns printable ASCII, which every console code page preserves.
function ConvertTo-Ascii([string] $Text) {
    -join $(foreach ($each in [char[]] $Text) { if ($each -cmatch $NeedsEscape) { '\u{0:x4}' -f [int] $each } else { $each } })
}

function Write-Fields([string[]] $Fields) {
    $escaped = foreach ($field in $Fields) { if ($field -cmatch $NeedsEscape) { ConvertTo-Ascii $field } else { "$field" } }
    [Console]::Out.WriteLine('>' + ($escaped -join "`t"))
}

function Invoke-Probe([string] $Subject, [scriptblock] $Read) {
    Write-Fields 'probe', "$Client $Subject"
    try { $null = & $Read; Write-Fields 'done' } catch { Write-Fields 'failed', (Get-ErrorCode $_), "$_" }
}

# Each member has a Name, a Value, and its type in the property that TypeProperty names.
# The loop calls no function in the usual case, because a large cluster has 100,000 members.
function Write-Object([string] $Kind, [object[]] $Members, [string] $TypeProperty, [string] $Name) {
    $values = @{}
    $lines = foreach ($member in $Members) {
        $key = $member.Name
        $value = $values[$key] = $member.Value
        # PowerShell shows a getter that throws as null. Its method lets the probe fail.
        if ($null -eq $value -and $member -is [Management.Automation.PSPropertyInfo]) { $null = $member.get_Value() }
        $form, $text = if ($null -eq $value) { 'shape', 'null' }
        elseif ($value -is [string]) { 'text', $value }
        elseif ($value -is [enum] -or $value -is [bool] -or ($value -is [ValueType] -and "$value" -match '^-?\d+$')) { 'number', "$value" }
        elseif ($value -is [byte[]]) { 'shape', $(if ($value.Length) { 'set' } else { 'empty' }) }
        elseif ($value -is [Collections.ICollection]) { 'shape', "$($value.Count) items" }
        elseif ($References[$key]) { 'text', $value.Name }
        else { 'shape', 'set' }
        if ("$key$text" -cmatch $NeedsEscape) { $key, $text = (ConvertTo-Ascii $key), (ConvertTo-Ascii $text) }
        $type = "$($member.$TypeProperty)" -replace ', [^\]]*|\w+\.'  # without assemblies and namespaces
        ">member`t$key`t$type`t$form`t$text"
    }
    if ($Kind -eq 'interface') { $Name = "$($values.Node)/$($values.Network)" } elseif (-not $Name) { $Name = $values.Name }
    Write-Fields 'object', $Kind, $Name
    [Console]::Out.WriteLine((@($lines) + '>order') -join "`n")
}

# Records how a wrong request fails. The probe must first make a valid one, or a broken client would pass as an answer.
function Write-Refusal([string] $Label, [scriptblock] $Request) {
    Write-Fields 'object', 'label', $Label
    try { $answer = "$(@(& $Request).Count) results" } catch {
        $id = if ($_.FullyQualifiedErrorId -match '^[\w ]+,Microsoft\.[\w.]+$') { " $($_.FullyQualifiedErrorId) $($_.CategoryInfo.Category)" }
        $answer = (Get-ErrorCode $_) + $id
    }
    Write-Fields 'member', 'result', '', 'shape', $answer
}

function Read-Api {
    Add-Type -LiteralPath "$PSScriptRoot/ClusterReader.cs"
    $reader = [ClusapiCompare.ClusterReader]::new($Cluster)
    foreach ($kind in $Nouns.Keys) {
        Invoke-Probe $kind { foreach ($name in $reader.List($kind)) { Write-Object $kind $reader.ReadCommon($kind, $name) 'Format' $name } }
    }
    Invoke-Probe 'private' {
        foreach ($name in $reader.List('resource')) {
            if ($StandardTypes.Contains($reader.TypeOf($name))) { Write-Object 'resource' $reader.ReadPrivate($name) 'Format' $name }
        }
    }
    Invoke-Probe 'errors' {
        $reader.ReadCommon('cluster', '')
        foreach ($kind in @($Nouns.Keys) -ne 'cluster') { Write-Refusal "unknown $kind" { $reader.ReadCommon($kind, $Absent) } }
    }
    $reader.Dispose()
}

function Read-Cmdlets {
    if (Test-Simulated) { Import-Module $OurModule } else {
        Import-Module FailoverClusters
        if ((Get-Module FailoverClusters).ExportedCommands.ContainsKey('Stop-VirtualClusterNode')) {
            throw "The module of clusapi hides Microsoft's. Remove it from PSModulePath."
        }
    }
    $target = if ($Cluster) { @{ Cluster = $Cluster } } else { @{} }
    foreach ($kind in $Nouns.Keys) {
        Invoke-Probe $kind {
            $found = if ($kind -eq 'cluster' -and $Cluster) { Get-Cluster -Name $Cluster } else { & "Get-Cluster$($Nouns[$kind])" @target }
            foreach ($each in $found) { Write-Object $kind @($each.psobject.Properties) 'TypeNameOfValue' }
        }
    }
    Invoke-Probe 'volume' {
        foreach ($each in Get-ClusterSharedVolume @target) { Write-Object 'resource' @($each.psobject.Properties) 'TypeNameOfValue' }
    }
    Invoke-Probe 'quorum' { Write-Object 'cluster' @((Get-ClusterQuorum @target).psobject.Properties) 'TypeNameOfValue' }
    Invoke-Probe 'private' {
        foreach ($each in Get-ClusterResource @target | Where-Object { $StandardTypes.Contains("$($_.ResourceType)") }) {
            Write-Object 'resource' @($each | Get-ClusterParameter) 'ParameterType' $each.Name
        }
    }
    Invoke-Probe 'errors' {
        Get-ClusterNode @target
        foreach ($kind in @($Nouns.Keys) -ne 'cluster') { Write-Refusal "unknown $kind" { & "Get-Cluster$($Nouns[$kind])" -Name $Absent @target } }
        Write-Refusal 'null-argument' { Get-ClusterGroup -Name $null @target }
    }
}

# Search runs a query, and GetMembers returns the members of one of its results.
function Read-Namespace([scriptblock] $Search, [scriptblock] $GetMembers, [string] $TypeProperty) {
    foreach ($kind in $Nouns.Keys) {
        $noun = switch ($kind) { 'cluster' { 'Cluster' } 'group' { 'ResourceGroup' } default { $Nouns[$kind] } }
        Invoke-Probe $kind {
            foreach ($each in & $Search "SELECT * FROM MSCluster_$noun") { Write-Object $kind @(& $GetMembers $each) $TypeProperty }
        }
    }
    Invoke-Probe 'errors' {
        & $Search 'SELECT * FROM MSCluster_Node'
        Write-Refusal 'unknown class' { & $Search 'SELECT * FROM MSCluster_Nothing' }
        Write-Refusal 'unknown member' { & $Search 'SELECT Nothing FROM MSCluster_Node' }
        Write-Refusal 'unknown node' { & $Search "SELECT * FROM MSCluster_Node WHERE Name = '$Absent'" }
        Write-Refusal 'incomplete query' { & $Search 'SELECT * FROM MSCluster_Node WHERE' }
    }
}

function Read-Cim {
    Import-Module CimCmdlets
    $target = @{ Namespace = 'root/MSCluster' }
    if ($Cluster) { $target.ComputerName = $Cluster }
    Read-Namespace { Get-CimInstance -Query $args[0] @target } { $args[0].CimInstanceProperties } 'CimType'
    Invoke-Probe 'classes' {
        # The classes of private properties are named after resource types, also after a customer's own.
        foreach ($each in Get-CimClass @target | Where-Object { $_.CimClassName -cmatch '^MSCluster_(?!Property_)' }) {
            Write-Fields 'object', 'label', $each.CimClassName
            $lines = @(foreach ($property in $each.CimClassProperties) { ">member`t$($property.Name)`t`tshape`t$($property.CimType)" })
            $lines += foreach ($method in $each.CimClassMethods) {
                $parameters = foreach ($parameter in $method.Parameters) { "$($parameter.CimType) $($parameter.Name)" }
                ">member`t$($method.Name)()`t$($method.ReturnType)`tshape`t($($parameters -join ', '))"
            }
            [Console]::Out.WriteLine($lines -join "`n")
        }
    }
}

function Read-Wmi {
    $scope = [Management.ManagementScope]::new("\\$(if ($Cluster) { $Cluster } else { '.' })\root\MSCluster")
    $scope.Options.Authentication = 'PacketPrivacy'
    Read-Namespace {
        $results = [Management.ManagementObjectSearcher]::new($scope, [Management.ObjectQuery]::new($args[0])).Get().GetEnumerator()
        while ($results.MoveNext()) { $results.Current }
    } { $args[0].psbase.Properties } 'Type'
}

function Read-Node {
    Invoke-Probe 'service' {
        Add-Type -AssemblyName System.ServiceProcess
        $service = [ServiceProcess.ServiceController]::new('ClusSvc', $(if ($Cluster) { $Cluster } else { '.' }))
        Write-Fields 'object', 'label', 'ClusSvc'
        foreach ($name in 'Status', 'StartType', 'ServiceType', 'CanStop', 'CanShutdown', 'CanPauseAndContinue') {
            Write-Fields 'member', $name, '', 'number', $service."get_$name"()  # reading it as a property would hide an exception
        }
    }
    Invoke-Probe 'registry' {
        $machine = if ($Cluster) { [Microsoft.Win32.RegistryKey]::OpenRemoteBaseKey('LocalMachine', $Cluster) } else { [Microsoft.Win32.Registry]::LocalMachine }
        foreach ($kind in 'node', 'group', 'resource', 'network') {
            $parent = $machine.OpenSubKey("Cluster\$($Nouns[$kind])s")
            foreach ($key in $parent.GetSubKeyNames() | ForEach-Object { $parent.OpenSubKey($_) }) {
                $members = foreach ($name in $key.GetValueNames() -match '^(Name|NodeName|Type|GroupType|Contains|DependsOn|Flags)$' | Sort-Object) {
                    @{ Name = $name; Type = $key.GetValueKind($name); Value = $key.GetValue($name) }
                }
                Write-Object $kind $members 'Type' $key.GetValue('NodeName')
            }
        }
    }
}

& "Read-$Client"
Write-Fields 'end'
