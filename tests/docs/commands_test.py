"""Runs the shell commands of the README and the guides as written. Usage: commands_test.py BIN_FOLDER [TEST...]"""
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from blocks import blocks_of, find, runs
from manual import ROOT, pages
from transcripts import assert_shown, split

WEB = find("cluster-files", '"Web App"').text
CREATE_APP = shlex.join(["clusctl", "apply", f"{ROOT}/examples/suite/web.json"])
# The programs of the transcripts. Two ignore an error, and the third leaks a handle.
PATCH = """#include <clusapi.h>
#include <stdio.h>

int main(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  if (!cluster) return 1;
  HNODE node = OpenClusterNode(cluster, u"N2");
  int failed = !node || PauseClusterNode(node);

  if (!failed) {
    puts("N2 is patched");
    ResumeClusterNode(node);
  }
  if (node) CloseClusterNode(node);
  CloseCluster(cluster);
  return failed;
}
"""
MONITOR = """#include <clusapi.h>
#include <stdio.h>

int main(void) {
  HCLUSTER cluster = OpenCluster(NULL);
  if (!cluster) return 3;
  PCWSTR names[] = {u"N1", u"N2", u"N3"};
  int down = 0;
  for (int i = 0; i < 3; ++i) {
    HNODE node = OpenClusterNode(cluster, names[i]);
    %s
    if (node) CloseClusterNode(node);
  }
  CloseCluster(cluster);
  puts(down ? "CRITICAL" : "OK");
  return down ? 2 : 0;
}
""" % find("explore", "++down").text
AGENT = """#include <clusapi.h>
int main(void) {
  HCLUSTER cluster = OpenCluster(u"C1");
  OpenClusterGroup(cluster, u"Web");
  OpenClusterGroup(cluster, u"SQL");
  CloseCluster(cluster);
}
"""


class Commands(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder, self.bin = Path(folder.name), Path(sys.argv[1]).resolve()
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("CLUS")}
        self.environment.update(PATH=f"{self.bin}:{os.environ['PATH']}", CLUSAPI_STATE_DIR=f"{self.folder}/state",
                                TMPDIR=folder.name)
        (self.folder / "web.json").write_text(WEB)
        self.write_script("my_test", "clusctl node list")

    def sh(self, commands, status=0):
        done = subprocess.run(["sh", "-ec", commands], cwd=self.folder, env=self.environment, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertEqual(done.returncode, status, f"{commands}\n{done.stdout}")
        return done.stdout

    def write_script(self, name, commands):
        (self.folder / name).write_text(f"#!/bin/sh -e\n{commands}\n")
        (self.folder / name).chmod(0o755)

    def compile(self, name, source):
        (self.folder / f"{name}.c").write_text(source)
        self.sh(shlex.join(["cc", "-g", "-o", name, f"{name}.c", f"-I{ROOT}/include", f"-L{self.bin}",
                            f"-Wl,-rpath,{self.bin}", "-lclusapi"]))

    def replay(self, transcript, status=0, program=""):
        """The commands that start with `program` exit with `status`."""
        for command, shown in split(transcript):
            assert_shown(shown, self.sh(command, status if command.startswith(program) else 0))

    @runs("README", "$ console_caller")
    def test_the_demo_forms_a_cluster(self, transcript):
        self.replay(transcript)

    def test_explore_finds_nothing_in_the_program_of_the_readme(self):
        self.compile("lab", find("README", "main(").text)
        self.assertIn("Findings: 0. Doubtful: 0.", self.sh("clusctl explore -- ./lab"))

    @runs("create-cluster", "59%  FormingCluster", "--at create")
    def test_the_caller_reports_success_and_partial_success(self, *transcripts):
        self.environment["CLUSAPI_STRICT"] = "1"
        for transcript, status in zip(transcripts, (0, 2)):
            self.replay(transcript, status, program="console_caller")

    def test_the_example_of_clusctl_runs_in_strict_mode(self):
        page, = (each for each in pages() if each.name == "docs/reference/clusctl.md")
        self.environment["CLUSAPI_STRICT"] = "1"
        self.assertRegex(self.sh(blocks_of(page)[0].text + "clusctl group list"), r"Web +Online")

    @runs("explore", "./patch")
    def test_explore_finds_the_ignored_error(self, transcript):
        self.compile("patch", PATCH)
        self.replay(transcript, status=1)

    @runs("explore", "./monitor")
    def test_explore_finds_the_lost_alarm_until_the_monitor_is_corrected(self, transcript):
        (self.folder / "degraded.json").write_text(find("explore", '"state": "Down"').text)
        self.compile("monitor", MONITOR)
        self.replay(transcript, status=1)
        self.compile("monitor", MONITOR.replace("== ClusterNodeDown", "!= ClusterNodeUp"))
        self.assertNotIn("The command failed", self.sh(split(transcript)[0][0]))

    @runs("cluster-files", "--dry-run")
    def test_an_exported_file_creates_the_cluster_again(self, commands):
        self.assertRegex(self.sh(commands), r"(?s)Nothing to change.*N2 +2 +Up")

    @runs("cluster-files", "--prune")
    def test_apply_prints_its_changes(self, transcript):
        self.sh("clusctl apply web.json; clusctl resource create 'Old App' --group Web --type 'Generic Service'")
        added = '"properties": {"Priority": 1000}, "resources": {"Web Disk": {"type": "Physical Disk"},'
        (self.folder / "web.json").write_text(WEB.replace('"resources": {', added))
        self.replay(transcript)

    @runs("fault-injection", "$ clusctl cluster create", "--hang", "--function", "--phase Forming")
    def test_the_faults_trigger_on_the_cluster_of_their_page(self, transcript, resource, function, phase):
        self.replay(transcript)
        self.sh(function)
        for status in (1, 1, 0):
            self.sh("clusctl group move Web --wait", status)
        self.assertRegex(self.sh(resource + "clusctl fault list"), r"ERROR_PROCESS_ABORTED.*\n.*hangs")
        self.sh(phase)
        for status in (1, 0):
            self.sh("clusctl cluster create C2 --node M1", status)

    @runs("fault-injection", "--at return")
    def test_a_late_node_comes_up_after_a_creation_without_a_warning(self, fault):
        self.sh(fault.replace("5s", "1h"))
        self.assertEqual("", self.sh("clusctl cluster create C3 --node N1,N2,N3"))
        for state in "Down", "Joining", "Up":
            self.assertRegex(self.sh("clusctl node list; clusctl clock advance 30m"), f"N3 +3 +{state}")

    @runs("nodes", "--as N2 -- ./agent")
    def test_a_program_gets_the_name_of_its_node(self, command):
        self.write_script("agent", "uname -n")
        self.assertIn("N2", self.sh(command).splitlines())

    @runs("testing", "./installer_test")
    def test_each_run_has_its_own_cluster(self, commands):
        self.write_script("installer_test", "clusctl cluster create C1 --node N1")
        self.assertEqual(re.findall(r"N(\d) +\d +Up", self.sh(commands)), list("1231212"))

    @runs("testing", "--account")
    def test_an_account_is_denied(self, command):
        self.write_script("agent", "! cluster_info")
        self.assertIn("ERROR_ACCESS_DENIED", self.sh(command))

    @runs("testing", "clusctl wait group")
    def test_each_wait_ends_after_its_event(self, commands):
        self.sh(CREATE_APP)
        events = ["group move Web N2", "resource set App RestartAction=0; clusctl resource fail App", "node pause N1",
                  "group rename Web New; clusctl group online New",
                  "resource create Old --group New --type 'Generic Service'; clusctl resource delete Old",
                  "quorum cut", "quorum restore"]
        self.assertEqual(len(commands.splitlines()), len(events))
        for event, wait in zip(events, commands.splitlines()):
            self.sh(f"clusctl {event}\n{wait}")

    @runs("testing", "clock advance")
    def test_a_held_stop_fails_when_it_is_released(self, commands):
        self.sh(f"{CREATE_APP}\n{commands}clusctl wait resource App Failed")

    @runs("testing", "CLUSAPI_TRACE")
    def test_the_trace_shows_the_leak(self, transcript):
        self.sh(CREATE_APP)
        self.compile("agent", AGENT)
        self.replay(transcript)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
