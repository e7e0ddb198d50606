"""CreateCluster on both sides of each limit, with names of each case and length, and with nodes in each state."""
import unittest

import clusapi
from clusapi import constants, errors
from computers_test import ADDRESS, SERVER, THREE, Lab


class Creation(Lab):
    def callback(self):
        self.percents, self.reports = [], []

        @clusapi.PCLUSTER_SETUP_PROGRESS_CALLBACK
        def progress(argument, phase, kind, severity, percent, name, status):
            if kind == constants.ClusterSetupPhaseEnd:
                self.percents.append((phase, percent))
            if kind == constants.ClusterSetupPhaseReport:
                self.reports.append((phase, name.value))
            return True
        return progress

    def fault(self, phase, *options, call="create"):
        self.lab.ctl("--cluster", "C1", "fault", "add", "--call", call, "--phase", str(phase), *options)

    def accounts(self, *changes):
        listed = self.lab.json("computer", "account", "--all", *changes)["accounts"]
        return {each["name"]: each["cluster"] or each["state"] for each in listed}


class Limits(Creation):
    def test_1024_addresses(self):
        addresses = {f"10.1.{1 + i // 250}.{1 + i % 250}": 16 for i in range(1025)}
        self.assertEqual(errors.ERROR_INVALID_PARAMETER, self.create(["N1"], addresses))
        addresses.popitem()
        self.assertEqual(0, self.create(["N1"], addresses))
        self.assertEqual(1024, [phase for phase, _ in self.percents].count(204))

    def test_64_nodes(self):
        self.begin()
        nodes = [f"N{i}" for i in range(65)]
        self.assertEqual(errors.ERROR_CLUSTER_TOO_MANY_NODES, self.create(nodes))
        self.assertEqual(0, self.create(nodes[:63]))
        self.lab.ctl("clock", "advance", "30s")
        self.assertEqual([0, errors.ERROR_CLUSTER_MAX_NODES_IN_CLUSTER], [self.add(each) for each in nodes[63:]])

    def test_63_characters_of_a_label_and_255_of_a_name(self):
        domain = ("." + "d" * 62) * 4
        for name, node, code in [("C" * 64, "N1", errors.ERROR_INVALID_NAME), ("C" * 63, "N1", 0),
                                 ("C2", "N" * 64, errors.ERROR_INVALID_NAME), ("C2", "N" * 63, 0),
                                 ("C3", "N333" + domain, errors.ERROR_INVALID_NAME), ("C3", "N33" + domain, 0)]:
            self.assertEqual(code, self.create([node], {}, name), (name, node))

    def test_an_address_takes_the_smallest_network_that_has_it(self):
        wide = {"subnet": "10.1.0.0/16", "gateway": "10.1.0.1"}
        narrow = {"subnet": "10.1.5.0/24", "gateway": "10.1.5.1"}
        for first, second in (wide, narrow), (narrow, wide):
            for address, mask in ("10.1.5.254", "255.255.255.0"), ("10.1.6.1", "255.255.0.0"):
                self.begin()
                self.describe("N1", adapters={"A": first, "B": second})
                self.assertEqual(0, self.create(["N1"], {address: 20}))
                self.assertEqual(mask, self.lab.get_property("resource", "Cluster IP Address", "SubnetMask",
                                                             private=True))

    def test_an_undescribed_node_gets_the_networks_of_the_others(self):
        self.describe("N1", **SERVER)
        self.assertEqual((0, {"Lan": "10.1.0.0/24"}), (self.create(["N1", "M1"]), self.subnets("M1")))


class Faults(Creation):
    def test_one_of_an_address_triggers_once_and_is_named_in_the_log(self):
        self.fault(204, "--times", "2")
        self.assertEqual(0, self.create())
        self.assertEqual(1, self.lab.request("fault hits", {"number": 1})["hits"])
        self.assertRegex(self.lab.log(), r"204.*Cluster IP Address.*[Ff]ault 1")

    def test_nodes_that_do_not_come_up_in_time_name_the_timeout(self):
        self.begin(config={"timeouts": {"create_ms": 200, "grace_ms": 1}})
        self.fault("NodeUp", "--delay", "600000")
        self.assertEqual(errors.ERROR_TIMEOUT, self.create())
        self.assertIn("timeouts.create_ms allows 200 ms", self.reports[0][1])


class Names(Creation):
    def test_a_node_cannot_have_the_name_of_its_cluster_in_any_case(self):
        for name, node in ("web", "web"), ("web", "WEB"), ("WEB", "web"), ("b\xfcro.corp.example", "B\xdcRO"):
            self.assertEqual(errors.ERROR_INVALID_NAME, self.create(["N1", node], name=name), (name, node))

    def test_an_account_is_known_by_its_first_15_characters_in_any_case(self):
        self.describe(*THREE, **SERVER)
        self.accounts("SQLCLUSTER-PROD")
        for name in "sqlcluster-prod", "SqlCluster-Production":
            self.assertEqual(errors.ERROR_CLUSTER_OBJECT_ALREADY_USED, self.create(name=name), name)
        self.assertEqual(0, self.create(name="SQLCLUSTER-PROXY"))

    def test_only_a_cluster_that_gets_an_account_takes_the_prestaged_one(self):
        for point, holder in ((constants.CLUSTER_MGMT_POINT_TYPE_DNS_ONLY, "Disabled"),
                              (constants.CLUSTER_MGMT_POINT_TYPE_CNO, "C1")):
            self.begin()
            self.describe(*THREE, **SERVER)
            self.accounts("c1", "--disabled")
            config = clusapi.CREATE_CLUSTER_CONFIG.of("C1", THREE, ADDRESS)
            config.dwVersion, config.managementPointType = constants.CLUSAPI_VERSION, point
            self.assertTrue(self.api.CreateCluster(config, None, None))
            self.assertEqual({"C1": holder}, self.accounts())

    def test_the_cluster_of_a_file_is_advised_of_an_account_that_another_has(self):
        self.assertEqual(0, self.create(["N1"], name="SQLCLUSTER-PROD-01.corp.example"))
        file = self.export()
        self.begin()
        self.assertEqual(0, self.create(["N2"], {"10.7.0.9": 24}, "SQLCLUSTER-PROD-02.corp.example"))
        self.lab.name = file["name"]
        self.apply(file)
        self.assertIn("which cluster SQLCLUSTER-PROD-02", str(self.lab.request("warning list")["advisories"]))


class Percentages(Creation):
    def test_sixteen_phases_count_whether_the_account_is_created_or_validated_or_both(self):
        steps = [100 * step // 16 for step in range(1, 17)]
        for prepare, phases in [(lambda: None, [108]), (lambda: self.accounts("C1", "--disabled"), [107]),
                                (lambda: self.fault(107, "--delay", "1"), [107, 108])]:
            self.begin()
            prepare()
            self.assertEqual(0, self.create(["N1"]))
            self.assertEqual(phases, [phase for phase, _ in self.percents if phase in (107, 108)])
            self.assertEqual(steps, sorted({percent for _, percent in self.percents}))
            self.assertEqual([(109, 93), (206, 100)], self.percents[-2:])

    def test_a_destruction_that_leaves_a_node_behind_counts_its_phases(self):
        for code in 0, errors.ERROR_TIMEOUT:
            self.begin(config={"timeouts": {"grace_ms": 1}})
            self.assertEqual(0, self.create())
            if code:
                self.fault(404, "--node", "N2", "--delay", "600000", call="destroy")
            self.assertEqual(code, self.api.DestroyCluster(self.handle, self.callback(), None, False))
            self.assertEqual([(402, 88), (406, 100)], self.percents[-2:])


class Votes(Creation):
    def test_only_nodes_that_are_up_vote_and_their_number_is_odd(self):
        for late, state, count, votes in [(["--delay", "600000"], "Joining", 3, 1), ([], "Down", 3, 1),
                                          (["--delay", "600000"], "Joining", 4, 3), ([], "Down", 4, 3)]:
            self.begin(config={"timeouts": {"grace_ms": 1, "rejoin_ms": 600_000}})
            nodes = [f"N{i + 1}" for i in range(count)]
            self.fault("StartingClusSvc", "--node", "N1", *late)
            self.assertEqual(0, self.create(nodes))
            weights = [self.lab.get_property("node", each, "DynamicWeight") for each in nodes]
            self.assertEqual((state, 0, votes), (self.nodes()["N1"], weights[0], sum(weights)))


if __name__ == "__main__":
    unittest.main()
