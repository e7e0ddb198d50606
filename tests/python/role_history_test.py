"""What a cluster remembers of its roles: history, log lines, last failures and moves, times and remaining attempts."""
import ctypes
import datetime
import struct
import unittest

import clusapi
from clusapi import ClusterError, constants, errors, properties
from roles_lab import HOUR, MINUTE, RolesLab, unix_ms

GROUP_GET_STATE_CHANGE_TIME, GROUP_CHECK_FOR_STABLE_ONLINE = 0x03002D5D, 0x0300228D


class History(RolesLab):
    has_delays = True

    def history(self, group="G"):
        return self.request("group history", {"group": group})

    def ends_with(self, kind, *phrases):
        """Checks the last entry of the history of G, and that the log has its text."""
        last = self.history()[-1]
        self.says(last["text"], *phrases)
        self.assertEqual((kind, 1), (last["kind"], last["count"]))
        self.assertIn("C1: " + last["text"], self.lab.log())
        return last["text"]

    def moved(self, kind, route, *reason):
        text = self.ends_with(kind, f'"G" moved from {route}, because', *reason)
        self.assertEqual([text, text], [self.explain(each, "LAST_MOVE") for each in ("G", "A")])

    def test_each_move_has_its_nodes_and_its_reason(self):
        self.group("G", "A", "B")
        self.group("Other", "O")
        self.do("MoveClusterGroup", "G", "N2")
        self.moved("move", "N1 to N2", "a program requested it")
        self.do("PauseClusterNodeEx", "N2", True, 0, "N3")
        self.moved("move", "N2 to N3", "N2 was drained")
        self.do("ResumeClusterNodeEx", "N2", constants.FailbackGroupsImmediately, 0)
        self.moved("move", "N3 to N2", "N2 was resumed")
        self.do("RemoveClusterResourceNode", "A", "N1")
        self.assertEqual(0, self.api.SetClusterGroupNodeList(self.at["G"], 1, self.at["N2"]))
        self.set("G", AutoFailbackType=1)
        self.lab.node_down("N2")
        self.moved("failover", "N2 to N3", "N2 was lost")
        self.lab.node_up("N2")
        self.advance(MINUTE)
        self.moved("move", "N3 to N2", "fails back")
        self.set("B", RestartAction=2, RestartThreshold=0)
        self.do("FailClusterResource", "B")
        self.moved("failover", "N2 to N3", '"B" failed with')
        self.fault(resource="B", error=1067, node="N2")
        self.do("MoveClusterGroupEx", "G", "N2", constants.CLUSAPI_GROUP_MOVE_RETURN_TO_SOURCE_NODE_ON_ERROR, None, 0)
        self.moved("failover", "N2 to N3", '"B" failed', "(1067)", "before a move was complete")
        self.answers(self.outcome("G", "MOVED"), errors.ERROR_RESOURCE_FAILED, "back on its previous node", '"B"')
        self.assertEqual(([], None), (self.history("Other"), self.explain("Other", "LAST_MOVE")))

    def test_each_failure_has_its_step_and_its_limit(self):
        self.group("G", "A", "B", on="N2", online=False)
        self.set("B", PendingTimeout=2 * MINUTE)
        self.lab.hold("B")
        self.do("OnlineClusterGroup", "G", None)
        self.advance(2 * MINUTE)
        self.ends_with("failure", '"B" failed to come online on N2', "(1460)", "PendingTimeout of 120000 ms")
        self.do("OnlineClusterResource", "B")
        self.fault(resource="B", at="health", error=1067, times=1)
        self.advance(2 * MINUTE)
        self.ends_with("failure", '"B" failed while it was online on N2', "(1067)")
        self.assertIsNone(self.explain("A", "LAST_FAILURE"))
        self.set("A", RestartAction=1, RestartDelay=MINUTE)
        self.do("FailClusterResource", "A")
        self.says(self.explain("A", "LAST_FAILURE"), '"A" failed on N2', without=["restarted"])
        self.advance(2 * MINUTE)
        self.ends_with("restart", '"A" is restarted on N2')
        self.assertEqual(MINUTE, self.history()[-1]["time"] - self.history()[-2]["time"])
        self.says(self.explain("G", "LAST_FAILURE"), '"A" failed on N2', "restarted 60000 ms later")
        self.says(self.explain("B", "LAST_FAILURE"), '"B" failed while')

    def test_a_group_that_cannot_leave_says_so(self):
        self.group("G", "A", "B", on="N2")
        self.fault(resource="B", at="terminate", times=1)
        self.fault(resource="B", at="stop", times=1)
        self.call("MoveClusterGroup", "G", "N3")
        self.ends_with("move", '"G" stays on N2', "could not be terminated")

    def test_a_group_that_returns_with_its_node_has_a_failure_if_it_ran(self):
        self.group("G", "A")
        self.group("Idle", "B", online=False)
        self.lab.cut_quorum()
        self.lab.restore_quorum()
        self.advance(MINUTE)
        self.assertEqual([], self.history("Idle"))
        entry, = self.history()
        self.assertEqual("failure", entry["kind"])
        self.says(entry["text"], '"G" stopped, because N1 was lost')

    def test_a_recurring_event_shares_an_entry_from_its_third_time_within_15_minutes(self):
        def counts_after(resource, minutes):
            self.advance(minutes * MINUTE)
            self.do("FailClusterResource", resource)
            self.do("OnlineClusterResource", resource)
            return [each["count"] for each in self.history() if f'"{resource}" failed' in each["text"]]
        self.group("G", "A", "B")
        self.assertEqual([[1], [1, 1], [1, 1, 1], [1, 1, 2], [1, 1, 3]], [counts_after("A", 14) for _ in range(5)])
        self.assertEqual([1], counts_after("B", 0))
        self.assertEqual([1, 1, 3, 1], counts_after("A", 16))

    def test_a_failure_recurs_only_with_its_resource_its_node_and_its_error(self):
        def fails(resource, error):
            self.fault(resource=resource, error=error, times=1)
            self.call("OnlineClusterResource", resource)
            self.do("OfflineClusterResource", resource)
            return self.history()[-1]["count"]
        self.group("G", "A", "B", online=False)
        self.assertEqual([1, 1, 1, 2], [fails("A", 5) for _ in range(4)])
        self.assertEqual([1, 1, 3], [fails("A", 1067), fails("B", 5), fails("A", 5)])
        self.do("MoveClusterGroup", "G", "N2")
        self.assertEqual(1, fails("A", 5))

    def test_an_explanation_has_the_time_of_its_event(self):
        def hours_ago(topic):
            time, text = ctypes.create_string_buffer(8), clusapi.TextBuffer(2000)
            self.assertEqual(0, self.api.ClusapiGetExplanation(self.at["G"], topic, time, text, clusapi.DWORD(2000)))
            ms = unix_ms(*struct.unpack("<Q", time))
            return round((self.request("clock show")["time"] - ms) / HOUR)
        self.group("G", "A", "B", "C")
        for call in ("MoveClusterGroup", "G", "N2"), ("FailClusterResource", "C"), ("FailClusterResource", "B"):
            self.do(*call)
            self.advance(HOUR)
        self.assertEqual([0, 1, 3], [hours_ago(getattr(constants, "CLUSAPI_EXPLAIN_" + topic))
                                     for topic in ("WAIT", "LAST_FAILURE", "LAST_MOVE")])

    def test_a_group_that_leaves_for_a_start_or_stays_in_a_drain_says_why(self):
        self.group("G", "A", on="N2", online=False)
        self.do("RemoveClusterResourceNode", "A", "N2")
        self.do("RemoveClusterResourceNode", "A", "N1")
        self.do("OnlineClusterResource", "A")
        self.moved("move", "N2 to N3", "could not start on N2")
        for is_locked, reason in (0, "no other node can host it"), (1, "it is locked"):
            self.set("G", LockedFromMoving=is_locked)
            self.do("PauseClusterNodeEx", "N3", True, constants.CLUSAPI_NODE_PAUSE_REMAIN_ON_PAUSED_NODE_ON_MOVE_ERROR,
                    None)
            self.ends_with("move", '"G" stays on N3', reason)

    def test_the_last_64_entries_are_kept_until_the_group_is_deleted(self):
        self.group("G")
        for number in range(65):
            self.advance(16 * MINUTE)
            self.do("MoveClusterGroup", "G", ("N2", "N3")[number % 2])
        self.assertEqual(64, len(self.history()))
        self.says(self.history()[0]["text"], "from N2 to N3")
        self.do("DeleteClusterGroup", "G")
        with self.assertRaisesRegex(ClusterError, 'ERROR_GROUP_NOT_FOUND.*no group "G"'):
            self.history()


class Counters(RolesLab):
    def read(self, name, code, layout):
        return struct.unpack_from(layout, properties.control(self.api, self.at[name], code))

    def test_each_resource_and_group_has_its_own_attempts_left(self):
        def left(name, code=constants.CLUSCTL_RESOURCE_GET_FAILURE_INFO):
            return self.read(name, code, "<4xII")
        self.group("G", "A", "B")
        self.group("H", "C")
        self.set("A", RestartAction=2, RestartThreshold=0)
        self.set("B", RestartAction=2, RestartThreshold=5, RestartPeriod=HOUR)
        self.set("G", FailoverThreshold=7, FailoverPeriod=10)
        self.assertEqual([0, 5], [left(each)[0] for each in "AB"])
        self.do("FailClusterResource", "B")
        self.advance(20 * MINUTE)
        self.assertEqual(4, left("B")[0])
        self.assertAlmostEqual(2350, left("B")[1], delta=50)
        self.do("FailClusterResource", "A")
        self.advance(HOUR + MINUTE)
        self.assertEqual((6, 9), left("G", constants.CLUSCTL_GROUP_GET_FAILURE_INFO))
        self.assertEqual(2, left("H", constants.CLUSCTL_GROUP_GET_FAILURE_INFO)[0])

    def test_each_object_has_the_time_of_its_own_last_change(self):
        def hours_ago(ms):
            return round((self.request("clock show")["time"] - ms) / HOUR)

        def age(name, code=constants.CLUSCTL_RESOURCE_GET_STATE_CHANGE_TIME):
            return hours_ago(unix_ms(*self.read(name, code, "<Q")))

        def last_move(name):
            year, month, _, *rest, ms, node = self.read(name, constants.CLUSCTL_GROUP_GET_LAST_MOVE_TIME, "<8x8HI")
            time = datetime.datetime(year, month, *rest, tzinfo=datetime.timezone.utc)
            return hours_ago(time.timestamp() * 1000 + ms), node
        self.group("G", "A", "B")
        self.group("H", "C")
        for call in ("MoveClusterGroup", "G", "N3"), ("OfflineClusterResource", "B"), ("OfflineClusterResource", "A"):
            self.advance(HOUR)
            self.do(*call)
        self.assertEqual([0, 1, 3], [age(each) for each in "ABC"])
        self.assertEqual([0, 3], [age(each, GROUP_GET_STATE_CHANGE_TIME) for each in "GH"])
        self.assertEqual([(2, 3), (3, 1)], [last_move(each) for each in "GH"])
        self.resource("New", "H")
        self.advance(HOUR)
        self.assertEqual([1, 1], [age("New"), age("H", GROUP_GET_STATE_CHANGE_TIME)])
        self.do("MoveClusterGroup", "H", "N2")
        self.do("MoveClusterGroup", "G", "N2")
        self.assertEqual([0, 2], [age("C"), age("B")], "a move changes the state of an online resource only")
        self.group("Moved", "D")
        self.group("Stays", "E", on="N2")
        self.advance(HOUR)
        self.do("MoveClusterGroup", "Moved", "N2")
        self.advance(HOUR)
        self.do("ChangeClusterResourceGroup", "E", "Moved")
        self.assertEqual([1, 2], [age("D"), age("E")], "a move of its later group has not stopped E")

    def test_a_group_is_stable_when_it_is_at_least_partly_online(self):
        def verdict():
            return self.read("G", GROUP_CHECK_FOR_STABLE_ONLINE, "<I")[0]
        self.group("G", "A", "B", online=False)
        self.assertEqual(errors.ERROR_RESMON_ONLINE_FAILED, verdict())
        self.do("OnlineClusterResource", "A")
        self.assertEqual(0, verdict())
        self.lab.hold("B")
        self.do("OnlineClusterResource", "B")
        self.assertEqual(errors.ERROR_IO_PENDING, verdict())
        self.lab.release("B")
        self.assertEqual(0, verdict())


if __name__ == "__main__":
    unittest.main()
