# Compares every cmdlet with the table of those of Windows Server. One test looks at all cmdlets and lists what differs.

BeforeAll {
    Import-Module FailoverClusters
    $module = Get-Module FailoverClusters
    $rows = Get-Content -Path "$PSScriptRoot/../module/parameters.tsv" | Where-Object { $_ -notlike '#*' } | ConvertFrom-Csv -Delimiter "`t"
    $common = [System.Management.Automation.PSCmdlet]::CommonParameters + [System.Management.Automation.PSCmdlet]::OptionalCommonParameters

    # Types of the table that have another name here. Objects of CIM are taken as any object, as .NET Standard has no such type.
    $types = @{
        switch = 'SwitchParameter'; int = 'Int32'; uint32 = 'UInt32'; uint64 = 'UInt64'; bool = 'Boolean'
        ciminstance = 'PSObject'; CimSession = 'Object[]'
    }

    function ConvertTo-TypeName([string] $Name) {
        $element = $Name -replace '\[\]$'
        $(if ($types[$element]) { $types[$element] } else { $element }) + $(if ($Name.EndsWith('[]')) { '[]' })
    }

    # What the table says of a parameter in one of its sets, in the form that Get-Actual has.
    function Get-Expected($Row) {
        $set = '__AllParameterSets'
        foreach ($token in [regex]::Matches($Row.parameters, '\{[^}]*\}|[^\s{]+').Value) {
            if ($token -match '^\{(.+?)( default)?\}$') {
                $set = $Matches[1]
                if ($Matches[2]) { "default set $set" }
            }
            elseif ($token -match '^(?<name>\w+):(?<type>[\w\[\]]+)(?<rest>.*)$') {
                $name, $type, $rest = $Matches.name, (ConvertTo-TypeName $Matches.type), $Matches.rest
                $position = if ($rest -match '@\d+') { $Matches[0] }
                $aliases = if ($rest -match '=([\w,]+)') { '=' + (($Matches[1] -split ',' | Sort-Object) -join ',') }
                $values = if ($rest -match '\(.+\)') { $Matches[0] }
                "$set -$name $type $position$(if ($rest.Contains('!')) { '!' })$(if ($rest -match '<[vp]') { $Matches[0] })$aliases$values"
            }
        }
        if ($Row.cim -eq 'cim') { '-CimSession Object[] =Session', '-ThrottleLimit Int32 ', '-AsJob SwitchParameter ' | ForEach-Object { "__AllParameterSets $_" } }
        if ($Row.ShouldProcess -eq 'yes') { 'asks for confirmation' }
    }

    function Get-Actual($Command) {
        if ($Command.DefaultParameterSet) { "default set $($Command.DefaultParameterSet)" }
        $asks = $Command.Parameters.ContainsKey('Confirm')
        if ($asks) { 'asks for confirmation' }
        foreach ($parameter in $Command.Parameters.Values | Where-Object { $_.Name -notin $common -or ($_.Name -eq 'WhatIf' -and -not $asks) }) {
            $aliases = if ($parameter.Aliases) { '=' + (($parameter.Aliases | Sort-Object) -join ',') }
            $valid = $parameter.Attributes.Where({ $_ -is [ValidateSet] }).ValidValues
            $values = if ($valid) { "($($valid -join '|'))" }
            foreach ($set in $parameter.ParameterSets.GetEnumerator()) {
                $position = if ($set.Value.Position -ge 0) { "@$($set.Value.Position)" }
                $pipe = if ($set.Value.ValueFromPipeline) { '<v' } elseif ($set.Value.ValueFromPipelineByPropertyName) { '<p' }
                "$($set.Key) -$($parameter.Name) $($parameter.ParameterType.Name) $position$(if ($set.Value.IsMandatory) { '!' })$pipe$aliases$values"
            }
        }
    }
}

Describe 'the cmdlets' {
    It 'have the parameters of the table, with their types, positions, sets and aliases' {
        $differences = foreach ($row in $rows) {
            $expected = Get-Expected $row
            $actual = Get-Actual $module.ExportedCmdlets[$row.cmdlet]
            Compare-Object @($expected) @($actual) | ForEach-Object { "$($row.cmdlet): $($_.SideIndicator) $($_.InputObject)" }
        }
        $differences -join "`n" | Should -BeNullOrEmpty
    }

    It 'are those of the table, and a few with a name apart' {
        $exported = $module.ExportedCmdlets.Keys
        $rows.cmdlet | Where-Object { $_ -notin $exported } | Should -BeNullOrEmpty
        $exported | Where-Object { $_ -notin $rows.cmdlet -and $_ -notlike '*-VirtualCluster*' } | Should -BeNullOrEmpty
    }

    It 'and their aliases have all 179 names of Windows Server' {
        $names = Get-Content -Path "$PSScriptRoot/command-names.txt" | Where-Object { $_ -notlike '#*' }
        $names.Count | Should -Be 179
        $own = $module.ExportedCommands.Keys | Where-Object { $_ -notlike '*-VirtualCluster*' }
        Compare-Object $names $own -CaseSensitive | ForEach-Object InputObject | Should -BeNullOrEmpty
    }

    It 'have the aliases of the table, which are found before the module is imported' {
        $listed = (Import-PowerShellDataFile (Join-Path $module.ModuleBase FailoverClusters.psd1)).AliasesToExport
        foreach ($row in $rows | Where-Object alias -NE '-') {
            $module.ExportedAliases[$row.alias].Definition | Should -Be $row.cmdlet
            $listed | Should -Contain $row.alias
        }
    }

    It 'have help with an example: <_>' -ForEach 'Get-ClusterNode', 'Set-ClusterParameter', 'Add-ClusterCheckpoint', 'Stop-VirtualClusterNode' {
        $help = Get-Help -Name $_ -Full
        $help.Synopsis | Should -Match '^[A-Z].+\.'
        @($help.examples.example)[0].code | Should -Match $_
        $help.parameters.parameter.name | Should -Contain 'Cluster'
    }

    It 'need nothing that Windows PowerShell 5.1 lacks' {
        $needed = $module.ImplementingAssembly.GetReferencedAssemblies() | ForEach-Object { "$($_.Name) $($_.Version)" }
        $needed | Should -Be 'netstandard 2.0.0.0', 'System.Management.Automation 3.0.0.0'
        $module.PowerShellVersion | Should -Be '5.1'
    }
}
