$assembly = [System.IO.Path]::Combine($PSScriptRoot, 'FailoverClusters.Cim.dll')

# Of two cmdlets with one name, the one that is loaded later wins, and Windows loads its own when it likes. An alias always wins.
if ($env:OS -eq 'Windows_NT') {
    foreach ($name in (Import-Module -Name $assembly -Prefix Virtual -PassThru).ExportedCmdlets.Keys -replace '-Virtual', '-') {
        Set-Alias -Name $name -Value $name.Replace('-', '-Virtual')
    }
}
else {
    Import-Module -Name $assembly
}

# Where the system has a short name already, it is read-only and leads here by the long one.
$short = @{
    gcim = 'Get-CimInstance'; gcai = 'Get-CimAssociatedInstance'; icim = 'Invoke-CimMethod'
    ncms = 'New-CimSession'; rcms = 'Remove-CimSession'; gwmi = 'Get-WmiObject'
}
foreach ($name in $short.Keys) {
    if (-not $ExecutionContext.InvokeProvider.Item.Exists("Alias:$name")) { Set-Alias -Name $name -Value $short[$name] }
}

Export-ModuleMember -Cmdlet * -Alias *
