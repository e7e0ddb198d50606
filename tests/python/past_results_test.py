"""What has happened stays as it happened, whatever is set later, and the history names its true cause."""
import ctypes
import time
import unittest

from clusapi import HCHANGE, NOTIFY_FILTER_AND_TYPE, constants, errors
from rules_lab import Lab

ROLE = "role create Web --service W3SVC", "group online Web N1"
MACHINE = "resource create VM --group G --type 'Virtual Machine' --placeholders", "resource set VM RestartAction=0"
SAVED, OFF = 32769, 3


class Past(unittest.TestCase):
    def begin(self, *commands, **options):
        self.lab = Lab(**options)
        self.addCleanup(self.lab.close)
        self.lab.run(*commands)

    def drain_n1(self, flags):
        node = self.lab.api.OpenClusterNode(self.lab.handle, "N1")
        self.addCleanup(self.lab.api.CloseClusterNode, node)
        self.lab.api.PauseClusterNodeEx(node, True, flags, None)
        return node

    def value(self, kind, name, key, *options):
        return self.lab.json(kind, "get", name, *options)[key]

    def owner(self, group):
        return self.lab.json("group", "show", group)["owner"]

    def test_a_lock_stays_the_cause_of_a_failed_drain(self):
        self.begin(*ROLE, "group set Web LockedFromMoving=1")
        self.drain_n1(constants.CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR)
        self.lab.run("group set Web LockedFromMoving=0")
        self.assertEqual(errors.ERROR_CLUSTER_RESOURCE_LOCKED_STATUS, self.value("node", "N1", "DrainErrorCode"))
        self.assertIn("stays on N1, because it is locked", self.lab.ctl("role", "history", "Web"))

    def test_a_resume_by_policy_moves_no_locked_group(self):
        for locked, owner in (0, "N1"), (1, "N2"):
            self.begin(*ROLE, "group owners Web --set N1,N2",
                       f"group set Web AutoFailbackType=1 LockedFromMoving={locked}")
            self.lab.api.ResumeClusterNodeEx(self.drain_n1(0), constants.FailbackGroupsPerPolicy, 0)
            self.assertEqual(owner, self.owner("Web"))
            self.doCleanups()

    def test_the_resume_of_another_node_leaves_the_failback_of_a_locked_group(self):
        self.begin(*ROLE, "group owners Web --set N1,N2", "group set Web AutoFailbackType=1 LockedFromMoving=1",
                   "node down N1", "node pause N3")
        node = self.lab.api.OpenClusterNode(self.lab.handle, "N3")
        self.addCleanup(self.lab.api.CloseClusterNode, node)
        self.lab.api.ResumeClusterNodeEx(node, constants.FailbackGroupsPerPolicy, 0)
        self.lab.run("group set Web LockedFromMoving=0", "node up N1")
        self.assertEqual("N1", self.owner("Web"))

    def test_the_history_has_no_restart_that_a_pause_has_prevented(self):
        self.begin(*ROLE, "resource owners 'Web Service' --set N1", "node pause N1", "resource fail 'Web Service'")
        self.assertEqual("Offline", self.lab.state("resource", "Web Service"))
        self.assertNotIn("is restarted", self.lab.ctl("role", "history", "Web"))

    def test_a_virtual_machine_stays_as_it_was_stopped(self):
        self.begin(*MACHINE, "fault add --resource VM --at start --times 1")
        self.lab.code("group online G")
        self.lab.run("group offline G")
        self.assertEqual(OFF, self.value("resource", "VM", "VmState", "--private"))
        for action, state in (1, SAVED), (2, OFF):
            self.lab.run(f"resource set VM --private OfflineAction={action}", "group online G", "group offline G",
                         f"resource set VM --private OfflineAction={3 - action}")
            self.assertEqual(state, self.value("resource", "VM", "VmState", "--private"))

    def test_a_shorter_isolation_period_fails_the_virtual_machine_over(self):
        self.begin(*MACHINE, "cluster set ResiliencyDefaultPeriod=3600", "group online G N2", "node down N2")
        self.assertEqual("N2", self.owner("G"))
        self.lab.run("cluster set ResiliencyDefaultPeriod=0")
        self.assertNotEqual("N2", self.owner("G"))

    def test_a_failed_creation_keeps_the_conditions_of_a_fault(self):
        self.begin(nodes=[], name="C1")
        self.lab.run("--cluster C1 fault add --function MoveClusterGroup --object Web --error ERROR_INVALID_STATE",
                     "--cluster C1 fault add --call create --phase CreateGroups --times 1")
        self.assertNotEqual(0, self.lab.code("cluster create C1 --node N1,N2,N3"))
        self.assertIn('"Web"', self.lab.ctl("--cluster", "C1", "fault", "list"))

    def test_the_history_has_what_became_due_while_no_program_ran(self):
        for read, expected in ((lambda: "failed while" in self.lab.ctl("group", "history", "Web"), True),
                               (lambda: self.lab.request("fault check"), [])):
            self.begin(*ROLE, "wait settled", "resource set 'Web Service' LooksAlivePollInterval=500",
                       "fault add --resource 'Web Service' --at health --times 1", instant=False)
            time.sleep(1)
            self.assertEqual(expected, read())
            self.doCleanups()

    def test_a_port_reports_the_end_of_an_isolation_that_changes_nothing_else(self):
        self.begin(*MACHINE, "cluster set ResiliencyDefaultPeriod=3600", "group online G N2", "node down N2",
                   "group move G N1")
        api, status = self.lab.api, lambda: self.value("node", "N2", "StatusInformation")
        wanted = NOTIFY_FILTER_AND_TYPE(constants.CLUSTER_OBJECT_TYPE_NODE,
                                        constants.CLUSTER_CHANGE_NODE_COMMON_PROPERTY_V2)
        port = api.CreateClusterNotifyPortV2(HCHANGE(-1), self.lab.handle, ctypes.byref(wanted), 1, 1)
        self.addCleanup(api.CloseClusterNotifyPort, port)
        self.assertEqual(constants.NodeStatusIsolated, status())
        self.lab.request("clock advance", {"ms": 3_601_000})
        self.assertEqual(0, status())
        buffer, size = ctypes.create_string_buffer(1000), ctypes.c_uint32(1000)
        self.assertEqual(0, api.GetClusterNotifyV2(port, None, None, buffer, ctypes.byref(size), *[None] * 8, 0))
        self.assertIn("StatusInformation".encode("utf-16-le"), buffer.raw)


if __name__ == "__main__":
    unittest.main()
