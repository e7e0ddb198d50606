# Builds with Visual C++, and tests on Windows itself: the API, and the packages of both compilers.
# It also compares clusapi with a Windows cluster: see docs/guides/compare.md.
# On Linux it runs the README's test command.
# A tag vVERSION also attaches all packages to the release of that name, if the tests have passed.
name: windows
on:
  push:
    branches: ["**"]
    tags: ["v[0-9]*"]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read

jobs:
  visual-cpp:
    strategy:
      fail-fast: false
      matrix:
        arch: [x64, x86]
    runs-on: windows-2022
    timeout-minutes: 120
    env:
      PRESET: msvc-${{ matrix.arch }}
      TARGET: ${{ matrix.arch == 'x64' && 'amd64' || 'x86' }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/cache@v6
        with:
          path: ~/AppData/Local/vcpkg/archives
          key: vcpkg-${{ matrix.arch }}-${{ hashFiles('vcpkg.json') }}
      - name: Build the product
        run: |
          $studio = vswhere -latest -property installationPath
          & "$studio/Common7/Tools/Launch-VsDevShell.ps1" -Arch $env:TARGET -HostArch amd64 -SkipAutomaticLocation
          $PSNativeCommandUseErrorActionPreference = $true
          $env:VCPKG_ROOT = $env:VCPKG_INSTALLATION_ROOT
          cmake --preset $env:PRESET
          cmake --build --preset $env:PRESET --target installed -- -k 0
          cmake --install "build/$env:PRESET" --prefix "$PWD/stage/${{ matrix.arch }}"
          if (dumpbin /dependents stage/${{ matrix.arch }}/bin/*.dll | Select-String 'vcruntime|msvcp|zlib|libssl|libcrypto') {
            throw 'A DLL depends on a library that is not part of Windows.'
          }
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: visual-cpp-${{ matrix.arch }}
          path: stage
      - name: Build the tests
        if: ${{ !cancelled() }}
        run: |
          $studio = vswhere -latest -property installationPath
          & "$studio/Common7/Tools/Launch-VsDevShell.ps1" -Arch $env:TARGET -HostArch amd64 -SkipAutomaticLocation
          $env:VCPKG_ROOT = $env:VCPKG_INSTALLATION_ROOT
          cmake --build --preset $env:PRESET -- -k 0
      - name: Run the API tests
        if: ${{ !cancelled() }}
        run: ctest --preset $env:PRESET

  mingw:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - name: Build the product
        run: |
          scripts/install-dependencies package
          scripts/build mingw64 installed
          cmake --install build/mingw64 --prefix "$PWD/stage/x64"
          scripts/build mingw32 installed
          cmake --install build/mingw32 --prefix "$PWD/stage/x86"
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: mingw-stage
          path: stage
      - name: Build the tests
        if: ${{ !cancelled() }}
        run: |
          scripts/build mingw64 api_tests resutils_tests throwing_callbacks windows_access_tests preload_tests \
            test_interface_test wmi_tests
          scripts/build mingw32 throwing_callbacks preload_tests
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: tests-mingw
          path: |
            build/mingw*/bin
            build/mingw*/tests/*/programs

  powershell-module:
    needs: mingw
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 10.0.x
      - uses: actions/download-artifact@v8
        with:
          name: mingw-stage
          path: stage
      - run: powershell/build "$PWD/stage/x64/bin"
      - uses: actions/upload-artifact@v7
        with:
          name: powershell-module
          path: build/powershell/FailoverClusters

  powershell:
    needs: powershell-module
    runs-on: windows-2022
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: powershell-module
          path: FailoverClusters
      - name: Windows PowerShell 5.1
        shell: cmd
        run: FailoverClusters\clusctl run -- powershell -NoProfile -File powershell\tests\windows\Test-Desktop.ps1 FailoverClusters
      - name: Warning beside Microsoft's module
        if: ${{ !cancelled() }}
        shell: powershell
        run: |
          Install-WindowsFeature RSAT-Clustering-PowerShell
          $said = powershell -NoProfile -Command 'Import-Module .\FailoverClusters; New-Cluster -Name LAB -Node N1 -NoStorage'
          if ("$said" -notmatch 'PSModulePath') { throw "There was no warning: $said" }

  pester:
    needs: powershell-module
    runs-on: windows-2022
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: powershell-module
          path: build/powershell/FailoverClusters
      - name: Fetch Pester
        run: |
          $version = (Select-String '^pester_version=(.+)' scripts/versions).Matches[0].Groups[1].Value
          Save-Module Pester -RequiredVersion $version -Path build -Force
      - name: The module's tests in Windows PowerShell 5.1
        shell: cmd
        run: >
          powershell -NoProfile -NonInteractive -File powershell\tests\Invoke-Tests.ps1
          -Pester %CD%\build\Pester -Module %CD%\build\powershell\FailoverClusters

  # Differences are findings, which the summary lists. The job fails only if it cannot compare.
  compare:
    needs: [mingw, powershell-module]
    if: ${{ !cancelled() }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2022, windows-2025]
        part: [new-cluster, clients]  # on separate computers, so that neither takes the other's time or changes its host
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    defaults:
      run:
        shell: powershell
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: mingw-stage
          path: stage
      - uses: actions/download-artifact@v8
        continue-on-error: true  # Windows is worth recording without the module
        with:
          name: powershell-module
          path: stage/powershell/FailoverClusters
      - run: |
          Copy-Item tools/compare stage -Recurse
          $null = New-Item results -ItemType Directory
      - name: A one-node cluster with Microsoft's DLL
        if: matrix.part == 'new-cluster'
        timeout-minutes: 80
        run: |
          $feature = Install-WindowsFeature Failover-Clustering -IncludeManagementTools
          "RestartNeeded: $($feature.RestartNeeded)" | Tee-Object results/feature.txt
          if (-not $feature.Success) { throw 'Cannot install Failover Clustering.' }
          powershell -NoProfile -File stage\compare\new-cluster\Compare-NewCluster.ps1 results -DisposableComputer |
            Tee-Object results/differences.txt
          exit [int] (-not (Select-String '^same: \d+, differs' results/differences.txt))
      - name: Windows' own clients
        if: matrix.part == 'clients'
        timeout-minutes: 80
        run: |
          stage\compare\compare.cmd -TimeoutSeconds 90 | Tee-Object results/clients.txt
          exit [int] (-not (Select-String '^works: [1-9]' results/clients.txt))
      - name: Summary
        if: ${{ !cancelled() }}
        run: |
          @('```text'; Get-Content results/*.txt; '```') | Out-File $env:GITHUB_STEP_SUMMARY -Encoding ascii
      - uses: actions/upload-artifact@v7
        if: ${{ always() }}
        with:
          name: comparison-${{ matrix.os }}-${{ matrix.part }}
          path: results

  mingw-tests:
    needs: mingw
    if: ${{ !cancelled() }}
    runs-on: windows-2025
    timeout-minutes: 45
    env:
      GTEST_BRIEF: "1"
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.12"
      - uses: actions/download-artifact@v8
        with:
          name: tests-mingw
          path: build
      - name: API
        if: ${{ !cancelled() }}
        run: build/mingw64/bin/api_tests.exe
      - name: Test interface
        if: ${{ !cancelled() }}
        run: build/mingw64/bin/test_interface_test.exe
      - name: resutils
        if: ${{ !cancelled() }}
        run: build/mingw64/bin/resutils_tests.exe
      - name: Accounts, impersonation and scanners
        if: ${{ !cancelled() }}
        run: build/mingw64/bin/windows_access_tests.exe
      - name: Exceptions in callbacks, x64
        if: ${{ !cancelled() }}
        run: build/mingw64/bin/throwing_callbacks.exe
      - name: Exceptions in callbacks, x86
        if: ${{ !cancelled() }}
        run: build/mingw32/bin/throwing_callbacks.exe
      - name: WMI
        if: ${{ !cancelled() }}
        run: >
          build/mingw64/bin/clusctl.exe run --node 'N1,N2,N3' '--'
          build/mingw64/tests/wmi/programs/wmi_client.exe '--gtest_filter=Com.*:Mi.*'
      - name: clusctl run, x64
        if: ${{ !cancelled() }}
        run: python tests/preload/windows_test.py - build/mingw64
      - name: clusctl run, x86
        if: ${{ !cancelled() }}
        run: python tests/preload/windows_test.py - build/mingw32
      - name: Running as a node, x64
        if: ${{ !cancelled() }}
        run: python tests/preload/node_windows_test.py - build/mingw64
      - name: Running as a node, x86
        if: ${{ !cancelled() }}
        run: python tests/preload/node_windows_test.py - build/mingw32
      - name: An agent on each node
        if: ${{ !cancelled() }}
        run: python examples/agents/agents_test.py build/mingw64/tests/preload/programs/example_agent.exe "$PWD/build/mingw64/bin/clusctl.exe"
      - name: clusctl run, both architectures
        if: ${{ !cancelled() }}
        run: python tests/preload/windows_test.py - build/mingw64 build/mingw32

  packages:
    needs: [visual-cpp, mingw]
    if: ${{ !cancelled() }}  # a failure of one compiler does not hide the results of the other
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2022, windows-2025]
        compiler: [visual-cpp, mingw]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    defaults:
      run:
        shell: cmd
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version: "3.12"
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 10.0.x
      - uses: microsoft/setup-msbuild@v3
      - uses: actions/download-artifact@v8
        with:
          pattern: ${{ matrix.compiler }}-*
          merge-multiple: true
          path: stage
      - name: Pack
        run: python packaging/pack.py --output dist win-x64=stage/x64 win-x86=stage/x86
      - name: CMake package, x64 and x86
        if: ${{ !cancelled() }}
        run: |
          cmake -S examples/ctest -B build/x64 -A x64 -DCMAKE_PREFIX_PATH=%CD%\stage\x64 || exit 1
          cmake -S examples/ctest -B build/x86 -A Win32 -DCMAKE_PREFIX_PATH=%CD%\stage\x86 || exit 1
          cmake --build build/x64 && ctest --test-dir build/x64 -C Debug --output-on-failure || exit 1
          cmake --build build/x86 && ctest --test-dir build/x86 -C Debug --output-on-failure
      - name: Exceptions of Visual C++ in callbacks
        if: ${{ !cancelled() }}
        run: |
          for /f "delims=" %%i in ('vswhere -latest -property installationPath') do call "%%i\VC\Auxiliary\Build\vcvars64.bat"
          cl /EHs /std:c++20 /Istage\x64\include tests\abi\msvc\programs\throwing_callbacks.cpp stage\x64\lib\clusapi.lib stage\x64\lib\resutils.lib || exit 1
          stage\x64\bin\clusctl run -- throwing_callbacks.exe
      - name: Resource DLL
        if: ${{ !cancelled() }}
        run: |
          set PATH=%CD%\stage\x64\bin;%PATH%
          clusctl run --resource-dll "Sample File=stage\x64\bin\sample_resource.dll" --node N1,N2 -- cmd /c samples\resource_dll\failover.cmd
      - name: NuGet package, C#
        if: ${{ !cancelled() }}
        run: |
          dotnet restore examples/xunit || exit 1
          dotnet add examples/xunit package clusapi --source %CD%\dist || exit 1
          dotnet test examples/xunit
      - name: .NET Framework 4.8, preloaded
        if: ${{ !cancelled() }}
        run: |
          dotnet build tests/packages/dotnet/framework --output build/plain || exit 1
          stage\x64\bin\clusctl run --node N1 -- build\plain\framework.exe
      - name: NuGet package, .NET Framework 4.8
        if: ${{ !cancelled() }}
        run: |
          dotnet add tests/packages/dotnet/framework package clusapi --source %CD%\dist || exit 1
          dotnet build tests/packages/dotnet/framework --output build/packaged || exit 1
          stage\x64\bin\clusctl run --no-preload --node N1 -- build\packaged\framework.exe
      - name: clusctl explore
        if: ${{ !cancelled() }}
        run: stage\x64\bin\clusctl explore --node N1,N2,N3 -- stage\x64\bin\cluster_info.exe
      - name: NuGet package, C++
        if: ${{ !cancelled() }}
        run: |
          msbuild examples\msbuild -restore -p:Platform=x64 -p:RestoreAdditionalProjectSources=%CD%\dist || exit 1
          examples\msbuild\bin\clusctl run --node N1,N2,N3 --instant -- examples\msbuild\bin\failover_test.exe
      - name: Wheel
        if: ${{ !cancelled() }}
        run: pip install pytest && pip install --no-index --find-links dist clusapi && pytest examples/pytest

  linux:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: scripts/test
      - run: scripts/test install
      - if: github.ref_type == 'tag'
        run: scripts/test docs front-ends sim

  release-packages:
    if: github.ref_type == 'tag'
    runs-on: ubuntu-latest
    container: debian:12  # packages from a newer system would need a newer glibc
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - name: Compare the tag with the version
        run: |
          version=$(sed -n 's/^project(clusapi VERSION \([^ ]*\) .*/\1/p' CMakeLists.txt)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "The tag is $GITHUB_REF_NAME, but the version in CMakeLists.txt requires v$version." >&2
            exit 1
          fi
      - name: Install what the .NET SDK needs
        run: apt-get update && apt-get install --yes --no-install-recommends ca-certificates curl libicu72
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 10.0.x
      - run: scripts/package
      - uses: actions/upload-artifact@v7
        with:
          name: release-packages
          path: build/packages
          if-no-files-found: error

  # Only this job may write to the repository, and it runs none of the project's code.
  release:
    needs: [release-packages, linux, visual-cpp, mingw-tests, packages, powershell, pester]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release-packages
          path: packages
      - name: Attach the packages
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" packages/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" packages/* --verify-tag --title "clusapi ${GITHUB_REF_NAME#v}" \
              --notes "See docs/start/install.md to choose a package, and docs/reference/upgrading.md for the steps of an upgrade."
          fi
