"""Follows the README, the quickstart and the pages that they link, in that order, in one shell and one state folder.

  first_steps_test.py linux|wine CMAKE BUILD_FOLDER

The reader has only the folder that scripts/demo leaves. Wine gets no override for the DLLs.
"""
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from blocks import find, runs
from manual import ROOT
from transcripts import assert_shown, split

UNDER_WINE = sys.argv[1:2] == ["wine"]


def block(page, excerpt):
    return find(page, excerpt).text


class FirstSteps(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="clusapi demo ")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.environment = {name: value for name, value in os.environ.items()
                            if not name.startswith("CLUS") or re.match("CLUSAPI_(CACHE|WINE)", name)}
        self.environment["CLUSAPI_WINE_OVERRIDES"] = ""
        self.shell = block("quickstart", "export CLUSAPI=").splitlines(keepends=True)[0]
        if UNDER_WINE:
            self.shell = f'wine() {{ "{ROOT}/scripts/wine" "$@"; }}\n' + block("create-cluster", "export WINEPATH")

    def install(self, component):
        subprocess.run([sys.argv[2], "--install", sys.argv[3], "--component", component, "--prefix", self.folder],
                       stdout=subprocess.DEVNULL, check=True)

    def type(self, commands, status=0):
        if UNDER_WINE:
            commands = re.sub(r"(?m)^(clusctl|cluster_info|console_caller|\./\w+)\b", r"wine \1.exe", commands)
        done = subprocess.run(["sh", "-ec", self.shell + commands], cwd=self.folder, env=self.environment, input="",
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.assertEqual(done.returncode, status, f"{commands}\n{done.stdout}")
        return done.stdout

    def replay(self, page, excerpt, status_of_caller=0):
        for command, shown in split(block(page, excerpt)):
            assert_shown(shown, self.type(command, status_of_caller if command == "console_caller" else 0))

    def save(self, name, page, excerpt):
        (self.folder / name).write_text(block(page, excerpt))

    def follow_readme(self):
        folder, system = ("x64", "windows/x64") if UNDER_WINE else (".", "linux")
        self.save(f"{folder}/lab.c", "README", "main(")
        self.type(f"cd {folder}; " + re.search(f"// build/demo/{system}: (.*)", block("README", "main("))[1])
        program = "wine x64/bin/lab.exe" if UNDER_WINE else "bin/lab"
        self.assertIn("LAB is ready", self.type(program))
        self.assertIn("failed with error 5900", self.type(program, status=1))

    def follow_guide(self, clean_up):
        self.save("lab.c", "README", "main(")
        self.type(block("create-cluster", "-o lab.exe" if UNDER_WINE else "-o lab\n"))
        self.assertIn("LAB is ready", self.type("./lab"))
        self.type(clean_up + "console_caller --destroy DEMO")
        for excerpt, status in ("59%  FormingCluster", 0), ("--at create", 2):
            self.replay("create-cluster", excerpt, status)

    def fail_installer_by_file(self, commands):
        (self.folder / "lab.exe").rename(self.folder / "installer.exe")
        (self.folder / "alone.cmd").write_text("set ProgramData=%CD%\n" + commands, newline="\r\n")
        self.assertIn("CreateCluster failed with error 5.", self.type("wine cmd /c alone.cmd", status=1))
        self.assertIn("by the scenario", (self.folder / "clusapi/cluster.log").read_text())
        self.assertIn("name it in CLUSAPI_CONFIG", self.type("clusctl run -- installer.exe"))
        (self.folder / "clusapi.json").unlink()

    def follow_cluster_files(self):
        self.save("web.json", "cluster-files", '"Web App"')
        self.type(block("cluster-files", "--dry-run").replace("./my_test", "cluster_info"))

    def fail_a_node(self):
        self.assertRegex(self.type(block("quickstart", "clusctl apply")), "FILES +Online +FS1")
        self.follow_cluster_files()
        self.assertRegex(self.type(block("quickstart", "down FS1 --wait")), "FILES +Online +FS2")
        self.assertRegex(self.type(block("quickstart", "node up")), "FILES +Online +FS1")

    def write_tests(self):
        if UNDER_WINE:
            self.save("failover.cmd", "quickstart", "errorlevel")
        else:
            self.save("failover.sh", "quickstart", "set -e")
        self.assertIn("Passed.", self.type(block("quickstart", "failover.cmd" if UNDER_WINE else "failover.sh")))
        self.type(block("quickstart", "destroy FSCLUSTER"))

    @runs("create-cluster", "destroy LAB")
    @runs("installer", "> clusapi.json")
    @runs("README", "destroy LAB")
    def test_no_step_collides_with_an_earlier_one(self, end_of_guide, with_only_the_dll, *blocks):
        self.install("demo")
        if UNDER_WINE:
            self.assertLessEqual({"clusapi.lib", "resutils.lib", "libclusapi.dll.a", "libresutils.dll.a"},
                                 set(os.listdir(self.folder / "x64/lib")))
        self.follow_readme()
        self.install("demo_tools")
        self.type(blocks[-1].splitlines()[-1])
        if not UNDER_WINE:
            self.type(block("quickstart", "export CLUSAPI="))
        assert_shown(block("quickstart", "NODE3").splitlines(), self.type(block("quickstart", "console_caller")))
        self.follow_guide(end_of_guide)
        if UNDER_WINE:
            self.fail_installer_by_file(with_only_the_dll)
        self.fail_a_node()
        self.assertRegex(self.type(block("quickstart", "cluster_info FSCLUSTER")), "FS1 .*Up")
        self.write_tests()
        self.replay("fault-injection", "$ clusctl cluster create")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
