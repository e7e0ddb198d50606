# Lists what Windows PowerShell 5.1 would refuse or misread in these scripts. It runs in PowerShell 7.
using namespace System.Management.Automation.Language
param([Parameter(Mandatory)] [string[]] $Path)

function Find-Token([Token[]] $Tokens) {
    $previous = $null
    foreach ($token in $Tokens) {
        $kind = "$($token.Kind)"
        if ($kind -match '^(Question.*|AndAnd|OrOr|Clean)$' -or ($kind -eq 'Pipe' -and $previous -eq 'NewLine') -or
            ($kind -eq 'Number' -and $token.Text -match '^0b|[usyn]l?$') -or
            ($kind -match 'Expandable' -and $token.Text -cmatch '(?<!`)`(e|u\{)') -or
            ($kind -ne 'Comment' -and -not $hasBom -and $token.Text -cmatch '[^\x00-\x7f]')) { $token }
        if ($token.NestedTokens) { Find-Token $token.NestedTokens }
        $previous = $kind
    }
}

foreach ($file in Get-Item $Path) {
    $tokens = $errors = $null
    $null = [Parser]::ParseFile($file, [ref] $tokens, [ref] $errors)
    $hasBom = [IO.File]::ReadAllBytes($file)[0] -eq 0xEF  # without one, 5.1 reads the ANSI code page
    foreach ($found in @($errors) + @(Find-Token $tokens)) { "$($file.Name):$($found.Extent.StartLineNumber): $($found.Extent.Text)" }
}
