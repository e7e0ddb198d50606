"""What becomes of nodes and groups when machines fail. No program looks at the cluster meanwhile, so the keeper does it all.
CLUS_SITE_RUNS says how often machines are killed and frozen (1). Times are only printed: bench/machines.py has their limit."""
import time

from machines import RUNS, UNAVAILABLE, main, soon
from observed_cluster import ONLINE, ObservedCluster


class LostMachines(ObservedCluster):
    def setUp(self):
        self.leader, self.keeper = self.await_rest()
        self.known = len(self.failovers().losses)

    def new_losses(self):
        self.await_rest()
        losses = self.failovers().losses[self.known:]
        self.known += len(losses)
        return [loss.machine + (" lost" if loss.gone_s else " rebooted") for loss in losses]

    def tell(self, what, seconds):
        print(f"{what} after {seconds:.1f} s", flush=True)

    def test_a_killed_machine_loses_its_groups_and_gets_them_back(self):
        for run in range(RUNS):
            leads, keeps = run % 2 == 0, run % 4 < 2
            self.tell(f"leader {leads}, keeper {keeps}: groups moved", self.time_a_kill(leads, keeps))
            self.assertRegex(" ".join(self.new_losses()), r"^n\d lost$")

    def test_a_machine_that_is_cut_off_is_down_and_changes_nothing(self):
        program = self.program(self.keeper, "C1")
        self.machines("cut", self.keeper)
        self.await_loss(self.keeper)
        self.expect(program.call("create", "Alone"), UNAVAILABLE)
        self.machines("heal", self.keeper)
        self.assertEqual(self.new_losses(), [self.keeper + " lost"])

    def test_a_leader_that_freezes_and_wakes_takes_no_node_down(self):
        for _ in range(RUNS):
            leader, _ = self.await_rest()
            self.on(leader, "pkill -STOP -x etcd")
            time.sleep(5)  # by its own count all leases end
            self.on(leader, "pkill -CONT -x etcd")
            time.sleep(4)
            self.assertEqual(self.new_losses(), [])

    def test_a_keeper_that_freezes_and_wakes_takes_no_other_node_down(self):
        for _ in range(RUNS):
            _, keeper = self.await_rest()
            other = self.beside(keeper)
            self.on(other, "pkill -STOP -x clusnode")
            soon(lambda: not self.observer.catch_up().rows["site/alive/" + other.upper()])
            time.sleep(0.3)  # the keeper has begun to count
            self.on(keeper, "pkill -STOP -x clusnode")
            self.on(other, "pkill -CONT -x clusnode")
            self.await_loss(keeper)
            woken = self.observer.revision()
            self.on(keeper, "pkill -CONT -x clusnode")
            self.await_rest()
            self.assertEqual([loss for loss in self.failovers().losses if loss.revision > woken], [])

    def test_a_restarted_machine_has_rebooted_and_a_restarted_daemon_has_not(self):
        machine = self.beside(self.keeper)
        self.let_lead(self.keeper)
        for end in ("clusnode stop", "pkill -KILL -x clusnode"):
            self.on(machine, end)
            soon(lambda: self.on(machine, "sh -c 'clusnode start && clusnode status'", None).startswith("Site"))
            time.sleep(1)
        self.assertNotIn(machine + " rebooted", self.new_losses())  # a restart that took too long is a loss
        moved, begin = self.failovers().moved, time.monotonic()
        self.machines("kill", machine)
        self.machines("start", machine)
        seconds = time.monotonic() - begin
        self.tell("started again", seconds)
        soon(lambda: self.failovers().moved > moved)
        self.assertRegex(" ".join(self.new_losses()), f"^{machine} rebooted$" if seconds < 3 else machine)

    def test_the_keeper_is_asked_for_the_time_without_new_connections(self):
        # Only the daemons' port counts: the members of etcd probe each other over new connections every four seconds.
        def connections():  # a closed one is still listed for a minute, on one of its two machines
            lines = (line.split() for machine in self.MACHINES for line in self.on(machine, "ss -Htan").splitlines())
            return {frozenset(ends[3:5]) for ends in lines if any(end.endswith(":3343") for end in ends[3:5])}

        def has_a_quiet_while():
            before = connections()
            time.sleep(2)
            return len(before) > len(self.MACHINES) and connections() <= before
        soon(has_a_quiet_while)

    def test_delays_go_by_one_clock_also_after_the_keeper_is_killed(self):
        home = self.beside(self.keeper)
        self.on("n3", f"clusctl resource create Slow --group G{home} --type 'Generic Application'")
        for command in ("set Slow RestartDelay=240000", "online Slow --wait", "fail Slow", f"set R{home} RestartDelay=500"):
            self.on("n3", "clusctl resource " + command)
        begin = time.monotonic()
        self.on(self.keeper, "pkill -STOP -x clusnode")  # so that it leaves the restart to the next one
        self.on(min(set(self.MACHINES) - {self.keeper}), f"clusctl resource fail R{home}")  # whose clock is ahead
        self.machines("kill", self.keeper)
        soon(lambda: self.observer.catch_up().running("resource")[self.ids["R" + home]]["State"] == ONLINE)
        self.tell("restarted", time.monotonic() - begin)
        self.machines("start", self.keeper)
        self.await_health()
        self.equip_outsider("n4")
        self.skew("n4", 600)
        late = "n2" if home == "n3" else "n3"  # its clock is not the site's
        self.on(late, "clusnode stop")
        self.machines("cut", late)
        self.on(late, "clusnode start")  # nobody tells it the time
        self.machines("heal", late)
        for machine in (late, *self.MACHINES, "n4"):
            self.assertEqual(soon(lambda: self.listed(machine, "resource", "state"))["Slow"], "Failed")
        for command in ("offline Slow --wait", "delete Slow"):
            self.on("n1", "clusctl resource " + command)

    def test_a_keeper_without_room_for_its_copy_makes_way_and_its_node_stays_up(self):
        program = self.program(self.beside(self.keeper), "C1")
        self.on(self.keeper, "sh -c 'mount -o remount,size=$(($(df --output=used /run | tail -n 1) + 64))k /run; cat /dev/zero >/run/full'", None)
        soon(lambda: program.call("large", "Key") and self.site(self.beside(self.keeper))["keeper"] not in ("", self.keeper))
        self.assertIn("1722", self.on(self.keeper, "cluster_info", 1))
        self.on(self.keeper, "mount -o remount,size=1g /run")
        self.assertEqual(self.new_losses(), [])


main()
