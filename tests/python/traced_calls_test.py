"""Calls every function that has a prototype, and compares its trace record with what the caller passed and got."""
import ctypes
import pathlib
import re
import unittest

import clusapi
from clusapi import constants
from clusapi.testing import Cluster

PROTOTYPES = pathlib.Path(clusapi.__file__).with_name("functions.txt").read_text(encoding="ascii").splitlines()
KINDS = {"HCLUSTER": "cluster", "HNODE": "node", "HGROUP": "group", "HGROUPSET": "set", "HRESOURCE": "resource",
         "HNETWORK": "network", "HNETINTERFACE": "interface", "HKEY": "key", "HCHANGE": "port",
         "HREGBATCHPORT": "port", "HREGBATCH": "batch", "HREGREADBATCH": "batch", "HREGREADBATCHREPLY": "reply",
         "HREGBATCHNOTIFICATION": "reply"}
# These wait, or change what the other calls need. Calls that close a handle come last.
OMITTED = re.compile("Clusapi|[GS]etLastError|DestroyCluster$|EvictClusterNode|ClusterRegGetBatchNotification")


def prototypes():
    for line in sorted(PROTOTYPES, key=lambda line: "Close" in line):
        result, name, parameters = re.fullmatch(r"(.*?) ?(\w+)\((.*)\)", line).groups()
        if not OMITTED.match(name):
            yield result, name, [re.fullmatch(r"(.*?) ?(\w+)(\[\])?", each).groups("")
                                 for each in parameters.split(", ") if each]


def kind_of(handle_type):
    return "enumeration" if "ENUM" in handle_type else KINDS.get(handle_type)


class TracedCalls(unittest.TestCase):
    def setUp(self):
        self.lab = Cluster(["N1", "N2"], instant=True)
        self.addCleanup(self.lab.close)
        self.addCleanup(self.lab.request, "test end")  # the walk leaves handles open
        api = self.api = self.lab.api
        cluster = api.OpenCluster("C1")
        group = api.CreateClusterGroup(cluster, "Web")
        key = api.GetClusterKey(cluster, constants.KEY_ALL_ACCESS)
        named = {"HCLUSTER": (cluster, "C1"), "HNODE": (api.OpenClusterNode(cluster, "N2"), "N2"),
                 "HGROUP": (group, "Web"), "HGROUPSET": (api.CreateClusterGroupSet(cluster, "Set"), "Set"),
                 "HRESOURCE": (api.CreateClusterResource(group, "App", "Generic Application", 0), "App"),
                 "HNETWORK": (api.OpenClusterNetwork(cluster, "Cluster Network 1"), "Cluster Network 1"),
                 "HNETINTERFACE": (api.OpenClusterNetInterface(cluster, "N1 - Ethernet"), "N1 - Ethernet"),
                 "HKEY": (key, "")}
        self.names = {kind: name for kind, (_, name) in named.items()}
        self.handles = {kind: handle for kind, (handle, _) in named.items()}
        self.handles.update(self.other_handles(cluster, key))
        self.assertTrue(all(self.handles.values()), self.handles)

    def other_handles(self, cluster, key):
        def output_of(function, *arguments):
            handle = clusapi.HANDLE()
            self.assertEqual(0, function(*arguments, ctypes.byref(handle)))
            return handle
        api, own = self.api, self.handles
        port = output_of(api.ClusterRegCreateBatchNotifyPort, key)
        batch = output_of(api.ClusterRegCreateBatch, key)
        api.ClusterRegBatchAddCommand(batch, constants.CLUSREG_CREATE_KEY, "Mine", 0, None, 0)
        api.ClusterRegCloseBatch(batch, True, None)
        read_batch = output_of(api.ClusterRegCreateReadBatch, key)
        return {
            "HCHANGE": api.CreateClusterNotifyPort(clusapi.HCHANGE(-1), cluster, constants.CLUSTER_CHANGE_ALL, 1),
            "HREGBATCHPORT": port, "HREGBATCHNOTIFICATION": output_of(api.ClusterRegGetBatchNotification, port),
            "HREGBATCH": output_of(api.ClusterRegCreateBatch, key),
            "HREGREADBATCH": output_of(api.ClusterRegCreateReadBatch, key),
            "HREGREADBATCHREPLY": output_of(api.ClusterRegCloseReadBatch, read_batch),
            "HCLUSENUM": api.ClusterOpenEnum(cluster, 1), "HCLUSENUMEX": api.ClusterOpenEnumEx(cluster, 1, None),
            "HNODEENUM": api.ClusterNodeOpenEnum(own["HNODE"], 1),
            "HNODEENUMEX": api.ClusterNodeOpenEnumEx(own["HNODE"], 1, None),
            "HGROUPENUM": api.ClusterGroupOpenEnum(own["HGROUP"], 1),
            "HGROUPENUMEX": api.ClusterGroupOpenEnumEx(cluster, None, 0, None, 0, 0),
            "HGROUPSETENUM": api.ClusterGroupSetOpenEnum(cluster),
            "HRESENUM": api.ClusterResourceOpenEnum(own["HRESOURCE"], 4),
            "HRESENUMEX": api.ClusterResourceOpenEnumEx(cluster, None, 0, None, 0, 0),
            "HRESTYPEENUM": api.ClusterResourceTypeOpenEnum(cluster, "Generic Service", 1),
            "HNETWORKENUM": api.ClusterNetworkOpenEnum(own["HNETWORK"], 1),
            "HNETINTERFACEENUM": api.ClusterNetInterfaceOpenEnum(cluster, None, None)}

    def argument(self, kind, name, is_array):
        if is_array:
            return None
        if kind in ("LPCWSTR", "PCWSTR"):
            return None if "Properties" in name else "text of " + name
        if kind in ("DWORD", "BOOL", "REGSAM", "ULONGLONG", "LONGLONG", "DWORD_PTR", "SECURITY_INFORMATION"):
            return int(name in ("dwType", "samDesired", "bDrainNode", "DesiredAccess", "dwNotifyKey"))
        if kind.startswith("CLUS") and "*" not in kind:
            return 0
        return {"LPWSTR": clusapi.TextBuffer(), "LPDWORD": clusapi.DWORD(261), "GUID": clusapi.GUID(),
                "NOTIFY_FILTER_AND_TYPE": clusapi.NOTIFY_FILTER_AND_TYPE(), **self.handles}.get(kind)

    def check_argument(self, kind, name, passed, call):
        shown = call.arguments[name]
        if passed is None:
            self.assertIsNone(shown, name)
        elif kind in self.handles:
            self.assertEqual((kind_of(kind), self.names.get(kind)), (shown["kind"], shown.get("name")), name)
        elif name == "dwControlCode":
            self.assertEqual(passed, shown["value"])
        elif "Password" in name:
            self.assertEqual({}, shown)
        elif isinstance(passed, (int, str)):
            self.assertEqual(passed, shown, name)
            self.assertEqual(kind == "BOOL", isinstance(shown, bool), name)
        elif not call.error and kind in ("LPWSTR", "LPDWORD") and name != "lpmszInterfaceNameList":
            self.assertEqual(passed.value, call.outputs[name], name)

    def check_result(self, kind, returned, last_error, call):
        if kind.endswith("_STATE"):
            self.assertEqual((returned, last_error if returned == -1 else 0), (call.result["value"], call.error))
        elif kind_of(kind):
            self.assertEqual(kind_of(kind) if returned else None, call.result and call.result["kind"])
            self.assertEqual(0 if returned else last_error, call.error)
        elif kind == "BOOL":
            self.assertEqual((bool(returned), 0 if returned else last_error), (call.result, call.error))
        elif kind in ("DWORD", "LONG"):
            self.assertEqual((returned, 0 if "EnumCount" in call.function else returned), (call.result, call.error))

    def test_each_record_has_the_arguments_outputs_and_result_of_its_call(self):
        succeeded = 0
        for result, function, parameters in prototypes():
            with self.subTest(function):
                arguments = [self.argument(*each) for each in parameters]
                mark = self.lab.mark()
                returned = getattr(self.api, function)(*arguments)
                last_error = self.api.last_error()
                call, = self.lab.calls(since=mark)
                self.assertEqual((function, [name for _, name, _ in parameters]), (call.function, list(call.arguments)))
                for (kind, name, _), passed in zip(parameters, arguments):
                    self.check_argument(kind, name, passed, call)
                self.check_result(result, returned, last_error, call)
                succeeded += not call.error
        self.assertGreater(succeeded, 80, "too few calls have outputs")


if __name__ == "__main__":
    unittest.main()
