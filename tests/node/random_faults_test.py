"""Four machines fail at random, also two at a time. Then etcd's history has to justify every failover.
CLUS_SITE_SECONDS says for how long (30), and CLUS_SITE_SEED what is drawn."""
import os
import random
import time

from machines import SEED, main
from observed_cluster import ObservedCluster

SECONDS = int(os.environ.get("CLUS_SITE_SECONDS", 30))

# Arguments of scripts/machines that begin and end a fault.
FAULTS = [("kill {}", "start {}"), ("cut {}", "heal {}"),
          ("run {} pkill -KILL -x clusnode", "run {} clusnode start"), ("run {} clusnode stop", "run {} clusnode start"),
          ("run {} pkill -KILL -x etcd", "run {} true")]
FAULTS += [("run {} pkill -STOP -x " + name, "run {} pkill -CONT -x " + name) for name in ("clusnode", "etcd", "clusnode|etcd")]


class RandomFaults(ObservedCluster):
    MACHINES = ("n1", "n2", "n3", "n4")

    def test_no_group_leaves_a_node_before_it_is_lost(self):
        draw, faults, end = random.Random(SEED), 0, time.monotonic() + SECONDS
        self.time_a_kill(leads=False, keeps=False)  # so that there is something to judge
        while time.monotonic() < end:
            chosen = [(machine, draw.choice(FAULTS)) for machine in draw.sample(self.MACHINES, draw.choice((1, 1, 2)))]
            for side, longest_s in ((0, 10 / len(chosen)), (1, 2)):
                for machine, fault in draw.sample(chosen, len(chosen)):
                    self.finish(self.spawn(*fault[side].format(machine).split()), None)
                    time.sleep(draw.uniform(0.2, longest_s))
            faults += len(chosen)
            if draw.random() < 0.5:
                self.mend()
        self.mend()
        found = self.failovers()
        self.assertGreater(found.moved, 0)
        gone = sorted(loss.gone_s for loss in found.losses if loss.gone_s)
        print(f"seed {SEED}: {faults} faults, {len(gone)} losses, {len(found.losses) - len(gone)} reboots, {found.moved} groups failed over;",
              "the shortest absences:", *("%.2f to %.2f s" % each for each in gone[:3]), flush=True)

    def mend(self):
        for machine in self.MACHINES:  # a daemon that was still dying has counted as running
            self.on(machine, "clusnode start")
        self.await_rest()


main()
