# What public recordings of Microsoft's module show.

BeforeAll {
    Import-Module FailoverClusters
    . $PSScriptRoot/Cluster.ps1
    New-Nodes $TestDrive 3 $threeDisks -WithDisks
}

AfterAll { $env:CLUSAPI_CONFIG = $null }

Describe 'objects' {
    It 'have the recorded properties in their order' {
        foreach ($line in (Get-Content $PSScriptRoot/member-order.txt) -notlike '#*') {
            $type = [type] "Microsoft.FailoverClusters.PowerShell.$($line.Split(' ')[0])"
            "$($type.Name) $(($type.GetProperties() | Sort-Object MetadataToken).Name)" | Should -BeExactly $line
        }
        @(Get-ClusterNetwork | ConvertTo-Csv -NoTypeInformation)[0] | Should -BeLike '"Address","AddressMask",*,"Role","State"'
    }
}
