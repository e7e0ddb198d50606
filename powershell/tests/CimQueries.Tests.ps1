# The query language. Random conditions are written as WQL and as PowerShell, and both must choose the same roles.
# CLUS_SEEDS says how many seeds are played.

BeforeAll {
    . $PSScriptRoot/CimLab.ps1
    New-Lab $TestDrive
    $names = 'a', 'B', 'ab', 'aab', 'a%b', 'a_b', 'a[b', 'a\b', "a'b", 'a"b', 'a b', 'b or a', 'Ärger', '7'
    $index = 0
    foreach ($name in $names) {
        $group = Add-ClusterGroup $name
        $group.FailoverPeriod = $index % 4
        $group.FailbackWindowStart = $index++ % 3
    }
    $groups = Get-CimInstance MSCluster_ResourceGroup @ns
    $seeds = 1..$(if ($env:CLUS_SEEDS) { [int] $env:CLUS_SEEDS } else { 100 })

    function Get-Any([object[]] $Choices) { $Choices[$random.Next($Choices.Count)] }

    function Get-Word([string] $Word) { Get-Any $Word, $Word.ToUpperInvariant(), $Word.ToLowerInvariant() }

    function Get-Quoted([string] $Text) {
        $quote = Get-Any '"', "'"
        $quote + $Text.Replace('\', '\\').Replace($quote, "\$quote") + $quote
    }

    # Each of these returns WQL and PowerShell.
    function New-Comparison {
        $sign, $mirrored, $test = Get-Any ('=', '=', 'eq'), ('<>', '!=', 'ne'), ('<', '>', 'lt'), ('<=', '>=', 'le'), ('>', '<', 'gt'), ('>=', '<=', 'ge')
        $member = Get-Any 'Name', 'FailoverPeriod', 'FailbackWindowStart', 'IsCore'
        $number = $random.Next(-1, 4)
        if ($member -eq 'Name') {
            $text = Get-Word (Get-Any $names)
            $constant = Get-Quoted $text
            $code = "[string]::Compare(`$_.Name, '$($text.Replace("'", "''"))', [StringComparison]::OrdinalIgnoreCase) -$test 0"
        }
        elseif ($member -eq 'IsCore') { $constant, $code = (Get-Word "$($number -gt 1)"), "[int] `$_.IsCore -$test $([int] ($number -gt 1))" }
        else { $constant, $code = (Get-Any $number, (Get-Quoted $number)), "[long] `$_.$member -$test $number" }
        $blank = Get-Any '', ' ', "`r`n`t"
        (Get-Any "$(Get-Word $member)$blank$sign$blank$constant", "$constant$blank$mirrored$blank$(Get-Word $member)"), $code
    }

    function New-Like {
        $wql = $regex = ''
        foreach ($step in 0..$random.Next(4)) {
            $part = Get-Any ('%', '.*'), ('%', '.*'), ('_', '.'), ('a', 'a'), ('B', 'b'), ('[%]', '%'), ('[_]', '_'), ('[[]', '\['), ('\', '\\'),
                ('[a-b]', '[ab]'), ('[^a]', '[^a]'), ('ä', 'ä'), ('.', '\.')
            $wql += $part[0]
            $regex += $part[1]
        }
        $word, $test = Get-Any ('Like', 'match'), ('Not Like', 'notmatch')
        "Name $(Get-Word $word) $(Get-Quoted $wql)", "`$_.Name -$test '^$regex$'"
    }

    function New-NullTest {
        $member = Get-Any 'Caption', 'Name'
        $words, $test = Get-Any ('Is Null', 'eq'), ('Is Not Null', 'ne'), ('= Null', 'eq'), ('<> Null', 'ne')
        "$member $(Get-Word $words)", "`$null -$test `$_.$member"
    }

    # WQL gets only the parentheses that it needs: OR (0) binds less than AND (1), and that less than NOT (2).
    function New-Condition([int] $Depth, [int] $Binding = 0) {
        $kind = if ($Depth) { $random.Next(4) } else { 3 }
        if ($kind -eq 3) { return & (Get-Any 'New-Comparison', 'New-Comparison', 'New-Like', 'New-NullTest') }
        $left = New-Condition ($Depth - 1) $kind
        if ($kind -eq 2) { return "$(Get-Word Not) $($left[0])", "-not ($($left[1]))" }
        $right = New-Condition ($Depth - 1) $kind
        $word = ('Or', 'And')[$kind]
        $wql = "$($left[0]) $(Get-Word $word) $($right[0])"
        $(if ($kind -lt $Binding) { "($wql)" } else { $wql }), "($($left[1])) -$word ($($right[1]))"
    }
}

Describe 'random conditions' {
    It 'choose what PowerShell chooses, as a filter and in a query' {
        $telling = 0
        $wrong = foreach ($seed in $seeds) {
            $random = [Random]::new($seed)
            $wql, $code = New-Condition 3
            $expected = $groups.Where([scriptblock]::Create($code))
            $found = if ($seed % 2) { (Get-CimInstance MSCluster_ResourceGroup -Filter $wql -KeyOnly @ns) }
            else { (Get-WmiObject -Query "select Name from MSCluster_ResourceGroup where $wql" @ns) }
            if ($expected.Count -notin 0, $groups.Count) { ++$telling }
            if (($found.Name -join '|') -cne ($expected.Name -join '|')) { "seed ${seed}: $wql" }
        }
        $wrong -join "`n" | Should -BeNullOrEmpty
        $telling | Should -BeGreaterThan ($seeds.Count / 4)
    }

    It 'are refused with something unknown behind them, and are answered or refused when they are damaged' {
        $wrong = foreach ($seed in $seeds) {
            $random = [Random]::new($seed)
            $query = "SELECT Name FROM MSCluster_ResourceGroup WHERE $((New-Condition 2)[0])"
            $at = $random.Next($query.Length)
            $mustFail = $seed % 2
            $query = if ($mustFail) { "$query " + (Get-Any 'ORDER BY Name', 'AND', ')', ';', '"', 'XOR Name = 1', '+ 1', 'OR Nome = 1') }
            else { $query.Remove($at, $(if ($random.Next(2)) { 1 } else { $query.Length - $at })).Insert($at, (Get-Any '', '\', "'", '(', '[', '-', '.', "`0")) }
            $found = Get-CimInstance -Query $query -Namespace root/MSCluster -ErrorVariable failures -ErrorAction SilentlyContinue
            $isRight = if ($failures) { (-not $found -and $failures[0].Exception.StatusCode -in 5, 15) } else { -not $mustFail }
            if (-not $isRight) { "seed ${seed}: $query" }
        }
        $wrong -join "`n" | Should -BeNullOrEmpty
    }
}

Describe 'a query' {
    It 'is refused with its cause: <Cause>' -ForEach @(
        @{ Query = 'REFERENCES OF {MSCluster_Node="NODE1"}'; Cause = 'Expected SELECT or ASSOCIATORS OF at character 1,' }
        @{ Query = 'SELECT Nome FROM MSCluster_Node'; Cause = "has no member 'Nome'" }
        @{ Query = 'SELECT * FROM MSCluster_Node WITHIN 5'; Cause = "found 'WITHIN 5'" }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE Name IN (1)'; Cause = 'a comparison, LIKE or IS' }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE Name = NODE1'; Cause = 'a quoted string' }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE State = "Up"'; Cause = 'State has the type uint32' }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE State LIKE "0"'; Cause = 'LIKE needs' }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE Roles = "x"'; Cause = 'cannot be compared' }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE State < NULL'; Cause = 'NULL has no order' }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE Name = "C:\Data"'; Cause = 'Write a backslash in a string twice' }
        @{ Query = 'SELECT * FROM MSCluster_Node WHERE ' + '(' * 100000; Cause = 'more than 100 deep' }
        @{ Query = 'ASSOCIATORS OF {MSCluster_Node.State=0}'; Cause = 'each of its keys once' }
        @{ Query = 'ASSOCIATORS OF {root\cimv2:MSCluster_Node="NODE1"}'; Cause = 'which is not in' }
        @{ Query = 'ASSOCIATORS OF {MSCluster_Node="NODE1"} WHERE ClassDefsOnly'; Cause = 'AssocClass, ResultClass' }
    ) {
        $failure = Get-Failure { Get-CimInstance -Query $Query @ns }
        "$failure" | Should -BeLike "Invalid query. *$Cause*"
        $failure.FullyQualifiedErrorId | Should -BeLike 'HRESULT 0x80041017,*'
    }

    It 'may be long, and a pattern may have many wildcards' {
        $filter = (1..20000).ForEach({ "Name = 'N$_'" }) + "Name = 'NODE2'" -join ' OR '
        (Get-CimInstance MSCluster_Node -Filter $filter @ns).Name | Should -Be 'NODE2'
        (Get-ClusterNode NODE1).Description = 'a' * 500
        Get-CimInstance MSCluster_Node -Filter "Description LIKE '$('%a' * 100)%b'" @ns | Should -BeNullOrEmpty
    }

    It 'finds a role by its name, not by its id' {
        Get-One ResourceGroup (Get-ClusterGroup Web).Id | Should -BeNullOrEmpty
        Get-One ResourceGroup '' | Should -BeNullOrEmpty
        (Get-One ResourceGroup WEB).Name | Should -BeExactly 'Web'
    }
}
