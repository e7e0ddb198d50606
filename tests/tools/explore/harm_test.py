"""What explore reports about the harm that a program does without a disturbance.

    harm_test.py BUILD/bin
"""
import json
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile
import unittest

BIN = pathlib.Path(sys.argv[1]).resolve()
APP = {"type": "Generic Service", "private": {"ServiceName": "app"}}
CLUSTER = {"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {}},
           "groups": {"Web": {"node": "N1", "resources": {"App": APP}}}}
FIXED_VOTES = "clusctl cluster set DynamicQuorum=0"
UNDER_ROLE = 'It shuts down N1 while role "Web" runs there.'


class Harm(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "lab.json").write_text(json.dumps(CLUSTER))

    def explore(self, options, *lines, status=0):
        environment = {**os.environ, "TMPDIR": str(self.folder), "PATH": f"{BIN}:{os.environ['PATH']}"}
        done = subprocess.run([BIN / "clusctl", "explore", "--from=lab.json", "--timeout=600000", "--expect-status=0",
                               *shlex.split(options), "--", "sh", "-ec", "\n".join(lines)], cwd=self.folder,
                              env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout

    def harm(self, *lines, options="--instant"):
        """Returns the sentences by topic."""
        report = json.loads(self.explore("--json --only=none " + options, *lines).splitlines()[-1])
        return {each["id"].split(":")[1]: each["details"] for each in report["doubtful"]}

    def test_reboots_of_idle_nodes_in_turn_do_none(self):
        self.assertEqual(self.harm(FIXED_VOTES, "table_steps reboot N2 reboot N3"), {})

    def test_a_node_goes_down_under_a_role(self):
        self.assertEqual(self.harm("table_steps reboot N1"), {"running-role": [UNDER_ROLE]})
        self.assertEqual(self.harm("table_steps stop N1"),
                         {"running-role": ['It stops the cluster service of N1 while role "Web" runs there.']})

    def test_a_role_goes_offline(self):
        self.assertEqual(self.harm("table_steps offline Web"), {"offline-role": ['It takes role "Web" offline.']})

    def test_a_role_that_runs_in_part_goes_offline(self):
        self.assertEqual([*self.harm("clusctl resource create Idle --group Web --type 'File Server'",
                                     "table_steps offline Web")], ["offline-role"])

    def test_dynamic_votes_keep_the_quorum_without_two_nodes(self):
        self.assertEqual(self.harm("table_steps off N2 off N3", "clusctl group create Proof"),
                         {"unready-node": ["It shuts down N3 while N2 is down."]})

    def test_fixed_votes_lose_it(self):
        self.assertEqual(self.harm(FIXED_VOTES, "table_steps off N2 off N3", "! clusctl group create Proof >log 2>&1"),
                         {"unready-node": ["It shuts down N3 while N2 is down."],
                          "lost-quorum": ["It shuts down N3, so the cluster loses its quorum."]})

    def test_a_node_that_has_left_already_is_no_further_loss(self):
        self.assertEqual(self.harm("table_steps stop N2 stop N3 off N2"),
                         {"unready-node": ["It stops the cluster service of N3 while N2 is down."]})

    def test_a_node_that_is_shutting_down_counts_as_gone(self):
        self.assertEqual(self.harm(FIXED_VOTES, "clusctl fault add --resource App --at stop --delay 170000",
                                   "table_steps reboot N1 reboot N2", options=""),
                         {"running-role": [UNDER_ROLE],
                          "unready-node": ["It shuts down N2 while N1 is shutting down."],
                          "lost-quorum": ["It shuts down N2, so the cluster loses its quorum."]})

    def test_a_whole_exploration_shows_it_once_and_succeeds(self):
        report = json.loads(self.explore("--json --instant --ignore=wrong-result", "table_steps reboot N1"))
        self.assertGreater(sum(each["disturbed"] for each in report["runs"]), 1)
        self.assertEqual([(each["disturbance"], each["runs"], each["details"]) for each in report["doubtful"]],
                         [("none", 1, [UNDER_ROLE])])
        self.assertRegex(report["doubtful"][0]["id"], r"^harm:running-role:InitiateShutdown:take_down:steps.c:\d+$")

    def test_a_finding_at_the_same_place_does_not_hide_it(self):
        text = self.explore("--instant --junit=report.xml", "table_steps reboot N1 offline Web", status=1)
        self.assertIn("wrong-result:InitiateShutdown:take_down:", text)
        self.assertEqual(text.count(UNDER_ROLE), 1)
        self.assertRegex((self.folder / "report.xml").read_text(), "under a running role; doubtful: .* role offline")

    def test_it_is_shown_when_the_undisturbed_run_fails(self):
        self.assertIn(UNDER_ROLE, self.explore("--instant --check=false", "table_steps reboot N1", status=1))

    def test_intended_harm_can_be_hidden(self):
        steps = "table_steps off N2 off N1"
        self.assertEqual([*self.harm(steps, options="--instant --suppress=harm:running-role")], ["unready-node"])
        self.assertEqual(self.harm(steps, options="--instant --ignore=harm"), {})


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
