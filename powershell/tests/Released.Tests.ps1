# What scripts of earlier releases rely on, and scripts that reach the library in several ways.

BeforeAll {
    Import-Module FailoverClusters
    $namespace = 'Microsoft.FailoverClusters.PowerShell'

    function Invoke-UnderRun([string[]] $Options, [scriptblock] $Script) {
        Set-Content "$TestDrive/script.ps1" $Script
        clusctl run --keep never --instant --node 'N1,N2' @Options '--' "$PSHOME/pwsh" -NoProfile -File "$TestDrive/script.ps1"
    }
}

Describe 'one copy of the library' -Skip:$IsWindows -Tag 'needs the Linux library' {
    It 'serves the cmdlets after a CIM query, and the imports of a script' {
        Invoke-UnderRun '--as', N1 {
            $ErrorActionPreference = 'Stop'
            $null = Get-CimInstance Win32_ComputerSystem
            (Set-ClusterQuorum -FileShareWitness \\FILES\Witness).QuorumResource.Name
            $loader = 'Runtime.InteropServices.NativeLibrary' -as [type]  # which 5.1 lacks
            $null = $loader::Load('libclusapi.dll.so')
            @((Get-Process -Id $PID).Modules.FileName -match '/libclusapi\.so\.' | Select-Object -Unique).Count
        } | Should -Be 'File Share Witness', 1
    }
}

Describe 'the names of 0.3.0' {
    It 'include the type <Old>' -ForEach @(
        @{ Old = 'QuorumType'; New = 'ClusterQuorumType' }
        @{ Old = 'VmMigrationType'; New = 'VmMigrationType' }
        @{ Old = 'ClusterCharacteristics'; New = 'ClusterResourceAndResourceTypeCharacteristics' }
        @{ Old = 'ClusterGroupStatusInformation'; New = 'ClusterApplicationStatusInformation' }
        @{ Old = 'ClusterEnableSharedVolumes'; New = 'ClusterSharedVolumesSetting' }
        @{ Old = 'ClusterCloudPlatform'; New = 'ClusterCloudType' }
        @{ Old = 'ClusterAccessControlType'; New = 'AccessControlType' }
    ) {
        ("$namespace.$Old" -as [type]).Name | Should -Be $New
    }

    It 'include no type in strict mode' -Skip:$IsWindows -Tag 'needs Linux: it starts PowerShell by its Linux name' {
        Invoke-UnderRun '--strict' {
            Import-Module FailoverClusters
            'QuorumType', 'ClusterQuorumType' | Where-Object { "Microsoft.FailoverClusters.PowerShell.$_" -as [type] }
        } | Should -Be ClusterQuorumType
    }
}

Describe 'a test of 0.3.0' {
    BeforeEach { $cluster = New-VirtualClusterFixture -Instant }
    AfterEach { Remove-VirtualClusterFixture -WarningAction SilentlyContinue }

    It 'can spare the later forms of a function' {
        (Add-VirtualClusterFault -Function PauseClusterNode -Exact).Exact | Should -BeTrue
        $null = $cluster.AddFault(@{ Function = 'PauseClusterNodeEx'; Exact = $true })
        (Suspend-ClusterNode N2).State | Should -Be Paused
        $null = Add-VirtualClusterFault -Function PauseClusterNode
        { Suspend-ClusterNode N3 -ErrorAction Stop } | Should -Throw
    }

    It 'can give a duration in ticks, and gets a warning' {
        $cluster.Advance([timespan]::FromHours(1).Ticks)
        $null = $cluster.AddFault(@{ Function = 'OpenClusterGroup'; Delay = 20000 })
        ($cluster.Request('clock show') | ConvertFrom-Json).advancedMs | Should -Be 3600000
        ($cluster.Request('fault list') | ConvertFrom-Json).delayMs | Should -Be 2
        "$($cluster.Warnings)" | Should -BeLike '*needs a unit*'
    }
}
