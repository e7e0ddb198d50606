@echo off
rem A test of the sample resource DLL, to be run by: clusctl run --resource-dll "Sample File=..." --node N1,N2 -- cmd /c

call :ctl group create Web --owner N1
call :ctl resource create File --group Web --type "Sample File"
call :ctl resource set File --private Path=owner.txt
call :ctl resource set File LooksAlivePollInterval=100 RestartThreshold=1 RestartDelay=0
call :ctl group online Web --wait
call :runs_on N1

echo The health check fails, and the resource restarts.
del owner.txt
call :runs_on N1

echo It fails again, and its group fails over.
del owner.txt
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

rem Waits until the resource runs on this node, for a minute or so.
:runs_on
set tries=0
:again
set owner=
if exist owner.txt set /p owner=<owner.txt
if "%owner%"=="%1" goto arrived
set /a tries+=1 >nul
if %tries%==600 exit 1
clusctl watch --count 1 --timeout 100 >nul 2>nul
goto again
:arrived
call :ctl group online Web --wait
goto :eof
