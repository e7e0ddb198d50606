# What the readers share. Each module dot-sources it, so copy it together with the module that you edit.
Set-StrictMode -Off

# A process can load only one copy of FailoverClusters.
$loaded = [AppDomain]::CurrentDomain.GetAssemblies() | Where-Object FullName -Like 'FailoverClusters,*'
$clusapi = if ($loaded) { Split-Path @($loaded)[0].Location }
elseif (Test-Path "$PSScriptRoot/../FailoverClusters.dll") { Split-Path $PSScriptRoot }
else { @(Get-Module FailoverClusters -ListAvailable)[0].ModuleBase }
Import-Module "$clusapi/FailoverClusters.psd1", "$clusapi/FailoverClusters.Cim.psd1" -Verbose:$false

# A reader that cannot read the cluster must not return half an answer.
$PSDefaultParameterValues = @{ 'Get-Cluster*:ErrorAction' = 'Stop'; 'Get-*Cim*:ErrorAction' = 'Stop' }

# Performs an operation of docs/reference/test-interface.md.
function Send-Request([string] $Operation, [hashtable] $Arguments = @{}, [string] $Cluster) {
    [Microsoft.FailoverClusters.PowerShell.Simulation]::Request($Cluster, $Operation, (ConvertTo-Json $Arguments)) | ConvertFrom-Json
}

# Adds a name to the warning with which the test ends.
function Add-Gap([string] $Name) { [Microsoft.FailoverClusters.PowerShell.Simulation]::NoteMissing($Name) }

# Takes a name, a node or a CIM session. Without one, it returns the status of the local computer.
function Get-ComputerStatus($Computer, [hashtable] $More = @{}) {
    $name = if ($Computer.ComputerName) { $Computer.ComputerName } else { "$Computer" }
    if ($name -in '', '.', 'localhost') { $name = "$env:COMPUTERNAME" }
    Send-Request 'computer status' (@{ name = $name } + $More)
}

# Runs a block with the name and the cluster of each computer. A failure becomes an error of the reader.
function Invoke-OnComputer($Reader, [object[]] $Computers, [scriptblock] $Read) {
    if (-not $Computers) { $Computers = '.' }
    foreach ($computer in $Computers) {
        $answer = try {
            $status = Get-ComputerStatus $computer @{ connect = $Reader.MyInvocation.MyCommand.Name }
            if (-not $status.known) {
                Add-Gap "$($Reader.MyInvocation.MyCommand) on $($status.name)"
                throw "$($status.name) is not a simulated computer. Name a node, or use `"clusctl run --as NODE`"."
            }
            & $Read $status.name (Send-Request 'computer show' @{ name = $status.name }).cluster
        }
        catch { $Reader.WriteError($_) }
        $answer
    }
}

# Returns an object that shows its first four members. Any other property is $null, and reading it counts as a gap.
# Those of $NotSimulated also count when the whole object is exported, or leaves a session.
function New-Answer([string] $Type, [System.Collections.IDictionary] $Members, [string[]] $NotSimulated) {
    $answer = New-Object Microsoft.FailoverClusters.PowerShell.SimulatedObject $Type, "$(@($Members.Values)[0])"
    foreach ($name in $Members.Keys) { $answer.PSObject.Members.Add([psnoteproperty]::new($name, $Members[$name])) }
    $answer.PSTypeNames.Insert(0, "Simulated.$Type")
    foreach ($name in $NotSimulated) {
        $getter = [scriptblock]::Create("[Microsoft.FailoverClusters.PowerShell.Simulation]::NoteMissing('$Type.$name')")
        $answer.PSObject.Members.Add([psscriptproperty]::new($name, $getter))
    }
    $shown = [System.Management.Automation.PSPropertySet]::new('DefaultDisplayPropertySet', [string[]] @($Members.Keys)[0..3])
    $answer | Add-Member MemberSet PSStandardMembers ([System.Management.Automation.PSMemberInfo[]] $shown) -PassThru
}

# Keeps the objects that match the reader's parameters of these names. A value without wildcards must match one.
function Select-Answer($Reader, [string[]] $Parameters) {
    $answers = @($input)
    foreach ($name in $Parameters) {
        if (-not $Reader.MyInvocation.BoundParameters.ContainsKey($name)) { continue }
        $answers = foreach ($pattern in $Reader.MyInvocation.BoundParameters[$name]) {
            $found = @($answers | Where-Object { "$($_.$name)" -like $pattern })
            $found
            if ($found -or [WildcardPattern]::ContainsWildcardCharacters($pattern)) { continue }
            Write-NotFound $Reader "No object has the $name '$pattern'."
        }
    }
    $answers
}

function Write-NotFound($Reader, [string] $Message, [string] $Id = 'ObjectNotFound') {
    $Reader.WriteError([System.Management.Automation.ErrorRecord]::new([Exception]::new($Message), $Id, 'ObjectNotFound', $null))
}
