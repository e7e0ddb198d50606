# The parts that need no Windows.
BeforeAll {
    $root = "$PSScriptRoot/../.."
    . "$root/tools/compare/lib/Library.ps1"

    function Read-Answers([string[]] $Lines) {
        $recording = New-Recording
        Add-Answers $recording @{} ($Lines -replace '\|', "`t" -join "`n") 3>$null
        Save-Recording $recording "$TestDrive/answers.tsv"
        Read-Recording "$TestDrive/answers.tsv"
    }

    function Get-CopyText([string] $File) {
        $program = "$env:CLUS_LINUX_BINARIES/clusctl"
        $export = Invoke-Program $program, run, --keep, never, --from, $File, '--', $program, export, --secrets 3000
        $export.Failure | Should -BeNullOrEmpty -Because $export.Errors
        Format-Json (New-AnonymousCopy $export.Output).File
    }
    $started = '>probe|api node', '>object|cluster|', '>member|State||number|0'
}

Describe 'a probe' {
    It 'is the same if both sides finish and agree' {
        $null = Compare-Recording (Read-Answers ($started + '>done')) (Read-Answers ($started + '>done')) | Write-Report same, differs
        $script:ReportStatus | Should -Be 0
    }

    It 'is never the same if it <Case>' -ForEach @(
        @{ Case = 'fails alike on both sides'; Left = '>failed|Win32Exception 5|x'; Right = '>failed|Win32Exception 5|x' }
        @{ Case = 'fails on one side'; Left = '>done'; Right = '>failed|Win32Exception 5|x' }
        @{ Case = 'stops at the same place on both sides'; Left = ''; Right = '' }
    ) {
        $report = Compare-Recording (Read-Answers ($started + $Left)) (Read-Answers ($started + $Right)) | Write-Report same, differs
        $report[-1] | Should -Be 'same: 0, differs: 0, not run: 1'
        $script:ReportStatus | Should -Be 1
    }

    It 'is never the same if a side lacks it' {
        (Compare-Recording (Read-Answers) (Read-Answers ($started + '>done'))).Verdict | Should -Be 'not run'
        $null = Compare-Recording (Read-Answers) (Read-Answers) | Write-Report same, differs
        $script:ReportStatus | Should -Be 1
    }

    It 'is never the same if its client <Reason>' -ForEach @(
        @{ Reason = 'timed out'; Line = '/bin/sleep', '3000' }, @{ Reason = 'did not finish'; Line = '/bin/true' }
    ) {
        function Export-ClusterText { '{"name": "C", "nodes": {"N": {}}}' }
        function Get-ScriptCommand { $Line }
        $RecordedClients = @('api')
        $recording = Get-Recording '' $(if ($Reason -eq 'timed out') { 1 } else { 3000 }) 3>$null
        $verdict = Compare-Recording $recording $recording | Where-Object Probe -EQ api
        "$($verdict.Verdict) $($verdict.Details)" | Should -BeLike "not run *$Reason*"
    }
}

Describe 'a recording' {
    It 'omits messages, and objects that appeared after the export' {
        $null = Read-Answers '>probe|api group', '>object|group|zebra', '>member|State||number|0', '>failed|Win32Exception 5|No zebra'
        Get-Content -Raw "$TestDrive/answers.tsv" | Should -Not -Match zebra
    }

    It 'is refused if it is cut short' {
        $null = Read-Answers ($started + '>done')
        Get-Content "$TestDrive/answers.tsv" | Select-Object -SkipLast 1 | Set-Content "$TestDrive/short.tsv"
        { Read-Recording "$TestDrive/short.tsv" } | Should -Throw '*not a complete recording*'
    }
}

Describe 'the anonymous copy' {
    It 'of <_.Name> can be applied, and is its own copy' -ForEach (Get-Item "$PSScriptRoot/../../samples/clusters/*.json") {
        Get-CopyText $_ | Set-Content "$TestDrive/copy.json" -NoNewline
        Get-CopyText "$TestDrive/copy.json" | Should -Be (Get-Content -Raw "$TestDrive/copy.json")
    }

    It 'has no secret, even if the export has' {
        Get-CopyText "$PSScriptRoot/customer.json" | Should -Not -Match 'zebra|172\.29\.|fd77|987654'
    }

    It 'omits a key that it does not know' {
        Format-Json (New-AnonymousCopy '{"name": "C", "nodes": {"N": {"owner": "zebra"}}, "zebra": 1}').File | Should -Not -Match zebra
    }
}

Describe 'the command' {
    It 'exits with <Status> for diff a <Other>' -ForEach @(
        @{ Other = 'a'; Status = 0 }, @{ Other = 'b'; Status = 1 }, @{ Other = 'missing'; Status = 2 }
    ) {
        Save-Recording (Read-Answers ($started + '>done')) "$TestDrive/a"
        Save-Recording (Read-Answers ($started + '>member|Extra||number|0', '>done')) "$TestDrive/b"
        $null = & "$root/tools/compare/Compare-Windows.ps1" diff "$TestDrive/a" "$TestDrive/$Other"
        $LASTEXITCODE | Should -Be $Status
    }

    It 'does not replay on a node' {
        Mock Test-Path { $true } -ParameterFilter { $Path -eq 'HKLM:\Cluster' }
        { Get-RecordingOfCopy (New-Recording) 1 } | Should -Throw '*is a cluster node*'
    }
}
