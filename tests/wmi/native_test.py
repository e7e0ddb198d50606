"""Runs the COM and MI clients of this folder under `clusctl run`. CLUSAPI_BUILD names the build folder."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

BUILD = pathlib.Path(os.environ["CLUSAPI_BUILD"]).absolute()
PROGRAMS = BUILD / "tests/wmi/programs"
WINE = pathlib.Path(__file__).resolve().parents[2] / "scripts/wine"


class Native(unittest.TestCase):
    def clusctl(self, command, tests, **variables):
        return self.start(command, [".\\wmi_client.exe", "--gtest_filter=" + tests], **variables)

    def start(self, command, client, status=0, nodes=("--node", "N1,N2,N3"), **variables):
        done = subprocess.run([WINE, BUILD / "bin/clusctl.exe", *command.split(), *nodes, "--", *client],
                              cwd=PROGRAMS, text=True, env={**os.environ, **variables}, stdin=subprocess.DEVNULL,
                              capture_output=True)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_clients_pass_and_run_names_the_unsupported_call(self):
        output = self.clusctl("run --keep never", "Com.*:Mi.*")
        self.assertIn("wmi_client.exe: DeleteInstance is not supported", output)
        self.assertIn("Windows would fail CreateInstanceEnum", output)

    def test_strict_mode_refuses_unlisted_flags(self):
        self.assertIn("1 test", self.clusctl("run --keep never --strict", "Strict.*"))

    def test_run_preloads_mi(self):
        self.clusctl("run --keep never", "Preloaded.*")

    def test_clients_pass_on_a_node(self):
        self.clusctl("run --keep never --instant --as N1", "OnNode.*")
        self.clusctl("run --keep never --instant --as N2", "ExporterOnN2.*")

    def test_the_trace_has_the_calls_behind_a_query_and_no_leak(self):
        output = self.clusctl("run --keep never", "Mi.Returns*", CLUSAPI_TRACE="stderr")
        self.assertIn("GetClusterNodeState", output)
        self.assertNotIn("leaked", output)

    def test_explore_finds_only_the_script_that_hides_an_error(self):
        script = ["cscript", "//nologo", f"Z:{pathlib.Path(__file__).resolve().parent}/clients/monitor.vbs"]
        report = self.start("explore", [*script, "careless"], status=1)
        self.assertIn("Findings: 1.", report)
        self.assertIn("wrong-result:SELECT Name FROM MSCluster_Node WHERE State = 0", report)
        self.start("explore", [*script, "careful"])

    def test_a_script_builds_and_destroys_a_cluster(self):
        script = ["cscript", "//nologo", f"Z:{pathlib.Path(__file__).resolve().parent}/clients/build.vbs"]
        said = self.start("run --keep never --as N1", script, nodes=())
        self.assertEqual(said.replace("\0", "").split(), "state 2 on N3 set Tier node state 1".split())

    def test_mi_forwards_to_a_system_that_has_it(self):
        with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:  # Wine's server still writes there
            own = {"CLUSAPI_WINEPREFIX": folder + "/wine", "CLUSAPI_WINE_SHARE": "", "GTEST_BRIEF": "0"}
            self.clusctl("run --keep never", "Mi.*", **own)
            system, = pathlib.Path(folder).glob("*/drive_c/windows/system32")
            shutil.copy(PROGRAMS / "system_mi.dll", system / "mi.dll")
            self.assertIn("OK ] MiBesideMock.", self.clusctl("run --keep never", "Mi*", **own))


unittest.main()
