"""Each function for groups, sets and resources that takes a reason has its plain effect, and logs the reason."""
import unittest

import clusapi
from clusapi import constants, errors, properties
from roles_lab import NETWORK, RolesLab


class Reasons(RolesLab):
    def act(self, function, *arguments):
        self.answers(self.call(function, *arguments, "because of " + function), 0)
        self.assertIn(f"{function}: reason: because of {function}\n", self.lab.log())

    def names(self, name, code):
        return properties.control(self.api, self.at[name], code).decode("utf-16-le").strip("\0").replace("\0", " ")

    def test_the_forms_for_resources(self):
        self.group("G", "A", "B", online=False)
        self.group("H")
        self.act("AddClusterResourceDependencyEx", "A", "B")
        for function, arguments, online in (("OnlineClusterResourceEx2", ("A", 0, None, 0), "A B"),
                                            ("FailClusterResourceEx", ("A",), "B"),
                                            ("RestartClusterResourceEx", ("A", 0), "A B"),
                                            ("RemoveClusterResourceDependencyEx", ("A", "B"), "A B"),
                                            ("OfflineClusterResourceEx2", ("B", 0, None, 0), "A")):
            self.act(function, *arguments)
            self.assertEqual(online, self.online("A", "B"), function)
        for verb, code in ("Remove", errors.ERROR_HOST_NODE_NOT_GROUP_OWNER), ("Add", 0):
            self.act(verb + "ClusterResourceNodeEx", "A", "N2")
            self.answers(self.call("MoveClusterGroup", "G", "N2"), code)
        self.do("MoveClusterGroup", "H", "N2")
        self.act("ChangeClusterResourceGroupEx2", "B", "H", 0)
        self.answers(self.call("DeleteClusterGroupEx", "H", None), errors.ERROR_DIR_NOT_EMPTY)
        self.act("SetClusterResourceNameEx", "B", "Renamed")
        self.assertEqual("Renamed", self.get("B", "Name"))
        self.act("DeleteClusterResourceEx", "B")
        self.act("DeleteClusterGroupEx", "H")
        self.assertTrue(self.api.CreateClusterResourceEx(self.at["G"], "New", "Generic Service", 0, "a need"))
        self.assertIn("CreateClusterResourceEx: reason: a need", self.lab.log())

    def test_the_forms_for_groups(self):
        self.group("G", "A", online=False)
        for function, arguments, state in (("OnlineClusterGroupEx2", ("N2", 0, None, 0), ("N2", "Online")),
                                           ("MoveClusterGroupEx2", ("N3", 0, None, 0), ("N3", "Online")),
                                           ("OfflineClusterGroupEx2", (0, None, 0), ("N3", "Offline"))):
            self.act(function, "G", *arguments)
            self.assertEqual(state, (self.owner("G"), self.state("A")))
        self.act("SetClusterGroupNameEx", "G", "Renamed")
        self.assertEqual("Renamed", self.get("G", "Name"))
        self.act("DestroyClusterGroupEx", "G")
        self.assertFalse(self.api.OpenClusterResource(self.lab.handle, "A"))

    def test_the_forms_for_dependencies_of_groups_and_sets(self):
        for name in "GHPQ":
            self.group(name)
        self.group_set("Own", "P")
        self.group_set("Set", "Q")
        groups, sets = constants.CLUSCTL_GROUP_GET_PROVIDER_GROUPS, constants.CLUSCTL_GROUP_GET_PROVIDER_GROUPSETS
        for function, dependent, provider, code in (
                ("ClusterGroupDependencyEx", "G", "H", groups),
                ("ClusterGroupToGroupSetDependencyEx", "G", "Set", sets),
                ("ClusterGroupSetDependencyEx", "Own", "Set", constants.CLUSCTL_GROUPSET_GET_PROVIDER_GROUPSETS)):
            expression = "SetGroupDependencyExpressionEx" if dependent == "G" else \
                "SetClusterGroupSetDependencyExpressionEx"
            for call, providers in ((("Add" + function, dependent, provider), provider),
                                    (("Remove" + function, dependent, provider), ""),
                                    ((expression, dependent, f"[{provider}]"), provider),
                                    ((expression, dependent, None), "")):
                self.act(*call)
                self.assertEqual(providers, self.names(dependent, code), call)
        self.act("ClusterRemoveGroupFromGroupSetEx", "Q")
        self.act("DeleteClusterGroupSetEx", "Set")
        self.assertFalse(self.api.OpenClusterGroupSet(self.lab.handle, "Set"))

    def test_the_forms_for_control_codes(self):
        self.group("G", "A", online=False)
        self.open("NetInterface", "N2 - Ethernet")
        for family, name, *kind in (("", "C1"), ("Node", "N2"), ("Group", "G"), ("Resource", "A"), ("Network", NETWORK),
                                    ("NetInterface", "N2 - Ethernet"), ("ResourceType", "C1", "Generic Service")):
            prefix = "RESOURCE_TYPE" if kind else family.upper() or "CLUSTER"
            for form in ["ControlEx", "ControlAsUserEx"][:1 + family.startswith("Resource")]:
                function, returned = f"Cluster{family}{form}", clusapi.DWORD(7)
                data, code = properties.encode({"Description": function}), f"CLUSCTL_{prefix}_SET_COMMON_PROPERTIES"
                self.assertEqual(0, getattr(self.api, function)(self.at[name], *kind, None, getattr(constants, code),
                                                                data, len(data), None, 0, returned, "a need"))
                self.assertEqual((0, function), (returned.value,
                                                 properties.read(self.api, self.at[name], False, *kind)["Description"]))
                self.assertIn(function + ": reason: a need", self.lab.log())


if __name__ == "__main__":
    unittest.main()
