"""Explores a correct and a faulty form of small programs, in several styles of output.

    [CLUS_EXPLORE_RUNS=N] table_test.py BUILD/bin c
    [CLUS_EXPLORE_RUNS=N] table_test.py BUILD/bin powershell PWSH     with the module in PSModulePath

CLUS_EXPLORE_ROWS selects tests by a part of their names, such as patch.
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
    PATCH_SOURCE, PATCH = HERE / "patch.c", [BIN / "table_patch"]
else:
    SOURCE = HERE / "programs.ps1"
    COMMAND = [sys.argv[3], "-NoProfile", "-NonInteractive", "-File", SOURCE]
    STYLES = {"monitor": "nagios json csv table", "installer": "text", "maintenance": "text", "rolling": "text"}
    PATCH_SOURCE = HERE / "patch.ps1"
    PATCH = [*COMMAND[:-1], PATCH_SOURCE]
CLUSTER = {"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {"state": "Paused"}}}
PATCHED = {"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {}},
           "groups": {"Web": {"node": "N1", "resources": {"App": {"type": "Generic Service"}}}},
           "sharedVolumes": {"Data": {"node": "N3", "private": {"DiskSignature": 1}}}}
# A whole exploration of the patch script takes minutes in PowerShell, so each bug gets only its own disturbance there.
SHOWN_BY = {"drain": "PauseClusterNodeEx2:1:drain-fails:N1",
            "offline": "PauseClusterNodeEx2:1:RPC_S_SERVER_UNAVAILABLE:N1",
            "omitted": "InitiateShutdown:1:RPC_S_SERVER_UNAVAILABLE",
            "twice": "ResumeClusterNodeEx2:1:RPC_S_SERVER_UNAVAILABLE:N1",
            "boot": "InitiateShutdown:1:boot-fails",
            "service": "InitiateShutdown:1:service-fails",
            "path": "InitiateShutdown:1:path-lost"} if LANGUAGE == "powershell" else {}
RUNS = int(os.environ.get("CLUS_EXPLORE_RUNS", "1"))


class Table(unittest.TestCase):
    def explore(self, *arguments, command=COMMAND, cluster=CLUSTER, only=None, timeout_ms=600_000, part="findings"):
        scope = "--only=" + only if only else "--jobs=4"
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "lab.json").write_text(json.dumps(cluster))
            done = subprocess.run([BIN / "clusctl", "explore", "--json", "--instant", "--from=lab.json", scope,
                                   f"--timeout={timeout_ms}", "--", *command, *arguments],
                                  cwd=folder, env={**os.environ, "TMPDIR": folder}, stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, check=False)
        self.assertTrue(done.stdout, done.stderr)
        return done.returncode, json.loads(done.stdout.splitlines()[-1])[part]

    def check(self, program, symptom):
        line = SOURCE.read_text().split("bug: " + program)[0].count("\n") + 1
        for style in STYLES[program].split() * RUNS:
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

    def check_patch(self, bug, mark, symptom):
        line = PATCH_SOURCE.read_text().split("bug: " + mark)[0].count("\n") + 1
        for _ in range(RUNS):
            status, findings = self.explore(bug, command=PATCH, cluster=PATCHED, only=SHOWN_BY.get(bug))
            self.assertEqual((1, 1), (status, len(findings)), findings)
            self.assertRegex(findings[0]["id"], f"^wrong-result:.*:{PATCH_SOURCE.name}:{line}$")
            self.assertRegex("\n".join(findings[0]["details"]), symptom)

    def test_patch_that_is_correct(self):
        for only in ([*SHOWN_BY.values()] or [None]) * RUNS:
            self.assertEqual((0, []), self.explore("none", command=PATCH, cluster=PATCHED, only=only), only)

    def test_patch_that_is_correct_does_no_harm(self):
        self.assertEqual((0, []), self.explore("none", command=PATCH, cluster=PATCHED, only="none", part="doubtful"))

    def test_patch_that_reboots_after_a_failed_drain(self):
        self.check_patch("drain", "drain", "while role .Web. runs there")

    def test_patch_that_takes_a_role_offline(self):
        self.check_patch("offline", "offline", "takes role .Web. offline")

    def test_patch_that_omits_a_reboot(self):
        self.check_patch("omitted", "reboot", "omits a restart")

    def test_patch_that_reboots_twice(self):
        self.check_patch("twice", "twice", "once more")

    def test_patch_that_ignores_a_failed_boot(self):
        self.check_patch("boot", "reboot", "N2 while N1 is down")

    def test_patch_that_ignores_a_stopped_service(self):
        self.check_patch("service", "reboot", "N2 while N1 is down")

    def test_patch_that_ignores_a_lost_path(self):
        self.check_patch("path", "reboot", "N2 while N1 has no path")

    if LANGUAGE == "c":
        def test_node_that_is_meant_to_stay_off_is_not_started(self):
            self.assertEqual((0, []), self.explore("retire", command=PATCH, cluster=PATCHED, timeout_ms=60_000,
                                                   only="InitiateShutdown:1:boot-fails"))

    if "rolling" in STYLES:
        def test_loop_whose_ignored_error_shows_only_in_its_last_pass(self):
            self.check("rolling", "N2 in C1 is paused")


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], "-k", os.environ.get("CLUS_EXPLORE_ROWS", "test")])
