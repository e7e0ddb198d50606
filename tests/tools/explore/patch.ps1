# The patch script of table_test.py. Each bug shows after a disturbance at the line that is marked with its name.
param($Bug)
$ErrorActionPreference = 'Stop'
$PSDefaultParameterValues['*-Cluster*:Cluster'] = 'C1'

foreach ($node in 'N1', 'N2') {
    try { $null = Suspend-ClusterNode $node -Drain -Wait } # bug: drain, bug: offline
    catch {
        if ($Bug -eq 'offline') { $null = (Stop-ClusterGroup Web), (Start-ClusterGroup Web), (Suspend-ClusterNode $node -Drain -Wait) }
        elseif ($Bug -ne 'drain' -or (Get-ClusterGroup Web).State -ne 'Online') { throw }
    }
    try { Restart-Computer $node -Force -Wait -Timeout 1 } # bug: reboot
    catch [TimeoutException] { if ($Bug -eq 'boot') { continue } else { throw } }
    catch { if ($Bug -ne 'omitted') { throw } }
    if ((Get-Service ClusSvc -ComputerName $node).Status -ne 'Running') { if ($Bug -eq 'service') { continue } else { exit 1 } }
    if ($Bug -ne 'path' -and (Get-ClusterSharedVolumeState -Node $node).StateInfo -ne 'Direct') { exit 1 }
    try { $null = Resume-ClusterNode $node } # bug: twice
    catch {
        if ($Bug -ne 'twice') { throw }
        Restart-Computer $node -Force -Wait -Timeout 1
        $null = Resume-ClusterNode $node
    }
}
