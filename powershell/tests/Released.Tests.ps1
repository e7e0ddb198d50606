# What scripts of earlier releases rely on, and scripts that reach the library in several ways.

BeforeAll {
    Import-Module FailoverClusters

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
}
