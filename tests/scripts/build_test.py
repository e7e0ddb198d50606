"""What scripts/build shows of a build, for which a mock of CMake stands in."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]


def build(mock):
    with tempfile.TemporaryDirectory() as folder:
        scripts = pathlib.Path(folder, "scripts")
        scripts.mkdir()
        shutil.copy(ROOT / "scripts/build", scripts)
        (scripts / "cmake").write_text(f'#!/bin/sh\n[ "$1" = --build ] || exit 0\n{mock}\n')
        (scripts / "cmake").chmod(0o755)
        return subprocess.run([scripts / "build", "linux"], capture_output=True, text=True,
                              env={**os.environ, "PATH": f"{scripts}:{os.environ['PATH']}"})


class Build(unittest.TestCase):
    def test_long_build_reports_each_tenth(self):
        *progress, last = build("seq -f '[%g/200] Building' 200").stdout.splitlines()
        self.assertEqual(progress, [f"building linux: step {step} of 200" for step in range(20, 200, 20)])
        self.assertRegex(last, r"^built linux in \d+ s$")

    def test_failure_shows_the_error(self):
        done = build("echo '[1/2] Building'; echo 'a.cpp:1: error: wrong' >&2; exit 1")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertIn("a.cpp:1: error: wrong", done.stderr)


unittest.main()
