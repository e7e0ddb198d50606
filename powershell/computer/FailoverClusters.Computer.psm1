# Of two cmdlets with one name, the one that is loaded later wins. Functions, such as the stubs of a test, still come first.
Import-Module -Name Microsoft.PowerShell.Management -Global -Verbose:$false -WarningAction SilentlyContinue  # it may be a snap-in
Import-Module -Name ([System.IO.Path]::Combine($PSScriptRoot, 'FailoverClusters.Computer.dll'))
& ([System.IO.Path]::Combine($PSScriptRoot, 'Protect-Children.ps1'))

$short = @{ 'Add-WindowsFeature' = 'Install-WindowsFeature'; 'Remove-WindowsFeature' = 'Uninstall-WindowsFeature' }
foreach ($name in $short.Keys) {
    if (-not (Test-Path "Function:$name")) { Set-Alias -Name $name -Value $short[$name] -WhatIf:$false -Confirm:$false }
}

Export-ModuleMember -Cmdlet * -Alias *
