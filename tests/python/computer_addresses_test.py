"""Which addresses, networks and releases fit a computer or a cluster (docs/reference/computers.md and clusters.md)."""
import os
import unittest
from unittest import mock

import clusapi.properties
from clusapi import errors
from interface_lab import INVALID, Requests

IN_USE, VERSIONS = errors.ERROR_CLUSTER_IPADDR_IN_USE, errors.ERROR_CLUSTER_INCOMPATIBLE_VERSIONS


def on(*subnets, **more):
    """Describes a computer with an adapter in 10.n.0.0/24 for each n."""
    return {"adapters": {f"A{n}": {"subnet": f"10.{n}.0.0/24", **more} for n in subnets}}


class Addresses(Requests):
    def setUp(self):
        self.begin([])

    def problems(self, *names, **options):
        return [(each["computer"], each["error"])
                for each in self.ask("computer validate", names=names, **options)["problems"]]

    def address(self, name, address):
        return self.add_resource(name, kind="IP Address", Address=address, SubnetMask="255.255.255.0")[1]

    def test_each_range_of_addresses_that_no_host_has_ends_exactly(self):
        hosts = ["1.0.0.1/8", "126.255.255.254/8", "128.0.0.1/8", "223.255.255.254/24", "10.0.0.255/23", "10.0.0.2/30",
                 "10.0.0.3/31", "10.0.0.2/31", "10.0.0.3/32", "10.0.0.127/24", "::5/64", "64:ff9b::5/96", "7f00::1/64",
                 "e000::1/64", "fe00::1/64", "2001:ffff::1/16", "fd00::ffff:a00:1/64", "::fffe:a00:1/64"]
        others = ["0.0.0.1/8", "127.0.0.1/8", "224.0.0.1/24", "255.0.0.1/8", "10.0.1.255/23", "10.0.0.3/30",
                  "10.0.0.0/30", "::1/64", "::/128", "ff00::1/64", "::ffff:a00:1/64"]
        for each in hosts + others:
            adapters = {"A": {"subnet": each, "address": each.partition("/")[0]}}
            code, _ = self.attempt("computer set", {"name": "A", "dryRun": True, "adapters": adapters})
            self.assertEqual(0 if each in hosts else INVALID, code, each)

    def test_an_address_is_in_use_only_while_another_holder_has_it_online(self):
        self.ask("computer set", name="N1", **on(0, address="10.0.0.1", gateway="10.0.0.254"))
        self.create(["N1"])
        resource = self.address("IP", "10.0.0.20")
        self.ask("computer set", name="New", power="Off", **on(0, address="10.0.0.20"))
        self.assertEqual(0, self.api.OnlineClusterResource(resource))
        self.ask("computer on", name="New")
        self.assertEqual([("New", IN_USE)], self.problems("New"))
        self.assertEqual(0, self.api.OfflineClusterResource(resource))
        self.assertEqual([], self.problems("N1", "New", existing=True))
        self.ask("computer set", name="New", **on(0, address="10.0.0.1"))
        self.assertEqual([("New", IN_USE)], self.problems("New", existing=True))
        self.ask("computer set", name="Off", power="Off", **on(0, address="10.0.0.7"))
        self.ask("computer set", name="New", **on(0, address="10.0.0.7"))
        self.assertEqual([("Off", errors.ERROR_BAD_NETPATH)], self.problems("Off", "New"))

    def test_the_address_of_a_gateway_or_of_a_running_computer_does_not_start(self):
        self.create()
        for name, power, number in ("Up", "On", 21), ("Off", "Off", 22):
            self.ask("computer set", name=name, power=power, **on(0, address=f"10.0.0.{number}", gateway="10.0.0.1"))
        for number, cause in (1, "gateway of computer .* 10.0.0.1"), (22, ""), (21, "Up has the address 10.0.0.21"):
            code = self.api.OnlineClusterResource(self.address(f"IP{number}", f"10.0.0.{number}"))
            self.assertEqual(errors.ERROR_RESOURCE_FAILED if cause else 0, code)
            if cause:
                self.assertRegex(self.api.error(code).cause, cause)

    def test_a_newcomer_is_compared_with_the_existing_cluster(self):
        self.ask("computer set", name="N1", release=2019, domain="corp.example", **on(0, gateway="10.0.0.1"))
        self.create(["N1"])
        for description, error in [({}, None), ({"release": 2016}, VERSIONS), ({"release": 2019}, None),
                                   ({"release": 2022}, None), ({"release": 2025}, VERSIONS), (on(0), None),
                                   (on(1), errors.ERROR_BAD_NETPATH), (on(1, gateway="10.1.0.1"), None),
                                   ({"domain": "CORP.example"}, None),
                                   ({"domain": "WORKGROUP"}, errors.ERROR_NO_SUCH_DOMAIN),
                                   ({"feature": "Missing"}, errors.ERROR_SERVICE_DOES_NOT_EXIST)]:
            self.ask("computer set", name="New", reset=True, **description)
            self.assertEqual([("New", error)] if error else [], self.problems("New", existing=True), description)
        self.assertEqual([("N1", errors.ERROR_CLUSTER_NODE_ALREADY_MEMBER)], self.problems("N1"))
        self.assertEqual([], self.problems("N1", existing=True))

    def test_a_dns_only_cluster_takes_any_domain_and_a_reinstalled_node_must_be_evicted(self):
        self.create(name="C1.corp.example", managementPointType=2)
        self.ask("computer set", name="New", domain="other.example")
        self.ask("computer set", name="N2", domain="other.example")
        self.ask("computer reinstall", name="N3")
        problem, = self.ask("computer validate", names=["New", "N2", "N3"], existing=True)["problems"]
        self.assertRegex(problem["text"], "N3 is still listed")

    def test_unfit_computers_decide_nothing_and_the_caller_supplies_the_domain(self):
        self.ask("computer set", name="A", domain="e.example", **on(0))
        self.ask("computer set", name="Bare", feature="Missing", domain="w.example", **on(0, 1))
        found = self.ask("computer validate", names=["Bare", "A"])
        self.assertEqual(["10.0.0.0/24"], [each["subnet"] for each in found["networks"]])
        self.assertEqual({"Bare"}, {each["computer"] for each in found["problems"]})
        with mock.patch.dict(os.environ, CLUSAPI_DOMAIN="w.example"):
            self.assertEqual([("A", errors.ERROR_NO_SUCH_DOMAIN)], self.problems("A", "B", "C"))
            self.has(self.status("B"), domain="w.example")
        for account, is_administrator in ("Administrator", True), ("ann", False):
            with mock.patch.dict(os.environ, CLUSAPI_ACCOUNT=account):
                self.has(self.ask("computer validate", names=["A"]), administrator=is_administrator)

    def test_a_name_looks_mistyped_only_if_it_alone_is_undescribed_and_a_placed_computer_is_left(self):
        placed = {"domain": "corp.example"}
        for nodes, spare, is_told in [(["A", "B", "X"], placed, True), (["A", "B", "X"], on(0), True),
                                      (["A", "B", "X"], {"processors": 1}, False),
                                      (["A", "B", "X", "Y"], placed, False),
                                      (["X"], placed, False), (["A", "B"], placed, False)]:
            self.begin([], computers={"A": placed, "B": placed, "Spare": spare})
            self.assertEqual(0, self.create(nodes))
            self.told(*["no computer X.*Spare"] * is_told)

    def test_an_added_node_brings_a_network_that_only_a_rollback_takes_away(self):
        def networks():
            return {name: clusapi.properties.read(self.api, self.api.OpenClusterNetwork(self.lab.handle, name))["Role"]
                    for name in self.stored("networks")}
        self.create()
        adapters = {**on(0)["adapters"], **on(1, dhcp=True)["adapters"], **on(2, gateway="10.2.0.1")["adapters"]}
        self.ask("computer set", name="N4", adapters=adapters)
        self.ask("fault add", call="add", phase="NodeUp", error=31, times=1)
        self.assertFalse(self.api.AddClusterNode(self.lab.handle, "N4", None, None))
        self.assertEqual({"Cluster Network 1": 3}, networks())
        node = self.api.AddClusterNode(self.lab.handle, "N4", None, None)
        self.assertEqual([0, 1, 0], [clusapi.properties.read(self.api, self.api.OpenClusterNetInterface(
            self.lab.handle, f"N4 - A{n}"))["DhcpEnabled"] for n in range(3)])
        self.assertEqual(0, self.api.EvictClusterNode(node))
        self.assertEqual({"Cluster Network 1": 3, "Cluster Network 2": 1, "Cluster Network 3": 3}, networks())
        self.assertTrue(self.api.AddClusterNode(self.lab.handle, "N5", None, None))
        self.assertEqual(["10.0.0.251"], self.status("N5", "addresses")["addresses"])
        self.ask("computer set", name="N6", **on(1))
        self.assertEqual([("N6", errors.ERROR_BAD_NETPATH)], self.problems("N6", existing=True))

    def test_only_a_described_interface_shares_the_address_of_a_node_of_another_cluster(self):
        self.ask("computer set", name="M1", **on(1, address="10.1.0.5", gateway="10.1.0.1"))
        self.create(["M1"], "C2", {"10.1.0.10": 24})
        self.create()
        for address, is_described, code in [("10.1.0.5", False, IN_USE), ("10.1.0.10", True, IN_USE),
                                            ("10.1.0.5", True, 0)]:
            interfaces = [{"node": "N1", "address": address, "described": is_described}, {"node": "N2"}, {"node": "N3"}]
            layout = {"networks": [{"name": "Lan", "subnet": "10.1.0.0/24", "interfaces": interfaces}]}
            self.assertEqual(code, self.attempt("layout networks", layout)[0], (address, is_described))

    def test_a_path_is_lost_where_a_computer_does_not_list_the_disk(self):
        def lost(**arguments):
            return [(each["name"], each["lostOn"], each["pooled"])
                    for each in self.ask("volume paths", all=True, **arguments)]
        self.create()
        self.add_resource("D", kind="Physical Disk", DiskSignature=7)
        for node in "N2", "N3":
            self.ask("computer set", name=node, disks=["8"])
        self.ask("node down", node="N3")
        self.assertEqual(([], [("D", ["N2"], False)]), (self.ask("volume paths"), lost()))
        self.assertEqual([("D", ["N3"], False)], lost(nodes=["N1", "N3"]))
        self.add_resource("Pool", "Pools", "Storage Pool")
        self.assertEqual([("D", [], True)], lost())
        self.ask("computer set", name="N1", disks=["7"])
        self.assertEqual([("D", ["N2"], False)], lost())


if __name__ == "__main__":
    unittest.main()
