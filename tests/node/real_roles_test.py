"""A role that `clusctl role create` has made, on two of three nodes, while its service breaks and is repaired.

CLUS_SITE_SECONDS says how long the random faults last (60), and CLUS_SITE_SEED what is drawn.
"""
import contextlib
import datetime
import json
import os
import random
import re
import shlex
import time

from client import NO_MOVE_S
from machines import RUNS, SEED, main, soon
from real_cluster import SECOND_ADDRESS, RealCluster
from web import CURL

OWNERS = ("n1", "n2")
SECONDS = int(os.environ.get("CLUS_SITE_SECONDS", 60))


class Roles(RealCluster):
    PORT = ""

    def setUp(self):
        super().setUp()
        self.ctl(shlex.join(["role", "create", "Shop", "--ip", SECOND_ADDRESS, "--check", "http://localhost/",
                             "--application", "/etc/shop"]))
        self.groups.append("Shop")
        self.ctl("resource owners 'Shop Service' --set " + ",".join(OWNERS))
        for machine in OWNERS:
            self.repair(machine)
            self.await_copy(machine, "Shop Service")
            self.on(machine, "clusnode allow --role Shop --user root --ends-with-processes --yes")
        self.ctl("role online Shop n1 --wait")
        self.await_page("n1")

    def repair(self, machine):
        self.file(machine, "/var/www/html/index.html").write_text(machine)
        self.file(machine, "/etc/shop.conf").write_text("daemon off; events {} http { server { root /var/www/html; }}")
        self.file(machine, "/etc/shop").write_text("#!/bin/sh\nexec /usr/sbin/nginx -c /etc/shop.conf\n")
        self.file(machine, "/etc/shop").chmod(0o755)

    def spoil(self, machine):
        self.file(machine, "/etc/shop.conf").write_text("typo")
        self.signal(machine, self.running(machine, "nginx"), "KILL")

    def await_page(self, *machines):
        soon(lambda: self.on("n4", f"{CURL} --max-time 3 http://{SECOND_ADDRESS}", None) in machines)

    def is_round_trip(self, at):
        """Returns whether the logs show that the address left its machine just then, and came back from the other."""
        steps, offset = [], time.monotonic() - time.time()
        for machine in OWNERS:
            log = self.file(machine, "/var/log/clusapi-runner/runner.log").read_text()
            for when, verb in re.findall(r'(\S+ \S+) \S+ INFO Resource "[^"]*Address[^"]*" is (started|stopped)', log):
                steps.append((datetime.datetime.fromisoformat(when + "Z").timestamp() + offset, verb, machine))
        steps = [step for step in sorted(steps) if step[0] > at - NO_MOVE_S]
        trips = [f"stopped {a} started {b} stopped {b} started {a}" for a, b in (OWNERS, OWNERS[::-1])]
        return any(" ".join(f"{verb} {machine}" for _, verb, machine in steps[i:i + 4]) in trips
                   for i in range(len(steps) - 3) if steps[i + 2][0] < at)

    def expect_one_owner_of_role(self, client):
        """A role whose program is missing on the next node can be back sooner than the client thinks possible."""
        doubles = client.since(self.began).doubles
        self.assertEqual([each for each in doubles
                          if not (each[2].endswith("take turns") and all(map(self.is_round_trip, each[:2])))], [])

    def test_the_address_has_one_owner_while_moves_bounce_back_at_once(self):
        client = self.watch(SECOND_ADDRESS)
        self.file("n2", "/etc/shop").unlink()
        for _ in range(5 * RUNS):
            self.ctl("role move Shop n2 --wait", 1)
            self.await_page("n1")
        self.expect_one_owner_of_role(client)

    def test_returns_to_a_repaired_node_again_and_again(self):
        for broken, other in (OWNERS, OWNERS[::-1]) * 2:
            self.spoil(broken)
            self.await_page(other)
            self.repair(broken)

    def test_that_is_broken_everywhere_starts_where_it_is_repaired(self):
        self.spoil("n2")
        self.spoil("n1")
        self.await_finding("tries again shortly")
        self.repair("n2")
        self.await_page("n2")

    def test_leaves_a_node_where_its_check_fails(self):
        self.file("n1", "/var/www/html/index.html").unlink()
        self.await_page("n2")

    def test_a_move_that_bounces_back_fails_its_command(self):
        self.spoil("n2")
        self.assertIn("from n2 to n1", self.ctl("role move Shop n2 --wait", 1))
        self.await_page("n1")

    # ---- would a failover work? --------------------------------------------------------------------------------------

    def test_health_tells_when_no_failover_is_left(self):
        self.ctl("role set Shop FailoverThreshold=1")
        self.spoil("n1")
        self.await_finding("has no failover left")

    def test_health_knows_whether_each_standby_has_the_entry_and_the_program(self):
        self.await_finding("CLUSTER OK")
        self.ctl("resource owners 'Shop Service' --set n1,n2,n3")
        self.await_finding('Role "Shop" cannot fail over to n3', "clusnode allow 'Shop Service'")
        self.repair("n3")
        self.on("n3", "clusnode allow --role Shop --user root --ends-with-processes --yes")
        self.await_finding("CLUSTER OK")
        self.file("n2", "/etc/shop").unlink()
        self.file("n3", "/etc/shop").chmod(0o644)
        self.await_finding("cannot fail over to n2", "/etc/shop cannot be run")

    def test_health_notices_the_address_on_a_standby_and_on_a_stranger(self):
        for machine in ("n2", "n4"):
            self.on(machine, f"ip address add {SECOND_ADDRESS}/24 dev eth0")
            self.await_finding(f"Another host answers for {SECOND_ADDRESS}", "02:00:00:00:00:0" + machine[1])
            self.on(machine, f"ip address delete {SECOND_ADDRESS}/24 dev eth0")
            self.await_finding("CLUSTER OK")

    # ---- random faults: each lasts for its block ---------------------------------------------------------------------

    @contextlib.contextmanager
    def broken_service(self, machine):
        self.spoil(machine)
        yield
        self.repair(machine)

    @contextlib.contextmanager
    def failing_check(self, machine):
        self.file(machine, "/var/www/html/index.html").unlink()
        yield
        self.repair(machine)

    @contextlib.contextmanager
    def power_failure(self, machine):
        self.harm(machine, "kill")
        yield
        self.mend()

    @contextlib.contextmanager
    def slow_machine(self, machine):
        with self.slow_link(machine, 0.4):
            time.sleep(12)
            yield

    @contextlib.contextmanager
    def unprepared_standby(self, owner):
        """The owner breaks, too, and only the standby is repaired."""
        standby = self.beside(owner)
        self.file(standby, "/etc/shop").unlink()
        self.await_finding("cannot fail over to " + standby)
        with self.broken_service(owner):
            time.sleep(self.draw.uniform(0, 20))
            self.repair(standby)
            yield

    def test_survives_each_random_fault_that_follows_an_ok(self):
        print(f"\nseed {SEED}")
        self.draw, last = random.Random(SEED), time.monotonic() + SECONDS
        client = self.watch(SECOND_ADDRESS)
        faults = [self.broken_service, self.failing_check, self.power_failure, self.slow_machine,
                  self.unprepared_standby]
        while time.monotonic() < last:
            for fault in self.draw.sample(faults, len(faults)):
                self.await_finding("CLUSTER OK")
                owner = self.shown("group", "Shop")["owner"]
                spares_owner = fault in (self.slow_machine, self.power_failure) and self.draw.random() < 0.5
                machine = self.draw.choice(sorted(set(self.NODES) - {owner})) if spares_owner else owner
                with fault(machine):
                    began = time.monotonic()
                    self.await_page(*([owner] if spares_owner else OWNERS))
                    waited = time.monotonic() - began
                print(f"{fault.__name__} on {machine}, owner {owner}: served after {waited:.1f} s", flush=True)
                self.assertLess(waited, 60)
                self.await_rest()
                self.on("n1", "clusnode clear-failures 'Shop Service'")
        self.expect_one_owner_of_role(client)

    # ---- why did it move? --------------------------------------------------------------------------------------------

    def counter(self, series):
        self.on("n3", "clusnode metrics --listen 127.0.0.1:9182")
        return int(re.search(re.escape(series) + r" (\d+)", self.on("n3", f"{CURL} http://127.0.0.1:9182/metrics"))[1])

    def test_history_has_the_failures_and_moves_of_all_machines_in_order(self):
        self.spoil("n1")
        self.await_page("n2")
        self.repair("n1")
        self.harm("n2", "kill")
        self.await_page("n1")
        self.assertRegex(self.on("n3", "clusctl role history shop"),
                         r"Z  .*failed while it was online on n1 .*SIGKILL.*\n.* from n1 to n2, because resource "
                         r'"Shop Service" failed.*\n.* from n2 to n1, because n2 was lost.\n$')
        kinds = [each["kind"] for each in json.loads(self.ctl("role history Shop --json"))]
        self.assertEqual(kinds[-3:], ["failure", "failover", "failover"])
        self.assertEqual(self.counter('clusapi_role_failovers_total{resource_group="Shop"}'), 2)
        self.assertIn("no group", self.ctl("role history Nothing", 1))

    def test_a_lapsed_address_is_logged_and_counted_with_the_late_renewal(self):
        self.ctl("cluster set SameSubnetDelay=1000 SameSubnetThreshold=40")
        self.addCleanup(self.hold_for, 5000)
        soon(lambda: re.search(r"valid_lft [23]\dsec", self.on("n1", "ip address")))
        time.sleep(1)
        late = self.counter('clusapi_late_renewals_total{node="n1"}')
        shift, = self.daemons("n1", "shift")
        hurry = "ip address replace 127.0.0.2/8 dev lo"  # at each change the kernel looks for expired addresses
        self.on("n1", f"sh -c 'kill -STOP {shift.id}; while ip address | grep -q {SECOND_ADDRESS}; "
                      f"do {hurry}; sleep 0.2; done; kill -CONT {shift.id}'")
        soon(lambda: self.counter('clusapi_lapsed_addresses_total{node="n1"}') > 0)
        self.assertGreater(self.counter('clusapi_late_renewals_total{node="n1"}'), late)
        self.assertIn(f"{SECOND_ADDRESS} lapsed", self.file("n1", "/var/log/clusapi-runner/runner.log").read_text())


main()
