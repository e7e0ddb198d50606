"""The base of tests that use a package of build/packages in an empty folder outside the checkout."""
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PACKAGES = ROOT / "build/packages"
WINE = ROOT / "scripts/wine"
SKIPPED = 77


def package(pattern):
    found = list(PACKAGES.glob(pattern))
    assert len(found) == 1, f"expected one {PACKAGES / pattern}: run scripts/package"
    return found[0]


def windows_path(path):
    return "Z:" + str(path).replace("/", "\\")


def windows_python():
    done = subprocess.run([ROOT / "scripts/windows-python"], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode == SKIPPED:
        raise unittest.SkipTest("there is no Python for Windows")
    done.check_returncode()
    return done.stdout.strip()


class Consumer(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="clusapi package ")))
        inherited = ("CLUSAPI_LIBRARY", "CLUSAPI_CONFIG", "PYTHON", "LD_LIBRARY_PATH", "GIT_")
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith(inherited)}

    def call(self, *command, status=0, cwd=".", **variables):
        """Runs a command in the folder, checks its exit status, and returns all its output."""
        done = subprocess.run(command, cwd=self.folder / cwd, env={**self.environment, **variables}, input="",
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace", check=False)
        self.assertEqual(done.returncode, status, f"{command}\n{done.stdout}")
        return done.stdout

    def unpack(self, pattern):
        """Extracts the .zip or .tar.gz, and returns the folder that it contains."""
        self.call("cmake", "-E", "tar", "xf", package(pattern))
        return next(self.folder.glob("clusapi-*"))

    def copy_example(self, name):
        return shutil.copytree(ROOT / "examples" / name, self.folder / name,
                               ignore=shutil.ignore_patterns("bin", "obj", "__pycache__"))


def main():
    result = unittest.main(exit=False).result
    sys.exit(1 if not result.wasSuccessful() else SKIPPED if len(result.skipped) >= result.testsRun else 0)
