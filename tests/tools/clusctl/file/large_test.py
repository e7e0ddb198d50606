"""clusctl apply of a new cluster that is large enough to be built in memory, and its progress."""
import os
import pty
import subprocess
import time
import unittest

from cluster_files import CLUSCTL, UNCHANGED, Case


def large(**more):
    service = {"type": "Generic Service", "private": {"ServiceName": "W3SVC"}}
    groups = {f"G{group}": {"resources": {f"R{group}-{each}": service for each in range(10)}} for group in range(10)}
    return {"name": "C1", "nodes": {"N1": {}, "N2": {}}, "groups": {**groups, **more}}


class Large(Case):
    def setUp(self):
        super().setUp()
        self.ctl.apply({"name": "C0", "nodes": {"M1": {}}})

    def clusters(self):
        return sorted(each["name"] for each in self.ctl.shown("cluster", "list"))

    def start_slow_apply(self, **streams):
        (self.ctl.folder / "slow.json").write_text('{"timeouts": {"online_ms": 100000}}')
        child = subprocess.Popen([CLUSCTL, "apply", self.ctl.save(large())], cwd=self.ctl.folder,
                                 env={**self.ctl.environment, "CLUSAPI_CONFIG": "slow.json"}, **streams)
        self.addCleanup(child.wait)
        self.addCleanup(child.kill)
        return child

    def test_it_is_online_beside_the_other_cluster(self):
        other = self.ctl.exported("--cluster", "C0")
        self.ctl.apply(large())
        self.assertEqual({each["state"] for each in self.ctl.shown("resource", "list", "--cluster", "C1")}, {"Online"})
        self.assertEqual(self.ctl.apply(large()), UNCHANGED)
        self.assertEqual(self.ctl.exported("--cluster", "C0"), other)

    def test_an_error_in_the_last_group_changes_nothing(self):
        done = self.ctl.run("apply", self.ctl.save(large(Last={"properties": {"FailoverPeriod": 100000}})))
        self.assertRegex(done.stderr, r"(?s)c\.json:\d+: .*FailoverPeriod.*Nothing was changed")
        self.assertEqual(self.clusters(), ["C0"])

    def test_a_node_of_the_other_cluster_is_refused(self):
        done = self.ctl.run("apply", self.ctl.save({**large(), "nodes": {"M1": {}}}))
        self.assertIn("M1", done.stderr)
        self.assertEqual(self.clusters(), ["C0"])

    def test_a_timeout_keeps_the_cluster(self):
        (self.ctl.folder / "instant.json").write_text('{"timeouts": {"online_ms": 100000}}')
        self.assertIn("Timed out", self.ctl.run("apply", self.ctl.save(large()), "--timeout", 1).stderr)
        self.assertEqual(self.clusters(), ["C0", "C1"])

    def test_it_can_be_repeated_after_a_kill(self):
        child = self.start_slow_apply()
        while "C1" not in (self.ctl.folder / "state/cluster.log").read_text():
            self.assertIsNone(child.poll())
            time.sleep(0.01)
        child.kill()
        child.wait()
        self.assertEqual(self.clusters(), ["C0"])
        self.ctl.apply(large())
        self.assertEqual(self.ctl.apply(large()), UNCHANGED)

    def test_a_terminal_gets_the_progress(self):
        screen, terminal = pty.openpty()
        self.start_slow_apply(stderr=terminal)
        os.close(terminal)
        with open(screen) as lines:
            self.assertRegex(next(line for line in lines if "Waiting" in line), r"^Waiting for group .+ \(\d+ s\)$")


if __name__ == "__main__":
    unittest.main()
