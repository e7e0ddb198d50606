"""Projects that restore the NuGet package from a folder."""
import json
import shutil
import subprocess
import unittest
import zipfile
from pathlib import Path

from consumer import PACKAGES, ROOT, WINE, Consumer, main, package

FRAMEWORK_PROJECT = """<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><TargetFramework>net48</TargetFramework></PropertyGroup>
</Project>"""

# The targets of Visual C++ exist only on Windows. This project has the items and the target that ours refer to.
NATIVE_PROJECT = """<Project>
  <ItemGroup><ClCompile Include="main.c" /><Link Include="main.obj" /></ItemGroup>
  <Target Name="PrepareForBuild" />
  <Import Project="package/build/native/clusapi.targets" />
</Project>"""


@unittest.skipUnless(shutil.which("dotnet"), "there is no .NET SDK")
class NuGet(Consumer):
    def setUp(self):
        super().setUp()
        self.package = self.enterContext(zipfile.ZipFile(package("*.nupkg")))
        self.environment.update(DOTNET_CLI_TELEMETRY_OPTOUT="1", DOTNET_NOLOGO="1", DOTNET_CLI_UI_LANGUAGE="en",
                                NuGetAudit="false", DisableTransitiveFrameworkReferenceDownloads="true")

    def dotnet(self, command, project, *options, status=0):
        """Other packages come from the cache. Ours never enters it, because each build has the same version."""
        cache = self.call("bash", "-c", '. scripts/versions && echo "$clusapi_cache/nuget"', cwd=ROOT).strip()
        options = ["--disable-build-servers", *options]
        folders = {"NUGET_PACKAGES": self.folder / "restored", "NUGET_FALLBACK_PACKAGES": cache}
        if "clusapi" not in project.read_text():
            self.call("dotnet", "restore", project, *options, NUGET_PACKAGES=cache)
            self.call("dotnet", "add", project, "package", "clusapi", "--source", PACKAGES, **folders)
        return self.call("dotnet", command, project, *options, "--output", "out", status=status, **folders)

    def configure_source_with_newer_namesake(self):
        (self.folder / "other").mkdir()
        with zipfile.ZipFile(self.folder / "other/clusapi.99.0.0.nupkg", "w") as other:
            other.writestr("clusapi.nuspec",
                           "<package><metadata><id>clusapi</id><version>99.0.0</version></metadata></package>")
        (self.folder / "nuget.config").write_text(
            '<configuration><packageSources><add key="other" value="other" /></packageSources></configuration>')

    def xunit_project(self):
        example = self.copy_example("xunit")
        shutil.copy(Path(__file__).parent / "dotnet/TestClusterTests.cs", example)
        shutil.copy(ROOT / "tests/fixtures/AbilityTests.cs", example)
        return example / "Failover.csproj"

    def framework_project(self):
        project = self.folder / "framework/framework.csproj"
        project.parent.mkdir()
        project.write_text(FRAMEWORK_PROJECT)
        return project

    def check_output_has(self, processor):
        for name in ("clusapi.dll", "resutils.dll", "clusctl.exe"):
            packed = self.package.read(f"runtimes/win-{processor}/native/{name}")
            self.assertTrue((self.folder / "out" / name).read_bytes() == packed, name)
        shutil.rmtree(self.folder / "out")

    def test_xunit_example_passes_on_linux(self):
        self.configure_source_with_newer_namesake()
        self.assertRegex(self.dotnet("test", self.xunit_project()), r"Failed: +0, Passed: +51,")

    def test_suite_example_passes(self):
        self.assertRegex(self.dotnet("test", self.copy_example("suite") / "Web.csproj"), r"Failed: +0, Passed: +2,")

    def test_installer_example_passes_and_explains_a_failure(self):
        project = self.copy_example("installer") / "Installer.csproj"
        self.assertRegex(self.dotnet("test", project), r"Failed: +0, Passed: +1,")
        source = project.with_name("InstallerTests.cs")
        source.write_text(source.read_text().replace("Times = 1", "Times = 2"))
        self.assertRegex(self.dotnet("test", project, status=1), r"(?s)Error Message:\s+[^\n]*Fault 1.*Cluster log:")

    def test_xunit_example_passes_under_wine(self):
        self.dotnet("build", self.xunit_project(), "-p:RuntimeIdentifier=win-x64", "-p:SelfContained=true")
        # Wine 8 keeps a stale exception frame after .NET 10 catches an exception, and a later exception crashes there.
        newer_wine = subprocess.check_output(ROOT / "scripts/newer-wine", text=True).strip()
        shown = self.call(WINE, "out/Failover.exe", "-noColor", CLUSAPI_WINE_FOLDER=newer_wine)
        self.assertIn("Total: 51, Errors: 0, Failed: 0, Skipped: 1", shown)  # one case is for Linux alone

    def test_dotnet_test_runs_behind_clusctl_run(self):
        project = self.folder / "plain/plain.csproj"
        shutil.copytree(Path(__file__).parent / "dotnet/plain", project.parent)
        shutil.copy(ROOT / "examples/xunit/Failover.csproj", project)
        cache = self.call("bash", "-c", '. scripts/versions && echo "$clusapi_cache/nuget"', cwd=ROOT).strip()
        self.call("dotnet", "build", project, "--disable-build-servers", NUGET_PACKAGES=cache)
        command = ["dotnet", "test", project, "--no-build"]
        self.assertIn("DllNotFoundException", self.call(*command, status=1, NUGET_PACKAGES=cache))
        clusctl = next(self.unpack("*.tar.gz").glob("**/bin/clusctl"))
        said = self.call(clusctl, "run", "--node", "N1,N2", "--", *command, NUGET_PACKAGES=cache)
        self.assertRegex(said, r"Failed: +0, Passed: +1,")

    def test_net_framework_gets_the_binaries_of_its_bitness(self):
        project = self.framework_project()
        for target, processor in (("AnyCPU", "x64"), ("x86", "x86")):
            self.dotnet("build", project, "-p:PlatformTarget=" + target)
            self.check_output_has(processor)

    def test_net_framework_program_ignores_the_runtime_that_windows_gives_it(self):
        project = shutil.copytree(Path(__file__).parent / "dotnet/framework", self.folder / "app") / "framework.csproj"
        as_on_windows = ["-p:RuntimeIdentifier=win-x86", "-p:_UsingDefaultRuntimeIdentifier=true"]
        for choice, processor in (("Prefer32Bit=false", "x64"), ("Prefer32Bit=true", "x86"),
                                  ("PlatformTarget=x86", "x86"), ("ClusapiProcessor=x86", "x86")):
            self.dotnet("build", project, *as_on_windows, "-p:" + choice)
            self.check_output_has(processor)

    def test_old_csharp_and_strict_warnings_still_build(self):
        project = shutil.copytree(Path(__file__).parent / "dotnet/framework", self.folder / "app") / "framework.csproj"
        project.write_text(project.read_text().replace("net48", "net10.0"))
        for version in "7.3", "9.0":
            self.dotnet("build", project, "-warnaserror", "-p:OutputType=Library", "-p:LangVersion=" + version)

    def test_libraries_flow_only_into_dependent_tests(self):
        for framework in "net48", "net10.0":
            with self.subTest(framework):
                folder = self.folder / framework
                library, program = folder / "library/library.csproj", folder / "program/program.csproj"
                for project in library, program:
                    project.parent.mkdir(parents=True)
                    project.write_text(FRAMEWORK_PROJECT.replace("net48", framework))
                self.dotnet("build", library)
                # A class library for .NET copies no files of its packages.
                self.assertEqual(framework == "net48", bool(list(self.folder.glob("out/**/clusapi.dll"))))
                reference = f'<ItemGroup><ProjectReference Include="{library}" /></ItemGroup><!-- has clusapi -->'
                program.write_text(program.read_text().replace("</Project>", reference + "</Project>"))
                for is_test in False, True:
                    shutil.rmtree(self.folder / "out")
                    shutil.rmtree(program.with_name("obj"), ignore_errors=True)
                    self.dotnet("publish", program, f"-p:IsTestProject={is_test}", "--source", PACKAGES)
                    found = {file.name.lower() for file in self.folder.glob("out/**/*clus*")}
                    self.assertEqual({"clusapi.dll", "clusctl.exe"} <= found if is_test else found, is_test or set())
                shutil.rmtree(self.folder / "out")

    def test_runtime_without_binaries_fails_the_build(self):
        said = self.dotnet("build", self.framework_project(), "-p:RuntimeIdentifier=win-arm64", status=1)
        self.assertIn("no binaries for win-arm64", said)

    def test_native_targets_build_a_program_that_fails_over(self):
        self.package.extractall(self.folder / "package")
        (self.folder / "native.proj").write_text(NATIVE_PROJECT)
        msbuild = ["dotnet", "msbuild", "native.proj", "-t:PrepareForBuild", "-p:OutDir=out/"]
        self.assertIn("no binaries for the platform ARM64", self.call(*msbuild, "-p:Platform=ARM64", status=1))
        for platform, processor, machine in (("Win32", "x86", "i686"), ("x64", "x64", "x86_64")):
            items = json.loads(self.call(*msbuild, "-p:Platform=" + platform, "-getItem:ClCompile,Link"))["Items"]
            self.call(f"{machine}-w64-mingw32-gcc-posix", ROOT / "examples/ctest/failover_test.c", "-o", "out/test.exe",
                      "-I", items["ClCompile"][0]["AdditionalIncludeDirectories"].strip(";"),
                      *items["Link"][0]["AdditionalDependencies"].strip(";").split(";"))
            if processor == "x64":
                self.call(WINE, "out/clusctl.exe", "run", "--node", "N1,N2", "--instant", "--", r"out\test.exe")
            self.check_output_has(processor)


if __name__ == "__main__":
    main()
