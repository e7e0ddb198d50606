"""Which calls trigger the fault of a function, and what a test gets to hear."""
import json
import os
import pathlib
import sqlite3
import sys
import tempfile
import unittest
import unittest.mock
import warnings

from clusapi import ClusterError, constants, errors, properties
from clusapi.testing import Cluster, ClusterWarning


class FaultsOfFunctions(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(instant=True)
        self.addCleanup(self.cluster.close)
        self.cluster.add_group("Web", owner="N1")
        self.api = self.cluster.api
        self.group = self.api.OpenClusterGroup(self.cluster.handle, "Web")

    def opens(self, *names):
        return [bool(self.api.OpenClusterGroup(self.cluster.handle, name)) for name in names]

    def test_what_sets_up_waits_or_watches_consumes_none(self):
        for function in ("OpenCluster", "OpenClusterGroup", "GetClusterGroupState", "ClusterGroupControl",
                         "ClusterOpenEnum", "CreateClusterResource", "OnlineClusterGroup", "ClusterRegEnumValue"):
            self.cluster.fault(function=function, times=1)
        before = self.cluster.faults()
        self.cluster.add_group("Other")
        for command in "wait group Web", "wait settled", "show", "dump", "group get Web", "group move Web --wait":
            self.cluster.ctl(*command.split())
        file = json.loads(self.cluster.ctl("export"))
        file["groups"]["Third"] = {"resources": {"R": {"type": "Generic Service"}}}
        (self.cluster.folder / "c.json").write_text(json.dumps(file))
        self.cluster.ctl("apply", str(self.cluster.folder / "c.json"))
        self.assertEqual(before, self.cluster.faults())

    def test_change_by_clusctl_triggers_the_fault_of_that_change(self):
        self.cluster.fault(function="ClusterGroupControl", error="ERROR_CLUSTER_NODE_SHUTTING_DOWN")
        with self.assertRaisesRegex(ClusterError, "5073"):
            self.cluster.ctl("group", "set", "Web", "Priority=1000")

    def test_object_and_count(self):
        self.cluster.fault(function="OpenClusterGroup", object="web", nth=3)
        self.assertEqual([True, True, True, True, False, True],
                         self.opens("Web", "Cluster Group", "Web", "Cluster Group", "Web", "Web"))
        self.assertEqual([], self.cluster.faults())

    def test_program(self):
        self.cluster.fault(function="OpenClusterGroup", program="agent")
        self.cluster.fault(function="OpenClusterGroup", program=pathlib.Path(sys.executable).resolve().name, times=1)
        self.assertEqual([False, True], self.opens("Web", "Web"))

    def test_node_of_the_program(self):
        self.cluster.fault(function="OpenClusterGroup", node="N2")
        for node, opens in ("N3", True), ("N2", False):
            with unittest.mock.patch.dict(os.environ, CLUSAPI_COMPUTER_NAME=node):
                self.assertEqual([opens], self.opens("Web"))

    def test_control_code_of_one_handle(self):
        self.cluster.request("fault add", {"kind": "function", "name": "ClusterGroupControl", "object": "Web",
                                           "code": "CLUSCTL_GROUP_GET_ID", "error": "RPC_S_CALL_FAILED"})
        core = self.api.OpenClusterGroup(self.cluster.handle, "Cluster Group")
        properties.control(self.api, core, constants.CLUSCTL_GROUP_GET_ID)
        properties.control(self.api, self.group, constants.CLUSCTL_GROUP_GET_NAME)
        with self.assertRaises(ClusterError) as raised:
            properties.control(self.api, self.group, constants.CLUSCTL_GROUP_GET_ID)
        self.assertEqual(errors.RPC_S_CALL_FAILED, raised.exception.winerror)

    def test_errors_of_disks_networks_and_domains_have_their_names(self):
        for name, number in ("ERROR_NOT_READY", 21), ("netname_deleted", 64), ("ERROR_LOGON_FAILURE", 1326):
            self.cluster.request("fault add", {"kind": "function", "name": "ClusterGroupControl", "error": name,
                                               "times": 1})
            with self.assertRaises(ClusterError) as raised:
                properties.control(self.api, self.group, constants.CLUSCTL_GROUP_GET_ID)
            self.assertEqual(number, raised.exception.winerror)

    def test_block_ends_its_fault_after_a_rename_of_the_cluster(self):
        with self.cluster.fault(function="OpenClusterGroup") as fault:
            self.assertEqual(0, self.api.SetClusterName(self.cluster.handle, "C9"))
            self.assertEqual([False], self.opens("Web"))
            self.assertEqual((1, True), (fault.hits, fault.is_stored()))
        self.assertEqual(([True], False), (self.opens("Web"), fault.is_stored()))

    def test_empty_list_of_nodes_is_never_all(self):
        for nodes in [], ():
            with self.assertRaisesRegex(ValueError, "needs the name of a node"):
                self.cluster.fault(resource="Web", node=nodes)
        with self.assertRaisesRegex(ValueError, "needs the name of a node"):
            self.cluster.request("fault add", {"resource": "Web", "nodes": []})
        self.assertEqual([], self.cluster.faults())
        with self.assertWarnsRegex(ClusterWarning, "any owner"):
            self.cluster.wait("group", "Web", on=[], not_on=[])

    def test_bad_health_raises_its_report(self):
        self.cluster.node_down("N3")
        with self.assertRaisesRegex(RuntimeError, "N3"):
            self.cluster.json("health")
        self.cluster.fault(resource="Web", at="health")
        with self.assertRaisesRegex(RuntimeError, "CRITICAL"):
            self.cluster.ctl("health")
        self.assertRaises(TimeoutError, self.cluster.ctl, "health")  # as for every exit status 2

    def test_block_ends_a_fault_that_waits_under_another_name(self):
        self.cluster.name = "NEXT"
        with self.cluster.fault(call="create", phase="FormingCluster"):
            self.cluster.name = "C1"
        self.cluster.ctl("cluster", "create", "NEXT", "--node", "M1")

    def test_senseless_conditions_are_refused(self):
        for options, told in (({"resource": "Web", "nth": 2}, "only to function faults"),
                              ({"function": "OpenCluster", "code": 1}, "takes no control code"),
                              ({"function": "OpenCluster", "program": "bin/agent"}, "without a folder"),
                              ({"function": "ClusterControl", "code": "GET_NOTHING"}, "a known name")):
            with self.assertRaisesRegex(ValueError, told):
                self.cluster.fault(**options)

    def test_conditional_fault_is_stored_under_a_name_that_no_function_has(self):
        self.cluster.fault(function="MoveClusterGroup", program="agent")
        database = sqlite3.connect(self.cluster.folder / "cluster.db")
        self.addCleanup(database.close)
        stored = b"".join(value for value, in database.execute("SELECT value FROM kv")).replace(b"\0", b"")
        self.assertEqual((3, 3), (stored.count(b"MoveClusterGroup"), stored.count(b"MoveClusterGroup (conditional)")))

    def test_health_fault_acts_at_once(self):
        self.cluster.fault(resource="Web", at="health", node="N1")
        self.assertNotEqual("N1", self.cluster.owner("Web"))
        self.cluster.fault(resource="Web", at="health")
        self.assertEqual("Failed", self.cluster.state("resource", "Web"))

    def test_health_fault_with_restarts_without_end_lets_calls_return(self):
        self.cluster.ctl("resource", "set", "Web", "RestartDelay=0", "RestartThreshold=4294967295")
        self.cluster.fault(resource="Web", at="health").clear()
        self.cluster.wait("resource", "Web")

    def test_log_has_every_change_of_quorum(self):
        self.cluster.add_group("W", {"Share": "File Share Witness"})
        self.cluster.ctl("quorum", "witness", "Share")
        self.cluster.ctl("quorum", "majority")
        self.cluster.cut_quorum()
        self.cluster.restore_quorum()
        self.cluster.cut_quorum()
        self.cluster.ctl("node", "up", "N1", "--force")
        self.assertRegex(self.cluster.log(), '(?s)C1: Quorum now uses node majority and the witness "Share".*'
                         r"uses node majority\..*lost. Votes present: 1 of 3.*regained.*lost.*forced")


class Warnings(unittest.TestCase):
    def test_file_warns_and_its_faults_are_left_for_the_test(self):
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "c.json")
            file.write_text(json.dumps({
                "name": "C1", "nodes": {"N1": {}}, "faults": [{"function": "OpenCluster", "times": 1}],
                "groups": {"G": {"resources": {"IP": {"type": "IP Address", "private": {"Address": "10.9.9.9"}}}}}}))
            with self.assertWarnsRegex(ClusterWarning, '"IP"'), Cluster(file=file, instant=True) as cluster:
                self.assertFalse(cluster.api.OpenCluster("C1"))

    def test_only_a_name_that_has_never_matched_is_told(self):
        with warnings.catch_warnings(record=True) as told:
            warnings.simplefilter("always")
            resources = {"Web": {"online_ms": 1}, "Wbe": {"status": 31}}
            with Cluster(instant=True, config={"scenario": {"resources": resources}}) as cluster:
                cluster.add_group("Web")
        self.assertEqual([True], ['"Wbe" has matched no' in str(each.message) for each in told])


if __name__ == "__main__":
    unittest.main()
