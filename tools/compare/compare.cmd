@echo off
rem Compares clusapi with Windows. See docs\guides\compare.md.
setlocal
rem A caller in PowerShell 7 passes on module folders that Windows PowerShell cannot use.
set PSModulePath=
set system=%SystemRoot%\System32
if defined PROCESSOR_ARCHITEW6432 set system=%SystemRoot%\Sysnative
"%system%\WindowsPowerShell\v1.0\powershell.exe" -NoProfile -ExecutionPolicy Bypass -File "%~dp0Compare-Windows.ps1" %*
exit /b %errorlevel%
