"""A role with a mount fails over once fence_ipmilan has powered its lost or stuck owner off."""
import shutil
import time

from agent import PATH, Agent
from machines import RUNS, main, skip, soon
from power_switches import FENCING, PASSWORD, PowerSwitches
from real_cluster import CORE, DAEMONS, SCRIPT, RealCluster

LONGER_THAN_THE_GRACE_S = 25
DOUBT_S = 60  # kFenceDoubt_ms
MOUNT = """#!/bin/sh
case $1 in
  start) mount --mkdir -t tmpfs shared /var/shared ;;
  stop) ! mountpoint -q /var/shared || umount /var/shared ;;
  monitor) mountpoint -q /var/shared || exit 7 ;;
esac
"""


class Fencing(RealCluster):
    PORT = ""

    def setUp(self):
        super().setUp()
        self.switches = PowerSwitches(self)
        self.configure = self.switches.configure
        self.configure({machine: self.switches.entry(machine) for machine in self.NODES})
        self.ctl("role create Disk --agent /etc/mount-agent")
        self.groups.append("Disk")
        for machine in self.NODES:
            self.file(machine, "/etc/mount-agent").write_text(MOUNT)
            self.file(machine, "/etc/mount-agent").chmod(0o755)
        self.allow("Disk Service")
        self.ctl("role online Disk n2 --wait")
        self.await_finding("CLUSTER OK")

    def block_stop(self):
        """Tries to move the role off n2, where another mount keeps its own busy."""
        self.on("n2", "mount --mkdir -t tmpfs inner /var/shared/inner")
        self.addCleanup(self.on, "n2", "umount /var/shared/inner", None)
        self.ctl("role move Disk")

    def fence_state(self, machine):
        return self.shown("node", machine).get("lastFence", {}).get("state")

    def mounted_on(self, first="n2"):
        """The old owner is asked last, so it counts only if it has the mount after another has."""
        machines = sorted(self.NODES, key=lambda each: each == first)
        found = [each for each in machines if "/var/shared" in self.on(each, "cat /proc/mounts", None)]
        self.assertLess(len(found), 2, "it is mounted twice")
        return "".join(found)

    def expect_no_failover_from_cut_off(self, owner):
        """The owner unmounts without the site, but its lock stays."""
        soon(lambda: self.mounted_on(owner) != owner)
        self.assertEqual(self.mounted_on(owner), "")

    def await_failover(self, owner):
        soon(lambda: self.mounted_on(owner) not in ("", owner))
        self.assertEqual(self.switches.off(), [owner])

    def test_an_owner_that_is_cut_off_or_frozen_is_powered_off_before_another_mounts(self):
        for fault in [["cut"], ["STOP", *DAEMONS]] * RUNS:
            owner, began = self.mounted_on(), time.monotonic()
            self.harm(owner, *fault)
            self.await_failover(owner)
            print(f"\n{fault[0]}: mounted again after {time.monotonic() - began:.1f} s", flush=True)
            self.switches.reset()
            self.mend()
            self.await_rest()

    def test_an_unreachable_device_releases_nothing_and_no_password_is_told(self):
        self.switches.stop()
        self.harm("n2", "cut")
        self.await_finding('cannot fence it, and keeps trying. The action "status" of fence_ipmilan failed')
        self.await_finding('could not fence n3. The action "status" of fence_ipmilan failed')
        self.expect_no_failover_from_cut_off("n2")
        self.on("n1", "clusnode backup /var/log/site.backup")
        for machine in self.NODES:
            for file in filter(lambda each: each.is_file(), self.file(machine, "/var/log").rglob("*")):
                self.assertNotIn(PASSWORD.encode(), file.read_bytes().replace(b"\0", b""), file)
        self.switches.start()
        self.await_failover("n2")

    def test_ipmitool_has_no_password_on_its_command_line(self):
        for machine in self.NODES:
            self.file(machine, "/etc/ipmitool").write_text('#!/bin/sh\nipmitool "$@" && echo "$@" >/etc/arguments\n')
            self.file(machine, "/etc/ipmitool").chmod(0o755)
        entry, arguments = self.switches.entry("n2"), self.file("n1", "/etc/arguments")
        entry["options"]["ipmitool_path"] = "/etc/ipmitool"
        self.configure({"n2": entry})
        soon(lambda: arguments.exists() and "power status" in arguments.read_text())
        self.assertNotIn(PASSWORD, arguments.read_text())

    def test_a_device_that_calls_a_running_machine_off_releases_nothing(self):
        (self.switches.folder / "n3.off").touch()
        self.configure({"n2": self.switches.entry("n3")})
        self.await_finding("although the machine was running")
        self.harm("n2", "STOP", "runner")
        self.await_finding("keeps trying. The agent reports that the power is off")
        self.assertEqual(self.mounted_on(), "n2")

    def test_a_wrong_device_is_remembered_by_the_next_lease(self):
        (self.switches.folder / "n3.off").touch()
        self.configure({"n2": self.switches.entry("n3")})
        for machine in ("n1", "n3"):
            soon(lambda: self.on(machine, "find /run -path '*/wrong-fence-devices/*'"))
        self.harm("n2", "cut")
        for machine in ("n1", "n3"):
            self.signal(machine, self.daemons(machine, "shift"), "KILL")
        time.sleep(LONGER_THAN_THE_GRACE_S)
        self.await_finding("keeps trying. The agent reports that the power is off")
        self.expect_no_failover_from_cut_off("n2")

    def test_neither_a_lost_standby_nor_the_last_vote_of_the_majority_is_fenced(self):
        self.harm("n3", "split")  # it still reaches the devices
        time.sleep(LONGER_THAN_THE_GRACE_S)
        self.harm("n2", "STOP", "runner")
        self.await_finding("would lose its majority")
        self.assertEqual((self.switches.off(), self.mounted_on()), ([], "n2"))
        self.configure({})

    def test_a_third_node_fences_with_its_second_device_and_leaves_a_record(self):
        self.configure({}, "n1")
        self.configure({"n2": {"devices": [{"agent": "false", "options": {}}, self.switches.entry("n2")]}}, "n3")
        self.ctl("role owners Disk --set n2,n1")
        self.on("n1", "clusnode metrics --listen 127.0.0.1:9182")
        self.harm("n2", "cut")
        self.await_failover("n2")
        self.await_finding("n3 fenced n2", "Power it on")
        soon(lambda: "n3 fenced n2" in self.ctl("role history Disk"))
        self.assertEqual((self.mounted_on(), self.fence_state("n2")), ("n1", "Done"))
        self.assertRegex(self.on("n1", "curl --silent --noproxy * http://127.0.0.1:9182/metrics"),
                         r'(?s)clusapi_fence_pending{node="n2"} 0.*clusapi_fences_total{node="n2"} [1-9]')

    def test_of_two_hung_voters_only_one_is_fenced(self):
        Agent(self, "Other", "n3")
        self.ctl("role online Other --wait")
        for machine in ("n2", "n3"):
            self.harm(machine, "STOP", "runner")
        self.await_finding("n1 fenced", "would lose its majority")
        self.assertEqual(len(self.switches.off()), 1)
        self.configure({})

    def test_a_failed_stop_is_fenced_after_the_other_roles_have_left_and_the_power_returns(self):
        self.configure({each: self.switches.entry(each) | {"power_on": True} for each in self.NODES})
        other = Agent(self, "Leaver", "n2")
        self.ctl("role online Leaver --wait")
        other.flag("n2", "stop-hangs").touch()
        self.block_stop()
        soon(lambda: self.running("n2", "sleep 1000"))
        time.sleep(5)
        self.await_finding("Its other roles leave first")
        self.signal("n2", self.running("n2", "sleep 1000"), "KILL")
        soon(lambda: self.mounted_on() not in ("", "n2"))
        self.await_finding("CLUSTER OK")
        self.assertNotIn("was lost", self.ctl("role history Leaver"))
        soon(lambda: "could not be stopped there. It was powered off and on" in self.ctl("node show n2"))

    def test_a_machine_takes_no_role_until_its_stop_succeeds_and_the_request_is_withdrawn(self):
        waiter = Agent(self, "Waiter", "n3")
        self.ctl("resource owners Waiter --set n2,n3")
        self.ctl("role online Waiter --wait")
        self.configure({"n2": {"agent": "true", "options": {}}})  # it answers, and switches nothing off
        self.addCleanup(time.sleep, DOUBT_S)  # or the next test begins with a machine that may still lose power
        self.block_stop()
        self.await_finding("could not be stopped there", "keeps trying")
        self.assertIn("n2 is about to be fenced", self.ctl("role move Waiter n2", 1))
        self.hurt.add("n3")
        self.signal("n3", self.daemons("n3", "runner"), "TERM")
        self.await_state("Waiter", "Offline n2")
        self.assertEqual(waiter.started_on(), ["n3"])
        self.on("n2", "umount /var/shared/inner")
        self.await_state("Waiter", "Online n2")
        self.await_state("Disk Service", "Online n.")
        soon(lambda: self.fence_state("n2") == "Withdrawn" and "withdrawn" in self.ctl("role history Disk"))

        self.break_agent(Agent(self, "Doubt", "n2"), "n2")
        self.ctl("role online Doubt", None)
        self.await_finding('"Doubt" could not be terminated')
        self.ctl("role offline Doubt")
        self.assertIn("may still obey", self.on("n2", "clusnode confirm-stopped Doubt", 1))

    def test_a_standby_whose_probe_and_stop_hang_is_fenced_so_that_the_role_starts(self):
        agent = Agent(self, "Hung", "n1")
        self.ctl("resource set Hung DeadlockTimeout=8000")
        for action in ("monitor", "stop"):
            agent.flag("n3", action + "-hangs").touch()
        self.ctl("role online Hung")
        soon(agent.started_on)
        self.assertEqual(self.switches.off(), ["n3"])

    def test_a_lost_standby_with_a_stray_is_fenced_so_that_the_role_starts(self):
        agent = Agent(self, "Stray", "n1")
        self.on("n3", "touch /run/agent-Stray")
        self.ctl("role online Stray")
        self.await_finding('"Stray" is running on n3')
        self.harm("n3", "cut")
        soon(agent.started_on)
        self.assertEqual(self.switches.off(), ["n3"])
        self.await_finding("fenced n3", "may have run there")

    def test_a_standby_with_a_stray_is_not_fenced_after_a_clean_stop(self):
        agent = Agent(self, "Parked", "n1")
        self.on("n3", "touch /run/agent-Parked")
        self.ctl("role online Parked")
        self.await_finding('"Parked" is running on n3')
        self.on("n3", "clusnode stop")
        time.sleep(LONGER_THAN_THE_GRACE_S)
        self.assertEqual((self.switches.off(), agent.started_on()), ([], []))
        self.on("n3", "rm /run/agent-Parked")
        self.on("n3", "clusnode start")
        soon(agent.started_on)

    def test_a_lost_standby_is_not_fenced_while_another_stray_holds_up_the_start(self):
        agent = Agent(self, "Twice", "n1")
        for machine in ("n2", "n3"):
            self.on(machine, "touch /run/agent-Twice")
        self.ctl("role online Twice")
        self.await_finding('"Twice" is running on n2', '"Twice" is running on n3')
        self.harm("n3", "cut")
        time.sleep(LONGER_THAN_THE_GRACE_S)
        self.assertEqual(self.switches.off(), [])
        self.on("n2", "rm /run/agent-Twice")
        soon(agent.started_on)
        self.assertEqual(self.switches.off(), ["n3"])

    def expect_power_stays_on(self):
        time.sleep(LONGER_THAN_THE_GRACE_S)
        self.assertEqual(self.switches.off(), [])

    def break_agent(self, agent, machine, actions=("monitor", "stop")):
        for action in actions:
            agent.flag(machine, action + "-fails").touch()
            self.addCleanup(agent.flag(machine, action + "-fails").unlink)

    def test_a_resource_that_has_never_started_costs_no_machine(self):
        typo, own, other = (Agent(self, name, "n2") for name in ("Typo", "Own", "Others"))
        self.break_agent(typo, "n2", ("start", "stop"))
        self.break_agent(own, "n2")
        self.break_agent(other, "n3")
        for agent in (typo, own, other):
            self.ctl("role online " + agent.name, None)
        self.await_state("Typo", "Online n[13]")
        self.assertIn("counts as stopped on n2, although its stop failed. Its start", self.ctl("role history Typo"))
        self.expect_power_stays_on()
        self.await_finding('n2, where the last start of resource "Typo" failed', "It may still run")
        self.on("n1", "clusnode clear-failures typo")
        soon(lambda: '"Typo"' not in self.ctl("health", None))
        self.ctl("role offline Own")
        self.on("n2", "clusnode confirm-stopped Own")

    def test_a_failed_stop_is_fenced_although_the_agent_reports_not_running(self):
        agent = Agent(self, "Half", "n2")
        self.ctl("role online Half --wait")
        self.break_agent(agent, "n2", ["stop"])
        self.on("n2", "rm /run/agent-Half")
        self.await_state("Half", "Online n[13]")
        self.assertEqual((self.switches.off(), len(agent.calls("n2", "start"))), (["n2"], 1))

    def test_the_first_error_announces_the_fence_and_root_calls_it_off(self):
        agent = Agent(self, "Manual", "n2")
        self.ctl("role online Manual --wait")
        self.assertIn("is online", self.on("n2", "clusnode confirm-stopped Manual", 1))
        self.break_agent(agent, "n2")
        self.await_finding("n2 will be powered off")
        self.on("n2", "rm /run/agent-Manual")
        self.on("n2", "clusnode confirm-stopped Manual")
        self.expect_power_stays_on()
        self.assertIn("Root confirmed", self.ctl("role history Manual"))

    def test_root_cannot_confirm_the_stop_of_what_still_runs(self):
        self.block_stop()
        self.await_finding("It may still run")
        self.assertIn("no fence is called off", self.on("n2", "clusnode confirm-stopped 'Disk Service'", 1))
        self.await_failover("n2")

    def test_a_broken_standby_keeps_its_power_while_the_resource_stays_on_its_owner(self):
        agent = Agent(self, "Stays", "n1")
        self.ctl("role online Stays --wait")
        self.break_agent(agent, "n3")
        self.ctl("resource fail Stays")
        soon(lambda: len(agent.calls("n1", "start")) == 2)
        self.await_state("Stays", "Online n1")
        self.ctl("role offline Stays --wait")
        self.ctl("role online Stays")
        self.expect_power_stays_on()
        self.assertEqual(len(agent.calls("n1", "start")), 2)
        self.on("n3", "clusnode confirm-stopped Stays")
        soon(lambda: "stopped on n3, although its stop failed. Root" in self.ctl("role history Stays"))
        self.await_state("Stays", "Online n1")

    def test_a_standby_keeps_its_power_after_a_typo_is_corrected(self):
        agent = Agent(self, "Fixed", "n1")
        self.ctl("role online Fixed --wait")
        self.ctl("role offline Fixed --wait")
        self.break_agent(agent, "n3")
        self.ctl("role online Fixed")
        soon(lambda: agent.calls("n3", "stop"))
        self.ctl("role offline Fixed --wait")
        self.ctl(self.setting("Fixed", name="Corrected"))
        self.allow("Fixed")
        soon(agent.flag("n3", "calls").with_stem("Corrected").exists)
        self.ctl("role online Fixed n2")
        self.expect_power_stays_on()
        self.on("n3", "clusnode confirm-stopped Fixed")
        self.await_state("Fixed", "Online n2")

    def test_a_failed_volume_is_stopped_after_its_server(self):
        volume = Agent(self, "Volume", "n2")
        self.add("Server", SCRIPT, "Volume", "Volume", ScriptFilepath=PATH, name="Server")
        self.allow("Server")
        self.ctl("resource set Volume DeadlockTimeout=8000")
        self.ctl("role online Volume --wait")
        hang = volume.flag("n2", "stop-hangs").with_stem("Server")
        hang.touch()
        self.ctl("resource fail Volume")
        self.expect_power_stays_on()
        self.assertEqual(volume.calls("n2", "stop"), [])
        hang.unlink()
        self.signal("n2", self.running("n2", "sleep 1000"), "KILL")
        self.await_state("Server", "Online n2")

    def test_a_resource_that_stops_nowhere_causes_three_fences(self):
        self.configure({each: self.switches.entry(each) | {"power_on": True} for each in self.NODES})
        self.ctl("role offline Disk --wait")
        agent = Agent(self, "Loop", "n2")
        self.ctl("resource owners Loop --set n2,n3")
        self.ctl("role online Loop --wait")
        for machine in ("n2", "n3"):
            self.break_agent(agent, machine, ["stop"])
        for heir in ("n3", "n2", "n3"):
            self.await_finding("CLUSTER OK")
            self.ctl("resource fail Loop")
            self.await_state("Loop", "Online " + heir)
        self.await_finding("3 fences in a row")
        soon(self.is_at_rest)
        self.ctl("resource fail Loop")
        self.expect_power_stays_on()
        self.assertTrue(agent.is_on("n3"))
        self.on("n1", "clusnode clear-failures Loop")
        self.await_state("Loop", "Online n2")
        soon(self.is_at_rest)

    def test_a_stall_of_etcd_does_not_condemn_the_device(self):
        def power_off_and_stall(machine):
            power_off(machine)
            self.signal("n3", member, "STOP")
        self.ctl("cluster set SameSubnetDelay=1000 SameSubnetThreshold=40")
        self.addCleanup(self.hold_for, 5000)
        member, power_off = self.daemons("n3", "etcd"), self.switches.power_off
        self.switches.power_off = power_off_and_stall
        self.block_stop()
        soon(self.switches.off)
        time.sleep(14)
        self.signal("n3", member, "CONT")
        self.await_failover("n2")
        self.assertNotIn("although the machine was running", self.ctl("health", None))

    def test_root_can_keep_a_failed_stop_from_being_fenced(self):
        self.configure({"n2": {"after_failed_stop": False}}, "n2")
        self.assertIn("has no device", self.on("n2", "clusnode test-fence n2", 1))
        self.expect_no_fence_after_a_failed_stop()

    def test_a_typo_in_the_file_does_not_cancel_that(self):
        self.configure({"n2": self.switches.entry("n2") | {"after_failed_stop": False, "power_onn": True}}, "n2")
        self.expect_no_fence_after_a_failed_stop()

    def test_no_role_leaves_for_a_fence_that_no_device_could_carry_out(self):
        self.serve_on("n2")
        self.configure({"n2": {"agent": "false", "options": {}}}, "n1")
        self.configure(dict.fromkeys(("n1", "n2"), self.switches.entry("n1")), "n3")
        self.expect_no_fence_after_a_failed_stop()
        self.assertEqual(self.shown("group", CORE)["owner"], "n2")

    def expect_no_fence_after_a_failed_stop(self):
        self.block_stop()
        self.await_finding("It may still run")
        self.expect_power_stays_on()
        self.assertNotIn("fence", self.ctl("role history Disk"))

    def test_the_command_tells_what_is_wrong_with_an_entry(self):
        self.assertIn("n2 is on", self.on("n1", "clusnode test-fence N2"))
        for arguments, words in (("n9", "not a machine"), ("n2 --device 2", "no device 2"),
                                 ("n2 --power-cycle", "Drain it"), ("n1 --power-cycle", "another node")):
            self.assertIn(words, self.on("n1", "clusnode test-fence " + arguments, 1))
        self.configure({"n2": {"agent": "fence_ipmilan", "options": {"ip": "10.33.43.4", "method": "hammer"}}})
        self.assertRegex(self.on("n1", "clusnode test-fence n2", 1), "It says: .*--method")
        self.assertIn("no entry", self.on("n1", "clusnode test-fence n3", 1))
        self.configure(dict.fromkeys(("n1", "n2"), self.switches.entry("n1")))
        self.assertIn("same device", self.on("n1", "clusnode test-fence n2", 1))
        self.await_finding("same device for n2 and n1")

    def test_the_command_cycles_the_power_and_finds_the_device_of_another_machine(self):
        def cycle_when_possible():
            for _ in range(30):
                if "Try again in a minute" not in (told := self.on("n1", cycle, None)):
                    return told
                time.sleep(5)
            self.fail(told)
        self.serve_on("n1")
        self.move("Disk", "n1")
        cycle = "clusnode test-fence n3 --power-cycle"
        self.configure({"n3": self.switches.entry("n2")})
        self.await_finding("no fence agent for n1")
        self.assertIn("n1 runs a resource that requires fencing", self.on("n1", cycle, 1))
        self.assertIn("may name another machine", self.on("n1", cycle + " --force", 1))
        soon(lambda: self.daemons("n2", "shift"))
        self.await_rest()
        self.await_finding("repeat the power cycle")

        self.ctl("role offline Disk --wait")
        self.configure({"n3": self.switches.entry("n1"), "n1": self.switches.entry("n3")})
        time.sleep(3)  # the runners read the file each second
        cycle_when_possible()
        self.await_finding("the device may be its own")
        soon(lambda: self.daemons("n1", "shift"))  # another node has powered it on
        self.await_rest()

        self.configure({machine: self.switches.entry(machine) for machine in self.NODES})
        time.sleep(3)
        self.assertIn("off and on again", cycle_when_possible())
        self.await_finding("CLUSTER OK")

    def test_health_warns_of_a_missing_agent_and_of_a_file_that_others_can_read(self):
        self.configure({"n3": {"agent": "fence_nothing", "options": {}}})
        self.await_finding("n1 has no fence agent for n2", "fence_nothing is not installed")
        self.file("n1", FENCING).chmod(0o644)
        self.addCleanup(self.file("n1", FENCING).unlink)
        self.await_finding("chmod 600")


class RemovedMachine(RealCluster):
    PORT = ""

    def test_a_wrong_device_stays_unused_after_its_machine_has_left_the_site(self):
        agent = Agent(self, "Disk", "n2")
        self.ctl("group online Disk n2 --wait")
        self.file("n1", "/etc/always-off").write_text("#!/bin/sh\n! grep -q action=status || exit 2\n")
        self.file("n1", "/etc/always-off").chmod(0o755)
        self.file("n1", FENCING).touch(0o600)
        self.file("n1", FENCING).write_text('{"n2": {"agent": "/etc/always-off", "options": {}}}')
        self.await_finding("although the machine was running")
        self.harm("n2", "cut")
        self.await_finding("keeps trying. The agent reports that the power is off")
        self.on("n1", "clusnode leave n2")
        time.sleep(2 * LONGER_THAN_THE_GRACE_S)  # for the next check of the device, and the next attempt to fence
        self.assertEqual(agent.started_on(), ["n2"])
        self.await_finding("keeps trying. The agent reports that the power is off")


if not all(shutil.which(each, path="/usr/sbin:/usr/bin") for each in ("fence_ipmilan", "ipmi_sim", "ipmitool")):
    skip("it takes fence-agents, ipmitool and openipmi; scripts/install-dependencies installs them")
main()
