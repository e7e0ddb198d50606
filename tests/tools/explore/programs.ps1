# The PowerShell programs of table_test.py. All keep the default error handling, which prints an error and goes on.
# Each faulty form has one bug, at a line that is marked with its name.
param($Program, $Form, $Style)
$isCorrect = $Form -eq 'correct'

function Write-Result($Values) {
    $Values.Process = $PID
    $Values.At = [datetime]::Now.ToString('s')
    switch ($Style) {
        json { $Values | ConvertTo-Json }
        csv { [pscustomobject]$Values | ConvertTo-Csv }
        table { [pscustomobject]$Values | Format-Table | Out-String -Width 100 }
        default { "$($Values.Values)" }
    }
}

switch ($Program) {
    monitor {
        $nodes = Get-ClusterNode # bug: monitor
        if (-not $? -and $isCorrect) {
            Write-Result ([ordered]@{ Status = 'UNKNOWN'; Absent = -1 })
            exit 3 * ($Style -eq 'nagios')
        }
        $absent = $nodes.Where{ $_.State -ne 'Up' }.Count
        Write-Result ([ordered]@{ Status = if ($absent) { 'CRITICAL' } else { 'OK' }; Absent = $absent })
        exit 2 * ($absent -and $Style -eq 'nagios')
    }
    installer {
        $null = New-Cluster Lab -Node L1, L2, L3 -StaticAddress 10.0.0.50 -WarningVariable problems # bug: installer
        if (-not $? -or ($problems -and $isCorrect)) { exit 1 }
        Write-Result ([ordered]@{ Status = 'OK'; Nodes = 3 })
    }
    maintenance {
        $null = Suspend-ClusterNode N2
        if (-not $?) { exit 1 }
        $null = Resume-ClusterNode N2 # bug: maintenance
        if (-not $? -and $isCorrect) { exit 1 }
        Write-Result ([ordered]@{ Status = 'OK'; Patched = 1 })
    }
    rolling {
        foreach ($node in 'N1', 'N2') {
            $null = Suspend-ClusterNode $node -Drain -Wait
            if (-not $?) { exit 1 }
            $null = Resume-ClusterNode $node # bug: rolling
            if (-not $? -and $isCorrect) { exit 1 }
        }
        Write-Result ([ordered]@{ Status = 'OK'; Patched = 2 })
    }
}
