"""scripts/install-dependencies, with stand-ins for the package tools that only write down what they are asked."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scripts"
STAND_INS = {
    "dpkg-query": 'grep -qx -- "$3" "$HERE/missing" || echo "installed 99"',
    "dpkg": "",
    "sudo": '"$@"',
    "apt-get": 'case $* in *" install "*) all=$*; echo "install ${all##*nds }" >>"$HERE/log"; rm "$HERE/missing"; esac',
    "sqlite-source": 'if grep -qx g++ "$HERE/missing"; then exit 1; fi; echo sqlite >>"$HERE/log"',
}


def install(*missing):
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for script in ("install-dependencies", "versions"):
            shutil.copy(SCRIPTS / script, folder)
        for program, text in STAND_INS.items():
            (folder / program).write_text(f"#!/bin/sh\n{text}\n")
            (folder / program).chmod(0o755)
        (folder / "missing").write_text("\n".join(missing))
        environment = dict(os.environ, HERE=name, PATH=name + os.pathsep + os.environ["PATH"])
        subprocess.run([folder / "install-dependencies", "native"], env=environment, capture_output=True, check=True)
        return (folder / "log").read_text().splitlines()


class Dependencies(unittest.TestCase):
    def test_system_without_a_compiler_gets_one_and_then_sqlite(self):
        self.assertEqual(install("g++"), ["install g++", "sqlite"])

    def test_only_what_is_missing_of_the_group_is_installed(self):
        self.assertCountEqual(install("ccache", "wine64"), ["install ccache", "sqlite"])

    def test_complete_system_installs_nothing(self):
        self.assertEqual(install(), ["sqlite"])


unittest.main()
