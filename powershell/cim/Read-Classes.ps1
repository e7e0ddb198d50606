# Reads classes.tsv: for each class its name, its members and its methods.
function Read-Classes {
    $classes = [System.Collections.Generic.List[object]]::new()
    foreach ($line in (Get-Content -Path $PSScriptRoot/../../management/cim/classes.tsv) -match '^[^#]') {
        $name, $kind, $what, $list = $line -split "`t"
        if ($name) {
            $classes.Add([pscustomobject]@{ Name = $name; Members = @(); Methods = @() })
        }
        elseif ($kind -in 'method', 'static') {
            $parameters = foreach ($parameter in -split "$list") {
                $null = $parameter -match '^([<>]*)(\w+):(.+)$'
                [pscustomobject]@{ Name = $Matches[2]; Type = $Matches[3]; In = $Matches[1] -ne '>'; Out = $Matches[1] -ne '' }
            }
            $classes[-1].Methods += [pscustomobject]@{ Name = $what; IsStatic = $kind -eq 'static'; Parameters = @($parameters) }
        }
        elseif ($kind -in 'key', 'read', 'common', 'null') {
            $classes[-1].Members += foreach ($member in -split $list) { [pscustomobject]@{ Name = $member; Type = $what; Kind = $kind } }
        }
    }
    $classes
}
