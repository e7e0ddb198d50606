"""What a trace shows of a call, and what it hides (docs/reference/test-interface.md, docs/guides/testing.md)."""
import ctypes
import datetime
import json
import os
import re
import subprocess
import sys
import threading
import unittest

import clusapi
from clusapi import constants, properties
from interface_lab import INVALID, Requests

SET_PRIVATE = constants.CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES


class Records(Requests):
    def setUp(self):
        self.begin([])
        self.create()

    def record(self, function, *arguments):
        since = self.ask("calls mark")["mark"]
        getattr(self.api, function)(*arguments)
        return self.ask("calls list", since=since)[-1]

    def control(self, resource, values):
        data = properties.encode(values)
        return self.record("ClusterResourceControl", resource, None, SET_PRIVATE, data, len(data), None, 0, None)

    def test_a_cause_is_omitted_only_if_it_quotes_the_value_of_a_secret(self):
        self.begin([], strict=True)
        self.create()
        _, resource = self.add_resource("IP", kind="IP Address")
        secrets = ["Pass", "myPwd", "SECRET", "a_token", "ApiKey", "Credentials", "BypassWord", "Bypassphrase",
                   "abypass", "Quizpassive", "Apassive", "ZBYPASS", "aBypassKey", "Bypass_pass"]
        harmless = ["Other", "Passive", "aBypass", "zBypass", "A_bypass", "PassThru", "Keyboard", "MyKeywords",
                    "BypassBypass", "PassivePassive"]
        for name in secrets + harmless:
            record = self.control(resource, {name: "10.9.8.7", "Address": "10.9.8.7"})
            self.assertEqual((name in secrets, name in harmless),
                             ("cause is omitted" in record["cause"], "10.9.8.7" in json.dumps(record)), name)
            self.assertEqual({"properties": [name, "Address"]}, record["arguments"]["lpInBuffer"])
        for value, is_omitted in ("10.9 and more", True), ("10.", False), ("10.8", False):
            cause = self.control(resource, {"Key": value, "Address": "10.9.8.7"})["cause"]
            self.assertEqual(is_omitted, "10.9.8.7" not in cause)

    def test_long_texts_and_lists_are_cut(self):
        for name, shown in [("x" * 512, "x" * 512), ("x" * 513, "x" * 512 + "..."), ("a\U0001F600b", "a\U0001F600b")]:
            self.has(self.record("OpenClusterGroup", self.lab.handle, name)["arguments"], lpszGroupName=shown)
        group, resource = self.add_resource("R")
        names = [f"P{i}" for i in range(66)]
        for count in 64, 65, 66:
            shown = self.control(resource, dict.fromkeys(names[:count], 1))["arguments"]["lpInBuffer"]["properties"]
            self.assertEqual(names[:64] + [{}] * (count > 64), shown)
        nodes = (clusapi.HNODE * 65)(*[self.api.OpenClusterNode(self.lab.handle, each) for each in ("N2", "N1")] * 32)
        shown = [self.record("SetClusterGroupNodeList", group, count, nodes)["arguments"]["NodeList"]
                 for count in (64, 65)]
        self.assertEqual((["N2", "N1"] * 32, {}), ([each["name"] for each in shown[0]], shown[1]))

    def test_a_creation_shows_the_members_that_count(self):
        config = clusapi.CREATE_CLUSTER_CONFIG.of("a b", ["A", "B"], {"10.0.0.1": 24, "10.0.0.2": 24})
        named = {"dwVersion": config.dwVersion, "lpszClusterName": "a b"}
        for member, value, expected in [
                ("cNodes", 2, {**named, "ppszNodeNames": ["A", "B"], "pIpEntries": ["10.0.0.1", "10.0.0.2"]}),
                ("fEmptyCluster", 1, {**named, "fEmptyCluster": True}), ("dwVersion", 1, {"dwVersion": 1})]:
            setattr(config, member, value)
            self.assertEqual(expected, self.record("CreateCluster", config, None, None)["arguments"]["pConfig"])

    def test_a_short_buffer_shows_only_the_required_size_and_another_error_no_output(self):
        listing = self.api.ClusterOpenEnum(self.lab.handle, constants.CLUSTER_ENUM_NODE)
        for index, room, outputs in [(0, 3, {"lpdwType": 1, "lpszName": "N1", "lpcchName": 2}),
                                     (0, 2, {"lpcchName": 2}), (9, 3, None)]:
            record = self.record("ClusterEnum", listing, index, clusapi.DWORD(), clusapi.TextBuffer(),
                                 clusapi.DWORD(room))
            self.assertEqual((room, outputs), (record["arguments"]["lpcchName"], record.get("outputs")))

    def test_items_and_events_show_their_names(self):
        api, cluster, item = self.api, self.lab.handle, (ctypes.c_uint64 * 512)()
        for function, listing, name in [
                ("ClusterEnumEx", api.ClusterOpenEnumEx(cluster, constants.CLUSTER_ENUM_NODE, None), "^N1$"),
                ("ClusterGroupEnumEx", api.ClusterGroupOpenEnumEx(cluster, None, 0, None, 0, 0), "Group|Storage"),
                ("ClusterResourceEnumEx", api.ClusterResourceOpenEnumEx(cluster, None, 0, None, 0, 0), "^Cluster ")]:
            outputs = self.record(function, listing, 0, item, clusapi.DWORD(4096))["outputs"]
            self.assertRegex(outputs["pItem"]["lpszName"], name)
        wanted = {"dwObjectType": constants.CLUSTER_OBJECT_TYPE_NODE,
                  "FilterFlags": constants.CLUSTER_CHANGE_NODE_STATE_V2}
        given = clusapi.NOTIFY_FILTER_AND_TYPE(**wanted)
        port = api.CreateClusterNotifyPortV2(clusapi.HCHANGE(-1), cluster, ctypes.byref(given), 1, 77)
        self.has(self.ask("calls list")[-1]["arguments"], Filters=[wanted],
                 hChange={"value": -1, "constant": "INVALID_HANDLE_VALUE"})
        self.ask("node down", node="N3")
        record = self.record("GetClusterNotifyV2", port, ctypes.c_size_t(), ctypes.byref(given), *[None] * 10, 0)
        self.assertEqual({"lpdwNotifyKey": 77, "pFilterAndType": wanted}, record["outputs"])

    def test_the_last_1000_closed_handles_are_marked(self):
        def closed():
            listing = self.api.ClusterGroupSetOpenEnum(self.lab.handle)
            self.api.ClusterGroupSetCloseEnum(listing)
            return listing
        older, newer = [closed() for _ in range(1001)][:2]
        self.assertEqual([("invalid", None), ("enumeration", True)], [
            (shown["kind"], shown.get("closed")) for each in (older, newer)
            for shown in self.record("ClusterGroupSetGetEnumCount", each)["arguments"].values()])

    def test_a_record_has_its_caller_and_the_time_of_the_cluster(self):
        before_ms = self.ask("clock advance", ms=400 * 86_400_000)["time"]
        with self.playing("N2"):
            record = self.record("OpenCluster", None)
        self.has(record, computer="N2", process=os.getpid(), thread=threading.get_native_id())
        time_ms = datetime.datetime.fromisoformat(record["time"].replace("Z", "+00:00")).timestamp() * 1000
        self.assertTrue(before_ms - 1 <= time_ms <= self.ask("clock show")["time"] + 1, record)

    def test_changes_are_the_calls_that_took_effect(self):
        api, cluster = self.api, self.lab.handle
        node, key = api.OpenClusterNode(cluster, "N3"), api.GetClusterKey(cluster, constants.KEY_ALL_ACCESS)
        _, resource = self.add_resource("R")
        self.ask("fault add", function="ResumeClusterNode", lostReply=True)
        self.ask("resource hold", resource="R")
        since = self.ask("calls mark")["mark"]
        api.PauseClusterNodeEx(node, False, 0, None)
        for commits in False, True:
            api.ResumeClusterNode(node)  # only the first call finds the node paused
            batch = clusapi.HANDLE()
            api.ClusterRegCreateBatch(key, ctypes.byref(batch))
            api.ClusterRegCloseBatch(batch, commits, None)
        properties.read(api, resource)
        api.SetClusterName(cluster, "C2")
        api.OnlineClusterResource(resource)
        api.DeleteClusterResource(resource)
        self.assertEqual(["PauseClusterNodeEx", "ResumeClusterNode", "ClusterRegCloseBatch", "SetClusterName",
                          "OnlineClusterResource"],
                         [each["function"] for each in self.ask("calls list", since=since, changes=True)])
        api.PauseClusterNodeEx2(node, False, 0, None, None)
        for version, function, count in [(2, "PauseClusterNode", 2), (2, "PauseClusterNodeEx", 1),
                                         (3, "pauseclusternodeex", 2), (3, "PauseClusterNodeEx2", 1)]:
            with self.session(version) as session:
                self.assertEqual(count, len(self.send(session, "calls list", json.dumps({"function": function}))[1]))
        self.refuses(INVALID, "not from this state folder", "calls list", since=self.ask("calls mark")["mark"] + 1)

    def test_the_text_form_shows_each_kind_of_value(self):
        program = r"""import clusapi
api = clusapi.load()
cluster = api.OpenClusterEx("C1", 0x10000000, clusapi.DWORD())
api.OpenClusterGroup(cluster, 'a"\\\n')
node = api.OpenClusterNodeById(cluster, 2)
api.GetClusterNodeState(node), api.ResumeClusterNodeEx(node, 0, 0), api.CloseClusterNode(node)
api.PauseClusterNodeEx(node, False, 18, clusapi.HNODE(12345))"""
        done = subprocess.run([sys.executable, "-Sc", program], env={**os.environ, "CLUSAPI_TRACE": "stderr"},
                              capture_output=True, text=True, check=True)
        lines = re.findall(r"^\S+Z \[\d+/\d+\] (?!Clusapi)(.*?)(?: <\d+ us>(.*))?$", done.stderr, re.M)
        self.assertEqual([
            'OpenClusterEx(lpszClusterName="C1", DesiredAccess=0x10000000, GrantedAccess=...) = cluster#1 "C1"'
            " -> GrantedAccess=0x10000000",
            r'OpenClusterGroup(hCluster=cluster#1 "C1", lpszGroupName="a\"\\\n")'
            " = NULL, error 5013 ERROR_GROUP_NOT_FOUND",
            'OpenClusterNodeById(hCluster=cluster#1 "C1", nodeId=2) = node#2 "N2"',
            'GetClusterNodeState(hNode=node#2 "N2") = ClusterNodeUp',
            'ResumeClusterNodeEx(hNode=node#2 "N2", eResumeFailbackType=0, dwResumeFlagsReserved=0)'
            " = 5058 ERROR_CLUSTER_NODE_NOT_PAUSED", 'CloseClusterNode(hNode=node#2 "N2") = TRUE',
            'PauseClusterNodeEx(hNode=closed node#2 "N2", bDrainNode=FALSE, dwPauseFlags=0x12,'
            " hNodeDrainTarget=invalid handle) = 6 ERROR_INVALID_HANDLE",
            'leaked: cluster#1 "C1", from OpenClusterEx'], [call for call, _ in lines])
        self.assertIn("not among the Groups", lines[1][1])


if __name__ == "__main__":
    unittest.main()
