@echo off
rem A test of the sample resource DLL, to be run by: clusctl run --resource-dll "Sample File=..." --node N1,N2 -- cmd /c

call :ctl group create Web --owner N1
call :ctl resource create File --group Web --type "Sample File"
call :ctl resource set File --private Path=owner.txt
call :ctl resource set File LooksAlivePollInterval=100 RestartThreshold=1 RestartDelay=0
call :ctl group online Web --wait
call :runs_on N1

echo The health check fails, and the resource restarts.
call :take_file
call :runs_on N1

echo It fails again, and its group fails over.
call :take_file
call :runs_on N2

echo Its node dies, and the group returns.
call :ctl node down N2
call :runs_on N1

call :ctl group offline Web --wait
if exist owner.txt exit 1
call :ctl resource delete File
echo Passed.
exit 0

:ctl
clusctl %*
if errorlevel 1 exit 1
goto :eof

rem Windows lets nobody take a file away while a health check has it open.
:take_file
for /l %%i in (1,1,600) do if not exist taken.txt call :try_to_take
if not exist taken.txt exit 1
del taken.txt
goto :eof
:try_to_take
move owner.txt taken.txt >nul 2>nul
if not exist taken.txt call :pause
goto :eof

rem Waits until the resource runs on this node. The file is read last, because that keeps the DLL from writing it.
:runs_on
for /l %%i in (1,1,600) do if not exist owner.txt call :pause
call :ctl wait group Web Online --on %1
set owner=
set /p owner=<owner.txt
if not "%owner%"=="%1" exit 1
goto :eof

:pause
clusctl watch --count 1 --timeout 100 >nul 2>nul
goto :eof
