# The comparison and the module's tests may use only what Windows PowerShell 5.1 has: its syntax, C# 5, and .NET Framework 4.6.2.
using namespace Microsoft.CodeAnalysis
using namespace Microsoft.CodeAnalysis.CSharp
using namespace System.Management.Automation.Language

BeforeAll {
    $tool = "$PSScriptRoot/../../tools/compare"
    $scripts = (Get-ChildItem $tool -Recurse -Filter *.ps1).FullName
    Add-Type -AssemblyName Microsoft.CodeAnalysis, Microsoft.CodeAnalysis.CSharp

    # By default, with the assemblies that Add-Type references.
    function New-Compilation([string[]] $Sources, [string[]] $More = @()) {
        $references = 'mscorlib', 'System', 'System.Core' + $More |
            ForEach-Object { [MetadataReference]::CreateFromFile((Convert-Path "$env:CLUS_FRAMEWORK/*/build/.NETFramework/v4.6.2/$_.dll")) }
        $trees = foreach ($source in $Sources) { [CSharpSyntaxTree]::ParseText($source, [CSharpParseOptions]::Default.WithLanguageVersion('CSharp5')) }
        $compilation = [CSharpCompilation]::Create('desktop', [SyntaxTree[]] $trees, [MetadataReference[]] $references)
        $compilation.WithOptions($compilation.Options.WithOutputKind('DynamicallyLinkedLibrary'))
    }

    function Get-Complaints([string[]] $Sources) { (New-Compilation $Sources).GetDiagnostics() | Where-Object Severity -In Warning, Error }

    # Returns the types and static members of a script that the .NET Framework lacks.
    function Find-NewerApi([Ast] $Script) {
        foreach ($use in $Script.FindAll({ $args[0] -is [TypeExpressionAst] -or $args[0] -is [TypeConstraintAst] }, $true)) {
            $name = $use.TypeName.FullName -replace '\[\]$' -replace '\[\w+\]$', '`1'
            if ($name -notlike '*.*' -and $name -ne 'ordered') { $name = ([type] $name).FullName }
            if ($name -match '^ordered$|^ClusapiCompare\.|^Microsoft\.FailoverClusters\.|Management\.Automation\.') { continue }
            $type = $framework.GetTypeByMetadataName($name) ?? $framework.GetTypeByMetadataName("System.$name")
            $member = if ($use.Parent.Static) { $use.Parent.Member.Value -replace '^new$', '.ctor' }
            if (-not $type -or ($member -and $member -notin [INamedTypeSymbol].GetProperty('MemberNames').GetValue($type))) { $use.Parent.Extent.Text }
        }
    }
    $framework = New-Compilation '' System.Xml, System.Management, System.ServiceProcess, System.Runtime.Serialization
}

Describe 'the comparison' {
    It 'has the syntax of 5.1' { & "$PSScriptRoot/Find-NewerSyntax.ps1" $scripts | Should -BeNullOrEmpty }

    It 'names only types and static members of the .NET Framework' {
        $scripts | ForEach-Object { Find-NewerApi ([Parser]::ParseFile($_, [ref] $null, [ref] $null)) } | Should -BeNullOrEmpty
    }

    It 'compiles as C# 5 without a warning, which Add-Type takes for an error' {
        Get-Complaints (Get-ChildItem $tool -Recurse -Filter *.cs | Get-Content -Raw) | Should -BeNullOrEmpty
    }
}

Describe 'the Pester suite of the module' {
    BeforeAll { $suite = (Get-ChildItem "$PSScriptRoot/../../powershell/tests" -Recurse -Filter *.ps1).FullName }

    It 'has the syntax of 5.1' { & "$PSScriptRoot/Find-NewerSyntax.ps1" $suite | Should -BeNullOrEmpty }

    It 'names only types and static members of the .NET Framework' {
        $suite | ForEach-Object { Find-NewerApi ([Parser]::ParseFile($_, [ref] $null, [ref] $null)) } | Should -BeNullOrEmpty
    }
}

Describe 'these checks' {
    It 'find planted syntax' {
        Set-Content "$TestDrive/new.ps1" '$a ? 1 : 2', '"$($a ?? 1)"', '${a}?.b', 'a && b', '"`e"', '1u', "a`n| b", "'`u{e9}'", 'a | ? b'
        & "$PSScriptRoot/Find-NewerSyntax.ps1" "$TestDrive/new.ps1" | Should -HaveCount 8
    }

    It 'find planted APIs' {
        Find-NewerApi { [IO.Path]::GetRelativePath('a', 'b'); [Text.Json.JsonDocument]; [IO.Path]::GetTempPath() }.Ast | Should -HaveCount 2
        (Get-Complaints 'class A { int B() => 1; object C() { return System.Environment.ProcessId; } }').Id | Sort-Object | Should -Be CS0117, CS8026
    }
}
