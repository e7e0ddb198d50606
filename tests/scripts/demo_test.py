"""scripts/demo windows with each layout of Wine, and without one. Stand-ins take the place of Wine and of the build."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scripts"


class Demo(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        shutil.copytree(SCRIPTS, self.root / "scripts")
        self.fake("scripts/install-dependencies", "scripts/build", "bin/cmake")
        self.fake("bin/uname", then="echo x86_64")

    def fake(self, *names, then=""):
        for file in (self.root / name for name in names):
            file.parent.mkdir(exist_ok=True)
            file.write_text(f'#!/bin/sh\necho "{file.name} $*" >>"{self.root}/calls"\n{then}\n')
            file.chmod(0o755)

    def demo(self):
        variables = {"PATH": f"{self.root}/bin:{os.environ['PATH']}", "HOME": self.root,
                     "CLUSAPI_WINE_FOLDER": self.root / "wine"}
        self.said = subprocess.check_output([self.root / "scripts/demo", "windows"], env=variables, text=True)
        self.calls = (self.root / "calls").read_text()
        self.assertIn("cmake --install build/mingw64-debug", self.calls)

    def expect_run_by(self, loader, server):
        self.demo()
        self.assertRegex(self.calls, f"(?s)\n{server} -p.*\n{loader} [^ ]*console_caller.exe")

    def expect_no_run(self, reason):
        self.demo()
        self.assertRegex(self.said, "was not run.*" + reason)
        self.assertNotIn("console_caller", self.calls)

    def test_older_layout(self):
        self.fake("wine/wine", "wine/wine64", "wine/wineserver", "wine/wineserver64")
        self.expect_run_by("wine64", "wineserver64")

    def test_newer_layout(self):
        self.fake("wine/wine", "wine/wineserver")
        self.expect_run_by("wine", "wineserver")

    def test_distribution_without_wine(self):
        self.fake("scripts/install-dependencies", then='[ "$1" = mingw ]')
        self.expect_no_run("not installed")

    def test_wine_for_arm(self):
        self.fake("wine/wine64", "wine/wineserver64")
        self.fake("bin/uname", then="echo aarch64")
        self.expect_no_run("aarch64")
        self.assertNotIn("install-dependencies windows", self.calls)

    def test_wine_that_starts_nothing(self):
        self.fake("wine/wine64", "wine/wineserver64", then="exit 1")
        self.expect_no_run("cannot start")

    def test_failure_of_our_own_program_fails_the_demo(self):
        self.fake("wine/wine64", "wine/wineserver64", then='case $1 in *console_caller*) exit 1; esac')
        self.assertRaises(subprocess.CalledProcessError, self.demo)


unittest.main()
