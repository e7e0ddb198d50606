"""Faults that are no clean death: a stalled disk, the loss of one of two networks, and slewed clocks."""
import collections
import json
import time

from machines import RUNS, main, soon
from partial_faults import FAST, SLOW, PartialFaults

LONGER_THAN_A_LEASE_S = 8


class Disks(PartialFaults):
    def let_lead(self, machine):
        def ask(asked, target, request):
            return self.on(asked, "curl --silent --max-time 5 --unix-socket /var/lib/clusapi/etcd:0 "
                                  f"--data '{json.dumps(request)}' http://localhost/v3/maintenance/{target}", None)

        def leads():
            member = json.loads(ask(machine, "status", {}) or "{}").get("header", {}).get("member_id")
            ask(self.await_health(), "transfer-leadership", {"targetID": member})
            return self.await_health() == machine
        soon(leads)

    def stall(self, machine, owner):
        self.serve_on(owner)
        mark = self.mark(owner)
        self.harm(machine, "stall")
        time.sleep(LONGER_THAN_A_LEASE_S)
        self.assertEqual(self.states("node"), dict.fromkeys(self.NODES, "Up"))
        self.mend()
        self.await_rest()
        self.expect_no_outage(*mark)

    def test_a_stalled_disk_of_the_leader_loses_no_request(self):
        rounds = collections.Counter()
        for number in range(3 * RUNS):
            leader = self.NODES[number % 3]
            self.let_lead(leader)
            self.stall(leader, self.NODES[(number + 1 + number // 3 % 2) % 3])
            rounds[leader] += 1
        print("\nrounds by leader:", dict(rounds), flush=True)

    def test_nor_does_one_of_the_owner(self):
        leader = self.await_health()
        self.stall(leader, leader)
        follower = self.beside(self.await_health())
        self.stall(follower, follower)

    def test_a_voter_whose_disk_stalls_is_down_and_its_programs_use_the_others(self):
        machine = self.beside(self.await_health())
        self.harm(machine, "stall")
        soon(lambda: "2 of 3" in self.ctl("quorum show", None))
        self.on(machine, "clusctl group create Beside")
        self.groups.append("Beside")


class Networks(PartialFaults):
    def do_without_second_network(self):
        for machine in self.NODES:
            self.machines("cut", machine, "eth1")
        time.sleep(LONGER_THAN_A_LEASE_S)
        for machine in self.NODES:
            self.machines("heal", machine)

    def test_the_site_goes_on_without_the_network_of_its_host_names(self):
        for fault in ("cut", "unlink"):
            self.do_without_second_network()  # so that all connections are on the first
            self.await_rest()
            leases = [self.daemons(machine, "shift") for machine in self.NODES]
            began = time.monotonic()
            for machine in self.NODES:
                self.harm(machine, fault)
            soon(lambda: "rror" not in self.on("n2", "clusctl cluster set Description=" + fault, None))
            print(f"\n{fault}: a change is made after {time.monotonic() - began:.1f} s", flush=True)
            time.sleep(LONGER_THAN_A_LEASE_S)
            self.await_health()
            self.assertEqual([[each.id for each in self.daemons(machine, "shift")] for machine in self.NODES],
                             [[each.id for each in lease] for lease in leases], "a lease has expired")
            self.mend()

    def test_health_tells_of_clients_that_reach_no_node(self):
        self.do_without_second_network()
        for machine in self.NODES:
            self.harm(machine, "cut")
        soon(lambda: "is down. n" in (told := self.ctl("health", None)) and "reaches no host" in told)
        self.mend()
        soon(lambda: "CLUSTER OK" in self.ctl("health", None))

    def test_and_without_the_other_one_no_request_is_lost(self):
        self.do_without_second_network()
        mark = self.mark(self.await_rest())
        self.do_without_second_network()
        self.expect_no_outage(*mark)

    def test_a_machine_boots_without_that_network_and_one_without_a_vote_stays(self):
        self.machines("start", "n5")
        self.plug("n5")
        self.give_key("n5")
        self.assertIn("without a vote", self.on("n5", "clusnode join n1"))
        self.addCleanup(self.on, "n5", "clusnode leave")
        soon(lambda: self.on("n5", "cat /var/lib/clusapi/addresses.json", None).count("10.33.44.") == 3)
        self.machines("kill", "n3")
        for machine in ("n1", "n2"):
            self.harm(machine, "cut")
        self.machines("start", "n3")
        self.await_nodes("n5", n1="Up", n2="Up", n3="Up")
        soon(lambda: "3 of 3" in self.on("n5", "clusctl --cluster C1 quorum show", None))
        self.mend()


class Clocks(PartialFaults):
    def test_a_slow_owner_ends_before_fast_others_take_over(self):
        for machine in self.NODES:
            self.machines("kill", machine)
            self.slew(machine, SLOW if machine == "n3" else FAST)
            self.machines("start", machine)
            self.await_rest()
        for hold_ms in (2_500, 20_000):
            self.hold_for(hold_ms)
            for frozen in (False, True):
                self.serve_on("n3")
                time.sleep(3)  # until the runner has renewed with this timeout
                if frozen:
                    self.harm("n3", "STOP", "shift")
                else:
                    self.harm("n3", "split")
                    self.machines("cut", "n3", "eth1")
                self.client.await_owner(lambda owner: owner != "n3")
                self.mend()
                self.await_rest()
                self.expect_one_owner()


main()
