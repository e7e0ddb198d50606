# Written by "clusctl completion powershell".
Register-ArgumentCompleter -Native -CommandName clusctl -ScriptBlock {
  param($word, $line, $position)
  $words = @($line.CommandElements | Select-Object -Skip 1 | ForEach-Object { "$_".Trim('"', "'") })
  if (-not $word) { $words += '""' }
  clusctl complete -- @words 2>$null | ForEach-Object {
    if ($_ -match '[^\w.-]') { "'" + $_.Replace("'", "''") + "'" } else { $_ }
  }
}
