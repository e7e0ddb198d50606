# Written by "clusctl completion powershell".
Register-ArgumentCompleter -Native -CommandName clusctl -ScriptBlock {
  param($word, $line, $position)
  $typed = $line.CommandElements | Select-Object -Skip 1 | Where-Object { $_.Extent.StartOffset -lt $position }
  $words = @($typed | ForEach-Object { if ($_.Value -is [string]) { $_.Value } else { "$_" } })
  # Before 7.3, PowerShell drops an empty word unless it has quotes of its own.
  $keepsEmpty = $PSNativeCommandArgumentPassing -and $PSNativeCommandArgumentPassing -ne 'Legacy'
  if (-not $word) { $words += if ($keepsEmpty) { '' } else { '""' } }
  # PowerShell reads a program's output in the console's code page, and clusctl writes UTF-8.
  $encoding = [Console]::OutputEncoding
  [Console]::OutputEncoding = [Text.UTF8Encoding]::new($false)
  try { $found = @(clusctl complete -- @words 2>$null) } finally { [Console]::OutputEncoding = $encoding }
  $found | ForEach-Object {
    $escaped = [System.Management.Automation.Language.CodeGeneration]::EscapeSingleQuotedStringContent($_)
    if ($_ -match '[^\w.-]') { "'$escaped'" } else { $_ }
  }
}
