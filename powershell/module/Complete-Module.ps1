<#
.SYNOPSIS
Writes what a compiled module needs beside its assembly: the manifest, the default tables and the help.
.DESCRIPTION
The cmdlets and their parameters come from the assembly, the columns from Views.psd1, and the texts from Help.md.
#>
param([Parameter(Mandatory)] [string] $Folder)

$ErrorActionPreference = 'Stop'
Set-StrictMode -Version Latest
$name = 'FailoverClusters'
$namespace = 'Microsoft.FailoverClusters.PowerShell'
. $PSScriptRoot/Read-HelpText.ps1
. $PSScriptRoot/Write-Help.ps1

function Save-Xml([string] $Path, [scriptblock] $Write) {
    $settings = [System.Xml.XmlWriterSettings]@{ Indent = $true; Encoding = [System.Text.UTF8Encoding]::new($false) }
    $xml = [System.Xml.XmlWriter]::Create($Path, $settings)
    try { & $Write $xml } finally { $xml.Dispose() }
}

function Format-Names([string[]] $Names) { ($Names | Sort-Object | ForEach-Object { "        '$_'" }) -join "`n" }

function Write-Manifest([string[]] $Cmdlets, [string[]] $Aliases) {
    Set-Content -Path "$Folder/$name.psd1" -Encoding utf8NoBOM -Value @"
@{
    RootModule             = '$name.dll'
    ModuleVersion          = '2.0.0.0'
    GUID                   = '5f0c6b1e-3f0a-4d6b-9a86-0b6f6c1f7c52'
    Author                 = 'The authors of clusapi'
    Copyright              = 'MIT license'
    Description            = 'The cmdlets for Windows failover clusters over virtual clusters, for tests on any machine.'
    PowerShellVersion      = '5.1'
    DotNetFrameworkVersion = '4.7.2'
    CompatiblePSEditions   = 'Desktop', 'Core'
    NestedModules          = 'Import-Computer.psm1'
    TypesToProcess         = '$name.types.ps1xml'
    FormatsToProcess       = '$name.format.ps1xml'
    FunctionsToExport      = @()
    VariablesToExport      = @()
    AliasesToExport        = @(
$(Format-Names $Aliases)
    )
    CmdletsToExport        = @(
$(Format-Names $Cmdlets)
    )
}
"@
}

function Write-View($Xml, [string] $Type, [string] $Kind, [string[]] $Columns) {
    $fullName = $Type.Contains('.') ? $Type : "$namespace.$Type"
    $Xml.WriteStartElement('View')
    $Xml.WriteElementString('Name', $fullName)
    $Xml.WriteStartElement('ViewSelectedBy')
    $Xml.WriteElementString('TypeName', $fullName)
    $Xml.WriteEndElement()
    $Xml.WriteStartElement("${Kind}Control")
    $parsed = foreach ($column in $Columns) {
        $names, $width = $column.TrimStart('>').Split(':')
        $head, $property = $names.Split('=')
        [pscustomobject]@{ Head = $head; Property = ($property ?? $head); Width = $width; Alignment = $column.StartsWith('>') ? 'Right' : 'Left' }
    }
    if ($Kind -eq 'Table') {
        $Xml.WriteStartElement('TableHeaders')
        foreach ($column in $parsed) {
            $Xml.WriteStartElement('TableColumnHeader')
            $Xml.WriteElementString('Label', $column.Head)
            if ($column.Width) { $Xml.WriteElementString('Width', $column.Width) }
            $Xml.WriteElementString('Alignment', $column.Alignment)
            $Xml.WriteEndElement()
        }
        $Xml.WriteEndElement()
    }
    $entries, $entry, $items, $item = if ($Kind -eq 'Table') { 'TableRowEntries', 'TableRowEntry', 'TableColumnItems', 'TableColumnItem' }
    else { 'ListEntries', 'ListEntry', 'ListItems', 'ListItem' }
    foreach ($element in $entries, $entry) { $Xml.WriteStartElement($element) }
    if ($Kind -eq 'Table') { $Xml.WriteElementString('Wrap', '') }
    $Xml.WriteStartElement($items)
    foreach ($column in $parsed) {
        $Xml.WriteStartElement($item)
        if ($Kind -eq 'List') { $Xml.WriteElementString('Label', $column.Head) }
        $cell = $Views.Cells["$Type.$($column.Property)"]
        $Xml.WriteElementString($cell ? 'ScriptBlock' : 'PropertyName', $cell ?? $column.Property)
        $Xml.WriteEndElement()
    }
    1..5 | ForEach-Object { $Xml.WriteEndElement() }
}

# Format-List, and objects among others of different types, show what these sets have.
function Write-DisplaySet($Xml, [string] $Type, [string[]] $Columns) {
    $Xml.WriteStartElement('Type')
    $Xml.WriteElementString('Name', "$namespace.$Type")
    $Xml.WriteStartElement('Members')
    $Xml.WriteStartElement('MemberSet')
    $Xml.WriteElementString('Name', 'PSStandardMembers')
    $Xml.WriteStartElement('Members')
    $Xml.WriteStartElement('PropertySet')
    $Xml.WriteElementString('Name', 'DefaultDisplayPropertySet')
    $Xml.WriteStartElement('ReferencedProperties')
    foreach ($column in $Columns) { $Xml.WriteElementString('Name', $column.TrimStart('>').Split(':')[0].Split('=')[-1]) }
    1..6 | ForEach-Object { $Xml.WriteEndElement() }
}

function Write-Types($Views) {
    Save-Xml "$Folder/$name.types.ps1xml" {
        param($xml)
        $xml.WriteStartElement('Types')
        foreach ($type in $Views.Tables.Keys | Sort-Object) { Write-DisplaySet $xml $type $Views.Tables[$type] }
    }
}

function Write-Format($Views) {
    Save-Xml "$Folder/$name.format.ps1xml" {
        param($xml)
        $xml.WriteStartElement('Configuration')
        $xml.WriteStartElement('ViewDefinitions')
        $tables, $lists = ($views.Tables + $views.OtherTables), ($views.Lists + $views.OtherLists)
        foreach ($type in $tables.Keys | Sort-Object) { Write-View $xml $type 'Table' $tables[$type] }
        foreach ($type in $lists.Keys | Sort-Object) { Write-View $xml $type 'List' $lists[$type] }
    }
}

Import-Module "$Folder/$name.dll"
$cmdlets = Get-Command -Module $name -CommandType Cmdlet | Sort-Object -Property Name
Write-Manifest $cmdlets.Name (Get-Module $name).ExportedAliases.Keys
$views = Import-PowerShellDataFile -Path $PSScriptRoot/Views.psd1
Write-Types $views
Write-Format $views
# Remove-Module unloads a format file even if another module names it, too.
Copy-Item "$Folder/$name.format.ps1xml" "$Folder/$name.Computer.format.ps1xml"
$null = New-Item -ItemType Directory -Force -Path "$Folder/en-US"
$texts = Read-HelpText -Path $PSScriptRoot/Help.md
Save-Xml "$Folder/en-US/$name.dll-Help.xml" { param($xml) Write-Help $xml $cmdlets $texts }
