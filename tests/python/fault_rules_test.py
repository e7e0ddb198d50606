"""Which injected faults are accepted, how they are described, and why the others are refused."""
import sys
import unittest
from pathlib import Path

from clusapi import ClusterError, constants, errors
from roles_lab import HOUR, NETWORK, RolesLab

A, LINK = {"resource": "A"}, {"interface": "N3 - Ethernet"}
MOVE, CONTROL = {"function": "MoveClusterGroup"}, {"function": "ClusterGroupControl"}
LATE = {"call": "create", "phase": 302, "at": "return"}
EFFECTS = ({"error": 5}, {"hang": True}, {"delay": 5}, {"times": 1})

REFUSED = [
    ({**A, "at": "create"}, "step create is only for"),
    ({"call": "create", "phase": 200, "at": "create"}, "step create is only for"),
    ({"call": "add", "phase": 204, "at": "create"}, "step create is only for"),
    ({**LATE, "phase": 200, "delay": 5, "node": "N3"}, "step return is only for"),
    ({**LATE, "call": "add", "delay": 5, "node": "N3"}, "step return is only for"),
    ({**LATE, "delay": 0, "node": "N3"}, "needs a delay"),
    ({**LATE, "delay": 5, "error": 5, "node": "N3"}, "no error code"),
    ({**LATE, "delay": 5}, "Name the nodes"),
    ({**MOVE, "at": "start"}, "a function has none"),
    ({**LINK, "at": "stop"}, "an interface has none"),
    ({**A, "phase": 200}, "phases; a resource has none"),
    ({"call": "add"}, "needs a phase"),
    ({"call": "grow", "phase": 200}, "not a setup call"),
    *(({**LINK, **each}, "An interface is down until") for each in EFFECTS),
    *(({"network": NETWORK, **each}, "A network is down until") for each in EFFECTS),
    ({**LINK, "node": "N3"}, "belongs to one node"),
    *(({**A, "at": "lock", **each}, "locked until") for each in (*EFFECTS, {"node": "N1"})),
    *(({"resource": "Disk", "at": "path", **each}, "lost until") for each in EFFECTS),
    ({**A, "at": "path"}, "Only a Physical Disk.*Generic Service"),
    ({"type": "IP Address", "at": "path"}, "Only a Physical Disk.*IP Address"),
    ({**A, "at": "migrate", "hang": True}, "can only fail"),
    ({**A, "at": "migrate", "delay": 5}, "can only fail"),
    ({**MOVE, "hang": True}, "Only resources can hang"),
    ({**A, "hang": True, "error": 5}, "no error code"),
    ({**A, "hang": True, "delay": 5}, "no delay"),
    ({**A, "delay": HOUR + 1}, "3600000"),
    ({**A, "error": errors.ERROR_IO_PENDING}, "not a failure"),
    ({**MOVE, "delay": 0}, "would do nothing"),
    ({**A, "at": "health", "delay": 0}, "would do nothing"),
    ({**A, "nodes": ["N1", "N2", "n1.example.test"]}, "named twice"),
    ({**MOVE, "object": "a\tb"}, "control characters"),
    ({**MOVE, "program": "a\tb"}, "control characters"),
    ({**MOVE, "program": "bin/app"}, "without a folder"),
    ({**MOVE, "program": "bin\\app"}, "without a folder"),
    ({**MOVE, "code": 5}, "MoveClusterGroup takes no control code"),
    ({**A, "lostReply": True}, "Only a function"),
    ({"function": "GetClusterNodeState", "lostReply": True}, "GetClusterNodeState changes nothing"),
]

ACCEPTED = [
    (A, 'resource "A" fails with', "(31) at its start"),
    ({"resource": "a", "at": "stop", "hang": True}, 'resource "A" hangs at its stop'),
    ({**A, "delay": 0}, "takes 0 ms at its start"),
    ({**A, "at": "stop", "delay": 0}, "takes 0 ms at its stop"),
    ({**A, "at": "terminate", "delay": HOUR}, "takes 3600000 ms when it is terminated"),
    ({**A, "at": "health", "error": 5, "delay": 7}, "(5) after 7 ms at its health check"),
    ({**A, "at": "migrate", "times": 1}, "live migration, 1 more time"),
    ({**A, "nodes": ["n1", "N2.example.test", "N3"], "times": 2}, "on N1, N2 and N3, 2 more times"),
    ({**A, "at": "lock"}, '"A" is locked'),
    ({"type": "physical disk", "at": "path", "node": "N2"}, 'type "Physical Disk" has no path, on N2'),
    (LINK, 'interface "N3 - Ethernet" is down'),
    ({"network": "Second", "node": "N3"}, 'network "Second" is down, on N3'),
    ({"call": "create", "phase": 204, "at": "create"}, "of create", "before its resource is created"),
    ({"call": "create", "phase": 205, "at": "create"}, "CreateNetworkName of create"),
    ({**LATE, "delay": 5, "node": "M1"}, "delayed by 5 ms after the call returns, on M1"),
    ({"call": "add", "phase": 302, "node": "M1"}, "of add", "on M1"),
    (MOVE, "MoveClusterGroup fails with", "(1722)"),
    ({**MOVE, "error": errors.ERROR_IO_PENDING}, "(997)"),
    ({**MOVE, "lostReply": True}, "takes effect but fails with RPC_S_CALL_FAILED"),
    ({**CONTROL, "lostReply": True, "code": 5}, "takes effect", "control code 5"),
    ({**MOVE, "object": "G", "program": "app", "nth": 2, "exact": True},
     'for "G", in program app, from call 2, 1 more time (exact name)'),
]


class Rules(RolesLab):
    def setUp(self):
        super().setUp()
        self.group("G", "A", online=False)
        self.resource("Disk", "G", "Physical Disk")

    def test_a_fault_that_makes_no_sense_is_refused_with_the_reason(self):
        for keys, reason in REFUSED:
            with self.subTest(keys), self.assertRaisesRegex(ValueError, reason):
                self.fault(**keys)
        self.assertEqual([], self.lab.faults())

    def test_a_fault_is_described_with_all_its_keys_and_logged(self):
        self.networks(Second=("10.0.1.0/24", "N1 N2 N3"))
        for keys, *phrases in ACCEPTED:
            with self.subTest(keys):
                number = self.fault(**keys)
                listed, = self.lab.faults()
                self.clear()
                self.says(listed["description"], *phrases)
                self.says(self.lab.log(), f"C1: Fault {number} is added: ", f"C1: Fault {number} is cleared.")

    def test_an_unknown_target_is_named(self):
        for keys, error in (({"resource": "X"}, 'RESOURCE_NOT_FOUND.*no resource "X"'),
                            ({"type": "X"}, 'TYPE_NOT_FOUND.*no resource type "X"'),
                            ({"interface": "X"}, 'NETINTERFACE_NOT_FOUND.*no interface "X"'),
                            ({"network": "X"}, 'NETWORK_NOT_FOUND.*no network "X"'),
                            ({**A, "nodes": ["N1", "X"]}, 'NODE_NOT_FOUND.*no node "X"'),
                            ({"call": "add", "phase": 302, "node": "a/b"}, 'INVALID_NAME.*"a/b"')):
            with self.subTest(keys), self.assertRaisesRegex(ClusterError, error):
                self.fault(**keys)

    def test_a_cleared_fault_returns_only_as_itself_and_in_its_place(self):
        first, second = self.fault(**A), self.fault(**MOVE)
        with self.assertRaisesRegex(ClusterError, f"no fault {second + 1}"):
            self.request("fault clear", {"numbers": [first, second + 1]})
        self.request("fault clear", {"numbers": [first]})
        for keys, number, reason in ((A, second + 1, "no fault has had"), (MOVE, second, "still stored"),
                                     (MOVE, first, "another fault"), ({**A, "at": "stop"}, first, "another fault")):
            with self.assertRaisesRegex(ValueError, reason):
                self.fault(**keys, number=number, restore=True)
        self.assertEqual(first, self.fault(**A, number=first, restore=True))
        self.do("SetClusterResourceName", "A", "Renamed")
        self.assertEqual([(first, "Renamed"), (second, "MoveClusterGroup")],
                         [(each["number"], each["name"]) for each in self.lab.faults()])
        self.assertIn(f"Fault {first} is restored", self.lab.log())

    def test_a_function_fault_needs_each_of_its_conditions_and_names_the_unmet_one(self):
        code, program = constants.CLUSCTL_GROUP_GET_NAME, Path(sys.executable).name
        for keys, miss in (({"object": "g"}, None), ({"object": "H"}, 'called with "G"'), ({"code": code}, None),
                           ({"code": code + 4}, f"with control code {code}"), ({"program": program + ".exe"}, None),
                           ({"program": "other"}, "called by"), ({"nth": 1}, None), ({"nth": 2}, "often enough"),
                           ({"exact": True}, None), ({"function": "ClusterGroupControlEx"}, "was called instead")):
            with self.subTest(keys):
                self.fault(**{**CONTROL, "error": 1450, **keys})
                result = self.call("ClusterGroupControl", "G", None, code, None, 0, None, 0, None)[0]
                unused = self.request("fault check")
                self.clear()
                self.assertEqual(miss is None, result == 1450)
                if miss:
                    self.says(" ".join(unused), miss)


if __name__ == "__main__":
    unittest.main()
