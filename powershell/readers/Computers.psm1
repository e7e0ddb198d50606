# Small commands that ask a simulated computer. They send no packet.
. $PSScriptRoot/Common.ps1

# Only the ports that every node has open are simulated: RPC, SMB, the cluster service, remote desktop and WinRM.
function Test-NetConnection {
    param(
        [Parameter(Position = 0, Mandatory, ValueFromPipeline)] [Alias('RemoteAddress', 'Cn')] [string] $ComputerName,
        [Parameter(Position = 1)] [ValidateSet('HTTP', 'RDP', 'SMB', 'WINRM')] [string] $CommonTCPPort,
        [Alias('RemotePort')] [int] $Port,
        [ValidateSet('Quiet', 'Detailed')] [string] $InformationLevel
    )
    process {
        if ($CommonTCPPort) { $Port = @{ HTTP = 80; RDP = 3389; SMB = 445; WINRM = 5985 }[$CommonTCPPort] }
        $status = Get-ComputerStatus $ComputerName @{ with = , 'addresses' }
        if (-not $status.known) { Add-Gap "Test-NetConnection $ComputerName" }
        elseif ($Port -notin 0, 135, 445, 3343, 3389, 5985) { Add-Gap "Test-NetConnection -Port $Port" }
        $answers = $status.known -and $status.answers
        $succeeds = $answers -and ($Port -ne 3343 -or $status.service -eq 'Running')
        $WarningPreference = $PSCmdlet.GetVariableValue('WarningPreference')
        if (-not $succeeds) { $PSCmdlet.WriteWarning("$ComputerName does not answer.") }
        if ($InformationLevel -eq 'Quiet') { return $succeeds }
        $addresses = if ($ComputerName -match '^[\d.]+$|:') { , $ComputerName } else { @($status.addresses) -replace '/.*' }
        $address = @($addresses.Where({ (Get-ComputerStatus $_).answers }, 'First'); $addresses)[0]
        New-Answer NetConnection ([ordered] @{
                ComputerName = $ComputerName; RemoteAddress = $address -as [ipaddress]
                PingSucceeded = $answers; TcpTestSucceeded = $Port -and $succeeds; RemotePort = $Port; NameResolutionSucceeded = $status.known
            }) InterfaceAlias, PingReplyDetails, SourceAddress
    }
}

function Test-WSMan {
    param([Parameter(Position = 0, ValueFromPipeline)] [Alias('Cn')] [string] $ComputerName, $Authentication, $Credential)
    process {
        Invoke-OnComputer $PSCmdlet $ComputerName {
            $status = Get-ComputerStatus $ComputerName @{ with = , 'system' }
            if (-not $status.answers) { throw "WinRM cannot complete the operation. $ComputerName does not answer." }
            $version = if ($Authentication -and $Authentication -ne 'None') { $status.system.version } else { '0.0.0' }
            New-Answer WSMan ([ordered] @{
                    wsmid = 'http://schemas.dmtf.org/wbem/wsman/identity/1/wsmanidentity.xsd'
                    ProtocolVersion = 'http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd'
                    ProductVendor = 'Microsoft Corporation'; ProductVersion = "OS: $version SP: 0.0 Stack: 3.0"
                })
        }
    }
}

function Get-ComputerInfo {
    param([Parameter(Position = 0)] [string[]] $Property)
    Invoke-OnComputer $PSCmdlet . {
        param($node)
        $os, $system = 'Win32_OperatingSystem', 'Win32_ComputerSystem' | ForEach-Object { Get-CimInstance $_ -ComputerName $node }
        $info = New-Answer ComputerInfo ([ordered] @{
                CsName = $system.Name; OsName = $os.Caption; OsVersion = $os.Version; OsLastBootUpTime = $os.LastBootUpTime
                OsBuildNumber = $os.BuildNumber; OsArchitecture = $os.OSArchitecture; OsUptime = $os.LocalDateTime - $os.LastBootUpTime
                WindowsProductName = $os.Caption -replace '^Microsoft '; CsDNSHostName = $system.DNSHostName; CsDomain = $system.Domain
                CsPartOfDomain = $system.PartOfDomain; CsTotalPhysicalMemory = $system.TotalPhysicalMemory
                CsNumberOfProcessors = $system.NumberOfProcessors; CsNumberOfLogicalProcessors = $system.NumberOfLogicalProcessors
            }) CsManufacturer, CsModel, OsFreePhysicalMemory, OsHotFixes
        if ($Property) { $info | Select-Object $Property } else { $info }
    }
}

# Calls a method of an object of Get-WmiObject. WMI orders several arguments in its own way, so it takes at most one.
function Invoke-WmiMethod {
    [CmdletBinding(SupportsShouldProcess)]
    param(
        [Parameter(Position = 0)] [string] $Class, [Parameter(Position = 1, Mandatory)] [string] $Name,
        [Parameter(Position = 2)] [Alias('Args')] [object[]] $ArgumentList = @(), [Parameter(ValueFromPipeline)] $InputObject, [string] $Path,
        [string] $Namespace = 'root\cimv2', [string[]] $ComputerName = '.', $Authentication, $Credential, [switch] $EnableAllPrivileges
    )
    process {
        $targets = $InputObject
        if ($Path -match '^(\w+)\.(\w+=.+)$') {
            $targets = Get-WmiObject $Matches[1] -Filter $Matches[2] -Namespace $Namespace -ComputerName $ComputerName -ErrorAction Continue 2>&1
            $failures, $targets = @($targets).Where({ $_ -is [System.Management.Automation.ErrorRecord] }, 'Split')
            foreach ($failure in $failures) { Write-Failure $PSCmdlet $failure }
            if ($failures -and -not $targets) { return }
        }
        if (-not $targets -or $ArgumentList.Count -gt 1 -or -not @($targets)[0].PSObject.Methods[$Name]) {
            Add-Gap ("Invoke-WmiMethod $Class $Name" -replace ' +', ' ')
            return Write-NotFound $PSCmdlet "This call of $Name is not simulated. Use Invoke-CimMethod." NotSupported
        }
        $WhatIfPreference, $ConfirmPreference = $PSCmdlet.GetVariableValue('WhatIfPreference'), $PSCmdlet.GetVariableValue('ConfirmPreference')
        foreach ($target in $targets) {
            if (-not $PSCmdlet.ShouldProcess("$target", $Name)) { continue }
            $result = try { $target.$Name.Invoke($ArgumentList) } catch { Write-Failure $PSCmdlet $_ }
            $result
        }
    }
}

Export-ModuleMember -Function Test-NetConnection, Test-WSMan, Get-ComputerInfo, Invoke-WmiMethod
