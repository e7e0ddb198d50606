# The short names that PowerShell has only on Windows.
Set-StrictMode -Off

$aliases = @{
    ac = 'Add-Content'; compare = 'Compare-Object'; gin = 'Get-ComputerInfo'; gsv = 'Get-Service'; iwmi = 'Invoke-WmiMethod'
    sasv = 'Start-Service'; spsv = 'Stop-Service'; start = 'Start-Process'; tnc = 'Test-NetConnection'; write = 'Write-Output'
}
foreach ($name in $aliases.Keys) { Set-Alias $name $aliases[$name] -WhatIf:$false -Confirm:$false }

# Linux has programs of the next three names: see src/Startup/ShortNames.cs. A copy of each function runs in its caller's
# scope, so it can use nothing else of this module.
function sort {
    $private:shortNames, $private:pipedToSort = [Microsoft.FailoverClusters.PowerShell.Startup.ShortNames], @($input)
    $private:linuxProgram = $ExecutionContext.InvokeCommand.GetCommands('sort', 'Application', $false)
    if (-not $MyInvocation.ExpectingInput) { & @($linuxProgram)[0] @args }
    elseif ($shortNames::IsForPowerShell('sort', $args, $pipedToSort.Where({ $_ -isnot [string] }, 'First').Count)) { $pipedToSort | Sort-Object @args }
    else { $pipedToSort | & @($linuxProgram)[0] @args }
    if (-not $?) { $shortNames::FailCall() }
}

function sleep {
    $private:shortNames = [Microsoft.FailoverClusters.PowerShell.Startup.ShortNames]
    if ($shortNames::IsForPowerShell('sleep', $args, $false)) { Start-Sleep @args }
    else { & @($ExecutionContext.InvokeCommand.GetCommands('sleep', 'Application', $false))[0] @args }
    if (-not $?) { $shortNames::FailCall() }
}

function mkdir {
    $private:shortNames = [Microsoft.FailoverClusters.PowerShell.Startup.ShortNames]
    if ($shortNames::IsForPowerShell('mkdir', $args, $false)) { New-Item -ItemType Directory @args }
    else { & @($ExecutionContext.InvokeCommand.GetCommands('mkdir', 'Application', $false))[0] @args }
    if (-not $?) { $shortNames::FailCall() }
}

function shutdown.exe {
    if (-not $env:CLUSCTL_PROGRAM) { throw 'shutdown is simulated only under "clusctl run" or a fixture.' }
    & $env:CLUSCTL_PROGRAM __power windows shutdown.exe @args
    if (-not $?) { [Microsoft.FailoverClusters.PowerShell.Startup.ShortNames]::FailCall() }
}

$function:shutdown = ${function:shutdown.exe}

Export-ModuleMember -Function sort, sleep, mkdir, shutdown, shutdown.exe -Alias ac, compare, gin, gsv, iwmi, sasv, spsv, start, tnc, write
