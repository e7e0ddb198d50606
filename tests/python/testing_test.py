"""The cluster of a test: its isolation, its faults and its errors."""
import ctypes
import os
import pathlib
import re
import tempfile
import unittest
import unittest.mock

import clusapi
from clusapi import ClusterError, constants, errors, properties
from clusapi.testing import Cluster


class Isolation(unittest.TestCase):
    def test_handles_that_a_test_forgets_do_not_reach_the_next(self):
        before = dict(os.environ)
        with Cluster(instant=True) as first:
            api = clusapi.load()
            api.CreateClusterGroup(api.OpenCluster(None), "Web")
            api.ClusterOpenEnum(first.handle, constants.CLUSTER_ENUM_NODE)
            self.assertEqual(0, api.ClusapiTestOpen(1, None, None, ctypes.byref(clusapi.HANDLE())))
            root, key, batch, reads = api.GetClusterKey(first.handle, constants.KEY_ALL_ACCESS), *(
                clusapi.HKEY() for _ in range(3))
            self.assertEqual(0, api.ClusterRegOpenKey(root, "Groups", constants.KEY_READ, ctypes.byref(key)))
            self.assertEqual(0, api.ClusterRegCreateBatch(root, ctypes.pointer(batch)))
            self.assertEqual(0, api.ClusterRegCreateReadBatch(root, ctypes.byref(reads)))
        self.assertEqual((before, False), (dict(os.environ), first.folder.exists()))
        with Cluster() as second:
            self.assertFalse(api.OpenClusterGroup(second.handle, "Web"))

    def test_every_kind_of_handle_has_a_function_that_closes_it(self):
        prototypes = "\n".join(clusapi._prototypes().values())
        self.assertLessEqual(set(re.findall(r"(?m)^(H\w+) ", prototypes) + re.findall(r"(HREG\w+) \*", prototypes)),
                             set(re.findall(r"Close\w*\((\w+)", prototypes)))

    def test_handle_from_before_is_told(self):
        api = clusapi.load()
        with tempfile.TemporaryDirectory() as folder, unittest.mock.patch.dict(os.environ, CLUSAPI_STATE_DIR=folder):
            other = api.CreateCluster(clusapi.CREATE_CLUSTER_CONFIG.of("C1", ["N1"]), None, None)
            for nodes in (["N1"], []):
                with self.assertRaisesRegex(RuntimeError, "previous state folder"):
                    Cluster(nodes)
            self.assertTrue(api.CloseCluster(other))

    def test_second_cluster_is_refused(self):
        with Cluster(nodes=[]) as empty, self.assertRaisesRegex(RuntimeError, "close the other"):
            self.assertFalse(empty.handle)
            Cluster()

    def test_a_file_keeps_its_name_after_one_with_only_computers(self):
        with tempfile.TemporaryDirectory() as folder:
            computers, shop = pathlib.Path(folder, "computers.json"), pathlib.Path(folder, "shop.json")
            computers.write_text('{"computers": {"SPARE": {}}}')
            shop.write_text('{"name": "SHOP", "nodes": {"N1": {}}}')
            with Cluster(file=computers, instant=True) as lab:
                lab.ctl("apply", str(shop))
                self.assertEqual("SHOP", lab.name)

    def test_folder_may_be_at_home(self):
        with tempfile.TemporaryDirectory() as home, unittest.mock.patch.dict(os.environ, HOME=home, USERPROFILE=home):
            with Cluster(folder="~/clusters", config={"strict": True}):
                self.assertTrue(os.path.exists(os.path.join(home, "clusters", "cluster.db")))

    def test_calls_of_clusctl_stay_out_of_a_trace(self):
        with Cluster() as cluster, unittest.mock.patch.dict(os.environ, CLUSAPI_TRACE=str(cluster.folder / "trace")):
            cluster.settle()
            self.assertFalse((cluster.folder / "trace").exists())

    def test_site_is_refused(self):
        with self.assertRaisesRegex(RuntimeError, "names a site"):
            Cluster(config={"engine": "clusnode", "clusnode": {"folder": "no-daemon"}})


class Faults(unittest.TestCase):
    def setUp(self):
        self.cluster = Cluster(instant=True)
        self.addCleanup(self.cluster.close)
        self.cluster.add_group("-Web $1", {"App": "Generic Application"}, owner="N1")
        self.api = self.cluster.api
        self.group = self.api.OpenClusterGroup(self.cluster.handle, "-Web $1")

    def test_lost_node_moves_the_group(self):
        self.cluster.node_down("N1")
        self.assertEqual("Down", self.cluster.state("node", "N1"))
        self.assertEqual(constants.ClusterGroupOnline, self.api.GetClusterGroupState(self.group, None, None))
        self.assertNotEqual("N1", self.cluster.owner("-Web $1"))
        self.assertIn("because N1 was lost", self.cluster.log())
        self.cluster.node_up("N1")
        self.cluster.cut_quorum()
        self.assertFalse(self.api.OpenCluster("C1"))
        self.cluster.restore_quorum()
        self.cluster.settle()

    def test_an_agent_is_refused_on_the_losing_side_where_clusctl_still_works(self):
        self.cluster.split("N3")
        with unittest.mock.patch.dict("os.environ", CLUSAPI_COMPUTER_NAME="N3"):
            self.assertFalse(self.api.OpenCluster(None))
            self.assertEqual("Down", self.cluster.state("node", "N3"))
            self.assertEqual(["N3"], self.cluster.request("cluster show")["cutOff"])
            self.cluster.heal()
            self.assertTrue(self.api.OpenCluster(None))

    def test_a_quarantine_is_cleared(self):
        self.cluster.ctl("cluster", "set", "QuarantineThreshold=1")
        self.cluster.node_down("N3")
        with self.assertRaisesRegex(ClusterError, "--clear-quarantine"):
            self.cluster.node_up("N3")
        self.cluster.node_up("N3", clear_quarantine=True)
        self.assertEqual("Up", self.cluster.state("node", "N3"))

    def test_fault_holds_within_its_block(self):
        with self.cluster.fault(function="MoveClusterGroup", error=errors.ERROR_INVALID_STATE):
            self.assertEqual(errors.ERROR_INVALID_STATE, self.api.MoveClusterGroup(self.group, None))
        self.assertEqual(errors.ERROR_SUCCESS, self.api.MoveClusterGroup(self.group, None))

    def test_fault_may_be_used_up_within_its_block(self):
        with self.cluster.fault(resource="App", times=1, node=["N1", "N2"]) as fault:
            self.cluster.fail_resource("App")
            self.assertFalse(fault.is_stored())

    def test_nodes_and_quorum_need_no_clusctl(self):
        with unittest.mock.patch("subprocess.run", side_effect=AssertionError):
            self.cluster.node_down("N1")
            self.cluster.cut_quorum()
            self.assertFalse(self.cluster.request("cluster show")["quorum"])
            self.cluster.restore_quorum()
            number = self.cluster.request("fault add", {"kind": "resource", "name": "App"})["number"]
            self.assertEqual([number], [fault["number"] for fault in self.cluster.faults()])
        with self.assertRaisesRegex(ValueError, 'Did you mean "node"'):
            self.cluster.request("node up", {"nodes": "N1"})

    def test_errors_of_clusctl_have_their_kinds(self):
        with self.assertRaisesRegex(ClusterError, "N9") as raised:
            self.cluster.node_down("N9")
        self.assertEqual(errors.ERROR_CLUSTER_NODE_NOT_FOUND, raised.exception.winerror)
        with self.assertRaisesRegex(ValueError, 'did you mean "--resource"'):
            self.cluster.fault(resourse="App")
        with self.assertRaisesRegex(TimeoutError, "is Online on N1"):
            self.cluster.wait("resource", "App", not_on="N1", timeout_ms=0)

    def test_instant_group_waits_for_no_startup_delay(self):
        providers = self.api.CreateClusterGroupSet(self.cluster.handle, "First")
        properties.write(self.api, providers, {"StartupSetting": constants.GROUPSET_READY_SETTING_DELAY,
                                               "StartupDelay": 3600})
        late = self.api.CreateClusterGroup(self.cluster.handle, "Late")
        self.api.CreateClusterResource(late, "Late", "File Server", 0)
        self.assertEqual(0, self.api.ClusterAddGroupToGroupSet(providers, self.group))
        self.assertEqual(0, self.api.AddClusterGroupToGroupSetDependency(late, providers))
        self.assertEqual(errors.ERROR_SUCCESS, self.api.OnlineClusterGroup(late, None))


if __name__ == "__main__":
    unittest.main()
