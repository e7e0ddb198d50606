"""The owner of the address and of nginx fails while a client watches. Each run prints the client's gaps.

CLUS_SITE_RUNS     how often each fault meets an owner of each role (1)
CLUS_SITE_ROLES    what else the owner is: some of none, leader and keeper, with commas (all three)
CLUS_SITE_HOLD_MS  the hold time
Each process has a site of its own, so single faults can run side by side: real_failover_test.py -k split
"""
import os
import random
import statistics
import time

from machines import RUNS, SEED, main, soon
from real_cluster import ADDRESS, CORE, DAEMONS, SECOND_ADDRESS, RealCluster

ROLES = os.environ.get("CLUS_SITE_ROLES", "none,leader,keeper").split(",")


class Failover(RealCluster):
    draw = random.Random(SEED)

    @classmethod
    def prepare(cls):
        super().prepare()
        cls.add_address("Second", CORE, SECOND_ADDRESS)
        cls.ctl("resource online Second --wait")

    def arrange(self, role):
        """Moves the group to a machine of that role. Returns the machine, and all roles that it has."""
        self.await_rest()
        site = soon(lambda: (site := self.site())["leader"] and site["keeper"] and site)
        roles = {"leader": site["leader"], "keeper": site["keeper"]}
        owner = self.beside(*roles.values()) if role == "none" else roles[role]
        self.serve_on(owner)
        # The kernel has one timer for all lifetimes, so another one can make it late.
        seconds = self.draw.randint(2, 6)
        self.on(owner, f"ip address replace 127.0.0.2/32 dev lo valid_lft {seconds} preferred_lft {seconds}")
        time.sleep(self.draw.uniform(0, 0.5))  # to any moment between two renewals
        return owner, " and ".join(name for name, machine in roles.items() if machine == owner) or "no role"

    def play_once(self, role, fault, may_stay):
        old, roles = self.arrange(role)
        self.expect_one_owner()
        began = type(self).began = time.monotonic()
        self.client.await_owner(lambda owner: owner == old)
        starts = len(self.web.starts())
        self.harm(old, *fault)
        soon(lambda: len(self.web.starts()) > starts)
        new = self.client.await_owner(lambda owner: may_stay or owner != old)
        gaps = [self.client.since(began).gap(kind) for kind in ("ping", "page")]
        print(f"{' '.join(fault)} on {old} ({roles}), then {new}: no ping for {gaps[0]:.2f} s,",
              f"no page for {gaps[1]:.2f} s", flush=True)
        if new != old and fault != ("kill",):
            self.assertNotIn(ADDRESS, self.addresses_of(old))
            soon(lambda: SECOND_ADDRESS in self.addresses_of(new))
            self.assertNotIn(SECOND_ADDRESS, self.addresses_of(old))

        self.mend()  # the old owner must not go on where it was
        self.assertEqual(self.await_rest(), new)
        self.expect_one_owner()
        seen = self.client.since(began)
        for kind in self.client.kinds:
            self.assertEqual(seen.owners(kind), [old] if new == old else [old, new], kind)
        return gaps[0]

    def play(self, *fault, roles=ROLES, may_stay=False):
        print()
        gaps = [self.play_once(role, fault, may_stay) for _ in range(RUNS) for role in roles]
        print(f"{' '.join(fault)}: one owner in {len(gaps)} runs; no ping for {statistics.median(gaps):.2f} s",
              f"({min(gaps):.2f} to {max(gaps):.2f})", flush=True)

    def test_an_owner_that_dies_is_replaced(self):
        self.play("kill")

    def test_an_owner_that_is_split_from_the_others_falls_silent_first(self):
        self.play("split")

    def test_an_owner_whose_daemons_are_killed_falls_silent_first(self):
        self.play("KILL", *DAEMONS)

    def test_an_owner_whose_daemons_are_frozen_falls_silent_first(self):
        self.play("STOP", *DAEMONS)

    def test_a_runner_that_is_killed_alone_takes_all_with_it(self):
        self.play("KILL", "runner", roles=ROLES[-1:])

    def test_a_runner_that_is_frozen_alone_takes_all_with_it(self):
        self.play("STOP", "runner", roles=ROLES[-1:])

    def test_a_runner_that_crashes_begins_a_new_shift(self):
        self.play("KILL", "shift", roles=ROLES[-1:], may_stay=True)

    def test_a_runner_whose_daemon_stays_dead_gives_up(self):
        self.play("KILL", "daemon", roles=ROLES[-1:])


main()
