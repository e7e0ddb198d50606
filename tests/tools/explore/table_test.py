"""Explores a correct and a faulty form of small programs, in several styles of output.

    [CLUS_EXPLORE_RUNS=N] table_test.py BUILD/bin c
    [CLUS_EXPLORE_RUNS=N] table_test.py BUILD/bin powershell PWSH     with the module in PSModulePath
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
BIN, LANGUAGE = pathlib.Path(sys.argv[1]).resolve(), sys.argv[2]
if LANGUAGE == "c":
    SOURCE, COMMAND = HERE / "programs.c", [BIN / "table_programs"]
    STYLES = {"monitor": "nagios text json indented csv xml metrics utf16", "installer": "json", "maintenance": "csv"}
else:
    SOURCE = HERE / "programs.ps1"
    COMMAND = [sys.argv[3], "-NoProfile", "-NonInteractive", "-File", SOURCE]
    STYLES = {"monitor": "nagios json csv table", "installer": "text", "maintenance": "text", "rolling": "text"}
CLUSTER = {"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {"state": "Paused"}}}


class Table(unittest.TestCase):
    def explore(self, *arguments):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "lab.json").write_text(json.dumps(CLUSTER))
            done = subprocess.run([BIN / "clusctl", "explore", "--json", "--instant", "--from=lab.json", "--jobs=4",
                                   "--timeout=600000", "--", *COMMAND, *arguments],
                                  cwd=folder, env={**os.environ, "TMPDIR": folder}, stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, check=False)
        self.assertTrue(done.stdout, done.stderr)
        return done.returncode, json.loads(done.stdout)["findings"]

    def check(self, program, symptom):
        line = SOURCE.read_text().split("bug: " + program)[0].count("\n") + 1
        for style in STYLES[program].split() * int(os.environ.get("CLUS_EXPLORE_RUNS", "1")):
            with self.subTest(style):
                self.assertEqual((0, []), self.explore(program, "correct", style))
                status, findings = self.explore(program, "faulty", style)
                self.assertEqual((1, 1), (status, len(findings)), findings)
                self.assertRegex(findings[0]["id"], f"^wrong-result:.*:{SOURCE.name}:{line}$")
                self.assertRegex("\n".join(findings[0]["details"]), symptom)

    def test_monitor_that_takes_an_error_for_health(self):
        self.check("monitor", "0 instead of 2|CRITICAL|absent")

    def test_installer_that_ignores_a_partial_success(self):
        self.check("installer", "in Lab is (Down|missing)")

    def test_maintenance_that_leaves_its_node_paused(self):
        self.check("maintenance", "N2 in C1 is paused")

    if "rolling" in STYLES:
        def test_loop_whose_ignored_error_shows_only_in_its_last_pass(self):
            self.check("rolling", "N2 in C1 is paused")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
