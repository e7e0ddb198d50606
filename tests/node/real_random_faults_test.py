"""Machines fail and commands come at random, also several at a time, while clients watch two addresses.

CLUS_SITE_SECONDS says for how long (60), and CLUS_SITE_SEED what is drawn.
"""
import os
import random
import time

from machines import SEED, main, soon
from real_cluster import CORE, DAEMONS, SECOND_ADDRESS, RealCluster

SECONDS = int(os.environ.get("CLUS_SITE_SECONDS", 60))

FAULTS = [("kill",), ("cut",), ("split",), ("split",), ("KILL", "shift")]
FAULTS += [(signal, *kinds) for signal in ("KILL", "STOP") for kinds in (DAEMONS, *zip(DAEMONS))]

# Arguments of clusctl, and what undoes them. Any of them may be refused.
COMMANDS = [("group move {group} {node}", ""), ("group move {group}", ""), ("resource fail {resource}", ""),
            ("resource restart {resource}", ""), ("group offline {group}", "group online {group}"),
            ("node down {node}", "quorum restore"), ("node pause {node} --drain", "node resume {node}"),
            ("cluster set SameSubnetDelay=500 SameSubnetThreshold={threshold}", "")]
GROUPS = (f"'{CORE}'", "Other")
RESOURCES = ("Web", "'Cluster IP Address'", "Other")


class RandomFaults(RealCluster):
    undoings = ()

    def setUp(self):
        super().setUp()
        self.add_group("Other", "n2")
        self.add_address("Other", "Other", SECOND_ADDRESS)
        self.ctl("group online Other --wait")
        for resource in (*RESOURCES, "'Cluster Name'"):  # so that no policy gives up
            self.ctl(f"resource set {resource} RestartPeriod=2000 RetryPeriodOnFailure=3000")
        self.other = self.watch(SECOND_ADDRESS)
        self.draw, self.undoings, self.steps = random.Random(SEED), [], 0

    def tell(self, *words):
        self.steps += 1
        print(f"{time.monotonic() - self.began:7.2f}", *words, flush=True)

    def fail_a_machine(self, machine):
        fault = self.draw.choice(FAULTS)
        self.tell(machine, *fault)
        self.harm(machine, *fault)

    def command(self):
        choice = self.draw.choice
        words = {"group": choice(GROUPS), "node": choice(self.NODES), "resource": choice(RESOURCES),
                 "threshold": choice((5, 10))}
        command, undoing = (text.format(**words) for text in choice(COMMANDS))
        self.tell("clusctl", command)
        self.ctl(command, None)
        self.undoings += [undoing] if undoing else []

    def is_at_rest(self):
        for undoing in self.undoings:
            self.ctl(undoing, None)
        return super().is_at_rest() and self.states("group").get("Other", "Online") == "Online"

    def play_a_round(self, owner):
        draw = self.draw
        victims = draw.sample(self.NODES, draw.choice((0, 1, 1, 1, 2)))
        if draw.random() < 0.5 and len(victims) == 1:
            victims = [owner]
        steps = victims + [None] * draw.randint(1, 4)
        for victim in draw.sample(steps, len(steps)):
            if victim:
                self.fail_a_machine(victim)
            else:
                self.command()
            time.sleep(draw.choice((0, 0.05, draw.uniform(0, 2))))
        time.sleep(draw.uniform(0, 7) if victims else 0)  # a fault may end just as its shift runs out
        self.tell("all faults end")
        self.mend()

    def test_no_address_has_two_owners_and_the_service_comes_back(self):
        print(f"\nseed {SEED}")
        first, owner = time.monotonic(), self.await_rest()
        while time.monotonic() < first + SECONDS:
            type(self).began = time.monotonic()
            self.play_a_round(owner)
            owner = self.await_rest()
            self.undoings.clear()
            self.other.await_owner()
            self.expect_one_owner()
            seen = self.other.since(self.began)
            self.assertEqual(seen.doubles, [], seen)
        type(self).began = first
        changes = [len(client.since(first).owners()) - 1 for client in (self.client, self.other)]
        print(f"seed {SEED}: {self.steps} steps; the addresses changed their owners {changes[0]} and {changes[1]}",
              f"times; nginx started {len(self.web.starts())} times", flush=True)
        self.serve_on(self.beside(owner))
        soon(self.is_at_rest)


main()
