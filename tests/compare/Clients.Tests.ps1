BeforeAll {
    . "$PSScriptRoot/Wine.ps1"
    $tried = Invoke-UnderWine Compare-Windows.ps1
}

Describe 'the clients under Wine' {
    It 'work, except for wmic, which does not reach the namespace there' {
        $tried.Lines -match '^fails ' -notmatch '32-bit' | Should -Be 'fails     WMI: wmic' -Because $tried.Text
        $tried.Lines -match '^works ' -notmatch '32-bit' | Should -HaveCount 19 -Because $tried.Text
        $tried.Status | Should -Be 1
    }

    It 'are not run if they are missing, or fail without clusapi too' {
        foreach ($probe in 'WMI: Get-WmiObject', 'host: Get-CimInstance') { $tried.Lines | Should -Contain "not run   $probe" }
    }
}
