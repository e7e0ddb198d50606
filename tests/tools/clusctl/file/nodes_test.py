"""Splits and quarantine, in commands and in cluster files."""
import unittest

from cluster_files import UNCHANGED, Case

PLAIN = {"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {}}}
WITH_QUARANTINE = {**PLAIN, "properties": {"QuarantineThreshold": 3}}


class Nodes(Case):
    def states(self):
        return [node.get("status", node["state"]) for node in self.ctl.shown("node", "list")]

    def lose_three_times(self):
        for _ in range(3):
            self.ctl("node", "down", "N3")
            self.ctl.run("node", "up", "N3")

    def test_a_file_has_quarantine_whether_or_not_it_names_the_default(self):
        self.ctl.apply(WITH_QUARANTINE)
        self.assertEqual(self.ctl.exported(), PLAIN)
        self.assertEqual([self.ctl.apply(each) for each in (WITH_QUARANTINE, PLAIN)], [UNCHANGED] * 2)
        self.lose_three_times()
        self.assertEqual(self.states(), ["Up", "Up", "Quarantined"])
        self.ctl("node", "up", "N3", "--clear-quarantine")
        self.assertEqual(self.states(), ["Up", "Up", "Up"])

    def test_a_threshold_of_0_turns_quarantine_off(self):
        self.ctl.apply({**PLAIN, "properties": {"QuarantineThreshold": 0}})
        self.lose_three_times()
        self.assertEqual(self.states(), ["Up", "Up", "Up"])

    def test_clusctl_splits_and_heals_from_the_losing_side(self):
        self.ctl.environment["CLUSAPI_COMPUTER_NAME"] = "N1"
        self.ctl.apply(PLAIN)
        self.assertIn('no node "N9"', self.ctl.run("cluster", "split", "N2", "N9").stderr)
        self.ctl("cluster", "split", "N2", "N3", "--wait")
        self.assertEqual(self.states(), ["Down", "Up", "Up"])
        self.assertIn("cluster heal", self.ctl.run("node", "up", "N1").stderr)
        self.ctl("cluster", "heal", "--wait")
        self.assertEqual(self.states(), ["Up", "Up", "Up"])

    def test_clusctl_health_and_export_tell_the_same_reasons(self):
        down = {"Off": {"service": "Off"}, "Stopped": {}, "SplitOff": {"service": "Started", "splitOff": True},
                "Disconnected": {"service": "Started"}, "Quarantined": {"quarantined": True},
                "Isolated": {"service": "Off", "isolated": True, "failures": 1}, "Cleared": {"cleared": True}}
        nodes = {"N1": {}, **{reason: {"state": "Down", **keys} for reason, keys in down.items()}}
        self.ctl.apply({**WITH_QUARANTINE, "nodes": nodes,
                        "groups": {"VM": {"node": "Isolated", "resources": {"VM": {"type": "Virtual Machine"}}}},
                        "faults": [{"interface": "Disconnected - Ethernet"}]})
        self.assertEqual([node.get("reason") for node in self.ctl.shown("node", "list")], [None, *down])
        self.assertRegex(self.ctl("show"), r"SplitOff +4 +Down +0 +Split off\n")
        self.assertEqual(self.ctl.exported()["nodes"], nodes)
        health = self.ctl.run("health").stdout
        for reason, words in zip(down, ["is off", "stopped", "split off", "network", "quarant", "isolated", "cleared"]):
            self.assertRegex(health, rf"Node {reason} is down\. [^.]*{words}")
        self.ctl("quorum", "restore")
        self.assertEqual(self.states(), ["Up", "Up", "Up", "Down", "Down", "Quarantined", "Up", "Down"])

    def test_a_copy_of_a_forced_cluster_is_forced_until_a_majority_is_up(self):
        self.ctl.apply(PLAIN)
        self.ctl("quorum", "cut")
        self.ctl("node", "up", "N1", "--force")
        exported, copy = self.ctl.exported(), self.new_state()
        self.assertIs(exported["quorum"]["forced"], True)
        copy.apply(exported)
        self.assertEqual((copy("cluster", "get", "FixQuorum"), copy.apply(exported)), ("1\n", UNCHANGED))
        self.assertEqual(copy.apply({**exported, "quorum": {}}), UNCHANGED)
        copy("node", "up", "N2")
        self.assertEqual(copy("cluster", "get", "FixQuorum"), "0\n")

    def test_a_copy_of_a_minority_that_is_no_longer_forced_is_not_forced(self):
        self.ctl.apply(PLAIN)
        self.ctl("quorum", "cut")
        self.ctl("node", "up", "N1", "--force")
        self.ctl("node", "down", "N1")
        self.ctl("node", "up", "N1")
        copy = self.new_state()
        copy.apply(self.ctl.exported())
        self.assertEqual([each("cluster", "get", "FixQuorum") for each in (self.ctl, copy)], ["0\n", "0\n"])

    def test_a_file_ends_a_forced_quorum_and_warns_of_one_that_cannot_last(self):
        done = self.ctl.run("apply", self.ctl.save({**PLAIN, "quorum": {"forced": True}}))
        self.assertEqual((done.returncode, done.stderr.count('"forced" has no effect')), (0, 1), done.stderr)
        alone = {**PLAIN, "nodes": {"N1": {}, "N2": {"state": "Down"}, "N3": {"state": "Down"}}}
        for forced in True, False:
            self.ctl.apply({**alone, "quorum": {"forced": forced}})
            self.assertEqual(self.ctl("cluster", "get", "FixQuorum"), f"{forced:d}\n")

    def test_a_file_that_contradicts_itself_is_refused(self):
        for more, message in (({"nodes": {"N1": {"splitOff": True}}}, '"state": "Down"'),
                              ({"nodes": {"N1": {"failures": -1}}}, "a count"),
                              ({"nodes": {"N1": {"failures": 1001}}}, "at most 1000"),
                              ({"nodes": {"N1": {}, "N2": {"state": "Down"}}, "quorum": {"voters": ["N2"]}},
                               "majority")):
            self.assertIn(message, self.ctl.run("apply", self.ctl.save({**PLAIN, **more})).stderr)
        self.assertEqual(self.ctl.shown("cluster", "list"), [])

    def test_a_wait_for_a_down_node_needs_no_quorum(self):
        self.ctl.apply(PLAIN)
        self.ctl("quorum", "cut")
        waits = ("N3", "Down"), ("N1", "Down"), ("N1", "Up")
        self.assertEqual([self.ctl.run("wait", "node", *each, "--timeout", 0).returncode for each in waits], [0, 2, 2])


if __name__ == "__main__":
    unittest.main()
