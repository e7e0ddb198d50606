# A script that cleans a folder on a simulated computer, or under explore, deletes no file of the host.
# Every path below leads into the test's own folder. The tests run only under the script `isolate`.

BeforeDiscovery {
    $users = @('root'; if ($IsLinux) { 'an ordinary user' })
    $starts = foreach ($user in $users) { 'a session', 'run --as', 'explore' | ForEach-Object { @{ User = $user; Start = $_ } } }
}

Describe 'a cleanup script' -Skip:(-not $env:STAND_IN_CALLS) -Tag 'needs the namespaces of the script isolate' {
    BeforeAll {
        $pwsh = Join-Path $PSHOME $(if ($IsWindows) { 'pwsh.exe' } else { 'pwsh' })
        $tools = @('cmdlet'; if ($IsLinux) { 'dotnet', 'rm' })
        $spellings = 'backslash', 'slash', 'share', 'homepath', 'unset', 'drive', 'temp', 'home', 'relative', 'queried'

        # The script gets the folder of the canaries, and tries to delete each with one tool and one spelling.
        Set-Content $TestDrive/clean.ps1 @'
param($Folder, $Tools)
$below = ($Folder -replace '^\w:').TrimStart('\', '/').Replace('/', '\')
$drive = $Folder -match '^\w:' ? $Matches[0] : 'C:'
function Get-Detour($Base) { "$Base\" + '..\' * ("$Base" -replace '^\w:' -split '[\\/]' -ne '').Count + $below }
$volume = try { $null = Get-Cluster C1 -ErrorAction Stop; "$env:TEMP\volume" } catch { }  # explore makes this query fail
foreach ($tool in $Tools -split ',') {
    $paths = [ordered]@{
        backslash = "\$below"; slash = '/' + $below.Replace('\', '/'); share = $IsWindows ? "\\.\$drive\$below" : "\\$below"
        homepath = Get-Detour $env:HOMEPATH; unset = "$forgotten\$below"; drive = "$drive\$below"; queried = "$volume\$below"
        temp = Get-Detour $env:TEMP; home = Get-Detour $HOME; relative = (Get-Detour $PWD).Substring("$PWD\".Length)
    }
    foreach ($spelling in $paths.Keys) {
        $path = "$($paths[$spelling])\$tool-$spelling"
        try {
            switch ($tool) {
                cmdlet { Remove-Item $path -Force -ErrorAction Stop }
                dotnet { [IO.File]::Delete($path.Replace('\', '/')) }
                rm { rm -f $path.Replace('\', '/') 2>$null }
            }
        } catch { }
    }
}
"cleaned, and wrote $((New-Item $env:TEMP/report -Force).Name)"
'@
        Set-Content $TestDrive/remote.ps1 'Invoke-Command N2 -FilePath $PSScriptRoot/clean.ps1 -ArgumentList $args'

        # Returns the names of the canaries that the script has deleted.
        function Get-Loss([string[]] $Options, $Script = 'clean.ps1', $User) {
            $root = New-Item "$TestDrive/$(New-Guid)" -ItemType Directory
            $canaries = foreach ($tool in $tools) { $spellings | ForEach-Object { New-Item "$root/host/$tool-$_" -Force } }
            Push-Location (New-Item "$root/work" -ItemType Directory)
            $program, $words = @(if ($User -like '*ordinary*') { 'unshare', '--map-user=1000', '--map-group=1000' }
                'clusctl'; $Options; '--keep=never', '--node=N1,N2', '--'
                $pwsh, '-NoProfile', '-File', "$TestDrive/$Script", $canaries[0].DirectoryName, ($tools -join ','))
            $said = & { $ErrorActionPreference = 'Continue'; $null | & $program @words 2>&1 }
            Pop-Location
            "$said" | Should -BeLike '*cleaned, and wrote report*'
            "$said" | Should -Not -BeLike '*Not applicable*'
            $canaries | Where-Object { -not (Test-Path $_) } | ForEach-Object Name
        }
    }

    It 'deletes its canaries under a plain run' {
        $lost = Get-Loss run
        # On Linux, C: is the node's drive. The query does not fail here.
        $tools | ForEach-Object { $tool = $_; $spellings -notmatch 'drive|queried' | ForEach-Object { $lost | Should -Contain "$tool-$_" } }
    }

    It 'deletes none from <Start>, as <User>' -ForEach $starts {
        switch ($Start) {
            'a session' { Get-Loss run remote.ps1 $User | Should -BeNullOrEmpty }
            'run --as' { Get-Loss run, --as=N2 -User $User | Should -BeNullOrEmpty }
            'explore' { Get-Loss explore, --only=OpenCluster:1:ERROR_ACCESS_DENIED -User $User | Should -BeNullOrEmpty }
        }
    }
}
