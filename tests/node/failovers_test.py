"""The judge of failovers finds what it is there for. In these histories each revision is a second."""
import unittest

from failovers import DOWN, UP, Failovers

ALIVE, NODE, GROUP = "site/alive/N1", "c/x/run/node/1", "c/x/run/group/g"
BEGIN = [(1, {ALIVE: {"Boot": "a"}}), (2, {NODE: {"State": UP}, GROUP: {"Owner": 1}})]
LOSS = [(10, {GROUP: {"Owner": 1, "Lost": 1}, NODE: {"State": DOWN}}), (11, {GROUP: {"Owner": 2}})]


def judge(*changes):
    return Failovers(BEGIN + list(changes), lambda revision: (revision, revision))


class Judge(unittest.TestCase):
    def test_accepts_a_loss_after_three_seconds_and_a_reboot(self):
        for cause in ((7, {ALIVE: None}), (9, {ALIVE: {"Boot": "b"}})):
            found = judge(cause, *LOSS)
            self.assertEqual((found.violations, found.moved), ([], 1))

    def test_counts_from_the_last_absence(self):
        found = judge((3, {ALIVE: None}), (4, {ALIVE: {"Boot": "a"}}), (8, {ALIVE: None}), *LOSS)
        self.assertEqual(found.violations, ["10: n1 is down after 2.00 s"])

    def test_refuses_what_happens_to_a_live_node(self):
        self.assertEqual(judge(*LOSS).violations, ["10: n1 is down although it is alive"])
        self.assertEqual(judge(LOSS[1]).violations, ["11: a group leaves n1, which is up"])

    def test_refuses_a_node_that_rises_by_itself(self):
        found = judge((3, {ALIVE: None}), *LOSS, (12, {NODE: {"State": UP}}))
        self.assertEqual(found.violations, ["12: n1 is up without its alive key"])


unittest.main()
