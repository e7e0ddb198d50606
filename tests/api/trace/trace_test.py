"""CLUSAPI_TRACE, on the program trace_guest. Its command is this test's arguments."""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

GUEST = sys.argv[1:]
ROOT = pathlib.Path(__file__).resolve().parents[3]
SECRET = "hunter2-hunter2"


def run(folder, trace, *arguments):
    environment = dict(os.environ, CLUSAPI_TRACE=trace, CLUSAPI_STATE_DIR="state")
    done = subprocess.run([*GUEST, *arguments], cwd=folder, env=environment, capture_output=True, check=True)
    return done.stdout.decode().replace("\r", ""), done.stderr.decode()


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)


class Records(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory() as folder:
            run(folder, "trace.jsonl")
            cls.text = pathlib.Path(folder, "trace.jsonl").read_text(encoding="utf-8")
        cls.records = [json.loads(line) for line in cls.text.split("\n")[:-1]]

    def calls(self, function):
        return [record for record in self.records if record.get("function") == function]

    def test_a_create_shows_its_configuration_and_the_new_handle(self):
        call, = self.calls("CreateCluster")
        config = call["arguments"]["pConfig"]
        self.assertEqual((config["lpszClusterName"], config["ppszNodeNames"]), ("C1", ["N1", "N2"]))
        self.assertEqual(call["result"], {"kind": "cluster", "name": "C1", "handle": 1})
        self.assertGreater(call["microseconds"], 0)

    def test_calls_of_a_callback_stand_before_the_call_that_has_run_it(self):
        self.assertEqual(self.records[0]["function"], "GetNodeClusterState")

    def test_a_failure_has_its_code_and_name(self):
        call, = self.calls("OpenClusterGroup")
        self.assertEqual((call["result"], call["error"]), (None, {"value": 5013, "constant": "ERROR_GROUP_NOT_FOUND"}))

    def test_a_failure_has_its_own_cause_and_no_older_one(self):
        self.assertIn("not implemented", self.calls("BackupClusterDatabase")[0]["cause"])
        self.assertNotIn("cause", self.calls("CloseClusterGroup")[1])

    def test_a_state_has_its_name_and_outputs(self):
        call, = self.calls("GetClusterGroupState")
        self.assertEqual(call["result"], {"value": 1, "constant": "ClusterGroupOffline"})
        self.assertEqual((call["arguments"]["lpcchNodeName"], call["outputs"]["lpcchNodeName"]), (64, 2))
        self.assertIn(call["outputs"]["lpszNodeName"], ("N1", "N2"))

    def test_a_buffer_that_is_too_small_shows_the_size_and_no_text(self):
        call, = self.calls("GetClusterInformation")
        self.assertEqual((call["error"]["value"], call["outputs"]), (234, {"lpcchClusterName": 2}))

    def test_a_count_is_no_error(self):
        call, = self.calls("ClusterGetEnumCount")
        self.assertEqual((call["result"], call.get("error")), (2, None))

    def test_a_control_code_has_its_name_and_a_property_list_its_names(self):
        arguments = self.calls("ClusterResourceControl")[0]["arguments"]
        self.assertEqual(arguments["dwControlCode"]["constant"], "CLUSCTL_RESOURCE_SET_PRIVATE_PROPERTIES")
        self.assertEqual(arguments["lpInBuffer"], {"properties": ["Password"]})
        self.assertEqual(arguments["hResource"]["name"], "App")

    def test_pointers_that_the_function_does_not_follow_are_not_followed(self):
        unknown, empty = (call["arguments"]["pConfig"] for call in self.calls("CreateClusterCNOless"))
        self.assertEqual((unknown, empty["fEmptyCluster"]), ({"dwVersion": 0}, True))

    def test_a_list_of_names_is_read_as_far_as_its_size_says(self):
        arguments = self.calls("ClusterGroupOpenEnumEx")[0]["arguments"]
        self.assertEqual(arguments["lpszProperties"], ["Priority", "Description"])
        self.assertEqual(arguments["lpszRoProperties"], [])

    def test_an_item_of_a_list_has_its_name(self):
        name = self.calls("ClusterGroupEnumEx")[0]["outputs"]["pItem"]["lpszName"]
        self.assertIn(name, ("Available Storage", "Cluster Group", "Web"))

    def test_a_port_shows_what_it_is_asked_for_and_what_it_tells(self):
        asked = self.calls("CreateClusterNotifyPortV2")[0]["arguments"]
        told = self.calls("GetClusterNotifyV2")[0]["outputs"]
        self.assertEqual(asked["hChange"]["constant"], "INVALID_HANDLE_VALUE")
        self.assertEqual((asked["Filters"], told["lpdwNotifyKey"]), ([told["pFilterAndType"]], 7))

    def test_secrets_stay_out(self):
        for function in ("ClusterRegSetValue", "ClusterRegQueryValue", "SetClusterServiceAccountPassword"):
            self.assertTrue(self.calls(function))
        self.assertNotIn(SECRET[:4], self.text)

    def test_hostile_text_stays_text(self):
        self.assertEqual(self.calls("OpenClusterGroup")[0]["arguments"]["lpszGroupName"], 'no "such" group\\')
        self.assertEqual(self.calls("OpenClusterResource")[0]["arguments"]["lpszResourceName"], "a\n\x1b\ufffd")

    def test_a_handle_that_is_used_after_its_close_is_named(self):
        first, second = (call["arguments"]["hGroup"] for call in self.calls("CloseClusterGroup")[:2])
        self.assertEqual(second, dict(first, closed=True))
        self.assertEqual(self.calls("CloseClusterNode")[0]["arguments"]["hNode"], {"kind": "invalid"})

    def test_the_end_lists_the_handles_that_were_never_closed(self):
        left = [(record["never_closed"]["kind"], record["never_closed"].get("name"), record["opened_by"])
                for record in self.records if "never_closed" in record]
        self.assertEqual(left, [("resource", "App", "CreateClusterResource"), ("key", "Mine", "ClusterRegCreateKey")])


class Places(InFolder):
    def test_text_has_one_line_for_each_record(self):
        lines = run(self.folder, "stderr")[1].split("\n")[:-1]
        for line in lines:
            self.assertRegex(line, r"^\d{4}-\d\d-\d\dT[\d:.]{15}Z \[\d+/\d+\] (\w+\(.*\) = .* <\d+ us>|leaked: )")
        text = "\n".join(lines)
        self.assertIn(r'OpenClusterGroup(hCluster=cluster#1 "C1", lpszGroupName="no \"such\" group\\") = NULL, '
                      "error 5013 ERROR_GROUP_NOT_FOUND <", text)
        self.assertIn('CloseClusterGroup(hGroup=closed group#2 "Web") = FALSE, error 6 ERROR_INVALID_HANDLE', text)
        self.assertIn('leaked: resource#3 "App", from CreateClusterResource', text)
        self.assertNotIn("\x1b", text)

    def test_a_program_sees_the_same_with_and_without(self):
        (self.folder / "a").mkdir()
        plain, silence = run(self.folder / "a", "")
        traced, lines = run(self.folder, "stderr:json")
        self.assertEqual((traced, silence), (plain, ""))
        self.assertIn("function", json.loads(lines.split("\n")[0]))

    def test_a_file_that_cannot_be_written_is_told_once_and_stops_nothing(self):
        told = run(self.folder, "no/such/folder")[1]
        self.assertRegex(told, r"^clusapi: CLUSAPI_TRACE: cannot write to .*folder\. .*\n$")

    def test_a_word_by_which_nobody_means_a_file_makes_none(self):
        for value, said in (("0", "^$"), ("1", r"OpenCluster\("), ("stderr:debug", "cannot write to stderr:debug")):
            self.assertRegex(run(self.folder, value, "observe")[1], said)
        self.assertLessEqual(set(os.listdir(self.folder)), {"state"})

    def test_an_observer_hears_each_call_of_the_program_until_it_is_taken_away(self):
        for trace in ("", "trace"):
            self.assertEqual(run(self.folder, trace, "observe")[0], "OpenCluster\nClusapiObserveCalls\n")


class Entries(unittest.TestCase):
    def test_every_function_with_a_prototype_has_one_except_the_test_interface(self):
        exported = re.findall(r"(?m)^  (?!ClusapiTest)(\w+) +; @", (ROOT / "exports.def").read_text())
        entries = re.findall(r"CLUS_ENTRY\(\w+, (\w+),", pathlib.Path(os.environ["CLUS_ENTRIES"]).read_text())
        self.assertEqual(sorted(entries), sorted(exported))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
