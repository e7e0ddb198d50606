<#
.SYNOPSIS
Writes the files of the module FailoverClusters.Cim.
.DESCRIPTION
The module lies inside the folder FailoverClusters, where PowerShell does not look for commands. A second manifest, in a folder
beside that one, lets PowerShell find them without an import.
#>
param([Parameter(Mandatory)] [string] $Folder)

$ErrorActionPreference = 'Stop'
Set-StrictMode -Version Latest
$name = 'FailoverClusters.Cim'
. $PSScriptRoot/../module/Read-HelpText.ps1
. $PSScriptRoot/../module/Write-Help.ps1

function Write-Manifest([string] $Place, [string] $Root, [string[]] $Cmdlets, [string[]] $Aliases) {
    $null = New-Item -ItemType Directory -Force -Path $Place
    Set-Content -Path "$Place/$name.psd1" -Encoding utf8NoBOM -Value @"
@{
    RootModule             = '$Root'
    ModuleVersion          = '1.0.0.0'
    GUID                   = '9b3d6c0a-52e7-4c1f-8a44-7d1e0f5b6a93'
    Author                 = 'The authors of clusapi'
    Copyright              = 'MIT license'
    Description            = 'The CIM and WMI cmdlets for the namespace root\MSCluster, over virtual clusters.'
    PowerShellVersion      = '5.1'
    DotNetFrameworkVersion = '4.7.2'
    CompatiblePSEditions   = 'Desktop', 'Core'
    FunctionsToExport      = @()
    VariablesToExport      = @()
    CmdletsToExport        = '$($Cmdlets -join "', '")'
    AliasesToExport        = '$($Aliases -join "', '")'
}
"@
}

Copy-Item -Path "$PSScriptRoot/$name.psm1" -Destination $Folder
$env:OS = $null
$module = Import-Module "$Folder/$name.psm1" -PassThru
$cmdlets = @($module.ExportedCmdlets.Values | Sort-Object -Property Name)
$aliases = @($module.ExportedAliases.Keys | Sort-Object)
Write-Manifest $Folder "$name.psm1" ($cmdlets.Name + $cmdlets.Name.Replace('-', '-Virtual')) ($aliases + $cmdlets.Name)
Write-Manifest "$Folder/../$name" "../FailoverClusters/$name.psm1" $cmdlets.Name $aliases

# On Windows, Get-Help looks for the prefixed names.
$texts = Read-HelpText -Path $PSScriptRoot/Help.md
$prefixed = foreach ($cmdlet in $cmdlets) {
    $copy = $cmdlet | Select-Object -Property Name, Verb, Noun, ParameterSets, OutputType
    $copy.Noun = "Virtual$($cmdlet.Noun)"
    $copy.Name = "$($copy.Verb)-$($copy.Noun)"
    $texts.Cmdlets[$copy.Name] = $texts.Cmdlets[$cmdlet.Name]
    $copy
}

$xml = [System.Xml.XmlWriter]::Create("$Folder/en-US/$name.dll-Help.xml", [System.Xml.XmlWriterSettings]@{ Indent = $true })
try { Write-Help $xml ($cmdlets + $prefixed) $texts } finally { $xml.Dispose() }
