# Written by "clusctl completion powershell".
Register-ArgumentCompleter -Native -CommandName clusctl -ScriptBlock {
  param($word, $line, $position)
  $typed = $line.CommandElements | Select-Object -Skip 1 | Where-Object { $_.Extent.StartOffset -lt $position }
  $words = @($typed | ForEach-Object { if ($_.Value -is [string]) { $_.Value } else { "$_" } })
  # Before 7.3, PowerShell drops an empty word unless it has quotes of its own.
  $keepsEmpty = $PSNativeCommandArgumentPassing -and $PSNativeCommandArgumentPassing -ne 'Legacy'
  if (-not $word) { $words += if ($keepsEmpty) { '' } else { '""' } }
  clusctl complete -- @words 2>$null | ForEach-Object {
    $escaped = [System.Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($_)
    if ($_ -match '[^\w.-]') { "'$escaped'" } else { $_ }
  }
}
