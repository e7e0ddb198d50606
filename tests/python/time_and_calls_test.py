"""A test controls time, verifies calls, and hears at its end what it has left."""
import concurrent.futures
import ctypes
import json
import os
import subprocess
import sys
import unittest
import unittest.mock
import warnings

import clusapi
from clusapi import ClusterError, constants, errors
from clusapi.testing import Cluster


def warnings_at_end(cluster):
    with warnings.catch_warnings(record=True) as told:
        warnings.simplefilter("always")
        cluster.close()
    return "\n".join(str(each.message) for each in told)


class WithWeb(unittest.TestCase):
    instant = True

    def setUp(self):
        self.cluster = Cluster(instant=self.instant)
        self.addCleanup(warnings_at_end, self.cluster)
        self.cluster.add_group("Web", owner="N1")
        self.api = self.cluster.api
        self.group = self.api.OpenClusterGroup(self.cluster.handle, "Web")


class Time(WithWeb):
    instant = False

    def test_restart_waits_for_its_delay_in_all_processes(self):
        self.cluster.ctl("resource", "set", "Web", "RestartDelay=600000")
        self.cluster.fail_resource("Web")
        self.cluster.advance(minutes=5)
        self.assertEqual("Failed", self.cluster.state("resource", "Web"))
        self.cluster.ctl("clock", "advance", "6m")
        self.assertEqual(constants.ClusterGroupOnline, self.api.GetClusterGroupState(self.group, None, None))

    def test_failures_are_forgotten_after_the_failover_period(self):
        self.cluster.ctl("resource", "set", "Web", "RestartThreshold=0")
        self.cluster.ctl("group", "set", "Web", "FailoverThreshold=1", "FailoverPeriod=6")
        moved = []
        for hours in 0, 7, 1:
            self.cluster.advance(hours=hours)
            before = self.cluster.owner("Web")
            self.cluster.fail_resource("Web")
            self.cluster.advance(minutes=1)
            moved.append(self.cluster.owner("Web") != before)
        self.assertEqual([True, True, False], moved)

    def test_waiting_port_sees_the_end_of_a_quarantine_that_a_jump_has_brought_near(self):
        self.cluster.ctl("cluster", "set", "QuarantineThreshold=1", "QuarantineDuration=7200")
        self.cluster.node_down("N3")
        self.assertRaises(ClusterError, self.cluster.node_up, "N3")
        port = self.api.CreateClusterNotifyPort(clusapi.HCHANGE(-1), self.cluster.handle,
                                                constants.CLUSTER_CHANGE_NODE_STATE, 0)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            event = pool.submit(self.api.GetClusterNotify, port, clusapi.DWORD_PTR(), clusapi.DWORD(),
                                clusapi.TextBuffer(), clusapi.DWORD(261), 60_000)
            self.cluster.ctl("clock", "advance", "7199s")
            self.assertEqual(0, event.result(timeout=50))
        self.assertEqual("Up", self.cluster.state("node", "N3"))

    def test_one_jump_keeps_thousands_of_timers_apart(self):
        self.cluster.ctl("resource", "set", "Web", "RestartDelay=600000", "RestartThreshold=4294967295")
        fault = self.cluster.fault(resource="Web", delay=0, error=31)
        self.cluster.fail_resource("Web")
        self.cluster.advance(minutes=10 * 1100)
        self.assertEqual(1100, fault.hits)

    def test_held_start_ends_as_the_test_says(self):
        self.cluster.ctl("resource", "set", "Web", "RestartAction=0")
        for end, state in ((lambda: self.cluster.release("Web"), "Online"),
                           (lambda: self.cluster.ctl("resource", "release", "Web", "--error", "21"), "Failed"),
                           (lambda: self.cluster.advance(minutes=3), "Failed")):
            self.cluster.ctl("group", "offline", "Web", "--wait")
            self.cluster.hold("Web")
            self.assertEqual(errors.ERROR_IO_PENDING, self.api.OnlineClusterGroup(self.group, None))
            self.cluster.advance(seconds=10)
            self.assertEqual("OnlinePending", self.cluster.state("resource", "Web"))
            end()
            self.assertEqual(state, self.cluster.state("resource", "Web"))
        self.assertRaisesRegex(ClusterError, "no pending operation", self.cluster.release, "Web")

    def test_wrong_times_change_nothing(self):
        for wrong in {}, {"hours": -1}, {"days": 40_000}, {"until": "24:00"}, {"until": "2:00", "hours": 1}:
            self.assertRaises(ValueError, self.cluster.advance, **wrong)
        self.assertRaisesRegex(ValueError, "unit", self.cluster.ctl, "clock", "advance", "5")
        self.assertEqual(0, self.cluster.request("clock show")["advancedMs"])


class Calls(WithWeb):
    def test_calls_since_a_mark_are_those_of_all_programs_but_clusctl(self):
        mark = self.cluster.mark()
        self.cluster.ctl("group", "move", "Web")
        self.api.MoveClusterGroupEx(self.group, None, 0, None, 0)
        subprocess.run([sys.executable, "-c", "import clusapi; clusapi.load().OpenCluster('C9')"], check=True)
        move, other = self.cluster.calls(since=mark)
        self.assertEqual(("Web", 0, os.getpid()), (move.arguments["hGroup"]["name"], move.error, move.process))
        self.assertEqual(({"lpszClusterName": "C9"}, errors.RPC_S_SERVER_UNAVAILABLE), (other.arguments, other.error))
        self.assertEqual([move], self.cluster.calls("MoveClusterGroup"))
        self.assertRaisesRegex(ValueError, "Did you mean", self.cluster.calls, "MoveClusterGruop")

    def test_full_record_fails_until_a_new_mark(self):
        os.truncate(self.cluster.folder / "calls.jsonl", 64 << 20)
        self.assertRaisesRegex(ClusterError, "64 MiB", self.cluster.calls)
        mark = self.cluster.mark()
        self.api.CloseClusterGroup(self.group)
        self.assertEqual(["CloseClusterGroup"], [call.function for call in self.cluster.calls(since=mark)])
        self.assertRaisesRegex(ClusterError, "64 MiB", self.cluster.calls)

    def test_untriggered_faults_have_their_near_miss(self):
        self.cluster.fault(function="OpenClusterGroup", object="Db")
        self.cluster.fault(function="MoveClusterGroupEx2")
        with self.cluster.fault(function="OpenClusterNode") as hit:
            self.api.MoveClusterGroupEx(self.group, None, 0, None, 0)
            self.api.OpenClusterGroup(self.cluster.handle, "Wbe")
            self.api.OpenClusterNode(self.cluster.handle, "N1")
        self.assertEqual(1, hit.hits)
        self.assertRegex(warnings_at_end(self.cluster), '^Fault 1 .* with "Wbe".\nFault 2 .*MoveClusterGroupEx was .*\n'
                         'The test left handles open: group "Web" from OpenClusterGroup.$')

    def test_faults_and_calls_match_the_same_forms(self):
        names = "MoveClusterGroup", "MoveClusterGroupEx", "MoveClusterGroupEx2", "OpenCluster"
        faults = [self.cluster.fault(function=name, delay=1) for name in names]
        self.api.MoveClusterGroup(self.group, None)
        self.api.MoveClusterGroupEx(self.group, None, 0, None, 0)
        self.api.MoveClusterGroupEx2(self.group, None, 0, None, 0, "why")
        self.api.OpenClusterNode(self.cluster.handle, "N1")
        self.assertEqual([3, 2, 1, 0], [fault.hits for fault in faults])
        self.assertEqual([3, 2, 1, 0], [len(self.cluster.calls(name)) for name in names])

    def test_lasting_faults_count_one_hit(self):
        for options in ({"resource": "Web", "at": "health", "delay": 10}, {"resource": "Web", "at": "lock"},
                        {"interface": "N3 - Ethernet"}, {"network": "Cluster Network 1"}):
            with self.subTest(options), self.cluster.fault(**options) as fault:
                self.cluster.advance(days=30)
                self.assertEqual(1, fault.hits)

    def test_lost_reply_has_its_effect_and_leaves_no_handle(self):
        self.api.CloseClusterGroup(self.group)
        self.cluster.fault(function="CreateClusterGroup", lost_reply=True)
        self.assertTrue(json.loads(self.cluster.ctl("export"))["faults"][0]["lostReply"])
        self.assertFalse(self.api.CreateClusterGroup(self.cluster.handle, "Db"))
        self.assertEqual(errors.RPC_S_CALL_FAILED, self.api.last_error())
        self.assertEqual("Offline", self.cluster.state("group", "Db"))
        self.assertRaisesRegex(ValueError, "nothing", self.cluster.fault, function="OpenCluster", lost_reply=True)
        self.assertEqual("", warnings_at_end(self.cluster))

    def test_what_windows_would_fail_and_late_settings_are_told(self):
        self.cluster.request("warning add", {"code": 5, "call": "A", "reason": "B.", "remedy": "C."})
        self.api.CloseClusterGroup(self.group)
        os.environ["CLUSAPI_INSTANT"] = "0"
        self.assertRegex(warnings_at_end(self.cluster), "Windows would fail A .*\nCLUSAPI_INSTANT changed")

    def test_connect_as_lasts(self):
        self.cluster.node_down("N2")
        self.cluster.request("connect as", {"computer": "N2"})
        self.assertFalse(self.api.OpenCluster(None))
        self.cluster.request("connect directly")
        self.assertFalse(self.api.OpenCluster(None))

    def test_requests_have_limits(self):
        for arguments, told in (({"node": "x" * (8 << 20)}, "8 MiB"), (dict.fromkeys(map(str, range(300))), "members"),
                                ({"node": [0] * 500_001}, "values")):
            self.assertRaisesRegex(ValueError, told, self.cluster.request, "node down", arguments)
        code = self.api.ClusapiTestRequest(None, None, b"fault bypass", b'{"calls" 1}', ctypes.byref(ctypes.c_char_p()))
        self.assertIn("byte 10", self.api.error(code).cause)


class WithoutCluster(unittest.TestCase):
    def test_faults_wait_for_their_cluster(self):
        with Cluster([], instant=True) as cluster:
            api, config = cluster.api, clusapi.CREATE_CLUSTER_CONFIG.of("C1", ["N1", "N2", "N3"])
            with cluster.fault(call="create", phase="FormingCluster", times=1):
                self.assertFalse(api.CreateCluster(config, None, None))
            early = [cluster.fault(times=1, **{kind: name}) for kind, name in
                     (("function", "CreateClusterGroup"), ("type", "generic service"), ("resource", "web"))]
            handle = api.CreateCluster(config, None, None)
            self.assertFalse(api.CreateClusterGroup(handle, "Web"))
            api.CloseCluster(handle)
            cluster.add_group("Web")
            self.assertEqual([1, 1, 1], [fault.hits for fault in early])

    def test_a_failed_call_is_a_change_only_if_it_took_effect(self):
        with Cluster(instant=True) as cluster:
            api = cluster.api
            node = api.OpenClusterNode(cluster.handle, "N2")
            cluster.fault(function="ResumeClusterNode", lost_reply=True)
            cluster.fault(function="EvictClusterNode", error=1726)
            cluster.fault(function="PauseClusterNode", lost_reply=True, error=1722)
            self.assertEqual([1726, 1726, 1722],
                             [api.ResumeClusterNode(node), api.EvictClusterNode(node), api.PauseClusterNode(node)])
            api.CloseClusterNode(node)
            self.assertEqual(["PauseClusterNode"], [each.function for each in cluster.changes()])

    def test_a_shutdown_of_the_cluster_is_a_change(self):
        with Cluster() as cluster:
            cluster.api.ClusterControl(cluster.handle, None, constants.CLUSCTL_CLUSTER_SHUTDOWN, None, 0, None, 0, None)
            self.assertEqual(["ClusterControl"], [each.function for each in cluster.changes()])

    def test_each_test_chooses_its_trace(self):
        for name in "first", "second":
            with Cluster([]) as cluster, unittest.mock.patch.dict(os.environ, CLUSAPI_TRACE=str(cluster.folder / "t")):
                cluster.api.OpenCluster(name)
                self.assertIn(name, (cluster.folder / "t").read_text())


if __name__ == "__main__":
    unittest.main()
