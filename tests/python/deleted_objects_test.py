"""Calls each function of the headers with the handle of a deleted object, and holds its comment to the result."""
import ctypes
import pathlib
import re
import unittest

import clusapi
from clusapi import constants, errors
from clusapi.testing import Cluster

HEADERS = pathlib.Path(__file__).resolve().parents[2] / "include/clusapi"
# By the type of the handle: the usual result, and the code with which a comment could confuse it.
CODES = {
    "HGROUP": ("ERROR_GROUP_NOT_AVAILABLE", "ERROR_GROUP_NOT_FOUND"),
    "HRESOURCE": ("ERROR_RESOURCE_NOT_AVAILABLE", "ERROR_RESOURCE_NOT_FOUND"),
    "HGROUPSET": ("ERROR_GROUPSET_NOT_AVAILABLE", "ERROR_GROUPSET_NOT_FOUND"),
    "HNETWORK": ("ERROR_NETWORK_NOT_AVAILABLE", "ERROR_CLUSTER_NETWORK_NOT_FOUND"),
    "HNETINTERFACE": ("ERROR_CLUSTER_NETINTERFACE_NOT_FOUND",),
    "HNODE": ("ERROR_CLUSTER_NODE_NOT_FOUND", "ERROR_NODE_NOT_AVAILABLE"),
}
EXCEPTIONS = {
    "CreateClusterResource": "ERROR_GROUP_NOT_FOUND",
    "ClusterRemoveGroupFromAffinityRule": "ERROR_NOT_FOUND",
    "GetClusterNodeId": "ERROR_NODE_NOT_AVAILABLE",
}
TEXTS = {"lpszResourceType": "Generic Service", "lpszResourceTypeName": "Generic Service", "lpszDeviceName": None,
         "lpszDependencyExpression": "", "lpszDependencyExprssion": "", "ruleName": "Rule", "affinityRuleName": "Rule",
         "lpRemoteClusterName": "C2", "lpRemoteGroupSetName": "Remote"}


def prototypes():
    """Yields the comment, result type, name and parameters of each function that acts on the object of a handle."""
    for name in "cluster group group_set network node registry resource".split():
        text = (HEADERS / f"{name}.h").read_text(encoding="utf-8")
        for comment, code in re.findall(r"^/\*(.*?)\*/(.*?)(?=^/\*|\Z)", text, re.DOTALL | re.MULTILINE):
            for result, function, parameters in re.findall(r"(\w+) WINAPI (\w+)\(([^)]*)\)", code):
                if not function.startswith(("Close", "GetClusterFrom", "SetClusterNetworkPriorityOrder")):
                    yield comment, result, function, re.findall(r"(\w+)\s+(\S+?)\s*(?:,|$)", parameters)


class DeletedObjects(unittest.TestCase):
    def setUp(self):
        lab = Cluster(["N1", "N2", "N3"], instant=True)
        self.addCleanup(lab.close)
        api = self.api = lab.api
        cluster = api.OpenCluster("C1")
        lab.ctl("network", "create", "Gone", "10.9.0.0/24")
        lab.ctl("cluster", "create", "C2", "--node", "M1")
        api.CreateClusterGroupSet(api.OpenCluster("C2"), "Remote")
        api.ClusterCreateAffinityRule(cluster, "Rule", constants.CLUS_AFFINITY_RULE_SAME_NODE)

        def objects(name, node):
            group = api.CreateClusterGroup(cluster, name)
            return {"HGROUP": group, "HRESOURCE": api.CreateClusterResource(group, name, "Generic Service", 0),
                    "HGROUPSET": api.CreateClusterGroupSet(cluster, name), "HNODE": api.OpenClusterNode(cluster, node)}
        self.live = {**objects("Live", "N1"), "HCLUSTER": cluster}
        gone = self.gone = objects("Gone", "N3")
        gone["HNETWORK"] = api.OpenClusterNetwork(cluster, "Gone")
        interface = clusapi.TextBuffer()
        api.GetClusterNetInterface(cluster, "N3", "Gone", interface, clusapi.DWORD(len(interface)))
        gone["HNETINTERFACE"] = api.OpenClusterNetInterface(cluster, interface)
        self.assertEqual([0] * 3, [api.DestroyClusterGroup(gone["HGROUP"]), api.EvictClusterNode(gone["HNODE"]),
                                   api.DeleteClusterGroupSet(gone["HGROUPSET"])])
        lab.ctl("--cluster", "C1", "network", "delete", "Gone")

    def argument(self, function, kind, name):
        if name == "dwControlCode":
            subject = re.match(r"Cluster(\w*)Control", function)[1].upper()
            return getattr(constants, f"CLUSCTL_{subject}_GET_COMMON_PROPERTIES")
        if kind == "LPCWSTR":
            return TEXTS.get(name, "Other")
        if kind in ("DWORD", "BOOL", "REGSAM", "ULONGLONG", "CLUSTER_NODE_RESUME_FAILBACK_TYPE"):
            return int(name in ("dwType", "samDesired", "bDrainNode"))
        if name.endswith("[]") or name in ("hHostNode", "hNodeDrainTarget"):
            return None
        return {"LPWSTR": clusapi.TextBuffer(), "LPDWORD": clusapi.DWORD(261),
                "HRESULT": ctypes.byref(clusapi.LONG()), **self.live}.get(kind)

    def test_each_function_returns_the_code_that_its_header_names(self):
        calls = 0
        for comment, result, function, parameters in prototypes():
            for place, (kind, name) in enumerate(parameters):
                if kind not in CODES or name.endswith("[]") or name == "hHostNode":
                    continue
                calls += 1
                with self.subTest(function=function, parameter=name):
                    arguments = [self.argument(function, *each) for each in parameters]
                    arguments[place] = self.gone[kind]
                    returned = getattr(self.api, function)(*arguments)
                    expected = EXCEPTIONS.get(re.sub(r"Ex2?$", "", function), CODES[kind][0])
                    code = returned if result == "DWORD" else self.api.error().winerror
                    self.assertEqual(expected, errors.name_of(code))
                    # A comment that names neither code refers to another function. The remote set is given by name.
                    named = [each for each in CODES[kind] if each in comment and "CrossCluster" not in function]
                    self.assertIn(expected, named or [expected])
        self.assertGreater(calls, 140)


if __name__ == "__main__":
    unittest.main()
