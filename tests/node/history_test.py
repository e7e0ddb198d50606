"""The checker of history.py finds what it is to find."""
import unittest

from history import CREATED, NOT_FOUND, OPENED, violations
from machines import UNAVAILABLE, Call


def create(number, begin, end, status=0, cause=""):
    return Call("create", "k", status, number, begin, end, cause)


def delete(status, begin, end):
    return Call("delete", "k", status, 0, begin, end, "")


class Histories(unittest.TestCase):
    def test_are_judged(self):
        in_doubt = create(0, 1, 2, UNAVAILABLE, "may have been made")
        for name, is_right, calls in (
                ("one after the other", True, [create(CREATED, 1, 2), delete(0, 3, 4), delete(NOT_FOUND, 5, 6)]),
                ("the later one comes first", True, [create(OPENED, 1, 4), create(CREATED, 2, 3)]),
                ("a change in doubt comes late", True, [in_doubt, delete(NOT_FOUND, 3, 4), delete(0, 5, 6)]),
                ("a change in doubt comes twice", False, [in_doubt, delete(0, 3, 4), delete(0, 5, 6)]),
                ("a refused change comes", False, [create(0, 1, 2, UNAVAILABLE), delete(0, 3, 4)]),
                ("two create the same key", False, [create(CREATED, 1, 4), create(CREATED, 2, 3)]),
                ("a change meets itself", False, [create(OPENED, 1, 2)]),
                ("an error comes from an old copy", False, [create(CREATED, 1, 2), delete(NOT_FOUND, 3, 4)]),
                ("an error that no registry has", False, [create(0, 1, 2, 170)])):
            with self.subTest(name):
                self.assertEqual(not violations(calls), is_right)


unittest.main()
