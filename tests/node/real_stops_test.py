"""What frees a lock after a failed stop or a lost lease, on machines without fence devices."""
import re

from agent import PATH, Agent
from machines import main, soon
from real_cluster import ADDRESS, CREATE, PERMISSIONS, SCRIPT, RealCluster


class Stops(RealCluster):
    PORT = ""

    def start_agent(self, name):
        agent = Agent(self, name, "n2")
        self.ctl(f"group online {name} n2 --wait")
        return agent

    def stop_by_hand(self, agent):
        """Afterward the agent's stop exits with 0 again, and its monitor with 7."""
        self.on("n2", "rm /run/agent-" + agent.name)
        agent.flag("n2", "stop-fails").unlink(missing_ok=True)

    def await_stops(self, agent, count):
        before = len(agent.calls("n2", "stop"))
        soon(lambda: len(agent.calls("n2", "stop")) >= before + count)

    def command_in_health(self):
        return soon(lambda: re.search(r"n2 keeps the lock .*?: (clusnode confirm-stopped \S+)",
                                      self.ctl("health", None)))[1]

    def test_a_stop_that_finds_nothing_frees_no_lock_even_for_the_next_runner(self):
        agent = self.start_agent("Half")
        agent.flag("n2", "stop-fails").touch()
        self.ctl("group move Half n3 --wait", 1)
        self.stop_by_hand(agent)
        soon(lambda: "proves nothing" in self.file("n2", "/var/log/clusapi-runner/runner.log").read_text())
        self.signal("n2", self.daemons("n2", "shift"), "KILL")
        self.await_state("Half", "OnlinePending n[13]")
        self.await_stops(agent, 2)
        self.assertEqual(agent.started_on(), ["n2"])
        self.on("n2", self.command_in_health())
        self.await_state("Half", "Online n[13]")

    def test_an_interrupted_confirmation_does_not_forgive_a_later_failed_stop(self):
        agent = self.start_agent("Stale")
        agent.flag("n2", "stop-hangs").touch()
        self.ctl("group offline Stale")
        slow_stop = soon(lambda: self.running("n2", "sleep 1000"))
        command = self.begin("n2", "clusnode confirm-stopped Stale")
        soon(lambda: "stopped-" in self.on("n2", "ls /run/clusapi-runner"))
        self.signal("n2", self.running("n2", "clusnode confirm-stopped"), "KILL")
        self.finish(command, None)
        agent.flag("n2", "stop-hangs").unlink()
        self.signal("n2", slow_stop, "KILL")
        self.await_state("Stale", "Offline n2")
        self.ctl("group online Stale n2 --wait")

        for action in ("stop", "monitor"):
            agent.flag("n2", action + "-fails").touch()
        self.ctl("group move Stale n3", None)
        soon(lambda: len(agent.calls("n2", "stop")) >= 6 or agent.started_on() != ["n2"])
        self.assertEqual(agent.started_on(), ["n2"])
        self.assertNotIn("Root confirmed", self.ctl("role history Stale"))
        self.stop_by_hand(agent)
        agent.flag("n2", "monitor-fails").unlink()
        self.on("n2", self.command_in_health())

    def test_leftovers_stop_before_their_providers(self):
        disk = self.start_agent("Disk")
        self.add("Server", SCRIPT, "Disk", "Disk", ScriptFilepath=PATH, name="Server")
        self.allow("Server")
        self.ctl("resource online Server --wait")
        failure = disk.flag("n2", "stop-fails").with_stem("Server")
        failure.touch()
        self.signal("n2", self.daemons("n2", "shift"), "KILL")
        self.await_finding('the stop of resource "Server" has failed')
        self.assertEqual(disk.calls("n2", "stop"), [])
        failure.unlink()
        self.await_state("Server", "Online n[13]")

    def test_the_failed_stop_of_a_standby_outlasts_its_role(self):
        agent = Agent(self, "Reborn", "n1")
        for action in ("monitor", "stop"):
            agent.flag("n2", action + "-fails").touch()
        self.ctl("group online Reborn")
        self.await_stops(agent, 1)
        self.remove_group(self.groups.pop())
        for action in ("monitor", "stop"):
            agent.flag("n2", action + "-fails").unlink()
        Agent(self, "Reborn", "n1")
        self.ctl("group online Reborn")
        self.await_finding("its stop has not succeeded")
        self.await_stops(agent, 2)
        self.assertEqual(agent.started_on(), [])
        self.on("n2", "clusnode confirm-stopped Reborn")
        self.await_state("Reborn", "Online n1")
        self.assertNotIn(".owed", self.on("n2", "ls /run/clusapi-runner/agents"))

    def test_root_releases_the_lock_of_a_deleted_role_by_the_name_of_its_successor(self):
        agent = self.start_agent("Again")
        agent.flag("n2", "stop-fails").touch()
        self.ctl("group delete Again --force")
        self.groups.remove("Again")
        self.command_in_health()
        self.stop_by_hand(agent)
        Agent(self, "Again", "n1")
        self.ctl("group online Again n1")
        self.assertIn("Nothing was confirmed", self.on("n1", "clusnode confirm-stopped Again", 1))
        self.on("n2", "clusnode confirm-stopped Again")
        self.await_state("Again", "Online n1")
        self.assertIn("Nothing was confirmed", self.on("n2", "clusnode confirm-stopped Again", 1))

    def test_root_releases_the_lock_of_an_agent_that_is_no_longer_allowed(self):
        agent = self.start_agent("Banned")
        self.file("n2", PERMISSIONS).write_text(self.permissions)
        self.signal("n2", self.daemons("n2", "shift"), "KILL")
        self.await_finding("is no longer in the allowlist. Once you have stopped")
        self.stop_by_hand(agent)
        self.on("n2", self.command_in_health())
        self.await_state("Banned", "Online n[13]")
        self.assertIn("Root confirmed", self.ctl("role history Banned"))

    def test_root_releases_the_lock_of_a_destroyed_cluster(self):
        agent = self.start_agent("Orphan")
        agent.flag("n2", "stop-fails").touch()
        self.file("n1", "/etc/impatient.json").write_text('{"engine": "clusnode", "timeouts": {"create_ms": 5000}}')
        self.on("n1", "env CLUSAPI_CONFIG=/etc/impatient.json clusctl cluster destroy C1 --force", 1)
        self.groups.remove("Orphan")
        self.stop_by_hand(agent)
        lock = re.search(r"a lock of this machine: (\S+)", self.on("n2", "clusnode confirm-stopped Orphan", 1))[1]
        self.on("n2", "clusnode confirm-stopped " + lock)
        self.assertNotIn(lock, self.on("n2", "clusnode confirm-stopped Orphan", 1))
        self.on("n1", f"{CREATE} --ip {ADDRESS}/24")


main()
