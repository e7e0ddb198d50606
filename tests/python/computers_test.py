"""Simulated computers, through the API, the test interface, clusctl and cluster files. No test injects an error."""
import ctypes
import json
import os
import random
import unittest
from unittest import mock

import clusapi
from clusapi import DWORD, ClusterError, constants, errors
from clusapi.testing import Cluster

EAST = {"subnet": "10.1.0.0/24", "gateway": "10.1.0.1"}
WEST = {"subnet": "10.2.0.0/24", "gateway": "10.2.0.1"}
PRIVATE = {"subnet": "172.16.0.0/24"}
SERVER = {"domain": "corp.example", "adapters": {"Lan": EAST}}
ADDRESS = {"10.1.0.50": 24}
THREE = ["N1", "N2", "N3"]


class Lab(unittest.TestCase):
    def setUp(self):
        self.lab = None
        self.begin()
        self.addCleanup(lambda: self.lab.close())

    def begin(self, **options):
        if self.lab:
            self.lab.close()
        self.lab = Cluster([], instant=True, **options)
        self.api = self.lab.api

    def describe(self, *names, **description):
        for name in names:
            self.lab.computer(name).set(**description)

    def callback(self):
        self.fatal, self.explanations = [], []

        @clusapi.PCLUSTER_SETUP_PROGRESS_CALLBACK
        def progress(argument, phase, kind, severity, percent, name, status):
            if severity == constants.ClusterSetupPhaseFatal:
                self.fatal.append((phase, name.value, status))
            if kind == constants.ClusterSetupPhaseReport:
                self.explanations.append(name.value)
            return True
        return progress

    def create(self, nodes=THREE, addresses=ADDRESS, name="C1"):
        """Returns the Win32 code, as add() does."""
        config = clusapi.CREATE_CLUSTER_CONFIG.of(name, nodes, addresses)
        self.handle = self.api.CreateCluster(config, self.callback(), None)
        return 0 if self.handle else self.api.error().winerror

    def add(self, name):
        return 0 if self.api.AddClusterNode(self.handle, name, self.callback(), None) else self.api.error().winerror

    def evict(self, name):
        return self.api.EvictClusterNodeEx(self.api.OpenClusterNode(self.handle, name), 60000, None)

    def nodes(self):
        return {each["name"]: each["state"] for each in self.lab.json("node", "list")}

    def subnets(self, name):
        return {key: each["subnet"] for key, each in self.lab.computer(name).show()["adapters"].items()}

    def shown(self, name, *keys):
        return [self.lab.computer(name).show()[key] for key in keys]

    def cluster_state(self, name):
        state = DWORD()
        return self.api.GetNodeClusterState(name, state) or state.value

    def apply(self, content, *options):
        file = self.lab.folder / "file.json"
        file.write_text(json.dumps(content, indent=1))
        return self.lab.json("apply", str(file), *options)

    def export(self):
        return json.loads(self.lab.ctl("export"))


class Setup(Lab):
    def test_an_unfit_computer_is_refused_by_create_and_add_until_it_is_mended(self):
        self.describe("N2", "N3", **SERVER)
        for defect, code, word in [
            ({"power": "Off"}, errors.ERROR_BAD_NETPATH, "switched off"),
            ({"feature": "Missing"}, errors.ERROR_SERVICE_DOES_NOT_EXIST, "feature"),
            ({"release": 2016}, errors.ERROR_CLUSTER_INCOMPATIBLE_VERSIONS, "2016"),
            ({"domain": "other.example"}, errors.ERROR_NO_SUCH_DOMAIN, "other.example"),
            ({"domain": "WORKGROUP"}, errors.ERROR_NO_SUCH_DOMAIN, "workgroup"),
            ({"adapters": {"Lan": PRIVATE}}, errors.ERROR_BAD_NETPATH, "no gateway"),
        ]:
            with self.subTest(defect):
                self.describe("N1", **{**SERVER, **defect})
                self.assertEqual(code, self.create())
                self.assertEqual([(100, "N1", code), (200, "C1", code)], self.fatal)
                self.assertIn(word, self.explanations[0])
                self.assertEqual(0, self.create(["N2", "N3"]))
                self.assertEqual(code, self.add("N1"))
                self.assertEqual([(100, "N1", code)], self.fatal)
                self.assertIn(word, self.explanations[0])
                self.assertEqual({"N2": "Up", "N3": "Up"}, self.nodes())
                self.describe("N1", reset=True, power="On")
                self.assertEqual(0, self.add("N1"))
                self.assertEqual({"Lan": EAST["subnet"]}, self.subnets("N1"))
                self.assertEqual(0, self.api.DestroyCluster(self.handle, None, None, True))

    def test_after_a_rejection_nothing_is_left_and_the_cause_names_the_defect(self):
        self.describe("N2", feature="Missing")
        self.assertFalse(self.api.CreateCluster(clusapi.CREATE_CLUSTER_CONFIG.of("C1", ["N1", "N2"]), None, None))
        self.assertIn("N2 does not have the Failover Clustering feature", self.api.error().cause)
        self.assertEqual([constants.ClusterStateNotConfigured, constants.ClusterStateNotInstalled],
                         [self.cluster_state("N1"), self.cluster_state("N2")])

    def test_the_cluster_gets_its_domain_release_and_networks_from_its_computers(self):
        self.describe("N1", "N2", domain="corp.example", release="2019", adapters={"Lan": EAST, "Heartbeat": PRIVATE})
        self.describe("N3", adapters={"Wan": {**WEST, "address": "10.2.0.254"}})
        self.describe("N4", release="2019", adapters={"Wan": WEST})
        self.assertEqual(0, self.create(["N4", *THREE], {"10.1.0.50": 16, "10.2.0.50": 24}))
        self.assertEqual("Online", self.lab.state("group", "Cluster Group"))
        self.assertEqual(["corp.example", "2019"], self.shown("N3", "domain", "release"))
        self.assertEqual("10.2.0.253", self.shown("N4", "adapters")[0]["Wan"]["address"])
        self.assertEqual([{"subnet": WEST["subnet"], "nodes": ["N4", "N3"]},
                          {"subnet": EAST["subnet"], "nodes": ["N1", "N2"]},
                          {**PRIVATE, "nodes": ["N1", "N2"], "properties": {"Role": 1}}],
                         list(self.export()["networks"].values()))

    def test_no_node_and_no_lease_gets_the_address_of_a_gateway_or_of_another_computer(self):
        lan = {**EAST, "gateway": "10.1.0.254", "dhcp": True}
        self.describe("N1", "N2", adapters={"Lan": lan})
        self.describe("SPARE", adapters={"Lan": {**lan, "address": "10.1.0.251"}})
        self.assertEqual((0, 0), (self.create(["N1"]), self.add("N2")))
        self.assertEqual(["10.1.0.253", "10.1.0.252"],
                         [self.shown(name, "adapters")[0]["Lan"]["address"] for name in ("N1", "N2")])
        lease = {"type": "IP Address", "private": {"EnableDhcp": 1, "Network": "Cluster Network 1"}}
        self.apply({"name": "C1", "nodes": {"N1": {}, "N2": {}}, "groups": {"Web": {"resources": {"Lease": lease}}}})
        self.assertEqual("10.1.0.250", self.lab.ctl("resource", "get", "Lease", "--private", "Address").strip())

    def test_an_added_computer_brings_its_subnets_and_release(self):
        self.create()
        self.describe("N4", release="2025", adapters={"Wan": WEST, "Backup": PRIVATE})
        self.assertEqual(0, self.add("N4"))
        self.assertEqual(3, len(self.export()["networks"]))
        self.assertEqual("10.0.26100", self.export()["nodes"]["N4"]["version"])
        self.assertEqual({"Wan": WEST["subnet"], "Backup": PRIVATE["subnet"]}, self.subnets("N4"))

    def test_an_address_needs_a_client_network(self):
        self.describe("N1", adapters={"Lan": EAST, "Heartbeat": PRIVATE})
        for address, code in [("172.16.0.9", errors.ERROR_CLUSTER_INVALID_NETWORK),
                              ("10.9.0.9", errors.ERROR_CLUSTER_NETWORK_NOT_FOUND_FOR_IP)]:
            self.assertEqual(code, self.create(addresses={**ADDRESS, address: 24}))
            self.assertEqual([(204, "Cluster IP Address " + address, code)], self.fatal)
            self.assertEqual([], self.lab.request("cluster list"))
        self.describe("N1", adapters={"Lan": {**EAST, "dhcp": True}})
        self.assertEqual(0, self.create(addresses={"10.1.0.0": 24}))
        self.assertEqual("Online", self.lab.state("group", "Cluster Group"))

    def test_a_cluster_whose_computers_are_reinstalled_leaves_its_account(self):
        self.describe(*THREE, **SERVER)
        self.create()
        self.lab.ctl("computer", "reinstall", *THREE)
        self.assertEqual(errors.ERROR_CLUSTER_OBJECT_ALREADY_USED, self.create())
        self.assertEqual([(107, "C1", errors.ERROR_CLUSTER_OBJECT_ALREADY_USED)], self.fatal)
        self.assertEqual("C1\n", self.lab.ctl("computer", "account"))
        self.lab.computer_account("c1", delete=True)
        self.assertEqual(0, self.create())

    def test_a_workgroup_has_no_accounts(self):
        self.describe(*THREE, domain="workgroup")
        self.create()
        self.assertEqual([(106, "C1", errors.ERROR_NO_SUCH_DOMAIN)], self.fatal)
        self.assertEqual(0, self.create(addresses={}))

    def test_a_disk_runs_only_where_it_is_seen(self):
        self.lab.ctl("computer", "set", "N1", "--disk", "7,0x10")
        self.describe("N2", disks=["16"])
        self.create(["N1", "N2"])
        disks = self.export()["groups"]["Available Storage"]["resources"].values()
        self.assertEqual([16], [each["private"]["DiskSignature"] for each in disks])
        self.lab.ctl("computer", "set", "N2", "--disk", "none")
        self.lab.request("node down", {"node": "N1", "graceful": True})
        self.assertEqual("Failed", self.lab.state("resource", "Cluster Disk 1"))
        self.assertIn("N2 does not see disk 16", self.lab.ctl("resource", "show", "Cluster Disk 1"))

    def test_available_storage_runs_the_disks_of_the_site_that_it_is_moved_to(self):
        def seen():
            disks = [each for each in self.lab.json("resource", "list") if each["type"] == "Physical Disk"]
            return {each["owner"] for each in disks}, [each["state"] for each in disks]
        self.describe("A1", "A2", disks=["1", "2"])
        self.describe("B1", "B2", disks=["3"])
        self.assertEqual(0, self.create(["A1", "A2", "B1", "B2"]))
        self.assertEqual(({"A1"}, ["Online", "Online", "Offline"]), seen())
        exported = self.export()
        self.begin()
        self.apply(exported)
        self.handle = self.api.OpenCluster("C1")
        self.assertEqual(({"A1"}, ["Online", "Online", "Offline"]), seen(), "in a copy")
        for node, states in (("B1", ["Offline", "Offline", "Online"]), ("A2", ["Online", "Online", "Offline"])):
            self.lab.ctl("group", "move", "Available Storage", node)
            self.assertEqual(({node}, states), seen())
        nodes = [self.api.OpenClusterNode(self.handle, name) for name in ("A2", "A1")]
        self.api.PauseClusterNodeEx(nodes[0], True, 0, nodes[1])
        self.lab.ctl("resource", "set", "Cluster Disk 1", "RestartAction=0")
        self.lab.ctl("resource", "fail", "Cluster Disk 1")
        self.assertEqual(constants.NodeDrainStatusCompleted, self.lab.json("node", "get", "A2")["NodeDrainStatus"])
        disk = self.api.OpenClusterResource(self.handle, "Cluster Disk 3")
        self.assertEqual(0, self.api.OfflineClusterResource(disk))
        self.assertEqual(errors.ERROR_CLUSTER_DISK_NOT_CONNECTED, self.api.OnlineClusterResource(disk))
        self.assertIn("A1 is not connected to the disk", self.lab.ctl("resource", "show", "Cluster Disk 3"))
        self.lab.ctl("group", "move", "Available Storage", "B2")
        self.assertEqual(({"B2"}, ["Offline", "Offline", "Online"]), seen())

    def test_a_running_address_stays_on_its_network_until_its_next_start(self):
        self.describe("E1", adapters={"Lan": EAST})
        self.describe("W1", adapters={"Lan": WEST})
        self.assertEqual(0, self.create(["E1", "W1"]))
        east, west = (each["name"] for each in self.lab.json("network", "list"))
        for old, new in (east, "Spare"), (west, east), ("Spare", west):
            self.lab.ctl("network", "rename", old, new)
        self.lab.ctl("resource", "set", "Cluster IP Address", "--private", "Address=10.2.0.50")
        shown = self.lab.json("resource", "show", "Cluster IP Address")
        self.assertEqual(["Online", "E1"], [shown["state"], shown["owner"]])
        self.lab.ctl("group", "move", "Cluster Group", "W1")
        shown = self.lab.json("resource", "show", "Cluster IP Address")
        self.assertEqual(["Online", "W1"], [shown["state"], shown["owner"]])

    def test_an_undescribed_node_joins_one_site_and_returns_to_its_own(self):
        self.apply({"name": "C1", "nodes": {"E1": {}, "E2": {}, "W1": {}},
                    "networks": {"East": {"subnet": EAST["subnet"], "nodes": ["E1", "E2"]}, "All": PRIVATE,
                                 "West": {"subnet": WEST["subnet"], "nodes": ["W1"]}}})
        self.handle = self.api.OpenCluster("C1")
        self.assertEqual([0, 0, 0], [self.evict("W1"), self.add("W1"), self.add("NEW")])
        self.assertCountEqual([WEST["subnet"], PRIVATE["subnet"]], self.subnets("W1").values())
        self.assertCountEqual([EAST["subnet"], PRIVATE["subnet"]], self.subnets("NEW").values())


class Life(Lab):
    def test_a_node_and_its_computer_have_one_power_and_service(self):
        self.create()
        self.lab.node_down("N3")
        self.assertEqual(["Off", "Stopped"], self.shown("N3", "power", "service"))
        self.assertRaises(ClusterError, self.lab.computer("N3").reboot)
        self.lab.ctl("computer", "on", "N3", "N3")
        self.assertEqual("Up", self.nodes()["N3"])
        self.lab.request("node down", {"node": "N3", "graceful": True})
        self.lab.computer("N3").on()
        self.assertEqual(["On", "Stopped"], self.shown("N3", "power", "service"))
        self.lab.ctl("computer", "off", "N3", "N3")
        self.assertEqual(errors.RPC_S_SERVER_UNAVAILABLE, self.cluster_state("N3"))
        self.lab.node_up("N3")
        self.assertEqual(["On", "Running"], self.shown("N3", "power", "service"))

    def test_reboots_move_roles_and_cause_no_quarantine(self):
        self.describe(*THREE, release="2022")
        self.create()
        self.lab.add_group("Web", owner="N2")
        self.lab.ctl("computer", "reboot", *["N2"] * 4)
        self.assertNotEqual("N2", self.lab.owner("Web"))
        self.assertEqual("Up", self.nodes()["N2"])

    def test_the_only_node_survives_a_reboot(self):
        self.create(["N1"])
        self.lab.computer("N1").reboot()
        self.assertEqual("Online", self.lab.state("group", "Cluster Group"))

    def test_a_computer_that_was_evicted_while_off_must_be_cleared(self):
        self.create()
        computer = self.lab.computer("N3")
        computer.off()
        self.assertEqual(errors.ERROR_CLUSTER_EVICT_WITHOUT_CLEANUP, self.evict("N3"))
        self.assertRaises(ClusterError, computer.clear)
        computer.on()
        self.assertEqual(constants.ClusterStateNotRunning, self.cluster_state("N3"))
        self.assertEqual(errors.ERROR_CLUSTER_NODE_ALREADY_MEMBER, self.add("N3"))
        self.assertIn("Clear-ClusterNode", self.explanations[0])
        computer.clear()
        self.assertEqual(0, self.add("N3"))

    def test_an_undescribed_one_must_be_cleared_too_and_only_the_later_function_says_so(self):
        self.create([*THREE, "N4"])
        cleanup = DWORD()
        self.lab.node_down("N3")
        self.assertEqual(errors.ERROR_CLUSTER_EVICT_WITHOUT_CLEANUP, self.api.EvictClusterNodeEx(
            self.api.OpenClusterNode(self.handle, "N3"), 60000, ctypes.byref(cleanup)))
        self.assertEqual(0x800706BA, cleanup.value)
        self.lab.node_down("N4")
        self.assertEqual(0, self.api.EvictClusterNode(self.api.OpenClusterNode(self.handle, "N4")))
        self.assertEqual([["Stale"]] * 2, [self.shown(name, "membership") for name in ("N3", "N4")])

    def test_a_computer_that_is_described_as_stale_joins_only_after_it_is_cleared(self):
        self.lab.ctl("computer", "set", "N2", "--membership", "stale")
        self.describe("N2", reset=True)
        self.assertEqual(["Stale", "Stopped"], self.shown("N2", "membership", "service"))
        self.assertNotEqual(0, self.create())
        self.assertIn((100, "N2", errors.ERROR_CLUSTER_NODE_ALREADY_MEMBER), self.fatal)
        self.assertIn("Run Clear-ClusterNode", self.explanations[0])
        self.lab.ctl("computer", "clear", "N2")
        self.assertEqual(0, self.create())

    def test_a_file_makes_a_computer_stale_again_and_again(self):
        file = self.lab.folder / "lab.json"
        file.write_text('{"computers": {"N2": {"membership": "Stale"}}}')
        self.lab.ctl("apply", str(file))
        self.assertIn("Nothing to change", self.lab.ctl("apply", str(file)))
        self.lab.ctl("computer", "clear", "N2")
        self.assertIn('membership: "None" -> "Stale"', self.lab.ctl("apply", str(file)))
        self.assertEqual(["Stale"], self.shown("N2", "membership"))

    def test_only_a_free_computer_with_the_feature_can_become_stale(self):
        self.create()
        self.describe("M2", feature="Missing")
        for name, membership, cause in ("N1", "Stale", "is a node"), ("M1", "Node", "only be set to Stale"), (
                "M2", "Stale", "lacks the clustering feature"):
            with self.assertRaisesRegex(Exception, cause):
                self.describe(name, membership=membership, processors=7)
            self.assertNotIn("processors", self.lab.computer(name).show())
        file = self.lab.folder / "lab.json"
        file.write_text('{"name": "C2", "nodes": {"M3": {}}, "computers": {"M3": {"membership": "Stale"}}}')
        with self.assertRaisesRegex(Exception, "cannot be set for a node"):
            self.lab.ctl("apply", str(file))

    def test_computers_outlive_their_cluster(self):
        self.describe(*THREE, release="2019")
        self.create()
        self.lab.ctl("node", "version", "N2", "10.0.20348")
        self.lab.node_down("N3")
        self.assertEqual(errors.ERROR_BAD_NETPATH, self.api.DestroyCluster(self.handle, None, None, True))
        self.assertEqual([["On", "None", "2019"], ["On", "None", "2022"], ["Off", "Stale", "2019"]],
                         [self.shown(name, "power", "membership", "release") for name in THREE])

    def test_a_reinstalled_computer_rejoins_only_after_its_node_is_evicted(self):
        self.create()
        self.lab.computer("N3").reinstall(release="2025")
        self.assertRaises(ClusterError, self.lab.node_up, "N3")
        self.assertEqual("Down", self.nodes()["N3"])
        self.assertEqual([errors.ERROR_CLUSTER_NODE_ALREADY_MEMBER, 0, 0],
                         [self.add("N3"), self.evict("N3"), self.add("N3")])
        self.assertEqual(["2025", "Running"], self.shown("N3", "release", "service"))

    def test_a_described_computer_outside_the_only_cluster_has_no_local_cluster(self):
        self.create()
        self.describe("N4")
        with mock.patch.dict(os.environ, CLUSAPI_COMPUTER_NAME="N4"):
            self.assertEqual(constants.ClusterStateNotConfigured, self.cluster_state(None))
            for name in None, "N4":
                self.assertFalse(self.api.OpenCluster(name))
                self.assertEqual(errors.EPT_S_NOT_REGISTERED, self.api.error().winerror)
            self.assertTrue(self.api.OpenCluster("C1"))

    def test_in_random_histories_a_node_runs_only_on_a_computer_that_believes_in_it(self):
        for seed in range(int(os.environ.get("CLUS_SEEDS", 3))):
            self.begin()
            choose, names = random.Random(seed).choice, [*THREE, "N4", "N5"]
            self.describe(*names, **SERVER)
            for step in range(150):
                name, cluster = choose(names), choose(["C1", "C2"])
                verb = choose(["off", "on", "on", "reboot", "reinstall", "clear", "add", "add", "add", "evict"])
                self.handle = self.api.OpenCluster(cluster)
                if verb not in ("add", "evict"):
                    if verb not in ("reboot", "clear") or self.shown(name, "power") == ["On"]:
                        getattr(self.lab.computer(name), verb)()
                elif self.handle:
                    getattr(self, verb)(name)
                else:
                    self.create([name], {}, cluster)
                running = {(each["cluster"], each["name"]) for each in self.lab.request("computer list")
                           if each["service"] == "Running" and each["power"] == "On"}
                for each in self.lab.request("cluster list"):
                    nodes = self.lab.request("cluster show", {"id": each["id"]})["nodes"]
                    self.assertEqual(len(nodes), len({node["name"] for node in nodes}), (seed, step))
                    up = {(each["name"], node["name"]) for node in nodes if node["state"] == constants.ClusterNodeUp}
                    self.assertLessEqual(up, running, (seed, step))


class Descriptions(Lab):
    def test_a_wrong_description_changes_nothing(self):
        self.create()
        for wrong in [{"release": "2021"}, {"domain": "a b"}, {"feature": "yes"}, {"power": 0}, {"disks": ["0"]},
                      {"disks": ["1"] * 257}, {"adapters": [EAST]}, {"adapters": {"A": {}}}, {"adapters": {"": EAST}},
                      {"adapters": {"A": EAST, "B": EAST}}, {"adapters": {"A": {**EAST, "gateway": "10.2.0.1"}}}]:
            with self.subTest(wrong), self.assertRaises(ValueError):
                self.lab.computer("N1").reinstall(**wrong)
        self.assertRaises(ValueError, self.lab.ctl, "computer", "set", "N1", "--adapter", "10.0.0.0/24,gw=10.0.0.1")
        self.assertRaises(ClusterError, self.lab.ctl, "computer", "off", "N1", "no name")
        for contradiction in {"release": "2019"}, {"feature": "Missing"}, {"adapters": {"Lan": WEST}}:
            self.assertRaises(ClusterError, self.describe, "N1", **contradiction)
        self.assertEqual(["Running", None], self.shown("N1", "service", "description"))

    def test_a_file_of_computers_creates_no_cluster(self):
        file = {"computers": {"N1": {**SERVER, "disks": []}, "N2": {"power": "Off"}}, "computerAccounts": ["old"]}
        self.assertEqual(3, len(self.apply(file, "--dry-run")))
        self.assertEqual([], self.lab.request("computer list"))
        self.apply(file)
        self.assertEqual([], self.apply(file))
        self.assertEqual([], self.lab.request("cluster list"))
        listed = self.lab.ctl("run", "--from", str(self.lab.folder / "file.json"), "--", self.lab._clusctl,
                              "computer", "list", "--json")
        self.assertEqual(file["computers"], {each["name"]: each["description"] for each in json.loads(listed)})

    def test_a_cluster_of_computers_is_applied_changed_and_copied(self):
        file = {"name": "C1", "nodes": {"N1": {}, "N2": {}},
                "computers": {"N1": {**SERVER, "release": "2019", "disks": ["5"]},
                              "N2": {"adapters": {"Wan": {**WEST, "address": "10.2.0.7", "dhcp": True}}}}}
        self.apply(file)
        self.assertEqual([], self.apply(file))
        file["computers"]["N2"]["adapters"]["Backup"] = PRIVATE
        self.apply(file)
        self.assertEqual({"Wan": WEST["subnet"], "Backup": PRIVATE["subnet"]}, self.subnets("N2"))
        keys = "domain", "release", "adapters", "disks"
        exported, before = self.export(), [self.shown(name, *keys) for name in file["nodes"]]
        self.assertEqual([], self.apply(exported))
        self.begin()
        self.apply(exported)
        self.assertEqual(exported, self.export())
        self.assertEqual(before, [self.shown(name, *keys) for name in file["nodes"]])

    def test_a_file_that_clears_a_node_frees_its_computer(self):
        self.create()
        healthy = self.export()
        self.lab.computer("N3").clear()
        cleared = self.export()
        self.begin()
        self.apply(cleared)
        self.assertEqual(["None"], self.shown("N3", "membership"))
        self.assertEqual(0, self.create(["N3"], {}, "C2"))
        self.assertRaisesRegex(Exception, "Evict the node", self.apply, healthy)

    def test_a_wrong_file_is_refused_with_its_line_and_changes_nothing(self):
        for computer in {"release": "2016"}, {"feature": "Missing"}, {"power": "Off"}, {"disks": ["x"]}:
            with self.subTest(computer), self.assertRaisesRegex(Exception, r"file\.json:\d+: \w+\.N1"):
                self.apply({"name": "C1", "nodes": {"N1": {"version": "10.0.20348"}},
                            "computers": {"N0": {}, "N1": computer}})
        self.assertEqual([], self.lab.request("computer list"))


if __name__ == "__main__":
    unittest.main()
