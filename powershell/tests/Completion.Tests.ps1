# The script of "clusctl completion powershell".

BeforeAll {
    Import-Module FailoverClusters
    $lab = New-VirtualClusterFixture -Instant
    $lab.Run('completion', 'powershell') | Invoke-Expression
}

AfterAll { Remove-VirtualClusterFixture }

Describe 'completion' {
    It 'inserts <_> as one word' -ForEach "Ann's VM", "Bob$([char] 0x2019)s VM", "Eve$([char] 0x2018); Get-Date; $([char] 0x201B)x" {
        $null = Add-ClusterGroup $_
        $typed = 'clusctl group show ' + $_.Substring(0, 3)
        $inserted = (TabExpansion2 $typed $typed.Length).CompletionMatches[0].CompletionText
        $tokens = $null
        $null = [System.Management.Automation.Language.Parser]::ParseInput($inserted, [ref] $tokens, [ref] $null)
        $tokens.Kind | Should -Be StringLiteral, EndOfInput
        $tokens[0].Value | Should -BeExactly $_
    }
}
