@echo off
rem Finds a JDK, and starts the bench in lib\bench. Its class Launcher does the rest.
setlocal
set "bench_lib=%~dp0.."
set "bench_java="
set bench_home="%JAVA_HOME%"
set "bench_home=%bench_home:"=%"
for %%j in (java.exe) do set "bench_on_path=%%~$PATH:j"
for /d %%h in ("%ProgramFiles%\Java\*" "%ProgramFiles%\Eclipse Adoptium\*" "%USERPROFILE%\.jdks\*") do call :try "%%~h"
for /d %%h in ("%USERPROFILE%\.jbang\cache\jdks\*") do call :try "%%~h"
for %%h in ("%bench_on_path%\..\.." "%bench_home%" "%bench_lib%\java") do call :try "%%~h"
if not defined bench_java echo maelstrom: install a JDK 25 or newer, or set JAVA_HOME to it 1>&2
if not defined bench_java exit /b 255
set bench_main="%bench_lib%\bench\launch\Launcher.java"
if exist "%bench_lib%\bench\bench.jar" set bench_main=-cp "%bench_lib%\bench\bench.jar" bench.launch.Launcher
for %%v in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do if defined %%v call :hide %%v
"%bench_java%" -XX:TieredStopAtLevel=1 %bench_main% run "%bench_lib%" %*
set bench_status=%errorlevel%
if %bench_status% equ 0 exit /b 0
rem A Java that cannot start fails with 1, like a node. It cannot read a path with letters outside the code page.
"%bench_java%" --dry-run %bench_main% >nul 2>&1 && exit /b %bench_status%
echo maelstrom: Java cannot start the bench. The paths of both should have only ASCII letters, as in C:\glomers 1>&2
exit /b 255

rem Takes the JDK in the folder %1, if it is new enough. The last one wins.
:try
if not exist "%~1\bin\javac.exe" exit /b
set bench_version=0
for /f "usebackq tokens=1,2 delims==.-" %%a in ("%~1\release") do if "%%a"=="JAVA_VERSION" set bench_version=%%b
set bench_version=%bench_version:"=%
if %bench_version% geq 25 set "bench_java=%~1\bin\java.exe"
exit /b

rem Launcher gets the JVM options in the variable %1 under another name, because they could break its own JVM.
:hide
call set "USER_%1=%%%1%%"
set "%1="
exit /b
