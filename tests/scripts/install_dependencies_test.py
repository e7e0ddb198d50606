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


def install(*missing, group="native", system="debian", like="", versions="", **programs):
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        for script in ("install-dependencies", "versions", "find-tools.sh", "find-wine.sh"):
            shutil.copy(SCRIPTS / script, folder)
        with open(folder / "versions", "a") as file:
            file.write(versions)
        (folder / "os-release").write_text(f"ID={system}\nID_LIKE={like}\n")
        (folder / "log").touch()
        for program, text in {**STAND_INS, **programs}.items():
            (folder / program).write_text(f"#!/bin/sh\n{text}\n")
            (folder / program).chmod(0o755)
        (folder / "missing").write_text("\n".join(missing))
        environment = dict(os.environ, HERE=name, PATH=name + os.pathsep + os.environ["PATH"],
                           OS_RELEASE=folder / "os-release")
        subprocess.run([folder / "install-dependencies", group], env=environment, capture_output=True, check=True)
        return (folder / "log").read_text().splitlines()


class Dependencies(unittest.TestCase):
    def test_system_without_a_compiler_gets_one_and_then_sqlite(self):
        self.assertEqual(install("g++"), ["install g++", "sqlite"])

    def test_only_what_is_missing_of_the_group_is_installed(self):
        self.assertCountEqual(install("ccache", "wine64"), ["install ccache", "sqlite"])

    def test_complete_system_installs_nothing(self):
        self.assertEqual(install(), ["sqlite"])

    def test_linux_packages_need_no_wine(self):
        self.assertCountEqual(install("file", "wine64", group="linux-package"), ["install file", "sqlite"])

    def test_the_dll_needs_no_wine(self):
        self.assertCountEqual(install("llvm", "wine64", group="mingw"), ["install llvm", "sqlite"])
        self.assertCountEqual(install("llvm", "wine64", group="windows"), ["install llvm wine64", "sqlite"])

    def test_other_distribution_that_has_the_tools_goes_on(self):
        self.assertEqual(install("g++", system="fedora"), [])

    def test_derivative_of_debian_gets_what_is_missing(self):
        python = '[ ! -e "$HERE/missing" ]'
        for system, like in ("ubuntu", "debian"), ("linuxmint", '"ubuntu debian"'), ("elementary", "ubuntu"):
            self.assertEqual(install("python3-nil", system=system, like=like, python3=python,
                                     versions="native_packages+=(python3-nil=2)"), ["install python3-nil"])

    def test_derivative_whose_packages_are_too_old_is_told_so(self):
        with self.assertRaises(subprocess.CalledProcessError) as failed:
            install(system="ubuntu", like="debian", cmake="echo cmake version 3.22.1")
        self.assertRegex(failed.exception.stderr.decode(), "not sufficient.*\n  cmake 3.25 or later")

    def test_other_distribution_is_told_only_what_it_lacks(self):
        with self.assertRaises(subprocess.CalledProcessError) as failed:
            install(system="fedora", cmake="echo cmake version 3.22.1", versions="native_packages+=(python3-nil=2)")
        self.assertEqual(failed.exception.stderr.decode().splitlines()[1:],
                         ["  cmake 3.25 or later: the one in PATH is 3.22.1",
                          "  Python module nil (on Debian: python3-nil 2)"])


unittest.main()
