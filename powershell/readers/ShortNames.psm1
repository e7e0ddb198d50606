# The short names that PowerShell has only on Windows.
Set-StrictMode -Off

$aliases = @{
    ac = 'Add-Content'; compare = 'Compare-Object'; gin = 'Get-ComputerInfo'; gsv = 'Get-Service'; iwmi = 'Invoke-WmiMethod'
    sasv = 'Start-Service'; spsv = 'Stop-Service'; start = 'Start-Process'; tnc = 'Test-NetConnection'; write = 'Write-Output'
}
foreach ($name in $aliases.Keys) { Set-Alias $name $aliases[$name] -WhatIf:$false -Confirm:$false }

# Linux has programs of the next three names. They still get each call that looks meant for them.
function Get-Program([string] $Name) { @(Get-Command $Name -CommandType Application)[0] }

function sort {
    $items = @($input)
    $isForCmdlet = ($args -match '^-(desc|prop|uniq|case)') -or $args.Where({ $_ -is [scriptblock] }) -or
        ($items.Where({ $_ -isnot [string] }, 'First').Count -and -not ($args -cmatch '^-[nrkthV-]')) -or
        ($args -and -not ($args -like '-*'))
    if (-not $MyInvocation.ExpectingInput) { & (Get-Program sort) @args }
    elseif ($isForCmdlet) { $items | Sort-Object @args }
    else { $items | & (Get-Program sort) @args }
}

function sleep {
    if ($args -match '^[\d.]+[smhd]$|^--|^inf') { & (Get-Program sleep) @args } else { Start-Sleep @args }
}

function mkdir {
    if ($args -match '^[A-Z]:|\\|^-(Path|Name|Force|ErrorAction|ea)') { New-Item -ItemType Directory @args } else { & (Get-Program mkdir) @args }
}

function shutdown.exe {
    if (-not $env:CLUSCTL_PROGRAM) { throw 'shutdown is simulated only under "clusctl run" or a fixture.' }
    & $env:CLUSCTL_PROGRAM __power windows shutdown.exe @args
}

function shutdown { shutdown.exe @args }

Export-ModuleMember -Function sort, sleep, mkdir, shutdown, shutdown.exe -Alias ac, compare, gin, gsv, iwmi, sasv, spsv, start, tnc, write
