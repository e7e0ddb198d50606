# An ordinary script, written for Windows Server.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    $script = "$PSScriptRoot/scripts/Update-ClusterNodes.ps1"
}

Describe 'a script that patches a cluster' {
    BeforeEach {
        New-Lab $TestDrive
        $null = Add-ClusterGroup Shop | Add-ClusterResource -Name ShopSvc -ResourceType 'Generic Service' | Set-ClusterParameter ServiceName Shop
        $null = Start-ClusterGroup Shop
        $null = Move-ClusterGroup Shop -Node NODE2
    }

    It 'drains, patches and resumes every node, and puts the roles back' {
        $patched = [System.Collections.Generic.List[string]]::new()
        $result = & $script -Cluster LAB -ReportPath "$TestDrive/report.html" -Patch {
            param($ComputerName)
            (Get-ClusterNode $ComputerName).State | Should -Be 'Paused'
            Get-ClusterNode $ComputerName | Get-ClusterGroup | Where-Object State -eq 'Online' | Should -BeNullOrEmpty
            $patched.Add($ComputerName)
        }
        $patched | Should -Be 'NODE1', 'NODE2'
        $result.Healthy | Should -BeTrue
        "$((Get-ClusterGroup Web).OwnerNode) $((Get-ClusterGroup Shop).OwnerNode)" | Should -Be 'NODE1 NODE2'
        Get-Content "$TestDrive/report.html" -Raw | Should -Match '<td>NODE2</td><td>.*Shop.*</td>'
    }

    It 'does not begin while a resource is offline' {
        $null = Stop-ClusterResource ShopSvc
        { & $script -Cluster LAB -ReportPath "$TestDrive/report.html" } | Should -Throw '*ShopSvc of Shop is Offline*'
        (Get-ClusterNode).State | Select-Object -Unique | Should -Be 'Up'
    }
}
