"""Runs the commands of the manual that need build/packages: installation, samples, PowerShell and the CI recipe."""
import re
import shlex
import shutil
import sys
import textwrap
import unittest
from pathlib import Path

from blocks import find, runs
from manual import ROOT
from transcripts import assert_shown, split

sys.path.append(str(ROOT / "tests/packages"))
from consumer import PACKAGES, WINE, Consumer, main, package  # noqa: E402

TOOL = find("README", "main(").text
needs_dotnet = unittest.skipUnless(shutil.which("dotnet"), "there is no .NET SDK")


class Reader(Consumer):
    def setUp(self):
        super().setUp()
        self.environment["CLUSAPI_STATE_DIR"] = str(self.folder / "state")

    def sh(self, commands, **options):
        commands = commands.replace("FOLDER", shlex.quote(str(PACKAGES)))
        return self.call("bash", "-eo", "pipefail", "-c", commands, **options)

    def replay(self, transcript):
        commands, shown = zip(*split(transcript))
        assert_shown(sum(shown, []), self.sh("\n".join(commands)))

    def add_to_path(self, folder):
        self.environment["PATH"] = f"{folder}:{self.environment['PATH']}"

    def use_python(self):
        """pip and pytest are those of the system, and install into the test's folder."""
        self.call("/usr/bin/python3", "-m", "venv", "--without-pip", "--system-site-packages", "venv")
        self.add_to_path(self.folder / "venv/bin")
        self.environment["PIP_NO_INDEX"] = "1"

    def use_dotnet(self, project):
        """Restores a project into the cache. Our package never enters that, because each build has the same version."""
        self.environment.update(DOTNET_CLI_TELEMETRY_OPTOUT="1", DOTNET_CLI_UI_LANGUAGE="en", NuGetAudit="false",
                                MSBUILDDISABLENODEREUSE="1", UseSharedCompilation="false")
        cache = self.tool_setting("NUGET_PACKAGES")
        self.call("dotnet", "restore", project, NUGET_PACKAGES=cache)
        self.environment.update(NUGET_PACKAGES=str(self.folder / "restored"), NUGET_FALLBACK_PACKAGES=cache)

    def tool_setting(self, name):
        return self.sh(f'root=$PWD; . powershell/common.sh; echo "${name}"', cwd=ROOT).strip()

    def pwsh(self, script, pester=False):
        if pester:
            self.use_dotnet(ROOT / "powershell/tests/Pester.csproj")
            folder = f"{self.tool_setting('NUGET_PACKAGES')}/pester/{self.tool_setting('pester_version')}"
            script = f"Import-Module '{folder}/tools/Pester.psd1'\n{script}"
        stop = "$ErrorActionPreference = 'Stop'; $PSNativeCommandUseErrorActionPreference = $true\n"
        return self.call(self.tool_setting("pwsh"), "-NoProfile", "-NonInteractive", "-Command", stop + script,
                         NO_COLOR="1", POWERSHELL_TELEMETRY_OPTOUT="1")


class Install(Reader):
    @runs("install", "tar -xf", "pkg-config")
    def test_the_archive_builds_the_c_example(self, extract, build):
        (self.folder / "clusapi-VERSION-linux-x86_64.tar.gz").symlink_to(package("*.tar.gz"))
        (self.folder / "tool.c").write_text(TOOL)
        self.assertIn(" -C /opt", extract)
        self.sh("mkdir opt\n" + extract.replace("/opt", "opt"))
        lib = next(self.folder.glob("opt/*/lib")).relative_to(self.folder)
        self.assertIn("is ready", self.sh(build + "./a.out", PKG_CONFIG_PATH=lib / "pkgconfig", LD_LIBRARY_PATH=lib))

    @runs("install", "mingw32-gcc")
    def test_mingw_links_the_c_example(self, command):
        prefix = self.unpack("*.zip")
        (prefix / "tool.c").write_text(TOOL)
        self.sh(command, cwd=prefix)
        self.assertIn(b"clusapi.dll", (prefix / "a.exe").read_bytes())

    @runs("create-cluster", "export WINEPATH", "-o lab.exe")
    def test_the_zip_creates_a_cluster_under_wine(self, set_up, commands):
        prefix = self.unpack("*.zip")
        (prefix / "lab.c").write_text(TOOL)
        script = f'wine() {{ "{WINE}" "$@"; }}\n{set_up}{commands}wine ./lab.exe\nwine clusctl node list\n'
        self.assertRegex(self.sh(script, cwd=prefix), r"(?s)LAB is ready.*L3 +3 +Up")

    @runs("install", "pip install")
    def test_the_wheel_runs_the_pytest_example(self, command):
        self.use_python()
        (self.folder / "test_page.py").write_text(find("testing", "def test_failover").text)
        self.assertIn("1 passed", self.sh(f"python -m {command}python -m pytest --basetemp=temp test_page.py"))

    @runs("testing", "cmake -B build")
    def test_the_ctest_example_passes(self, commands):
        self.add_to_path(self.unpack("*.tar.gz") / "bin")
        self.assertIn("100% tests passed", self.sh(commands, cwd=self.copy_example("ctest")))

    @needs_dotnet
    @runs("install", "dotnet add")
    def test_nuget_adds_the_package(self, command):
        self.use_dotnet(self.copy_example("xunit"))
        self.assertIn('Include="clusapi"', self.sh(command + "cat *.csproj", cwd="xunit"))

    @needs_dotnet
    @runs("testing", "dotnet test")
    def test_the_xunit_example_passes(self, commands):
        self.use_dotnet(self.copy_example("xunit"))
        self.assertIn("Passed!", self.sh(commands, cwd="xunit"))


class Explore(Reader):
    def setUp(self):
        super().setUp()
        self.add_to_path(self.unpack("*.tar.gz") / "bin")

    @runs("README", "clusctl explore")
    def test_explore_finds_nothing_in_the_sample(self, transcript):
        self.replay(transcript)

    @runs("explore", "--workload")
    def test_explore_finds_nothing_in_the_service(self, command):
        self.sh(command)


@needs_dotnet
class PowerShell(Reader):
    def setUp(self):
        super().setUp()
        prefix = self.unpack("*.tar.gz")
        self.add_to_path(prefix / "bin")
        self.environment["PSModulePath"] = str(prefix / "lib/clusapi/powershell")

    def assert_pester_passes(self, body):
        (self.folder / "Page.Tests.ps1").write_text(f"Describe page {{\n{body}\n}}")
        self.assertIn("Tests Passed: 1,", self.pwsh("Invoke-Pester Page.Tests.ps1 -CI", pester=True))

    @runs("powershell", "New-Cluster", "Cim.psd1", "Invoke-CimMethod")
    def test_cim_moves_a_role_of_the_new_cluster(self, create, load, move):
        script = f"{create}Add-ClusterGroup Web\n{load}{move}'On ' + (Get-ClusterGroup Web).OwnerNode"
        self.assertIn("On NODE2", self.pwsh(script))

    @runs("powershell", "BeforeAll")
    def test_a_script_sees_the_failover(self, body):
        (self.folder / "Get-MovedRole.ps1").write_text(
            "param($Cluster) (Get-ClusterGroup Web -Cluster $Cluster | Where-Object OwnerNode -ne NODE1).Name")
        self.assert_pester_passes(body)

    @runs("scripts", "param([string] $Node)", "function Get-VMReplication", "Describe 'drain", "pwsh -File drain.ps1")
    def test_the_admin_script_gets_a_warning_and_then_passes(self, script, stubs, tests, transcript):
        for name, text in {"drain.ps1": script, "stubs.ps1": stubs, "Drain.Tests.ps1": tests}.items():
            (self.folder / name).write_text(text)
        shutil.copy(next(self.folder.glob("*/share/clusapi/clusters/hyper-v.json")), self.folder)
        self.add_to_path(Path(self.tool_setting("pwsh")).parent)
        self.replay(transcript.replace("HV3\n", "HV3 2>&1\n", 1))
        output = self.pwsh("Invoke-Pester Drain.Tests.ps1 -CI", pester=True)
        self.assertIn("Tests Passed: 2,", output)
        self.assertNotIn("not simulated", output)

    @runs("testing", "BeforeEach")
    def test_the_fixture_has_the_cluster_of_its_file(self, body):
        (self.folder / "web.json").write_text(find("cluster-files", '"Web App"').text)
        self.assert_pester_passes(body + "It owner { $cluster.Owner('Web') | Should -Be N2 }")

    @runs("scripts", "Suspend-ClusterNode $node", "function Install-WindowsUpdate", "pwsh -File patch.ps1")
    @runs("scripts", "stops if a node stays down")
    def test_the_patch_script_patches_each_node(self, script, stubs, transcript, tests):
        self.assertIn("--sandbox", transcript)
        (self.folder / "patch.ps1").write_text(script)
        (self.folder / "stubs.ps1").write_text(stubs)
        shutil.copy(next(self.folder.glob("*/share/clusapi/clusters/file-server.json")), self.folder)
        self.add_to_path(Path(self.tool_setting("pwsh")).parent)
        self.replay(transcript)
        (self.folder / "Patch.Tests.ps1").write_text(tests)
        output = self.pwsh('$env:CLUSAPI_SESSION_SCRIPT = "$PWD/stubs.ps1"\n'
                           "Copy-Item (Get-Module Pester).ModuleBase Pester -Recurse\n"
                           "clusctl run --sandbox -- pwsh -Command 'Import-Module ./Pester; Invoke-Pester Patch*' 2>&1",
                           pester=True)
        self.assertIn("Tests Passed: 1,", output)
        self.assertNotIn("may be wrong", output)

    @runs("nodes", "Install-WindowsFeature")
    def test_simulated_computers_become_a_cluster(self, script):
        # The system's cmdlets would contact real computers.
        source = self.pwsh("Import-Module FailoverClusters; (Get-Command Invoke-Command).Source")
        self.assertIn("FailoverClusters", source)
        script += "clusctl wait node N2 Up\n"  # the computer is on before its node is up
        self.assertIn("Up,Up", self.pwsh(script + "(Get-ClusterNode -Cluster LAB).State -join ','"))


@needs_dotnet
class Workflow(Reader):
    def test_the_linux_steps_pass(self):
        (self.folder / "vendor").symlink_to(PACKAGES)
        shutil.copytree(ROOT / "examples", self.folder / "tests", ignore=shutil.ignore_patterns("bin", "obj"))
        self.use_python()
        self.use_dotnet("tests/xunit")
        paths, variables = self.folder / "paths", self.folder / "variables"
        self.environment.update(GITHUB_PATH=paths, GITHUB_ENV=variables, GITHUB_WORKSPACE=self.folder,
                                RUNNER_TEMP=self.folder)
        output = ""
        for step in (ROOT / "examples/ci/github-actions.yml").read_text().split("\n      - ")[1:]:
            if step.startswith("uses:") or "runner.os == 'Windows'" in step:
                continue
            script = textwrap.dedent(re.search(r"run: \|((?:\n {10}.*)+)", step)[1])
            output += self.pwsh(script, pester=True) if "shell: pwsh" in step else self.sh(script)
            self.add_to_path(paths.read_text().strip())
            self.environment.update(line.split("=", 1) for line in variables.read_text().splitlines())
        self.assertRegex(output, r"(?s)Web .*100% tests passed.*Tests Passed: 2,.*1 passed.*Passed!")


if __name__ == "__main__":
    main()
