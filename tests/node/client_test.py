"""The judges of the tests of real clusters find what they are there for. Addresses and nginx are handled by hand."""
import time
import unittest

from client import Notes
from machines import MachinesTest, main, soon
from timeline import Client
from web import CURL, SERVE, Web

ADDRESS = "10.33.43.200"


class Turns(unittest.TestCase):
    def doubles(self, *claims):
        notes = Notes()
        for machine, at in claims:
            notes.claim(machine, at)
        return [how for _, _, how in notes.doubles]

    def test_an_owner_that_speaks_again_after_the_next_one_is_a_second_owner(self):
        self.assertEqual(self.doubles(("n1", 9.0), ("n2", 9.005), ("n1", 9.01)), ["n1 and n2 take turns"])

    def test_a_move_there_and_back_is_none(self):
        self.assertEqual(self.doubles(("n1", 9.0), ("n2", 9.005), ("n2", 9.015), ("n1", 9.2), ("n1", 9.21)), [])


@unittest.skipUnless(Web.is_installed(), "it takes nginx")
class Judges(MachinesTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("start", "n1", "n2", "n4")
        cls.web = Web(cls, ("n1", "n2"))
        for machine in ("n1", "n2"):
            cls.on(machine, f"setsid --fork sh -c 'exec {SERVE} >/dev/null 2>&1'")
            soon(lambda: cls.file(machine, "/etc/web/starts").read_text().count(machine))
        cls.client = Client(cls, "n4", ADDRESS, 80)
        cls.addClassCleanup(cls.client.close)

    def setUp(self):
        for machine in ("n1", "n2"):
            self.on(machine, f"ip address flush to {ADDRESS}")
        self.client.await_silence()
        self.give("n1")
        self.client.await_owner()
        self.began = time.monotonic()

    def give(self, machine):
        self.on(machine, f"ip address add {ADDRESS}/24 dev eth0")
        self.on("n4", "ip neighbour flush all")

    def test_find_an_address_on_two_machines(self):
        self.on("n2", f"ip address add {ADDRESS}/24 dev eth0")
        soon(lambda: "n1 and n2 answer one question" in str(self.client.since(self.began)))

    def test_find_nginx_on_two_machines(self):
        self.assertEqual([line.split()[1:] for line in self.web.starts()], [["n1", "alone"], ["n2", "BESIDE"]])
        self.assertEqual(len(self.web.doubles()), 1)

    def test_take_a_change_of_owners_for_a_gap_with_lost_requests(self):
        self.client.await_owner()
        self.on("n1", f"ip address flush to {ADDRESS}")
        time.sleep(1)
        self.give("n2")
        self.client.await_owner(lambda machine: machine == "n2")
        seen = self.client.settled_since(self.began)
        self.assertEqual(seen.doubles, [], seen)
        for kind in self.client.kinds:
            self.assertEqual(seen.owners(kind), ["n1", "n2"], seen)
            self.assertGreater(seen.gap(kind), 0.9, seen)
        self.assertIn("ping", [kind for kind, _, _ in seen.lost], seen)

    def test_lose_nothing_with_one_owner(self):
        time.sleep(1)
        seen = self.client.settled_since(self.began)
        self.assertEqual((seen.owners("page"), seen.lost, seen.doubles), (["n1"], [], []), seen)

    def test_still_reach_a_machine_that_is_split_from_its_site(self):
        for machine in ("n1", "n2"):
            self.file(machine, "/var/lib/clusapi").mkdir()
            self.file(machine, "/var/lib/clusapi/machine.json").touch()
        self.machines("split", "n1")
        self.on("n2", CURL + " --max-time 1 http://n1", 28)
        self.assertEqual(self.client.await_owner(), "n1")
        self.machines("heal", "n1")
        soon(lambda: self.on("n2", CURL + " http://n1", None) == "n1\n")


main()
