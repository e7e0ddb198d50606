"""Each type of real resource, as an operator meets it through clusctl."""
import json
import os
import shutil
import time
import unittest

from agent import Agent
from machines import LONG_S, SIMULATED, SystemdTest, main, soon
from real_cluster import (ADDRESS, APPLICATION, CORE, CORE_ADDRESS, CREATE, DAEMONS, SCRIPT, SECOND_ADDRESS, SERVICE,
                          FreeSite, RealCluster)
from watchdog import TIMEOUT_S, Watchdog
from web import CURL, SERVE

DUMMY = "/usr/lib/ocf/resource.d/heartbeat/Dummy"
NAMED = """options { directory "/var/tmp"; pid-file none; recursion no; notify no; dnssec-validation no; };
controls {};
zone "site.test" { type primary; file "zone"; allow-update { any; }; };
"""
ZONE = "$TTL 60\n@ SOA dns root 1 60 60 60 60\n@ NS dns\ndns A 10.33.43.4\n"


class Crashes:
    def expect_a_crash_as_an_event(self, resource, machine, command):
        """Kills the process of an online resource, and returns when it is online again."""
        watch = self.begin("n3", f"clusctl watch --json --timeout {1000 * LONG_S}")
        self.assertIn("Watching", watch.stderr.readline())
        process, = self.running(machine, command)
        self.signal(machine, [process], "KILL")
        for state in ("Failed", "Online"):
            self.await_line(watch, f'"object":"Resource","change":"State","name":"{resource}".*"state":"{state}"')
        self.signal("n3", self.running("n3", "clusctl watch"), "TERM")
        self.finish(watch, None)
        soon(lambda: self.running(machine, command) not in ([], [process]))


class Creates(FreeSite):
    PORT = ""
    ALLOWED = RealCluster.ALLOWED + " --addresses 10.33.45.200"

    def expect_a_cluster_whose_address_fails(self, address, status):
        printed = self.on("n1", f"{CREATE} --ip {address}/24 --json", 2)
        *reports, result = (json.loads(line) for line in printed.splitlines() if line.startswith("{"))
        self.assertIn(status, [each["status"] for each in reports], printed)
        self.assertEqual(result["result"], "formed with warnings")
        self.assertEqual(self.states("node"), dict.fromkeys(self.NODES, "Up"))
        for machine in self.NODES:
            self.assertNotIn(address, self.addresses_of(machine))

    def test_the_address_answers_when_the_create_returns(self):
        self.on("n1", f"{CREATE} --ip {ADDRESS}/24")
        owner = self.shown("group", CORE)["owner"]
        self.assertEqual([machine for machine in self.NODES if ADDRESS in self.addresses_of(machine)], [owner])
        self.assertEqual(self.client.await_owner(), owner)

    def test_an_address_that_another_machine_has_fails_and_the_cluster_forms(self):
        self.on("n4", f"ip address add {SECOND_ADDRESS}/24 dev eth0")
        self.addCleanup(self.on, "n4", f"ip address flush to {SECOND_ADDRESS}")
        self.expect_a_cluster_whose_address_fails(SECOND_ADDRESS, 5057)

    def test_an_address_in_no_subnet_of_the_machines_fails_and_the_cluster_forms(self):
        self.expect_a_cluster_whose_address_fails("10.33.45.200", 5045)

    def test_an_address_that_root_has_not_allowed_fails_and_the_cluster_forms(self):
        self.expect_a_cluster_whose_address_fails("10.33.43.100", 5)

    def expect_a_simulation(self, variable):
        self.on("n1", f"env {variable} {CREATE} --ip {ADDRESS}/24")
        self.add("App", APPLICATION, CORE, CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.ctl("resource online App --wait")
        resources = json.loads(self.ctl("show --json"))["resources"]
        self.assertEqual({(each["state"], each["real"]) for each in resources}, {("Online", False)})
        time.sleep(1)
        self.assertEqual(self.client.since(self.began).owners(), [])
        for machine in self.NODES:
            self.assertEqual((self.running(machine, "/bin/sleep"), self.resolved(machine, "c1")), ([], set()))

    def test_a_cluster_is_simulated_if_its_creator_asks_for_that(self):
        configuration = {"engine": "clusnode", "clusnode": {"resources": "simulated"}}
        self.file("n1", "/etc/as-before.json").write_text(json.dumps(configuration))
        self.expect_a_simulation("CLUSAPI_CONFIG=/etc/as-before.json")

    def test_a_cluster_of_simulated_nodes_runs_nothing(self):
        self.simulate_on("n1")
        self.expect_a_simulation(SIMULATED)


class Types(Crashes, RealCluster):
    ALLOWED = RealCluster.ALLOWED + " --addresses 10.33.44.200 --addresses fd00:33::200"

    @classmethod
    def wire(cls, machine):
        number = machine[1:]
        for command in (f"address add fd00:33::{number}/64 dev eth0 nodad", "link add eth1 up type veth peer name far",
                        "link set far up", f"address add 10.33.44.{number}/24 dev eth1"):
            cls.on(machine, "ip " + command)

    def add_application(self, command, needs=None, **properties):
        self.add("App", APPLICATION, "Own", needs, CommandLine=command, CurrentDirectory="/", **properties)
        self.allow("App", "--ends-with-processes")

    def add_name(self, name):
        self.add_address("Address", "Own", SECOND_ADDRESS)
        self.add("Name", "Network Name", "Own", "Address", Name=name)

    def logs_of(self, machine):
        return "".join(file.read_text(errors="replace")
                       for file in self.file(machine, "/var/log/clusapi-runner").rglob("*.log"))

    def setUp(self):
        super().setUp()
        self.add_group("Own", "n2")

    def test_show_says_which_resources_are_real(self):
        self.add("Share", "File Share Witness", "Own", SharePath=r"\\server\share")
        self.ctl("resource online Share --wait")
        real = {each["name"]: each["real"] for each in json.loads(self.ctl("show --json"))["resources"]}
        self.assertEqual(real, {CORE_ADDRESS: True, "Cluster Name": True, "Web": True, "Share": False})
        self.assertRegex(self.ctl("show"), r"(?m)^ *Share .* No$")
        self.assertRegex(self.ctl("show"), r"(?m)^ *Web .* Yes$")

    def test_networks_are_those_of_the_machines(self):
        networks = {self.network(first) for first in ("10.33.43.0", "10.33.44.0", "fd00:33::")}
        self.assertEqual(self.states("network"), dict.fromkeys(networks, "Up"))
        addresses = {self.ctl(f"interface get '{name}' Address").strip() for name in self.states("interface")}
        self.assertLessEqual({f"10.33.{net}.{number}" for net in (43, 44) for number in (1, 2, 3)}, addresses)
        self.assertNotIn(ADDRESS, addresses)

    def test_an_address_answers_exactly_while_it_is_online(self):
        self.add_address("Address", "Own", SECOND_ADDRESS)
        client = self.watch(SECOND_ADDRESS)
        self.ctl("resource online Address --wait")
        self.assertEqual(client.await_owner(), "n2")
        self.ctl("resource offline Address --wait")
        self.assertNotIn(SECOND_ADDRESS, self.addresses_of("n2"))
        self.assertIn("10.33.43.2", self.addresses_of("n2"))
        client.await_silence()

    def test_an_address_by_dhcp_is_a_free_one_of_roots_range(self):
        self.on("n4", f"ip address add {SECOND_ADDRESS}/24 dev eth0")
        self.addCleanup(self.on, "n4", f"ip address flush to {SECOND_ADDRESS}")
        self.add("Leased", "IP Address", "Own", Network=self.network("10.33.43.0"), EnableDhcp=1)
        self.ctl("resource online Leased --wait")
        leased = self.ctl("resource get Leased --private Address").strip()
        self.assertIn(leased, [f"10.33.43.{number}" for number in range(202, 241)])
        self.move("Own", "n3")
        self.assertIn(leased, self.addresses_of("n3"))

    def test_an_ipv6_address_answers_and_follows_a_move(self):
        self.on("n4", "ip address replace fd00:33::4/64 dev eth0 nodad")
        self.serve_on("n2")
        self.add("Six", "IPv6 Address", "Own", Network=self.network("fd00:33::"), PrefixLength=64,
                 Address="fd00:33::200")
        self.ctl("resource online Six --wait")
        fetch = f"{CURL} --max-time {LONG_S} http://[fd00:33::200]"
        self.assertEqual(self.on("n4", fetch), "n2\n")
        self.assertIn("src fd00:33::2 ", self.on("n2", "ip route get fd00:33::4"))

        self.on("n4", "ip ntable change name ndisc_cache dev eth0 delay_probe 1000000")  # it has to be told
        self.serve_on("n3")
        self.move("Own", "n3")
        self.assertEqual(self.on("n4", fetch), "n3\n")
        self.assertNotIn("fd00:33::200", self.addresses_of("n2"))

    def test_an_ipv6_address_with_only_a_network_gets_one_of_roots_range_and_keeps_it(self):
        self.add("Six", "IPv6 Address", "Own", Network=self.network("fd00:33::"), PrefixLength=64, Address="fd00:33::")
        self.ctl("resource online Six --wait")
        self.assertEqual(self.ctl("resource get Six --private Address").strip(), "fd00:33::200")
        self.assertIn("fd00:33::200", self.addresses_of("n2"))
        self.move("Own", "n3")
        self.assertIn("fd00:33::200", self.addresses_of("n3"))
        self.assertNotIn("fd00:33::200", self.addresses_of("n2"))

    def test_an_interface_without_carrier_fails_its_address(self):
        self.add_address("Address", "Own", "10.33.44.200")
        self.ctl("resource online Address --wait")
        self.on("n2", "ip link set far down")
        self.addCleanup(self.on, "n2", "ip link set far up")
        self.await_state("Address", "Online n[13]")
        self.assertNotIn("10.33.44.200", self.addresses_of("n2"))
        soon(lambda: "Failed n2" in self.states("interface", "node").values())
        self.assertEqual(self.states("node")["n2"], "Up")

    def test_a_name_resolves_on_all_machines_while_it_is_online(self):
        self.add_name("web1")
        self.ctl("group online Own --wait")
        for machine in self.NODES:
            soon(lambda: self.resolved(machine, "web1") == {SECOND_ADDRESS})
            self.assertEqual(self.resolved(machine, "n1"), {"10.33.43.1"})
            self.assertEqual(self.on(machine, CURL + " http://c1"), self.await_rest() + "\n")
        self.ctl("group offline Own --wait")
        soon(lambda: not any(self.resolved(machine, "web1") for machine in self.NODES))

    @unittest.skipUnless(os.path.exists("/usr/sbin/named") and shutil.which("nsupdate"), "it takes bind9")
    def test_a_name_is_registered_with_the_server_that_root_names(self):
        self.file("n4", "/etc/bind/site.conf").write_text(NAMED)
        self.file("n4", "/var/tmp/zone").write_text(ZONE)
        self.on("n4", "named -n 1 -c /etc/bind/site.conf")
        self.addCleanup(lambda: self.signal("n4", self.running("n4", "named"), "KILL"))
        self.amend_permissions("n2", dns={"server": "10.33.43.4", "zone": "site.test"})
        self.add_name("web2")
        self.ctl("group online Own --wait")
        soon(lambda: self.ctl("resource get Name --private StatusDNS") == "0\n")
        soon(lambda: self.on("n1", "dig +short @10.33.43.4 web2.site.test") == SECOND_ADDRESS + "\n")

    def test_an_application_runs_as_nobody_and_what_it_prints_is_in_a_log(self):
        self.add_application("/bin/sh -c 'echo out $((6 * 7)); echo error $((6 * 8)) >&2; exec sleep 1001'")
        self.ctl("resource online App --wait")
        self.assertEqual([each.user for each in soon(lambda: self.running("n2", "sleep 1001"))], ["nobody"])
        soon(lambda: "out 42" in self.logs_of("n2") and "error 48" in self.logs_of("n2"))
        self.ctl("resource offline App --wait")
        self.assertEqual(self.running("n2", "sleep 1001"), [])

    def test_an_application_may_have_its_network_name_as_host_name(self):
        self.add_name("web3")
        self.add_application("/bin/sh -c 'echo I am $(uname -n).; exec sleep 1002'", "Name", UseNetworkName=1)
        self.ctl("group online Own --wait")
        soon(lambda: "I am web3." in self.logs_of("n2"))
        self.assertEqual(self.on("n2", "uname -n"), "n2\n")

    def test_the_crash_of_an_application_is_an_event_and_it_starts_again(self):
        self.add_application("/bin/sleep 1003")
        self.ctl("resource online App --wait")
        self.expect_a_crash_as_an_event("App", "n2", "/bin/sleep 1003")

    def test_an_application_that_ignores_its_stop_is_killed_before_it_starts_elsewhere(self):
        self.add_application("/bin/sh -c 'trap \"\" TERM; exec sleep 1004'")
        self.ctl("resource set App PendingTimeout=5000")
        self.ctl("resource online App --wait")
        soon(lambda: self.running("n2", "sleep 1004"))
        self.ctl("group move Own n3")
        soon(lambda: self.running("n3", "sleep 1004"))
        self.assertEqual(self.running("n2", "sleep 1004"), [])

    def test_a_service_fails_on_a_machine_without_systemd(self):
        self.add("Unit", SERVICE, "Own", ServiceName="web")
        self.allow("Unit")
        self.assertIn("systemd", self.failure_of("Unit"))

    @unittest.skipUnless(os.path.exists(DUMMY), "it takes resource-agents")
    def test_an_agent_of_debian_is_started_checked_and_stopped(self):
        state = self.file("n2", "/var/lib/dummy")
        self.add("Dummy", SCRIPT, "Own", ScriptFilepath=DUMMY, state="/var/lib/dummy")
        self.allow("Dummy")
        self.ctl("resource set Dummy LooksAlivePollInterval=500")
        self.ctl("resource online Dummy --wait")
        state.unlink()
        soon(state.exists)
        self.assertIn("monitor", self.shown("resource", "Dummy")["lastFailure"]["text"])
        self.await_state("Dummy", "Online n2")
        self.move("Own", "n3")
        self.assertEqual((state.exists(), self.file("n3", "/var/lib/dummy").exists()), (False, True))

    def test_an_agent_whose_start_hangs_is_terminated_at_its_timeout(self):
        agent = Agent(self, "Slow", "n2")
        agent.flag("n2", "start-hangs").touch()
        self.ctl("resource set Slow PendingTimeout=5000")
        self.assertIn("1460", self.failure_of("Slow"))
        soon(lambda: agent.calls("n2", "stop") and not self.running("n2", "sleep 1000"))
        self.assertIn("Slow is asked to start", self.logs_of("n2"))

    def test_an_agent_whose_check_hangs_is_terminated_and_starts_again(self):
        agent = Agent(self, "Deaf", "n2")
        self.ctl("resource set Deaf LooksAlivePollInterval=500 DeadlockTimeout=5000")
        self.ctl("resource online Deaf --wait")
        agent.flag("n2", "monitor-hangs").touch()
        soon(lambda: self.running("n2", "sleep 1000"))
        agent.flag("n2", "monitor-hangs").unlink()
        soon(lambda: len(agent.calls("n2", "start")) > 1)
        self.assertEqual(self.running("n2", "sleep 1000"), [])


class Lingering(RealCluster):
    """A machine is lost while it runs an agent."""
    PORT = ""

    def start_agent(self, name, options=""):
        agent = Agent(self, name, "n2", options)
        self.ctl(f"group online {name} n2 --wait")
        return agent

    def expect_a_wait(self, agent):
        self.await_state(agent.name, "OnlinePending n[13]")
        soon(lambda: "clusnode confirm-off n2" in str(self.shown("resource", agent.name)["waiting"]))
        time.sleep(2)
        self.assertEqual(agent.started_on(), ["n2"])

    def test_one_that_ends_with_its_processes_starts_elsewhere(self):
        self.start_agent("Light", "--ends-with-processes")
        self.harm("n2", "kill")
        self.await_state("Light", "Online n[13]")

    def test_another_waits_until_root_says_that_the_machine_is_off(self):
        agent = self.start_agent("Confirmed")
        self.on("n1", "clusnode confirm-off n2", 1)  # it is not
        self.harm("n2", "kill")
        self.expect_a_wait(agent)
        self.on("n1", "clusnode confirm-off n2")
        self.await_state("Confirmed", "Online n[13]")

    def test_or_until_the_machine_has_booted(self):
        agent = self.start_agent("Booted")
        self.harm("n2", "kill")
        self.expect_a_wait(agent)
        self.mend()
        self.await_state("Booted", "Online n[13]")

    def test_or_until_a_new_runner_there_has_stopped_it(self):
        agent = self.start_agent("Stopped")
        self.harm("n2", "KILL", *DAEMONS)
        self.expect_a_wait(agent)
        self.assertTrue(agent.is_on("n2"))
        self.mend()
        self.await_state("Stopped", "Online n[13]")
        self.assertFalse(agent.is_on("n2"))
        self.assertLess(agent.calls("n2", "stop")[-1], min(agent.calls("n1", "start") + agent.calls("n3", "start")))

    def test_the_watchdog_of_a_lease_that_was_killed_stays_open_until_it_fires(self):
        watchdog = Watchdog(self, "n2")
        self.addCleanup(watchdog.close)
        agent = self.start_agent("Kept")
        failure = agent.flag("n2", "stop-fails")
        failure.touch()
        self.addCleanup(failure.unlink, missing_ok=True)
        self.harm("n2", "KILL", "shift")
        self.signal("n2", self.daemons("n2", "runner"), "TERM")
        self.await_state("Kept", "Online n[13]")
        self.assertFalse(watchdog.was_closed_while_armed)

    def test_or_until_the_watchdog_has_reset_the_machine(self):
        watchdog = Watchdog(self, "n2")
        self.addCleanup(watchdog.close)
        agent = self.start_agent("Watched")
        time.sleep(TIMEOUT_S + 1)
        self.assertEqual((watchdog.is_armed(), watchdog.fired), (True, None))
        self.ctl("group offline Watched --wait")
        soon(lambda: not watchdog.is_armed())
        self.assertIsNone(watchdog.fired)

        self.ctl("group online Watched n2 --wait")
        self.harm("n2", "STOP", *DAEMONS)
        self.await_state("Watched", "Online n[13]")
        self.assertIsNotNone(watchdog.fired)
        self.assertLess(watchdog.fired, min(agent.calls("n1", "start") + agent.calls("n3", "start")))


class Units(Crashes, RealCluster, SystemdTest):
    """nginx is a unit which systemd would start again."""

    @classmethod
    def add_web(cls):
        cls.add_unit("web", "ExecStart=" + SERVE, "Restart=always")
        cls.add("Web", SERVICE, CORE, CORE_ADDRESS, ServiceName="web")
        cls.allow("Web", "--ends-with-processes")

    def active_on(self):
        return [machine for machine in self.NODES if self.unit(machine, "web", "ActiveState") == "active"]

    def test_the_unit_runs_on_the_owner_only_and_is_as_before_on_the_others(self):
        for owner in ("n2", "n3"):
            self.serve_on(owner)
            self.assertEqual(self.active_on(), [owner])
        self.assertEqual([self.unit(machine, "web", "Restart") for machine in ("n2", "n3")], ["always", "no"])

    def test_a_unit_gets_its_parameters_and_its_crash_is_an_event(self):
        self.add_unit("idle", "ExecStart=/bin/sleep 1005")
        self.add_group("Own", "n2")
        self.add("Idle", SERVICE, "Own", ServiceName="idle.service", StartupParameters='-x "50%"')
        self.allow("Idle")
        self.ctl("resource online Idle --wait")
        process, = soon(lambda: self.running("n2", "/bin/sleep 1005"))
        self.assertIn('StartupParameters=-x "50%"', self.on("n2", f"cat /proc/{process.id}/environ").split("\0"))
        self.expect_a_crash_as_an_event("Idle", "n2", "/bin/sleep 1005")

    def test_the_unit_has_ended_on_a_lost_machine_before_it_starts_elsewhere(self):
        for fault in (("STOP", "runner"), ("split",), ("kill",)):
            self.serve_on("n2")
            self.harm("n2", *fault)
            self.client.await_owner(lambda owner: owner != "n2")
            self.assertEqual(self.running("n2", "nginx"), [], fault)
            self.mend()
            owner = self.await_rest()
            self.assertEqual(self.active_on(), [owner], fault)

    def test_a_restart_of_the_daemon_leaves_the_unit_alone(self):
        self.serve_on("n2")
        began, starts = time.monotonic(), self.web.starts()
        self.on("n2", "systemctl restart clusnode")
        self.await_rest()
        self.assertEqual((len(self.client.settled_since(began).lost), self.web.starts()), (0, starts))


main()
