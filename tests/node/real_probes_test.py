"""Agents are probed on all nodes, and new resources get waits that fit them."""
import time

from agent import PATH, Agent
from machines import main, soon
from real_cluster import APPLICATION, PERMISSIONS, SCRIPT, RealCluster

DUMMY = "/usr/lib/ocf/resource.d/heartbeat/Dummy"  # advises 20 seconds for everything


class Probes(RealCluster):
    PORT = ""

    def await_wait(self, resource, words):
        soon(lambda: words in str(self.shown("resource", resource)["waiting"]))

    def test_what_was_started_by_hand_a_moment_ago_is_not_started_again(self):
        agent = Agent(self, "Left", "n1")
        soon(lambda: agent.calls("n2", "monitor"))
        self.on("n2", "touch /run/agent-Left")
        self.ctl("role online Left")
        self.await_wait("Left", "is running on n2")
        agent.flag("n2", "monitor-fails").touch()
        self.await_wait("Left", "cannot be probed again")
        self.assertEqual((agent.started_on(), agent.calls("n2", "stop")), ([], []))
        self.on("n2", "rm /run/agent-Left")
        agent.flag("n2", "monitor-fails").unlink()
        self.await_state("Left", "Online n1")
        self.await_finding("CLUSTER WARNING")  # of the missing fence agents

    def test_alternatives_with_one_owner_each_are_probed_everywhere_and_take_turns(self):
        self.add_group("Web", "n1")
        self.add("App", APPLICATION, "Web", CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.allow("App", "--ends-with-processes")
        Agent.install(self)
        for name, owner in ("First", "n1"), ("Second", "n2"):
            self.add(name, SCRIPT, "Web", ScriptFilepath=PATH, name=name)
            self.ctl(f"resource owners {name} --set {owner}")
        self.ctl("resource dependencies App --set '[First] or [Second]'")
        self.allow("First", machines=("n1", "n3"))  # n2 may own the group, but need not allow this agent
        self.allow("Second", machines=("n2",))
        self.on("n3", "touch /run/agent-First")
        self.ctl("role online Web")
        self.await_wait("First", "is running on n3")
        self.assertNotIn("agent-First", self.on("n1", "ls /run"))
        self.on("n3", "rm /run/agent-First")
        self.await_state("App", "Online n1")
        self.move("Web", "n2")
        self.await_state("App", "Online n2")
        self.assertEqual({(machine, name) for machine in self.NODES for name in self.on(machine, "ls /run").split()
                          if name in ("agent-First", "agent-Second")}, {("n2", "agent-Second")})

    def test_each_node_can_have_its_own_address(self):
        self.add_group("Web", "n1")
        self.add("App", APPLICATION, "Web", CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.allow("App", "--ends-with-processes")
        addresses = {"n1": "10.33.43.211", "n2": "10.33.43.212"}
        for machine, address in addresses.items():
            self.add_address("Of-" + machine, "Web", address)
            self.ctl(f"resource owners Of-{machine} --set {machine}")
        self.ctl("resource dependencies App --set '[Of-n1] or [Of-n2]'")

        def held():
            return {machine: address for machine in set(self.NODES) - self.hurt
                    for address in self.addresses_of(machine) if address in addresses.values()}
        self.ctl("role online Web --wait")
        self.assertEqual(held(), {"n1": addresses["n1"]})
        self.harm("n1", "kill")
        self.await_state("App", "Online n2")
        self.assertEqual(held(), {"n2": addresses["n2"]})

    def test_what_a_joining_node_brings_is_critical_and_can_be_taken_over_there(self):
        Agent(self, "Booted", "n1")
        self.ctl("role online Booted --wait")
        self.on("n3", "clusnode stop")
        self.on("n3", "touch /run/agent-Booted")
        self.on("n3", "clusnode start")
        self.await_finding("CLUSTER CRITICAL", '"Booted" is running on n3')
        self.await_rest()
        self.move("Booted", "n3")
        self.await_finding("CLUSTER WARNING")  # of the missing fence agents

    def test_what_was_found_on_a_lost_node_counts_until_that_is_confirmed_off(self):
        agent = Agent(self, "Lost", "n1")
        self.on("n3", "touch /run/agent-Lost")
        self.await_finding('"Lost" is running on n3')
        self.harm("n3", "kill")
        self.await_finding("confirm-off n3")
        self.ctl("role online Lost")
        self.await_wait("Lost", "confirm-off n3")
        self.assertEqual(agent.started_on(), [])
        self.on("n1", "clusnode confirm-off n3")
        self.await_state("Lost", "Online n1")

    def test_a_start_that_only_waits_does_not_clear_what_was_found_on_its_node(self):
        agent = Agent(self, "Kept", "n2")
        self.file("n3", PERMISSIONS).write_text(self.permissions)
        self.on("n2", "touch /run/agent-Kept")
        self.await_finding('"Kept" is running on n2')
        self.ctl("role online Kept")
        self.await_wait("Kept", "n3 has not allowed it")
        time.sleep(3)  # for some rounds of the prober
        self.assertIn('"Kept" is running on n2', self.ctl("health", None))
        self.ctl("resource owners Kept --set n1,n2")
        self.await_state("Kept", "Online n2")
        self.await_finding("CLUSTER WARNING")  # of the missing fence agents
        self.assertEqual(agent.started_on(), ["n2"])

    def test_standbys_whose_agents_fail_or_hang_stop_them_before_another_node_starts(self):
        agent = Agent(self, "Sick", "n1")
        self.ctl("resource set Sick DeadlockTimeout=8000")
        agent.flag("n2", "monitor-fails").touch()
        agent.flag("n3", "monitor-hangs").touch()
        for machine in ("n2", "n3"):
            self.on(machine, "touch /run/agent-Sick")
        self.ctl("role online Sick --wait")
        for machine in ("n2", "n3"):
            self.assertLess(agent.calls(machine, "stop")[0], agent.calls("n1", "start")[0])
            self.assertFalse(agent.is_on(machine))
        self.await_finding("CLUSTER WARNING", '"Sick" cannot fail over to n2', '"Sick" cannot fail over to n3')

    def test_a_start_waits_while_a_standby_can_neither_probe_nor_stop(self):
        agent = Agent(self, "Vague", "n1")
        for action in ("monitor", "stop"):
            agent.flag("n2", action + "-fails").touch()
        self.await_finding("CLUSTER WARNING", '"Vague" may be running on n2')
        self.assertEqual(agent.calls("n2", "stop"), [])
        self.ctl("role online Vague")
        soon(lambda: len(agent.calls("n2", "stop")) > 1)
        self.assertEqual(agent.started_on(), [])
        agent.flag("n2", "monitor-fails").unlink()
        self.await_wait("Vague", "a part of it may be left")
        self.on("n2", "clusnode restart")
        stops = len(agent.calls("n2", "stop"))
        soon(lambda: len(agent.calls("n2", "stop")) > stops + 1)
        self.assertEqual(agent.started_on(), [])
        agent.flag("n2", "stop-fails").unlink()
        stops = len(agent.calls("n2", "stop"))
        soon(lambda: len(agent.calls("n2", "stop")) > stops + 1)
        self.assertEqual(agent.started_on(), [])
        self.on("n2", "clusnode confirm-stopped Vague")
        self.await_state("Vague", "Online n1")

    def test_an_agent_may_fail_on_a_standby_that_lacks_its_disk(self):
        disk = Agent(self, "Below", "n1")
        self.add("Above", SCRIPT, "Below", "Below", ScriptFilepath=PATH, name="Above")
        for action in ("monitor", "stop"):
            disk.flag("n2", action + "-fails").with_stem("Above").touch()
        self.allow("Above")
        self.ctl("role online Below --wait")

    def test_a_dependency_that_ends_with_its_processes_excuses_no_failed_probe(self):
        helper = Agent(self, "Helper", "n1", "--ends-with-processes")
        self.add("Volume", SCRIPT, "Helper", "Helper", ScriptFilepath=PATH, name="Volume")
        helper.flag("n2", "monitor-fails").with_stem("Volume").touch()
        self.on("n2", "touch /run/agent-Volume")
        self.allow("Volume")
        self.ctl("role online Helper --wait")
        self.assertNotIn("agent-Volume", self.on("n2", "ls /run").split())

    def test_only_the_first_start_waits_for_a_possible_owner_that_has_not_allowed_the_agent(self):
        Agent(self, "New", "n1")
        self.file("n3", PERMISSIONS).write_text(self.permissions)
        self.ctl("role online New")
        self.await_wait("New", "n3 has not allowed it")
        self.ctl("resource owners New --set n1,n2")
        self.await_state("New", "Online n1")
        self.ctl("resource owners New --set n1,n2,n3")
        self.move("New", "n2")

    def test_root_clears_a_stray_whose_agent_is_no_longer_allowed(self):
        Agent(self, "Banned", "n1")
        self.ctl("resource owners Banned --set n1,n2")
        self.on("n3", "touch /run/agent-Banned")
        self.ctl("role online Banned")
        self.await_wait("Banned", "is running on n3")
        self.assertIn("Stop it first", self.on("n3", "clusnode confirm-stopped Banned", 1))
        self.assertIn("not a real resource", self.on("n3", "clusnode confirm-stopped Nothing", 1))
        self.file("n3", PERMISSIONS).write_text(self.permissions)
        self.await_wait("Banned", "clusnode confirm-stopped")
        self.on("n3", "rm /run/agent-Banned")
        self.on("n3", "clusnode confirm-stopped Banned")
        self.await_state("Banned", "Online n1")

    def test_a_new_agent_gets_the_timeouts_of_its_metadata_except_one_that_was_set(self):
        self.ctl(f"role create Timed --agent {DUMMY}")
        self.groups.append("Timed")
        self.ctl("resource set 'Timed Service' PendingTimeout=180000")
        self.allow("Timed Service")
        self.ctl("role online Timed --wait")
        self.assertRegex(self.ctl("resource get 'Timed Service' PendingTimeout"), r"\b180000\b")
        self.assertRegex(self.ctl("resource get 'Timed Service' DeadlockTimeout"), r"\b20000\b")

    def test_a_service_that_never_passes_its_check_fails_before_its_pending_timeout(self):
        self.ctl("role create Deaf --application '/bin/sleep 1000' --check tcp://localhost:81")
        self.groups.append("Deaf")
        self.allow("Deaf Service", "--ends-with-processes")
        self.assertIn("never passed", self.failure_of("Deaf Service"))


main()
