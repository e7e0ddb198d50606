"""Machines with systemd have one fault after the other, and nobody gives a command.

CLUS_SITE_SECONDS says for how long (90), and CLUS_SITE_SEED what is drawn.
"""
import collections
import os
import random
import time

from machines import SEED, SystemdTest, main, soon
from partial_faults import FAST, SLOW, TRUE, PartialFaults
from real_cluster import CORE, CORE_ADDRESS, SERVICE
from web import SERVE

SECONDS = int(os.environ.get("CLUS_SITE_SECONDS", 90))
OK, CRITICAL = 0, 2  # of `clusctl health`
# So long the cluster may take to notice either. The slowest is a deaf network that etcd has to leave first.
SERVED_FOR_S, SILENT_FOR_S = 3, 14


class RandomPartialFaults(PartialFaults, SystemdTest):
    @classmethod
    def add_web(cls):
        cls.add_unit("web", "ExecStart=" + SERVE, "Restart=always", "[Install]", "WantedBy=multi-user.target")
        cls.add("Web", SERVICE, CORE, CORE_ADDRESS, ServiceName="web")
        cls.allow("Web", "--ends-with-processes")
        for machine in cls.NODES:
            cls.on(machine, "systemctl enable web")

    @classmethod
    def mend(cls):
        for machine in sorted(cls.hurt):
            cls.machines("start", machine)
            cls.machines("heal", machine)
        cls.hurt.clear()

    # ---- The faults. Each returns whether it spares the owner and its clients, if it hits another machine. ----

    def stalled_disk(self, machine):
        self.harm(machine, "stall")
        return True

    def lose_links(self, machines, *adapters):
        how = self.draw.choice(("cut", "unlink"))
        for machine in machines:
            self.hurt.add(machine)
            for adapter in adapters:
                self.machines(how, machine, adapter)

    def lost_link(self, machine):
        self.lose_links([machine], *self.draw.choice((["eth0"], ["eth1"], ["eth0", "eth1"])))
        return True

    def lost_network_of_clients(self, _):
        self.lose_links(self.NODES, "eth0")
        return False

    def power_failure(self, machine):
        self.harm(machine, "kill")
        return True

    def shutdown(self, machine):
        self.on(machine, "systemctl start --job-mode=replace-irreversibly shutdown.target", None)
        soon(lambda: not self.daemons(machine, "runner", "daemon", "etcd"))
        return self.power_failure(machine)

    def boot_with_slewed_clock(self, machine):
        self.power_failure(machine)
        self.slew(machine, self.draw.choice((SLOW, SLOW, FAST, FAST, TRUE)))
        return True

    def unit_started_by_hand(self, machine):
        self.on(machine, "systemctl start web")
        return True

    FAULTS = (stalled_disk, lost_link, lost_link, lost_network_of_clients, power_failure, shutdown,
              boot_with_slewed_clock, unit_started_by_hand)

    # ---- a round -----------------------------------------------------------------------------------------------------

    def health(self):
        process = self.begin(min(set(self.NODES) - self.hurt, default="n1"), "clusctl health")
        printed = self.finish(process, None)
        return process.returncode, printed

    def compare_health_with_client(self):
        asked = time.monotonic()
        code, printed = self.health()
        time.sleep(1)  # an outage may just have begun, or be about to end
        if self.client.since(asked - SERVED_FOR_S).gap("page") < 0.5:
            self.assertLess(code, CRITICAL, printed)
            self.counts["health while served"] += 1
        elif not self.client.since(asked - SILENT_FOR_S).spans["page"]:
            self.assertEqual(code, CRITICAL, printed)
            self.counts["health in an outage"] += 1

    def play_a_round(self, owner):
        fault, machine = self.draw.choice(self.FAULTS), self.draw.choice(self.NODES)
        seconds = self.draw.uniform(1, 20)
        print(f"{fault.__name__} on {machine} for {seconds:.1f} s; the owner is {owner}", flush=True)
        self.counts[fault.__name__] += 1
        mark = self.mark(owner)
        is_spared = fault(self, machine) and machine != owner
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self.compare_health_with_client()
        self.mend()
        self.await_rest()
        soon(lambda: self.health()[0] == OK)
        self.expect_one_owner()
        if is_spared:
            self.expect_no_outage(*mark)
            self.counts["rounds without an outage"] += 1
        return self.client.await_owner()

    def test_there_is_one_owner_and_no_needless_outage_and_health_agrees(self):
        print(f"\nseed {SEED}")
        self.draw, self.counts = random.Random(SEED), collections.Counter()
        last, owner = time.monotonic() + SECONDS, self.await_rest()
        while time.monotonic() < last:
            type(self).began = time.monotonic()
            owner = self.play_a_round(owner)
        print(f"seed {SEED}:", dict(self.counts), flush=True)


main()
