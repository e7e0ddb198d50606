"""`clusctl run` gives Linux programs its libraries.  posix_test.py CLUSCTL PROBE"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

CLUSCTL, PROBE = map(pathlib.Path, sys.argv[1:3])


def run(*arguments, **environment):
    return subprocess.run([CLUSCTL, "run", *arguments], env={**os.environ, **environment}, capture_output=True,
                          text=True, check=True)


class LibraryPath(unittest.TestCase):
    def test_program_finds_the_libraries_by_each_name(self):
        for name in "libclusapi.so", "libclusapi.so.1", "libresutils.so", "libresutils.so.1":
            self.assertEqual(run(PROBE, name).stdout.strip(), str((CLUSCTL.parent / name).resolve()))

    def test_dotnet_finds_them_by_the_usual_spellings(self):
        for name in "clusapi.dll", "ClusApi.dll", "CLUSAPI.DLL", "ClusAPI", "ResUtils.dll":
            library = CLUSCTL.parent / f"lib{name.lower().removesuffix('.dll')}.so"
            self.assertEqual(run(PROBE, f"lib{name}.so").stdout.strip(), str(library.resolve()))

    def test_nested_run_finds_them(self):
        found = run(CLUSCTL, "run", PROBE, "libresutils.so").stdout.strip()
        self.assertEqual(found, str((CLUSCTL.parent / "libresutils.so").resolve()))

    def test_other_files_beside_them_are_not_exposed(self):
        names = run("sh", "-c", 'ls "$LD_LIBRARY_PATH"', LD_LIBRARY_PATH="").stdout.lower().split()
        optional = {"libclusapi-net", "libclusapi-preload"}  # the second if LD_PRELOAD cannot take its path
        self.assertEqual({name.split(".")[0] for name in names} - optional, {"libclusapi", "libresutils"})

    def test_path_of_the_user_is_kept(self):
        self.assertRegex(run("printenv", "LD_LIBRARY_PATH", LD_LIBRARY_PATH="/mine").stdout, "^/[^:]+:/mine\n")

    def test_sanitizer_still_accepts_preloading_after_a_script_has_set_its_options(self):
        for start in ["sh", "-c", "ASAN_OPTIONS=a=1 printenv"], ["env", "ASAN_OPTIONS=a=1", "env", "printenv"]:
            options = [line for line in run(*start).stdout.splitlines() if line.startswith("ASAN_OPTIONS=")]
            self.assertEqual(options, ["ASAN_OPTIONS=verify_asan_link_order=0:a=1"])

    def test_option_turns_it_off(self):
        self.assertEqual(run("--no-preload", "printenv", "LD_LIBRARY_PATH", LD_LIBRARY_PATH="/mine").stdout, "/mine\n")

    def test_folder_that_cannot_be_in_the_path_runs_nothing(self):
        with tempfile.TemporaryDirectory(suffix="a:b") as folder:
            with self.assertRaises(subprocess.CalledProcessError) as failed:
                run("echo", "ran", TMPDIR=folder)
            self.assertEqual(failed.exception.stdout, "")
            self.assertRegex(failed.exception.stderr, "(?s)set TMPDIR.*--no-preload")
            self.assertEqual(run("--no-preload", "echo", "ran", TMPDIR=folder).stdout, "ran\n")


class PowerShellHook(unittest.TestCase):
    def test_is_that_of_the_highest_version_of_the_module(self):
        with tempfile.TemporaryDirectory() as folder:
            module = pathlib.Path(folder, "FailoverClusters").resolve()
            for version in "0.9.0", "0.10.0", "0.11.0.old", "2024":
                (module / version).mkdir(parents=True)
                (module / version / "FailoverClusters.Startup.dll").touch()
            found = run("printenv", "DOTNET_STARTUP_HOOKS", PSModulePath=folder, DOTNET_STARTUP_HOOKS="").stdout
            self.assertEqual(found, f"{module}/0.10.0/FailoverClusters.Startup.dll\n")

    def test_is_found_beside_the_folder_of_the_architecture(self):
        with tempfile.TemporaryDirectory() as folder:
            hook = pathlib.Path(folder, "lib/clusapi/powershell/FailoverClusters/FailoverClusters.Startup.dll")
            programs = pathlib.Path(folder, "x64/bin")
            hook.parent.mkdir(parents=True)
            hook.touch()
            pathlib.Path(folder, "lib64").symlink_to("lib")
            programs.mkdir(parents=True)
            found = subprocess.check_output(
                [shutil.copy(CLUSCTL, programs), "run", "printenv", "DOTNET_STARTUP_HOOKS"], text=True,
                env={**os.environ, "LD_LIBRARY_PATH": str(CLUSCTL.parent), "DOTNET_STARTUP_HOOKS": ""})
            self.assertEqual(found, f"{hook.resolve()}\n")


unittest.main(argv=sys.argv[:1])
