"""Networks and conditions of nodes that a test declares through the test interface."""
import unittest

import clusapi.properties
from clusapi import errors
from interface_lab import INVALID, Requests

NODES = "N1", "N2", "N3"


def network(*interfaces, **others):
    return {"name": "Lan", "subnet": "10.1.0.0/24", "interfaces": interfaces, **others}


class Networks(Requests):
    def setUp(self):
        self.begin()

    def addresses(self, nodes=NODES):
        return [self.status(each, "addresses")["addresses"] for each in nodes]

    def test_a_wrong_layout_changes_nothing(self):
        before = self.stored("networks"), self.addresses()
        (name, old), = before[0].items()
        kept, n1 = {"id": old["id"], "name": name, "subnet": "10.0.0.0/24"}, {"node": "N1"}
        rows = [(INVALID, "at least one", []), (INVALID, "ADDRESS/PREFIX", [network(subnet="x")]),
                (INVALID, "network name", [network(name="")]),
                (INVALID, 'named "lan"', [network(), network(name="lan")]),
                (INVALID, "n1 has two interfaces", [network(n1, {"node": "n1"})]),
                (INVALID, '"node" is missing', [network({})]), (INVALID, '"subnet" is missing', [{"name": "A"}]),
                (errors.ERROR_CLUSTER_NODE_NOT_FOUND, "N9", [network({"node": "N9"})]),
                (errors.ERROR_CLUSTER_IPADDR_IN_USE, "10.0.0.10 of node N1",
                 [network({**n1, "address": "10.0.0.10"}, **kept)])]
        rows += [(INVALID, "not a host address", [network({**n1, "address": each})])
                 for each in ("x", "10.2.0.1", "10.1.0.255")]
        rows += [(errors.ERROR_CLUSTER_NETWORK_NOT_FOUND, "Leave the id out", [{**kept, **each}])
                 for each in ({"id": "x"}, {"name": "Other"}, {"subnet": "10.0.0.0/16"})]
        for code, phrase, networks in rows:
            self.refuses(code, phrase, "layout networks", networks=networks)
        self.assertEqual(before, (self.stored("networks"), self.addresses()))

    def test_addresses_are_given_kept_and_swapped(self):
        self.ask("fault add", interface=next(iter(self.stored("networkInterfaces"))))
        self.ask("layout networks", reserved=[f"10.1.0.{i}" for i in range(1, 7) if i != 4], networks=[network(
            {"node": "N1", "adapter": "eth0", "address": "10.1.0.1"}, {"node": "n2"},
            {"node": "N3", "address": "10.1.0.2"},
            subnet="10.1.0.0/29")])
        self.assertEqual([["10.1.0.1"], ["10.1.0.4"], ["10.1.0.2"]], self.addresses())
        self.assertEqual((["Lan"], []), (list(self.stored("networks")), self.ask("fault list")))
        kept = {"id": self.stored("networks")["Lan"]["id"], "subnet": "10.1.0.0/29"}
        interface = self.stored("networkInterfaces")["N1 - eth0"]["id"]
        self.ask("layout networks", networks=[network(
            {"node": "N1", "adapter": "eth1", "address": "10.1.0.2"}, {"node": "N2"},
            {"node": "N3", "address": "10.1.0.1"},
            **kept)])
        self.assertEqual([["10.1.0.2"], ["10.1.0.4"], ["10.1.0.1"]], self.addresses())
        self.assertEqual(["N3", "N1"], [self.status(each)["name"] for each in ("10.1.0.1", "10.1.0.2")])
        self.assertEqual(interface, self.stored("networkInterfaces")["N1 - eth1"]["id"])
        self.assertEqual([], self.warned("advisories"))

    def test_two_nodes_share_an_address_with_an_advisory(self):
        self.ask("layout networks", networks=[network(*({"node": each, "address": "10.1.0.1"} for each in NODES))])
        self.assertEqual([["10.1.0.1"]] * 3, self.addresses())
        self.assertIn("N2 has the address 10.1.0.1", str(self.warned("advisories")))

    def test_an_eviction_leaves_the_addresses_of_the_other_nodes(self):
        def addresses():
            interfaces = [self.api.OpenClusterNetInterface(self.lab.handle, f"{each} - A") for each in NODES[:2]]
            return [clusapi.properties.read(self.api, each)[key] for each in interfaces]

        for key, subnet, prefix in ("IPv4Addresses", "10.1.0.0/24", "10.1.0.9"), ("IPv6Addresses", "fd00::/64",
                                                                                  "fd00::9"):
            self.ask("layout networks", networks=[network(
                *({"node": each, "adapter": "A", "address": prefix + each[1]} for each in NODES), subnet=subnet)])
            self.assertEqual(0, self.api.EvictClusterNode(self.api.OpenClusterNode(self.lab.handle, "N3")))
            self.assertEqual([[prefix + "1"], [prefix + "2"]], addresses())
            self.assertTrue(self.api.AddClusterNode(self.lab.handle, "N3", None, None))

    def test_a_core_resource_cannot_be_deleted(self):
        _, resource = self.add_resource("R")
        identifier = self.stored("resources")["R"]["id"]
        for core, code in (True, errors.ERROR_CORE_RESOURCE), (False, 0):
            self.ask("layout core", id=identifier, core=core)
            self.assertEqual(code, self.api.DeleteClusterResource(resource))


class Membership(Requests):
    def setUp(self):
        self.begin()

    def test_each_condition_is_set_on_its_node_and_ends_when_it_is_omitted(self):
        usual = {"service": "Started", "paused": False, "splitOff": False, "quarantined": False, "isolated": False,
                 "cleared": False, "failures": 0}
        for condition, state in [({"service": "Off"}, "Off"), ({"service": "Stopped"}, "Stopped"), ({}, "Up"),
                                 ({"splitOff": True}, "SplitOff"), ({"failures": 2}, "Up"),
                                 ({"service": "Stopped", "quarantined": True}, "Quarantined"), ({}, "Up"),
                                 ({"service": "Stopped", "cleared": True}, "Cleared")]:
            self.ask("membership set", nodes=[{"name": "n3", "service": "Started", **condition}])
            shown = self.ask("membership show")
            self.has(shown, split="splitOff" in condition, forced=False, witnessVotes=False, witnessFailed=False,
                     createdWithRelease=False)
            self.has(shown["nodes"][0], name="N1", vote=1, **usual)
            self.has(shown["nodes"][2], name="N3", **{**usual, **condition})
            self.assertEqual(["Up", "Up", state], self.nodes(), condition)
        self.has(self.ask("computer show", name="N3"), membership="None", power="On")
        self.refuses(errors.ERROR_INVALID_STATE, "stays cleared", "membership set", nodes=[{"name": "N3"}])

    def test_impossible_conditions_change_nothing(self):
        off = [{"name": each, "service": "Off"} for each in NODES]
        for code, phrase, arguments in [
                (errors.ERROR_CLUSTER_NODE_NOT_FOUND, '"N9"', {"nodes": [off[2], {"name": "N9"}]}),
                (errors.ERROR_CLUSTER_NODE_NOT_FOUND, '"N9"', {"nodes": [], "voters": ["N9"]}),
                (INVALID, "Off, Stopped or Started", {"nodes": [{"name": "N1", "service": "Starting"}]}),
                (INVALID, "at most", {"nodes": [{"name": "N1", "failures": 1_000_000}]}),
                (INVALID, '"name" is missing', {"nodes": [{}]}),
                (errors.ERROR_INVALID_STATE, "majority", {"nodes": off}),
                (errors.ERROR_INVALID_STATE, "majority", {"nodes": off[1:], "voters": NODES})]:
            self.refuses(code, phrase, "membership set", **arguments)
            self.assertEqual(["Up"] * 3, self.nodes())
        self.ask("membership set", nodes=off[:2], voters=["N3"])
        self.assertEqual([0, 0, 1], [each["vote"] for each in self.ask("membership show")["nodes"]])


if __name__ == "__main__":
    unittest.main()
