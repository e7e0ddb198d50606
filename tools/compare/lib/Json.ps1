# JSON as ordered dictionaries. ConvertFrom-Json refuses the empty key, which a registry key's default value has.
Add-Type -AssemblyName System.Runtime.Serialization

function ConvertFrom-JsonElement([Xml.XmlElement] $Element) {
    switch ($Element.GetAttribute('type')) {
        'object' {
            $members = [ordered] @{}
            foreach ($child in $Element.get_ChildNodes()) {
                $key = if ($child.HasAttribute('item')) { $child.GetAttribute('item') } else { $child.get_LocalName() }
                $members[$key] = ConvertFrom-JsonElement $child
            }
            $members
        }
        'array' { , @(foreach ($child in $Element.get_ChildNodes()) { , (ConvertFrom-JsonElement $child) }) }
        'number' {
            $digits = $Element.get_InnerText()
            if ($digits.StartsWith('-')) { [long] $digits } else { [uint64] $digits }
        }
        'boolean' { $Element.get_InnerText() -eq 'true' }
        'string' { $Element.get_InnerText() }
    }
}

function Read-Json([string] $Text) {
    $document = [Xml.XmlDocument]::new()
    $document.PreserveWhitespace = $true
    $document.Load([Runtime.Serialization.Json.JsonReaderWriterFactory]::CreateJsonReader(
            [Text.Encoding]::UTF8.GetBytes($Text), [Xml.XmlDictionaryReaderQuotas]::Max))
    ConvertFrom-JsonElement $document.get_DocumentElement()
}

# The ConvertTo-Json of Windows PowerShell writes some arrays as objects.
function Format-Json([object] $Value, [string] $Indent = '') {
    if ($Value -is [string]) { return '"' + ($Value -replace '["\\]', '\$0') + '"' }
    if ($Value -is [array]) { return '[' + (@(foreach ($item in $Value) { Format-Json $item }) -join ', ') + ']' }
    if ($Value -isnot [Collections.IDictionary]) { return "$Value".ToLowerInvariant() }
    $members = @(foreach ($key in Get-Keys $Value) { "`n$Indent  $(Format-Json $key): $(Format-Json $Value[$key] "$Indent  ")" })
    if ($members) { '{' + ($members -join ',') + "`n$Indent}" } else { '{}' }
}

# Returns the keys of a dictionary, which may be absent, or have an entry called Keys.
function Get-Keys([Collections.IDictionary] $Dictionary) {
    if ($null -ne $Dictionary) { $Dictionary.get_Keys() }
}
