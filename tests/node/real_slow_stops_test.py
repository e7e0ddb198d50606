"""Stops that the runner must neither cut short nor forestall, on machines without fence devices.

A stop that did not count would keep its lock, and so the role would never be online again.
"""
from machines import main, soon
from real_cluster import SCRIPT, RealCluster

PATH = "/etc/agents/served"
# Like many agents, this one skips its stop unless its server runs. Its stop also needs the files of its provider.
TEXT = """#!/bin/sh
at=/run/served-$OCF_RESKEY_name
runs() { grep -qs sleep "/proc/$(cat "$at.pid" 2>/dev/null || echo 0)/cmdline"; }
case $1 in
  start) touch "$at.mounted"; setsid sleep 1000 & echo $! >"$at.pid"; until runs; do sleep 0.1; done ;;
  stop) [ -z "$OCF_RESKEY_needs" ] || [ -e "/run/served-$OCF_RESKEY_needs.mounted" ] || exit 1
        runs || exit 0
        kill "$(cat "$at.pid")"; rm "$at.pid"
        while [ -e "/etc/agents/$OCF_RESKEY_name.held" ]; do echo waiting; touch /etc/agents/waiting; sleep 0.1; done
        rm "$at.mounted" ;;
  monitor) runs || exit 7 ;;
esac
"""


class SlowStops(RealCluster):
    PORT = ""

    def setUp(self):
        super().setUp()
        for machine in self.NODES:
            agent = self.file(machine, PATH)
            agent.parent.mkdir(mode=0o755, exist_ok=True)
            agent.write_text(TEXT)
            agent.chmod(0o755)
        self.add_group("App", "n2")
        self.add("Disk", SCRIPT, "App", ScriptFilepath=PATH, name="Disk")
        self.add("Server", SCRIPT, "App", "Disk", ScriptFilepath=PATH, name="Server", needs="Disk")
        for name in ("Disk", "Server"):
            self.allow(name)
        self.ctl("group online App n2 --wait")
        self.log_before = len(self.log())
        self.addCleanup(self.let_stop_end)

    def log(self):
        return self.file("n2", "/var/log/clusapi-runner/runner.log").read_text()

    def await_log(self, text):
        soon(lambda: text in self.log()[self.log_before:])

    def mounted_on(self, machine):
        return sorted(name for name in self.on(machine, "ls /run").split() if name.endswith(".mounted"))

    def hold_stop(self, name):
        self.file("n2", "/etc/agents/waiting").unlink(missing_ok=True)
        self.file("n2", f"/etc/agents/{name}.held").touch()

    def await_held_stop(self):
        soon(self.file("n2", "/etc/agents/waiting").exists)

    def let_stop_end(self):
        for flag in self.file("n2", "/etc/agents").glob("*.held"):
            flag.unlink()

    def expect_clean_return(self):
        self.await_state("Server", "Online n[123]")
        self.assertEqual(sum(bool(self.mounted_on(machine)) for machine in self.NODES), 1)
        self.assertNotIn("the call failed", self.log()[self.log_before:])

    def test_a_machine_that_is_cut_off_stops_its_servers_in_order_without_the_site(self):
        self.harm("n2", "cut")
        soon(lambda: self.mounted_on("n2") == [])
        self.await_state("Disk", "OnlinePending n[13]")
        self.mend()
        self.expect_clean_return()

    def test_a_stop_outlasts_its_lease_and_the_next_lease_does_not_wait_for_it(self):
        self.hold_stop("Server")
        self.ctl("group move App n3")
        self.await_held_stop()
        self.harm("n2", "cut")
        self.await_log("The lease holder was killed")
        self.mend()
        self.await_log("begins.")
        self.assertEqual(self.mounted_on("n2"), ["served-Disk.mounted", "served-Server.mounted"])
        self.let_stop_end()
        self.expect_clean_return()

    def test_the_whole_site_stops_during_a_stop_that_outlasts_the_lease(self):
        self.hold_stop("Server")
        self.hurt.update(self.NODES)
        stops = [self.begin(machine, "clusnode stop") for machine in self.NODES]
        self.await_log("The lease holder was killed")
        self.let_stop_end()
        for stop in stops:
            self.finish(stop)
        self.assertEqual(self.mounted_on("n2"), [])
        for start in [self.begin(machine, "clusnode start") for machine in self.NODES]:
            self.finish(start, None)
        self.mend()
        self.expect_clean_return()

    def test_a_killed_runner_leaves_its_servers_to_the_next(self):
        self.harm("n2", "KILL", "runner")
        self.await_state("Disk", "OnlinePending n[13]")
        self.on("n2", f"env OCF_RESKEY_name=Server {PATH} monitor")
        self.mend()
        self.expect_clean_return()

    def test_a_server_is_stopped_although_the_allowlist_now_says_that_it_ends_with_its_processes(self):
        for name in ("Disk", "Server"):
            self.allow(name, "--ends-with-processes", ["n2"])
        self.ctl("role owners App --set n1,n3")
        self.signal("n2", self.daemons("n2", "shift"), "KILL")
        self.await_state("Server", "Online n[13]")
        self.assertEqual((self.mounted_on("n2"), self.running("n2", "sleep 1000")), ([], []))

    def test_failing_a_resource_does_not_end_its_stop(self):
        self.hold_stop("Disk")
        self.ctl("group move App n3")
        self.await_held_stop()
        self.ctl("resource fail Disk")
        for _ in range(20):  # the stop still runs after the runner has had time to read the order
            self.hold_stop("Disk")
            self.await_held_stop()
        self.let_stop_end()
        self.expect_clean_return()


main()
