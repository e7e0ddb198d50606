<#
Reads Help.md. Its first part tells what parameters mean, whatever cmdlet has them; then comes a section for each cmdlet: a
sentence, more paragraphs if needed, parameters that mean something else there, and examples, each a line of code with what it
does below. The last part lists the cmdlets that are not supported, with what they would do.
#>
function Read-HelpText([string] $Path) {
    $texts = @{ Parameters = @{}; Cmdlets = @{} }
    $section = $null
    $part = ''
    foreach ($line in Get-Content -Path $Path) {
        switch -Regex ($line) {
            '^# (.+)' { $part = $Matches[1]; $section = $null; break }
            '^## (.+)' {
                $section = @{ Synopsis = ''; Description = @(); Parameters = @{}; Examples = @(); Supported = $true }
                $texts.Cmdlets[$Matches[1]] = $section
                break
            }
            '^- `-(\w+)`: (.+)' {
                $where = if ($section) { $section.Parameters } else { $texts.Parameters }
                $where[$Matches[1]] = $Matches[2]
                break
            }
            '^- `([A-Z]\w+-\w+)`: (.+)' {
                $cmdlet, $does = $Matches[1], $Matches[2]
                $texts.Cmdlets[$cmdlet] = @{
                    Synopsis    = "Not supported for virtual clusters. On Windows Server it $does"
                    Description = , "It has its parameters and fails with the error id NotSupported, so that scripts that silence errors go on."
                    Parameters  = @{}
                    Examples    = , @{ Code = "Get-Command $cmdlet -Syntax"; Remarks = 'Shows its parameters.' }
                    Supported   = $false
                }
                break
            }
            '^    (.+)' { $section.Examples += @{ Code = $Matches[1]; Remarks = '' }; break }
            '^\S' {
                if (-not $section) { break }
                if ($section.Examples) { $section.Examples[-1].Remarks = "$($section.Examples[-1].Remarks) $line".Trim() }
                elseif (-not $section.Synopsis) { $section.Synopsis = $line }
                else { $section.Description += $line }
            }
        }
    }
    $texts
}
