"""Uses the demo's folder as its README says: without clusctl or a variable of ours, and by editing clusapi.json.

  demo_folder_test.py linux|wine CMAKE BUILD_FOLDER
"""
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from blocks import find
from manual import ROOT

UNDER_WINE = sys.argv[1:2] == ["wine"]
RESOURCE_PHASES = "CreateIPAddressResources", "CreateNetworkName", "ClusterGroupOnline"


def phases_in(output):
    return sorted(set(re.findall(r"(?m)^ *\d+%  (\w+)", output)))


@unittest.skipIf(os.path.exists("/etc/clusapi/clusapi.json"), "the configuration of this machine has priority")
class DemoFolder(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory(prefix="clusapi demo ")
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name)
        subprocess.run([sys.argv[2], "--install", sys.argv[3], "--component", "demo", "--prefix", cls.folder],
                       stdout=subprocess.DEVNULL, check=True)
        cls.library = next(cls.folder.rglob("clusapi.dll" if UNDER_WINE else "libclusapi.so"))
        cls.file, cls.state = cls.library.with_name("clusapi.json"), cls.folder / "clusapi"
        cls.caller = re.search(r"\S+console_caller", (cls.folder / "README.txt").read_text())[0]
        (cls.folder / "clusapi.json").write_text("The current folder is not searched.")
        cls.environment = {name: value for name, value in os.environ.items()
                           if not name.startswith("CLUS") or re.match("CLUSAPI_(CACHE|WINE)", name)}
        cls.environment.update(CLUSAPI_WINE_OVERRIDES="", XDG_STATE_HOME=folder.name)

    def setUp(self):
        self.start_over()

    def start_over(self):
        self.file.unlink(missing_ok=True)
        shutil.rmtree(self.state, ignore_errors=True)

    def call(self, arguments="", status=0):
        command = [self.caller, *arguments.split()]
        if UNDER_WINE:  # which does not inherit that variable
            command = [ROOT / "scripts/wine", "cmd", "/c", "set", "ProgramData=%CD%&", *command]
        done = subprocess.run(command, cwd=self.folder, env=self.environment, input="", capture_output=True, text=True)
        self.assertEqual((done.returncode, bool(done.stderr)), (status, status == 1), done.stdout + done.stderr)
        return done.stdout + done.stderr

    def take_log(self):
        text = (self.state / "cluster.log").read_text()
        (self.state / "cluster.log").unlink()
        return text

    def edit_sample(self, *enabled, pace="0ms"):
        text = (self.folder / "clusapi.sample.json").read_text().replace("10s", pace)
        for word in enabled:
            text, count = re.subn(rf'// (?=.*"{word}")', "", text)
            self.assertEqual(count, 1)
        self.file.write_text(text)

    def fail_phase(self, phase, arguments, status=1):
        self.file.write_text(json.dumps({"scenario": {"phases": [{"phase": phase, "status": "ERROR_GEN_FAILURE"}]}}))
        output, log = self.call(arguments, status), self.take_log()
        name = re.search(rf"{phase} +error 31: ([\w ]+)\n", output)[1]
        self.assertIn(f"({phase}) of {name}: ERROR_GEN_FAILURE (31), by the scenario", log)
        if status == 1:
            self.assertRegex(log, rf"ERROR_GEN_FAILURE \(31\) in phase \d+ \({phase}\)")
        self.file.unlink()

    def test_a_second_run_says_how_to_start_over(self):
        self.call("--destroy DEMO", 1)
        self.assertRegex(self.take_log(), r"clusapi \d+\.\d+\.\d+ from .*console_caller.*; no configuration file.*\n"
                                          r'.*OpenCluster\("DEMO"\) failed.*There is no cluster')
        self.call()
        self.call(re.search(r"state folder .*clusapi.\n.*run: console_caller (.*)", self.call(status=1))[1])
        self.assertIn("Online   Cluster IP Address", self.call("DEMO NODE1 --ip 10.5.0.7/16"))
        self.call("--destroy 10.5.0.7")
        self.assertIn("--destroy", self.call("--help"))
        for wrong, words in ("--destroy", "--help"), ("--ip 10.0.0.9", "PREFIX"), ("--ip 10.0.0.9/24x", "PREFIX"):
            self.assertIn(words, self.call(wrong, 1))

    def test_the_readme_has_the_line_ends_of_its_system(self):
        ends = set(re.findall(rb"\r*\n", (self.folder / "README.txt").read_bytes()))
        self.assertEqual(ends, {b"\r\n" if UNDER_WINE else b"\n"})

    def test_the_sample_paces_and_traces(self):
        self.edit_sample("strict", "trace", pace="1s")
        for arguments in "", "--destroy DEMO":
            began = time.monotonic()
            self.assertIn("100%", self.call(arguments))
            self.assertGreater(time.monotonic() - began, 0.95)
        self.assertIn("clusapi.json; strict mode; setup calls take 1000 ms", self.take_log())
        self.assertIn("] CreateCluster(", (self.state / "trace.log").read_text())

    def test_the_faults_of_the_sample(self):
        self.edit_sample("FormingCluster")
        self.assertIn("The scenario", self.call(status=1))
        self.edit_sample("CreateNetworkName", "NODE2")
        self.assertTrue(self.call(status=2).endswith("is formed, but incomplete.\n  Online   Cluster IP Address\n"))
        self.assertRegex(self.take_log(), r"(?s)StartingClusSvc\) of NODE2.*of Cluster Name: ERROR_ACCESS_DENIED")
        self.start_over()
        self.edit_sample("NODE3")
        self.call()
        self.assertNotIn("no effect", self.take_log())

    def test_each_phase_fails_in_turn(self):
        of_create, of_add, of_destroy = (phases_in(self.call(each)) for each in ("", "--add DEMO N4", "--destroy DEMO"))
        self.assertEqual((19, 8, 5), (len(of_create), len(of_add), len(of_destroy)))
        for phase in *of_create, "ValidateClusterNameAccount":
            self.fail_phase(phase, "", 2 if phase in RESOURCE_PHASES else 1)
            if phase in RESOURCE_PHASES:
                self.call("--destroy NODE1")
        self.call()
        for phase in of_add:
            self.fail_phase(phase, "--add DEMO N4")
        for phase in of_destroy:
            self.start_over()
            self.call()
            self.fail_phase(phase, "--destroy DEMO")

    def test_a_late_node_fails_only_the_program_that_does_not_wait(self):
        alone = self.folder / "alone"
        alone.mkdir()
        self.addCleanup(shutil.rmtree, alone)
        for library in [self.library] if UNDER_WINE else self.library.parent.glob("libclusapi.so.?"):
            shutil.copy(library, alone)
        self.caller = r"alone\user.exe" if UNDER_WINE else "alone/user"
        compiler, option = ("x86_64-w64-mingw32-gcc", "-lole32") if UNDER_WINE else ("cc", "-Wl,-rpath,$ORIGIN")
        subprocess.run([compiler, ROOT / "tests/docs/late_node_user.c", "-I", ROOT / "include", "-o", alone / "user",
                        "-L", self.library.parents[1] / "lib", "-lclusapi", option], check=True)
        line = find("installer", '"at": "return"').text
        for text, arguments, status in ("{}", "", 0), (line.replace("5s", "1h"), "", 3), (line, "wait", 0):
            self.start_over()
            (alone / "clusapi.json").write_text(text)
            self.assertEqual(status != 0, "The move to N3 failed" in self.call(arguments, status))

    def test_an_invalid_file_changes_no_cluster(self):
        self.call()
        for text in '{\n"strikt": true}', '{\n"strict" true}', '{\n"trace": "off"}':
            self.file.write_text(text)
            self.assertIn("clusapi.json:2: ", self.call("--destroy DEMO", 1))
            self.assertIn("clusapi.json:2: ", self.take_log())
        self.file.unlink()
        self.call("--destroy DEMO")

    def test_the_file_works_as_notepad_saves_it(self):
        text = '// f\xfcr Tests\r\n{"scenario": {"phases": {"phase": 1, "status": 1234}}}\r\n'
        for mark, encoding in ("", "cp1252"), ("", "utf-8"), *(("\ufeff", f"utf-{n}") for n in (8, "16le", "16be")):
            self.file.write_bytes((mark + text).encode(encoding))
            self.assertIn("error 1234", self.call(status=1))
        self.addCleanup(self.file.rename(f"{self.file}.txt").unlink)
        self.call()
        self.assertIn("Remove .txt", self.take_log())

    def test_a_trace_that_cannot_be_written_is_only_logged(self):
        self.file.write_text('{"trace": "missing/trace.log"}')
        self.call()
        self.assertIn("trace.log cannot be written", self.take_log())

    @unittest.skipIf(UNDER_WINE, "not applicable: Windows records the full path of a DLL")
    def test_the_file_is_read_late_and_found_after_a_change_of_folder(self):
        script = ("import ctypes, os, pathlib; api = ctypes.CDLL('./libclusapi.so');"
                  "pathlib.Path('clusapi.json').write_text('{}'); os.chdir('..'); api.OpenCluster(None)")
        subprocess.run([sys.executable, "-c", script], cwd=self.library.parent, env=self.environment, check=True)
        self.assertIn(f"configuration {self.file.resolve()};", self.take_log())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
