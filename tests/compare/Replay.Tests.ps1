# A simulated cluster plays the customer's.
BeforeAll {
    . "$PSScriptRoot/Wine.ps1"
    Copy-Item "$PSScriptRoot/customer.json" $TestDrive
    $recorded = Invoke-UnderWine Compare-Windows.ps1 record, customer.tsv '--from customer.json --as ZEBRA1'
    $recorded.Status | Should -Be 0 -Because $recorded.Text
    $text = Get-Content -Raw "$TestDrive/customer.tsv"
}

Describe 'a recording under Wine' {
    It 'has no name, address, ID or secret' {
        $text -split "`n" -match 'zebra|172\.29\.|fd77|987654|sqlcmd|\bKeys\b|[0-9a-f]{8}-[0-9a-f]{4}-|[^\t\r -~]' | Should -BeNullOrEmpty
    }

    It 'has the answer of <_>' -ForEach api, cmdlets, cim, wmi {
        $text | Should -Match "$_ group\tGROUP00002\tOwnerNode\t.*NODE00002"
        $text | Should -Match "$_ interface\tNODE00001 on NETWORK00002\tState"
    }

    It 'was made by calls that only read' {
        $calls = $recorded.Calls -replace '^\S+ \S+ ' -match '^\w+\('
        ($calls -match '^ClusterResourceControl').Count | Should -BeGreaterThan 0
        $calls -cnotmatch '^\w*(Open|Close|Get|Enum|Query)\w*\(|^\w+Control\(.*dwControlCode=\w+_(GET_|ENUM_|IS_|UNKNOWN)' | Should -BeNullOrEmpty
    }

    It 'does not differ from its copy' {
        $replayed = Invoke-UnderWine Compare-Windows.ps1 replay, customer.tsv
        $replayed.Lines | Should -Contain 'same: 40, differs: 0, not run: 0' -Because $replayed.Text
        $replayed.Status | Should -Be 0
    }

    It 'differs from a copy with five planted changes, in every client that shows them' {
        $planted = $text -replace '"SameSubnetThreshold": 15', '"SameSubnetThreshold": 16' -replace '"Priority": 3000', '"Priority": 1000' -replace
        '"ProbePort": 59999', '"ProbePort": 59998' -replace '"state": "Paused"', '"state": "Up"' -replace '"DifferentNode"', '"SameNode"'
        Set-Content "$TestDrive/planted.tsv" $planted -NoNewline
        $replayed = Invoke-UnderWine Compare-Windows.ps1 replay, planted.tsv
        $replayed.Status | Should -Be 1
        $found = $replayed.Lines -match '^ {12}' -replace '^ +|:.*' | Group-Object | ForEach-Object { "$($_.Count) $($_.Name)" }
        $found | Should -Because $replayed.Text -Be @(
            '4 cluster, SameSubnetThreshold', '4 GROUP00002, Priority', '1 node NODE00003, state', '4 NODE00003, State'
            '2 RESOURCE00002, ProbePort', '1 rule RULE00001, type')
    }
}
