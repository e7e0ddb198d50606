"""What must not disturb a service, and what must end it. CLUS_SITE_SECONDS says how long the cores are busy (10)."""
import contextlib
import os
import re
import shlex
import subprocess
import time

from agent import Agent
from machines import BIN, PROJECT, RUNS, SIMULATED, main, soon
from real_cluster import ADDRESS, HOLD_MS, RealCluster

SECONDS = int(os.environ.get("CLUS_SITE_SECONDS", 10))


@contextlib.contextmanager
def busy_cores():
    """Each loop has a session, as a service does: the kernel's autogroups share the cores among sessions."""
    with contextlib.ExitStack() as stack:
        for _ in range(2 * len(os.sched_getaffinity(0))):
            loop = ["setpriv", "--pdeathsig", "KILL", "sh", "-c", "while :; do :; done"]
            stack.callback(stack.enter_context(subprocess.Popen(loop, start_new_session=True)).kill)
        yield


class Steady(RealCluster):
    @contextlib.contextmanager
    def undisturbed(self, owner):
        """Expects that this machine answers every ping and every request meanwhile, with the same nginx."""
        self.serve_on(owner)
        began, starts = time.monotonic(), self.web.starts()
        yield
        self.mend()
        self.await_rest()
        seen = self.client.settled_since(began)
        print(f"\nno ping for {seen.gap('ping'):.2f} s in {seen.end - began:.0f} s", flush=True)
        self.assertEqual(len(seen.lost), 0, "requests are lost")
        self.assertEqual((seen.owners("page"), self.web.starts()), ([owner], starts))

    def lose(self, machine):
        self.harm(machine, "kill")
        soon(lambda: self.states("node").get(machine) == "Down")

    def test_a_restart_of_each_daemon_loses_no_request(self):
        for _ in range(RUNS):
            with self.undisturbed(self.await_health()):
                for machine in self.NODES:
                    self.on(machine, "clusnode restart")
                    self.await_health()

    def test_a_crash_of_the_owners_daemon_loses_no_request(self):
        for _ in range(RUNS):
            with self.undisturbed("n2"):
                self.harm("n2", "KILL", "daemon")

    def test_the_death_of_a_bystander_loses_no_request(self):
        for _ in range(RUNS):
            leader = self.await_health()
            with self.undisturbed(leader):
                self.lose(self.beside(leader))

    def test_the_death_of_etcds_leader_loses_no_request(self):
        for _ in range(RUNS):
            leader = self.await_health()
            with self.undisturbed(self.beside(leader)):
                self.lose(leader)

    def test_the_owners_own_etcd_may_freeze_while_it_leads(self):
        for _ in range(RUNS):
            leader = self.await_health()
            with self.undisturbed(leader):
                self.harm(leader, "STOP", "etcd")
                time.sleep(7)  # longer than the hold time

    def test_a_leader_with_a_slow_link_is_replaced_and_loses_no_request(self):
        for number in range(RUNS):
            slow = self.await_health()
            owner = self.beside(slow)
            with self.undisturbed(owner), self.slow_link(slow, (0.5, 0.7, 0.4)[number % 3]):
                time.sleep(20)
                soon(lambda: self.site(owner)["leader"] not in (slow, "", None))
                self.assertLessEqual(set(re.findall(r"Voter (\w+) is down", self.on(owner, "clusctl health", None))),
                                     {slow})

    def fill_and_delete_key(self, batches, values, size):
        self.on("n1", f"env PYTHONPATH='{PROJECT}/python' CLUSAPI_LIBRARY='{BIN}/libclusapi.so' "
                      f"python3 -B tests/node/large_changes.py {batches} {values} {size}")

    def test_the_largest_deletion_loses_no_request_with_the_timeout_that_the_manual_advises(self):
        """Whether the default is enough depends on the processor, which three members share here."""
        self.addCleanup(self.hold_for, HOLD_MS or 5000)
        self.ctl("cluster set SameSubnetDelay=1000 SameSubnetThreshold=30")
        for _ in range(RUNS):
            with self.undisturbed("n1"), busy_cores():
                self.fill_and_delete_key(6, 16_000, 4)

    def test_the_largest_writes_lose_no_request_on_busy_cores(self):
        self.simulate_on("n1")
        for _ in range(RUNS):
            with self.undisturbed("n1"), busy_cores():
                self.fill_and_delete_key(1, 16_000, 300)
                self.fill_and_delete_key(1, 2, 3_000_000)
                nodes = ",".join(f"S{number}" for number in range(2000))
                self.on("n1", f"env {SIMULATED} clusctl cluster create Large --node {nodes}")
                self.on("n1", f"env {SIMULATED} clusctl cluster destroy Large")

    def test_busy_cores_stop_no_service(self):
        with self.undisturbed("n1"), busy_cores():
            time.sleep(SECONDS)

    def test_etcd_daemon_and_guards_have_a_raised_priority_that_no_service_inherits(self):
        def nice_values(processes):
            """Of all their threads, and of their autogroups where the kernel has those."""
            script = "; ".join(f"ps -L -o ni= {each.id}; grep -so '[^ ]*$' /proc/{each.id}/autogroup"
                               for each in processes)
            return set(self.on("n1", shlex.join(["sh", "-c", script]), None).split())
        self.serve_on("n1")
        self.assertEqual(nice_values(self.daemons("n1", "daemon", "etcd")), {"-10"})
        self.assertEqual(nice_values(self.running("n1", "/bin/cat")), {"-20"})
        self.assertEqual(nice_values(self.running("n1", "nginx")), {"0"})

    def test_a_stop_that_fails_never_starts_the_group_elsewhere(self):
        agent = Agent(self, "Stuck", "n2")
        self.ctl("group online Stuck n2 --wait")
        failure = agent.flag("n2", "stop-fails")
        failure.touch()
        self.addCleanup(failure.unlink, missing_ok=True)
        self.ctl("group move Stuck n3 --wait", None)
        soon(lambda: len(agent.calls("n2", "stop")) > 1)
        self.await_state("Stuck", "Failed n2")
        self.ctl("group move Stuck n1 --wait", None)
        self.assertEqual((agent.started_on(), self.shown("group", "Stuck")["owner"]), (["n2"], "n2"))

        self.ctl("node down n2")  # the planner takes that for the end of all that ran there
        self.addCleanup(self.ctl, "node up n2 --wait")
        self.ctl("group online Stuck", None)
        soon(lambda: "waits for the lock" in str(self.shown("resource", "Stuck")["waiting"]))
        time.sleep(7)  # longer than the hold time
        self.assertEqual((agent.started_on(), agent.is_on("n2")), (["n2"], True))
        failure.unlink()
        self.await_state("Stuck", "Online n[13]")
        self.assertFalse(agent.is_on("n2"))


class SlowRenewals(RealCluster):
    @classmethod
    def wire(cls, machine):
        """BBR would answer the growing delay with seconds of its own."""
        cls.on(machine, "sysctl net.ipv4.tcp_congestion_control=reno")

    def test_renewals_that_all_take_two_seconds_keep_the_address(self):
        owner = self.beside(self.await_health())
        self.serve_on(owner)
        starts = self.web.starts()
        with self.slow_link(owner, 1.1):
            changes = self.on(owner, "timeout 25 ip -oneline monitor address", None)
        self.assertIn(ADDRESS, changes)
        self.assertNotIn("Deleted", changes)
        self.assertEqual(self.web.starts(), starts)


class Endings(RealCluster):
    def expect_nothing_on(self, machine):
        self.assertNotIn(ADDRESS, self.addresses_of(machine))
        self.assertEqual(self.running(machine, "nginx"), [])

    def expect_a_move(self, command, undoing):
        self.serve_on("n2")
        self.ctl(command)
        self.addCleanup(self.ctl, undoing)
        self.client.await_owner(lambda owner: owner != "n2")
        self.expect_nothing_on("n2")

    def test_a_node_that_is_taken_down_gives_the_address_up(self):
        self.expect_a_move("node down n2", "node up n2 --wait")

    def test_a_node_that_is_drained_gives_the_address_up(self):
        self.expect_a_move("node pause n2 --drain", "node resume n2")

    def test_a_node_that_is_evicted_gives_the_address_up(self):
        self.expect_a_move("node evict n2", "node add n2")

    def test_a_machine_that_is_stopped_gives_the_address_up_before_it_returns(self):
        self.serve_on("n2")
        self.hurt.add("n2")
        self.on("n2", "clusnode stop")
        self.expect_nothing_on("n2")
        self.client.await_owner(lambda owner: owner != "n2")

    def test_the_address_of_a_lease_that_is_killed_does_not_live_out_its_lifetime(self):
        self.serve_on("n2")
        self.ctl("cluster set SameSubnetDelay=1000 SameSubnetThreshold=40")
        self.addCleanup(self.hold_for, HOLD_MS or 5000)
        soon(lambda: re.search(r"valid_lft 3\dsec", self.on("n2", "ip address")))
        self.harm("n2", "KILL", "shift")
        killed = time.monotonic()
        soon(lambda: ADDRESS not in self.addresses_of("n2"))
        self.assertLess(time.monotonic() - killed, 20)

    def test_a_site_without_a_majority_serves_nothing_until_it_has_one_again(self):
        self.serve_on("n1")
        for machine in ("n2", "n3"):
            self.harm(machine, "cut")
        self.client.await_silence()
        soon(lambda: not self.running("n1", "nginx"))
        self.mend()
        self.await_rest()

    def test_a_cluster_that_is_destroyed_leaves_nothing(self):
        for option in ("", "--force"):
            owner = self.await_rest()
            self.ctl("group create Role")
            self.assertIn("--force", self.ctl("cluster destroy C1", 1))
            if not option:
                self.ctl("group delete Role")
            self.ctl("cluster destroy C1 " + option)
            self.client.await_silence()
            soon(lambda: not self.running(owner, "nginx"))
            self.expect_nothing_on(owner)
            soon(lambda: not self.resolved(owner, "c1"))
            self.prepare()


main()
