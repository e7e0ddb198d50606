# Tries Windows' own clients on a simulated cluster, each in its own "clusctl run".
#
# A client that escapes the simulation reaches the host. So clients only read, other computers are in the domain
# .invalid, and only our own clusctl and module change the cluster.
#
# A probe is a Program of the system folder, or a Script for PowerShell, which Needs a cmdlet. Its output must match
# Expect. Without Expect it asks about the host, and must print the same as outside the simulation.
$ClientCluster = '--cluster', 'CMP-CLUSTER', '--node', 'CMP-N1,CMP-N2,CMP-N3', '--domain', 'compare.invalid', '--as', 'CMP-N2', '--instant'
$AllNodes = 'CMP-N1\s+CMP-N2\s+CMP-N3'
$OwnName = '(?m)^CMP-N2\s*$'
$NodeEvents = "SELECT * FROM __InstanceModificationEvent WITHIN 1 WHERE TargetInstance ISA 'MSCluster_Node' AND TargetInstance.State = 2"
$QueryScript = 'cscript.exe', '//nologo', (Join-Path $PSScriptRoot 'query.vbs')

function Wait-PausedNode {
    $null = & $Clusctl --cluster CMP-CLUSTER node pause CMP-N2
    (Wait-Event -Timeout 60).SourceEventArgs.NewEvent.TargetInstance.Name
    Get-EventSubscriber | Unregister-Event
}

$ClientProbes = [ordered] @{
    'API: P/Invoke' = @{ Expect = $AllNodes; Script = {
            Add-Type -LiteralPath "$PSScriptRoot/ClusterReader.cs"
            [ClusapiCompare.ClusterReader]::new('').List('node')
        }
    }
    'name: hostname' = @{ Expect = $OwnName; Program = @('hostname.exe') }
    'name: .NET' = @{ Expect = $OwnName; Script = { [Environment]::MachineName } }
    'name: WMI' = @{ Expect = $OwnName; Program = $QueryScript + 'root\cimv2', 'Win32_ComputerSystem' }
    'name: resolution' = @{ Expect = '(?m)^127\.'; Script = { [Net.Dns]::GetHostAddresses('CMP-N3.compare.invalid') } }
    'service: sc' = @{ Expect = ':\s+4\s'; Program = 'sc.exe', 'query', 'ClusSvc' }
    'service: Get-Service' = @{ Expect = '^Running$'; Script = { (Microsoft.PowerShell.Management\Get-Service ClusSvc).Status } }
    'registry: reg' = @{ Expect = 'CMP-CLUSTER'; Program = 'reg.exe', 'query', 'HKLM\Cluster', '/v', 'ClusterName' }
    'registry: Get-ItemProperty' = @{ Expect = '^CMP-CLUSTER$'; Script = { (Get-ItemProperty HKLM:\Cluster).ClusterName } }
    'WMI: cscript' = @{ Expect = $AllNodes; Program = $QueryScript + 'root\MSCluster', 'MSCluster_Node' }
    'WMI: wmic' = @{ Expect = $AllNodes; Program = 'wbem\wmic.exe', '/namespace:\\root\MSCluster', 'path', 'MSCluster_Node', 'get', 'Name' }
    'WMI: System.Management' = @{ Expect = $AllNodes; Script = {
            [Management.ManagementObjectSearcher]::new('root\MSCluster', 'SELECT * FROM MSCluster_Node').Get() | ForEach-Object { $_['Name'] }
        }
    }
    'WMI: Get-WmiObject' = @{ Expect = $AllNodes; Needs = 'Get-WmiObject'; Script = { (Get-WmiObject MSCluster_Node -Namespace root\MSCluster).Name } }
    'WMI: Get-CimInstance' = @{ Expect = $AllNodes; Script = { (Get-CimInstance MSCluster_Node -Namespace root/MSCluster).Name } }
    'WMI: another node' = @{ Expect = $AllNodes; Script = {
            (Get-CimInstance MSCluster_Node -Namespace root/MSCluster -ComputerName CMP-N3.compare.invalid).Name
        }
    }
    'WMI: Register-WmiEvent' = @{ Expect = $OwnName; Needs = 'Register-WmiEvent'; Script = {
            Register-WmiEvent -Namespace root\MSCluster -Query $NodeEvents
            Wait-PausedNode
        }
    }
    'WMI: Register-CimIndicationEvent' = @{ Expect = $OwnName; Script = {
            Register-CimIndicationEvent -Namespace root/MSCluster -Query $NodeEvents
            Wait-PausedNode
        }
    }
    'module: move a role' = @{ Expect = $OwnName; Only64 = $true; Script = {
            Import-Module $OurModule
            (Add-ClusterGroup Web | Move-ClusterGroup -Node CMP-N3 | Move-ClusterGroup -Node CMP-N2).OwnerNode.Name
        }
    }
    'module: Invoke-Command' = @{ Expect = '^CMP-N3$'; Only64 = $true; Script = {
            Import-Module $OurModule
            Invoke-Command -ComputerName CMP-N3.compare.invalid { [Environment]::MachineName }
        }
    }
    'host: sc' = @{ Program = 'sc.exe', 'query', 'EventLog' }
    'host: reg' = @{ Program = 'reg.exe', 'query', 'HKLM\Software\Microsoft\Windows\CurrentVersion', '/v', 'ProgramFilesDir' }
    'host: cscript' = @{ Program = $QueryScript + 'root\cimv2', 'Win32_LogicalDisk' }
    'host: Get-WmiObject' = @{ Needs = 'Get-WmiObject'; Script = { (Get-WmiObject Win32_LogicalDisk).Name } }
    'host: Get-CimInstance' = @{ Script = { (Get-CimInstance Win32_LogicalDisk).Name } }
}

function Get-Excerpt([hashtable] $Run) {
    if ($Run.Failure) { $Run.Failure } else { 'unexpected output' }
    "$($Run.Errors)`n$($Run.Output)" -split '\r?\n' -match '\S' | Select-Object -First 4
}

function Test-Client([string] $Label, [hashtable] $Probe, [string[]] $CommandLine, [int] $Seconds) {
    if (-not [IO.File]::Exists($CommandLine[0])) { return New-Verdict 'not run' $Label "There is no $($CommandLine[0])." }
    if ($Probe.Needs -and -not (Get-Command "Microsoft.PowerShell.Management\$($Probe.Needs)" -ErrorAction Ignore)) {
        return New-Verdict 'not run' $Label "This PowerShell has no $($Probe.Needs)."
    }
    $expected = $Probe.Expect
    if (-not $expected) {
        $outside = Invoke-Program $CommandLine $Seconds
        if ($outside.Failure -or -not $outside.Output) { return New-Verdict 'not run' $Label @('It fails without clusapi, too:'; Get-Excerpt $outside) }
        $expected = '^' + [regex]::Escape($outside.Output) + '$'
    }
    $run = Invoke-Simulated $ClientCluster $CommandLine $Seconds
    if ($run.Failure -or $run.Output -notmatch $expected) { New-Verdict 'fails' $Label (Get-Excerpt $run) } else { New-Verdict 'works' $Label }
}

function Test-Clients([int] $Seconds) {
    $systems = @{ Suffix = ''; Folder = "$env:SystemRoot\System32"; Shell = $Shell },
    @{ Suffix = ' (32-bit)'; Folder = "$env:SystemRoot\SysWOW64"; Shell = "$env:SystemRoot\SysWOW64\WindowsPowerShell\v1.0\powershell.exe" }
    foreach ($system in $systems) {
        foreach ($name in $ClientProbes.Keys) {
            $probe = $ClientProbes[$name]
            if ($probe.Only64 -and $system.Suffix) { continue }
            $commandLine = if ($probe.Script) { Get-ScriptCommand "$PSScriptRoot/Invoke-Client.ps1" $name $system.Shell }
            else { "$($system.Folder)\$($probe.Program[0])"; $probe.Program | Select-Object -Skip 1 }
            Test-Client "$name$($system.Suffix)" $probe $commandLine $Seconds
        }
    }
}
