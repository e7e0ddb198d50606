# For a target that is not simulated, a replaced cmdlet behaves as the original.

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    $null = New-VirtualClusterFixture N1, N2, N3 -ComputerName N1

    function Get-Original([string] $Name) {
        'Management', 'Core' | ForEach-Object { Get-Command "Microsoft.PowerShell.$_\$Name" -ErrorAction Ignore }
    }

    # Returns the output and the errors, with their line. A null for a mandatory parameter has a longer ID in the original.
    function Get-Outcome([scriptblock] $Use, $Command) {
        $ErrorActionPreference = 'Continue'
        $(try { & $Use $Command 2>&1 } catch { $_ }) | ForEach-Object {
            if ($_ -is [Management.Automation.ErrorRecord]) { "$($_.FullyQualifiedErrorId.Split(',')[0] -replace 'NullNotAllowed') $($_.InvocationInfo.ScriptName):$($_.InvocationInfo.ScriptLineNumber)" }
            else { "$($_.GetType()) $_" }
        }
    }

    function Assert-Same([string] $Name, [scriptblock] $Use) {
        $expected = Get-Outcome $Use (Get-Original $Name)
        $expected | Should -Not -BeNullOrEmpty
        Get-Outcome $Use "FailoverClusters.Computer\$Name" | Should -Be $expected
    }
}

AfterAll { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

Describe 'a replaced cmdlet' {
    It 'has every parameter and alias of the original' {
        foreach ($ours in (Get-Module FailoverClusters.Computer).ExportedCmdlets.Values) {
            $missing = (Get-Original $ours.Name).Parameters.Values | ForEach-Object { $_.Name; $_.Aliases } |
                Where-Object { $_ -and $_ -notin $ours.Parameters.Keys + $ours.Parameters.Values.Aliases }
            $missing | Should -BeNullOrEmpty -Because $ours.Name
        }
    }

    It 'gives the result of <Name>: <Use>' -ForEach @(
        @{ Name = 'Invoke-Command'; Use = { 1, 2 | & $args[0] { "$input $args" } -ArgumentList 3 } }
        @{ Name = 'Invoke-Command'; Use = { & $args[0] { Write-Error mine -ErrorId Mine; 1 } } }
        @{ Name = 'Invoke-Command'; Use = { & $args[0] -Session $null { 1 } } }
        @{ Name = 'Invoke-Command'; Use = { & $args[0] { 1 } -NoNewScope -AsJob } }
        @{ Name = 'Enter-PSSession'; Use = { & $args[0] -Id 4711 } }
    ) { Assert-Same $Name $Use }

    It 'gives the result of <Name>: <Use>' -Skip:(-not $IsWindows) -Tag 'needs the service cmdlets of Windows' -ForEach @(
        @{ Name = 'Get-Service'; Use = { & $args[0] Spooler, NoSuch, EventLog } }
        @{ Name = 'Get-Service'; Use = { [pscustomobject]@{ Service = 'Spooler' } | & $args[0] } }
        @{ Name = 'Get-Service'; Use = { [pscustomobject]@{ Name = 'Spooler', 'EventLog'; ComputerName = 'other.invalid' } | & $args[0] } }
        @{ Name = 'Get-Service'; Use = { 'Spooler' | & $args[0] -Name EventLog } }
        @{ Name = 'Get-Service'; Use = { & $args[0] -Name Spooler -DisplayName Other } }
        @{ Name = 'Get-Service'; Use = { & $args[0] -DisplayName $null } }
        @{ Name = 'Get-Service'; Use = { & $args[0] -Include $null } }
    ) { Assert-Same $Name $Use }

    It 'selects no service for an object without a name' {
        [pscustomobject]@{ Service = 'W3SVC' } | Get-Service -ErrorAction SilentlyContinue -ErrorVariable failure | Should -BeNullOrEmpty
        $failure.FullyQualifiedErrorId | Should -BeLike 'NoServiceFoundForGivenName,*'
    }

    It 'can be mocked without the type of a parameter' {
        Mock Invoke-Command { $Session } -RemoveParameterType Session
        Invoke-Command -Session 'not a session' { 1 } | Should -Be 'not a session'
    }

    It 'wins against ServerManager, but not against a stub' {
        Invoke-Fresh {
            Import-Module FailoverClusters
            New-Module -Name ServerManager { function Get-WindowsFeature { "system $args" } } | Import-Module
            (Get-WindowsFeature Failover-Clustering -ComputerName N2).InstallState
            Get-WindowsFeature -Vhd disk | ForEach-Object { $_.Split()[0] }
            function Get-WindowsFeature { 'stub' }
            Get-WindowsFeature
        } | Should -Be Installed, system, stub
    }

    It 'needs -Wait for a timeout' {
        { Restart-Computer -ComputerName N2.invalid -Timeout 60 -ErrorAction Stop } | Should -Throw '*only with -Wait*'
    }
}

# On a simulated computer, the service cmdlets change the host's services only if the user allows that.
Describe 'a replaced cmdlet that changes a service, outside a simulated computer' {
    BeforeAll {
        Remove-VirtualClusterFixture -WarningAction SilentlyContinue
        $null = New-VirtualClusterFixture N1, N2, N3
    }

    It 'gives the result of <Name>: <Use>' -Skip:(-not $IsWindows) -Tag 'needs the service cmdlets of Windows' -ForEach @(
        @{ Name = 'Stop-Service'; Use = { [pscustomobject]@{ Service = 'NoSuch' } | & $args[0] -WhatIf } }
        @{ Name = 'Start-Service'; Use = { & $args[0] (Get-Service EventLog) -WhatIf; 'bound' } }
        @{ Name = 'Set-Service'; Use = { & $args[0] -SN NoSuch -StartupType Manual } }
        @{ Name = 'Set-Service'; Use = { & $args[0] NoSuch -StartupType Sometimes } }
    ) { Assert-Same $Name $Use }
}
