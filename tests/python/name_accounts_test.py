"""The computer account and the access point of a cluster's name (docs/reference/computers.md and clusters.md)."""
import ctypes
import unittest

import clusapi.properties
from clusapi import constants, errors
from interface_lab import INVALID, Requests

CNO, DNS_ONLY = constants.CLUSTER_MGMT_POINT_TYPE_CNO, constants.CLUSTER_MGMT_POINT_TYPE_DNS_ONLY
SINGLE, DISTRIBUTED = constants.CLUSTER_MGMT_POINT_RESTYPE_SNN, constants.CLUSTER_MGMT_POINT_RESTYPE_DNN
EXISTS, NO_DOMAIN = errors.ERROR_OBJECT_ALREADY_EXISTS, errors.ERROR_NO_SUCH_DOMAIN
FULL = "C1.corp.example"
FIFTEEN = "ABCDEFGHIJKLMNO"


class Account(ctypes.Structure):
    _fields_ = [("version", clusapi.DWORD), ("name", clusapi.LPCWSTR), ("flags", clusapi.DWORD),
                ("user", clusapi.LPCWSTR), ("password", clusapi.LPCWSTR), ("domain", clusapi.LPCWSTR),
                ("kind", ctypes.c_int), ("resource", ctypes.c_int), ("upgrades", ctypes.c_uint8)]


class Accounts(Requests):
    def setUp(self):
        self.begin([])

    def accounts(self):
        """Returns the cluster of each account, or else its state."""
        return {each["name"]: each["cluster"] or ("Retired" if each["retired"] else each["state"])
                for each in self.ask("computer account", all=True)["accounts"]}

    def core_name(self):
        return self.api.OpenClusterResource(self.lab.handle, "Cluster Name")

    def guid(self):
        return clusapi.properties.read(self.api, self.core_name(), True)["ObjectGUID"]

    def restart_name(self):
        self.assertEqual([0, 0], [self.api.OfflineClusterResource(self.core_name()),
                                  self.api.OnlineClusterResource(self.core_name())])

    def give(self, name=FULL, version=constants.CLUSAPI_VERSION_RS3, **members):
        """Returns the result of CreateClusterNameAccount. `self.phases` gets the end of each phase."""
        @clusapi.PCLUSTER_SETUP_PROGRESS_CALLBACK
        def progress(_argument, phase, kind, _severity, percent, _name, status):
            if kind == constants.ClusterSetupPhaseEnd:
                self.phases.append((phase, percent, status))
            return True
        self.phases = []
        texts = {key: clusapi.LPCWSTR(each) if isinstance(each, str) else each
                 for key, each in {"name": name, **members}.items()}
        return self.api.CreateClusterNameAccount(self.lab.handle, ctypes.byref(Account(version, **texts)), progress,
                                                 None)


class Life(Accounts):
    def test_a_retired_account_serves_the_next_cluster_and_a_deleted_one_does_not(self):
        self.create(name=FULL)
        first = self.guid()
        for deletes, left in (False, {"C1": "Retired"}), (True, {}):
            self.assertEqual(({"C1": "C1"}, first), (self.accounts(), self.guid()))
            self.assertEqual(0, self.api.DestroyCluster(self.lab.handle, None, None, deletes))
            self.assertEqual(left, self.accounts())
            self.assertEqual(0, self.create(name=FULL))
        self.assertNotEqual(first, self.guid())
        self.ask("quorum cut")
        self.ask("cluster discard")
        self.assertEqual({}, self.accounts())

    def test_an_account_keeps_its_guid_when_its_state_changes(self):
        self.create(name=FULL)
        first = self.guid()
        self.assertRegex(first, "^[0-9a-f]{32}$")
        self.ask("computer reinstall", name=["N1", "N2", "N3"])
        self.assertEqual({"C1": "Enabled"}, self.accounts())
        self.ask("computer account", name="C1", disabled=True)
        self.assertEqual(({"C1": "Disabled"}, 0), (self.accounts(), self.create(name=FULL)))
        self.assertEqual(first, self.guid())

    def test_a_rollback_leaves_the_account_as_it_was(self):
        self.create(name=FULL)
        self.api.DestroyCluster(self.lab.handle, None, None, False)
        self.ask("fault add", call="create", phase="FormingCluster", error=31)
        self.assertEqual((31, {"C1": "Retired"}), (self.create(name=FULL), self.accounts()))

    def test_the_account_of_a_cluster_can_be_neither_disabled_nor_deleted(self):
        self.create(name=FULL)
        self.refuses(errors.ERROR_INVALID_STATE, "Cluster C1 uses", "computer account", name="c1", disabled=True)
        self.ask("computer account", name="C1")
        self.told()
        self.refuses(errors.ERROR_INVALID_STATE, "Cluster C1 uses", "computer account", name="C1", delete=True)
        self.assertEqual({"C1": "C1"}, self.accounts())

    def test_a_rename_moves_the_account_at_the_next_start_and_replaces_another(self):
        self.create(name=FULL)
        guid, old = self.guid(), "C1"
        for name, state in ("C2", None), ("C3", {}), ("C4", {"disabled": True}):
            if state is not None:
                self.ask("computer account", name=name, **state)
            self.assertEqual(errors.ERROR_RESOURCE_PROPERTIES_STORED, self.api.SetClusterName(self.lab.handle, name))
            self.told(*([] if state is None else [f"SetClusterName.*{name} already exists"]))
            self.assertEqual(old, self.accounts()[old])
            self.restart_name()
            self.assertEqual(({name: name}, guid), (self.accounts(), self.guid()))
            self.assertEqual([errors.RPC_S_SERVER_UNAVAILABLE, 0], [self.opening(old), self.opening(name)])
            old = name

    def test_a_rename_is_advised_of_a_computer_or_a_cluster_of_its_domain_with_that_account(self):
        self.ask("computer set", name="Files")
        self.ask("computer set", name=FIFTEEN + "-computer")
        self.create(["M1"], FIFTEEN[::-1] + "1.corp.example", {"10.0.0.11": 24})
        self.create(["M2"], "X" * 15 + "1.other.example", {"10.0.0.12": 24})
        self.create(name=FULL)
        for name, advice in [("Files", ["Files belongs to a computer"]), (FIFTEEN + "2", ["computer ABC.*-computer"]),
                             (FIFTEEN[:-1], []), (FIFTEEN[::-1] + "2", ["cluster ONM.*1 uses"]), ("X" * 15 + "2", [])]:
            self.api.SetClusterName(self.lab.handle, name)
            self.told(*advice)

    def test_a_node_is_advised_against_only_with_the_name_of_another_cluster(self):
        self.create(["M1"], "Other", {"10.0.0.11": 24})
        self.create(["M2"], FIFTEEN + "1", {"10.0.0.12": 24})
        self.create(["A", "Othe", "Others", "Z"])
        self.told()
        self.ask("clock advance", ms=30_000)
        for node, advice in [("Ot", []), ("other", ["OTHER is the name of a cluster"]),
                             (FIFTEEN + "2", [FIFTEEN + " is the NetBIOS name of a cluster"])]:
            self.assertTrue(self.api.AddClusterNode(self.lab.handle, node, None, None))
            self.told(*advice)

    def test_the_name_of_a_role_needs_the_right_to_create_an_account_or_a_prestaged_one(self):
        for cluster, may_create, is_prestaged, advice in [(FULL, False, False, ["account WEB is denied"]),
                                                          (FULL, True, False, []), (FULL, False, True, []),
                                                          ("C1", False, False, [])]:
            self.begin([])
            self.create(name=cluster)
            self.ask("computer account", mayCreate=may_create, name="Web" if is_prestaged else "Other", disabled=True)
            _, name = self.add_resource("R", kind="Distributed Network Name", Name="WEB", DnsName="web")
            self.assertEqual(0, self.api.OnlineClusterResource(name))
            self.told(*advice)


class LaterAccessPoint(Accounts):
    def kind(self):
        return clusapi.properties.read(self.api, self.lab.handle)["AdminAccessPoint"]

    def test_an_account_is_removed_and_given_again(self):
        self.create(name=FULL)
        guid = self.guid()
        for deletes, left, phase in (False, {"C1": "Retired"}, 107), (True, {}, 108):
            self.assertEqual([EXISTS, EXISTS], [self.give(), self.give(kind=DNS_ONLY)])
            self.assertEqual(0, self.api.RemoveClusterNameAccount(self.lab.handle, deletes))
            self.assertEqual((left, DNS_ONLY), (self.accounts(), self.kind()))
            self.assertEqual(NO_DOMAIN, self.api.RemoveClusterNameAccount(self.lab.handle, deletes))
            self.assertEqual([EXISTS, 0], [self.give(kind=DNS_ONLY), self.give()])
            self.assertEqual([(106, 25, 0), (phase, 50, 0), (109, 75, 0), (206, 100, 0)], self.phases)
            self.assertEqual(({"C1": "C1"}, CNO), (self.accounts(), self.kind()))
            if not deletes:
                self.assertEqual(guid, self.guid())
        self.told()

    def test_a_refusal_ends_the_phase_that_has_found_it(self):
        self.begin([])
        self.create(name=FULL, addresses={})
        self.ask("computer set", name="Files")
        self.ask("computer set", name="Server.corp.example")
        self.ask("computer account", name="Taken")
        for name, code, phase in [("Taken", EXISTS, 107), ("Files", EXISTS, 107), ("Server", EXISTS, 107),
                                  ("N1", errors.ERROR_INVALID_NAME, 109)]:
            self.assertEqual((code, (phase, code)), (self.give(name), self.phases[-1][::2]), name)
            self.assertRegex(self.lab.log(), f"CreateClusterNameAccount: phase .*{phase}.*\\({code}\\)")
        self.ask("computer account", mayCreate=False)
        self.assertEqual((5, (108, 50, 5), 0), (self.give(), self.phases[-1], self.kind()))
        self.assertEqual((0, DNS_ONLY), (self.give("Taken", kind=DNS_ONLY), self.kind()))

    def test_the_account_of_a_new_name_is_in_use_before_the_name_takes_effect(self):
        self.create(name=FULL, managementPointType=DNS_ONLY)
        self.ask("computer account", name="C2", disabled=True)
        self.assertEqual((0, {"C2": "C1"}), (self.give("C2"), self.accounts()))
        self.restart_name()
        self.assertEqual({"C2": "C2"}, self.accounts())

    def test_a_cluster_takes_the_domain_of_the_name_or_else_of_its_computers(self):
        east, west = "e.example", "w.example"
        for domains, name, code, taken in [((), "C1." + east, 0, east), ((west,), "C1", 0, west),
                                           ((west,), "C1." + east, 0, east), ((east, west), "C1", 0, east),
                                           (("WORKGROUP",), "C1", 0, None)]:
            self.begin([])
            self.create(addresses={})
            for node, domain in zip(["N1", "N2"], domains):
                self.ask("computer set", name=node, domain=domain)
            self.assertEqual((code, taken), (self.give(name), self.ask("cluster list")[0].get("domain")), domains)

    def test_a_single_name_leases_an_address_on_each_client_network_and_a_distributed_one_none(self):
        adapters = {f"A{i}": {"subnet": f"10.{i}.0.0/24", **({"gateway": f"10.{i}.0.1"} if i else {})}
                    for i in range(3)}
        for resource, subnets in (SINGLE, ["10.1.0", "10.2.0"]), (DISTRIBUTED, []):
            self.begin([], computers={"N1": {"adapters": adapters}})
            self.create(["N1"], FULL, {})
            self.assertEqual(0, self.give(resource=resource))
            status = self.status("C1", "addresses")
            self.assertEqual([constants.ClusterResourceOnline] * (len(subnets) + 1),
                             [each["state"] for each in self.stored("resources").values()])
            if subnets:
                self.assertCountEqual(subnets, [each.rpartition(".")[0] for each in status["addresses"]])

    def test_a_missing_client_network_or_a_namesake_prevents_the_access_point(self):
        self.begin([], computers={"N1": {"adapters": {"A": {"subnet": "10.1.0.0/24"}}}})
        self.create(["N1"], FULL, {})
        self.assertEqual(errors.ERROR_CLUSTER_NETWORK_NOT_FOUND, self.give())
        self.add_resource("Cluster Name")
        self.assertIn("Another resource is named Cluster Name", self.api.error(self.give(resource=DISTRIBUTED)).cause)
        self.assertEqual((0, {}), (self.kind(), self.accounts()))

    def test_each_member_without_an_effect_is_named_unless_the_version_lacks_it(self):
        self.create(name=FULL)
        for members, advice in [({}, []), ({"user": "u"}, ["pszUserName"]), ({"password": "p"}, ["pszPassword"]),
                                ({"domain": "d"}, ["pszDomain"]), ({"upgrades": 1}, ["bUpgradeVCOs"]),
                                ({"resource": SINGLE}, []), ({"resource": DISTRIBUTED}, ["keeps its name resource"]),
                                ({"version": constants.CLUSAPI_VERSION_RS3 - 1, "upgrades": 1, "resource": 9}, [])]:
            self.assertEqual(EXISTS, self.give(**members))
            self.told(*advice)
        for members in ({"flags": 1}, {"kind": 4}, {"resource": 3}, {"version": constants.CLUSAPI_VERSION_WINDOWSBLUE}):
            self.assertEqual(INVALID, self.give(**members), members)


if __name__ == "__main__":
    unittest.main()
