# Loads the comparison. All its files must run in Windows PowerShell 5.1; tests/compare/Desktop.Tests.ps1 checks them.
#
#   clusctl export ----> Copy.ps1 ------.
#                           | aliases   +--> Recording.ps1 --> Report.ps1
#   Read-Cluster.ps1 --> Recorder.ps1 --'
#
# Names and values travel only through pipes. Copy.ps1 and Recorder.ps1 alone decide what reaches a file.
foreach ($part in 'Allowlist', 'Processes', 'Json', 'Copy', 'Recording', 'Recorder', 'Report', 'Clients') {
    . "$PSScriptRoot/$part.ps1"
}
