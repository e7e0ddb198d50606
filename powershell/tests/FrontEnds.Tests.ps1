# Each task gives the same cluster, error and warnings through every front end that has it.

BeforeDiscovery {
    $create = 'cluster create LAB --node N1,N2 --ip 10.0.0.50'
    $role = 'group create Web --ip 10.0.0.51 --application C:\App\web.exe'
    $machine = 'group create Guest --type VirtualMachine'

    # A string is a command of clusctl, and asks for Windows' result. The first way of a task is the reference.
    $tasks = [ordered]@{
        'create'                      = [ordered]@{
            cmdlet  = { New-Cluster LAB -Node N1, N2 -StaticAddress 10.0.0.50 }
            clusctl = $create
            wmi     = { New-WmiCluster N1, N2 }
            page    = { Send-Page create @{ nodes = 'N1', 'N2'; addresses = @('10.0.0.50'); distributed = $false; windowsDefaults = $true } }
            fixture = {
                $fit = @{ domain = 'corp.example'; disks = '1', '2' }
                New-VirtualClusterFixture N1, N2 -Name LAB -StaticAddress 10.0.0.50 -WindowsDefaults -Computers @{
                    N1 = $fit; N2 = $fit; N3 = $fit; BARE = @{ domain = 'corp.example'; feature = 'missing' }
                }
            }
            file    = { Invoke-Ctl apply "$TestDrive/plain.json" --windows-defaults }
        }
        'create with an unfit node'   = [ordered]@{
            cmdlet  = { New-Cluster LAB -Node N1, BARE -StaticAddress 10.0.0.50 }
            clusctl = $create -replace 'N2', 'BARE'
            wmi     = { New-WmiCluster N1, BARE }
        }
        'validate'                    = [ordered]@{
            cmdlet  = { Test-Cluster N1, N3 -Include Inventory, 'Storage Spaces Direct' -ReportName "$TestDrive/report" 3>&1 | Select-String 'was not run|Had' | ForEach-Object { Write-Warning ($_ -replace '(?s).*(Had.*?)\r?\n.*', '$1') } }
            clusctl = { Write-Warning (Invoke-Ctl cluster validate --node 'N1,N3' --include 'Inventory,Storage Spaces Direct' --json | ConvertFrom-Json).verdict }
        }
        'add a node'                  = [ordered]@{ cmdlet = { Add-ClusterNode N3 }; clusctl = 'node add N3'; wmi = { (Get-Wmi Cluster).AddNode('N3') } }
        'add an unfit node'           = [ordered]@{ cmdlet = { Add-ClusterNode BARE }; clusctl = 'node add BARE'; wmi = { (Get-Wmi Cluster).AddNode('BARE') } }
        'add a role'                  = [ordered]@{
            cmdlet  = { Add-ClusterGenericApplicationRole Web -StaticAddress 10.0.0.51 -CommandLine C:\App\web.exe }
            clusctl = $role
            page    = { Send-Page run @{ command = 'group create'; words = @('Web'); options = @{ '--ip' = @('10.0.0.51'); '--application' = @('C:\App\web.exe'); '--windows-defaults' = @() } } }
        }
        'add a file server'           = [ordered]@{
            cmdlet  = { Add-ClusterFileServerRole FS -StaticAddress 10.0.0.51 -Storage 'Cluster Disk 2' }
            clusctl = { Invoke-Ctl group create FS --type FileServer --ip 10.0.0.51 --disk 'Cluster Disk 2' --windows-defaults }
        }
        'add a role on the witness'   = [ordered]@{
            cmdlet  = { Add-ClusterServerRole FS -StaticAddress 10.0.0.51 -Storage 'Cluster Disk 1' }
            clusctl = { Invoke-Ctl group create FS --ip 10.0.0.51 --disk 'Cluster Disk 1' --windows-defaults }
        }
        'add a virtual machine'       = [ordered]@{ cmdlet = { Add-ClusterVirtualMachineRole Guest }; clusctl = $machine; wmi = { (Get-Wmi Cluster).AddVirtualMachine('Guest') } }
        'add a disk'                  = [ordered]@{
            cmdlet = { Invoke-Ctl computer set N1 N2 --disk '1,2,3'; Get-ClusterAvailableDisk | Add-ClusterDisk }
            wmi    = { Invoke-Ctl computer set N1 N2 --disk '1,2,3'; (Get-Wmi AvailableDisk).AddToCluster() }
        }
        'set a disk witness'          = [ordered]@{
            cmdlet  = { Set-ClusterQuorum -DiskWitness 'Cluster Disk 2' }
            clusctl = { Invoke-Ctl quorum witness 'Cluster Disk 2' --windows-defaults }
            wmi     = { (Get-Wmi Cluster).SetMajorityQuorum('Cluster Disk 2') }
        }
        'set a share witness'         = [ordered]@{ cmdlet = { Set-ClusterQuorum -FileShareWitness \\files\w }; clusctl = 'quorum witness --share \\files\w' }
        'set a witness on a node'     = [ordered]@{ cmdlet = { Set-ClusterQuorum -FileShareWitness \\N1\w }; clusctl = 'quorum witness --share \\N1\w' }
        'remove the witness'          = [ordered]@{ cmdlet = { Set-ClusterQuorum -NoWitness }; clusctl = 'quorum majority'; wmi = { (Get-Wmi Cluster).SetNodeMajorityQuorum() } }
        'put a node into a rack'      = [ordered]@{
            cmdlet = { New-ClusterFaultDomain -Name R1 -Type Rack; Set-ClusterFaultDomain N2 -Parent R1 }
            wmi    = {
                Invoke-CimMethod MSCluster_FaultDomain @ns -MethodName CreateFaultDomain -Arguments @{ Name = 'R1'; FaultDomainType = 2000 }
                (Get-Wmi FaultDomain | Where-Object Name -EQ N2).MoveFaultDomain('R1')
            }
        }
    }

    # What released behavior requires. Each row has text that only Windows' result has, and text that only this one has.
    $differences = @(
        @{ Task = 'create'; Way = $create; Lacks = '"witness"', 'Site:'; Has = @() }
        @{ Task = 'add a role'; Way = $role; Lacks = '"DnsName": "Web"', '"C:\\App"'; Has = '"Web Service"', '"CurrentDirectory": "/"', '"offline"' }
        @{ Task = 'add a virtual machine'; Way = $machine; Lacks = 'VmID'; Has = @() }
    ) | ForEach-Object { $_ + @{ Reference = $tasks[$_.Task].cmdlet } }
    $cases = foreach ($task in $tasks.Keys) { @{ Task = $task; Ways = $tasks[$task] } }
}

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    $clusctl = 'clusctl'

    function Invoke-Ctl {
        $ErrorActionPreference = 'Continue'  # before PowerShell 7.2, redirected standard error counts as an error
        $said = & $clusctl @args 2>&1 | ForEach-Object { if ("$_" -match '^Warning: (.*)') { Write-Warning $Matches[1] } else { "$_" } }
        if ($LASTEXITCODE) { throw "$said" }
        $said
    }

    function Get-Wmi($Class) { Get-WmiObject "MSCluster_$Class" @ns }

    function New-WmiCluster($Nodes) {
        Invoke-CimMethod MSCluster_Cluster @ns -MethodName CreateCluster -Arguments @{
            ClusterName = 'LAB'; NodeNames = $Nodes; IPAddresses = '10.0.0.50'; SubnetMasks = '255.255.255.0'
        }
    }

    function Send-Page($Call, $Body) {
        $server = [Diagnostics.Process]::Start([Diagnostics.ProcessStartInfo]@{
                FileName = $clusctl; Arguments = 'ui --no-browser'; RedirectStandardOutput = $true; RedirectStandardError = $true
                UseShellExecute = $false
            })
        try {
            $origin, $secret = $server.StandardOutput.ReadLine() -split '/#secret='
            $direct = if ($PSVersionTable.PSEdition -eq 'Desktop') { @{ UseBasicParsing = $true } } else { @{ NoProxy = $true } }
            Invoke-WebRequest "$origin/api/$Call" -Method Post @direct -Headers @{ Authorization = "Bearer $secret"; Origin = $origin } -Body (
                $Body + @{ cluster = 'LAB' } | ConvertTo-Json -Depth 4)
        }
        finally { $server.Kill(); $server.WaitForExit() }
    }

    function Reset-State {
        $env:CLUSAPI_STATE_DIR = "$TestDrive/$(New-Guid)"
        Invoke-Ctl computer set N1 N2 N3 --domain corp.example --disk '1,2'
        Invoke-Ctl computer set BARE --domain corp.example --feature missing
    }

    # Returns the warnings, the error and the export as one text, without what is random.
    function Get-Result($Task, $Way, [string[]] $Options) {
        Reset-State
        if ($Task -notlike 'create*') { $null = New-Cluster LAB -Node N1, N2 -StaticAddress 10.0.0.50 }
        $PSDefaultParameterValues = @{ '*-Cluster*:ErrorAction' = 'Stop' }
        $words = @(-split "$Way") + $Options
        $said = try { & { if ($Way -is [string]) { Invoke-Ctl @words } else { & $Way } } 3>&1 | Where-Object { $_ -is [Management.Automation.WarningRecord] } }
        catch {
            $code = $_.Exception.InnerException.ForEach({ if ($_.MessageId) { $_.ErrorCode } else { $_.NativeErrorCode } })[0]
            if ($null -eq $code) { $code = "$_" -replace '(?s).*?ERROR_\w+ \((\d+)\).*', '$1' }
            "error $code"
        }
        $export = & { $ErrorActionPreference = 'Continue'; & $clusctl export --cluster LAB 2>$null }
        if ("$Way" -match 'Fixture') { Remove-VirtualClusterFixture }
        (@($said) + $export) -replace '[0-9a-f]{8}(-?[0-9a-f]{4}){4}[0-9a-f]{8}', 'ID' -join "`n"
    }
}

Describe 'a task' {
    BeforeEach { $env:CLUSAPI_INSTANT, $env:CLUSAPI_COMPUTER_NAME, $env:CLUSAPI_CONFIG, $env:COMPUTERNAME = 1, 'N1', $null, 'N1' }
    AfterEach { $env:CLUSAPI_INSTANT = $env:CLUSAPI_COMPUTER_NAME = $env:COMPUTERNAME = $null }

    It 'is the same everywhere: <Task>' -ForEach $cases {
        if ($Ways['file']) {
            Reset-State
            Invoke-Ctl cluster create LAB --node 'N1,N2' --ip 10.0.0.50
            Invoke-Ctl export --output "$TestDrive/plain.json"
        }

        $expected = Get-Result $Task $Ways.cmdlet
        $expected -match '(?m)^error' | Should -Be ($Task -match 'unfit| on ') -Because $expected
        foreach ($name in $Ways.Keys | Select-Object -Skip 1) {
            Get-Result $Task $Ways[$name] --windows-defaults | Should -BeExactly $expected -Because $name
        }
    }

    It 'keeps its released defaults: <Way>' -ForEach $differences {
        $windows, $released = (Get-Result $Task $Reference), (Get-Result $Task $Way @())
        foreach ($text in $Lacks) { $windows.Contains($text), $released.Contains($text) | Should -Be $true, $false -Because $text }
        foreach ($text in $Has) { $windows.Contains($text), $released.Contains($text) | Should -Be $false, $true -Because $text }
    }
}
