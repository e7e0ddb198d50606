"""The Python package of an installation. Each test has a state folder of its own."""
import contextlib
import csv
import ctypes
import io
import os
import pathlib
import pickle
import re
import tempfile
import unittest

import clusapi
from clusapi import DWORD, LPCWSTR, TextBuffer, errors

ROOT = pathlib.Path(__file__).resolve().parent.parent.parent


def table(name):
    with open(ROOT / "tests" / "data" / name, encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE))


class WithState(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.environ["CLUSAPI_STATE_DIR"] = folder.name
        self.api = clusapi.load()

    def create(self, *nodes):
        cluster = self.api.CreateCluster(clusapi.CREATE_CLUSTER_CONFIG.of("C1", nodes), None, None)
        self.assertTrue(cluster, self.api.error())
        self.addCleanup(self.api.CloseCluster, cluster)
        return cluster


class Calls(WithState):
    def test_progress_gets_names_as_text(self):
        seen = []

        @clusapi.PCLUSTER_SETUP_PROGRESS_CALLBACK
        def progress(argument, phase, phase_type, severity, percent, name, status):
            seen.append((percent, name.value))
            return True

        cluster = self.api.CreateCluster(clusapi.CREATE_CLUSTER_CONFIG.of("Größe", ["N1", "N2"]), progress, None)
        self.assertTrue(cluster, self.api.error())
        self.api.CloseCluster(cluster)
        self.assertIn("N2", [name for _, name in seen])
        self.assertEqual(100, seen[-1][0])

    def test_wait_that_cannot_end_tells_why(self):
        group = self.api.CreateClusterGroup(self.create("N1"), "Web")
        self.addCleanup(self.api.CloseClusterGroup, group)
        self.api.CloseClusterResource(self.api.CreateClusterResource(group, "Web Name", "Network Name", 0))
        self.api.OnlineClusterGroup(group, None)
        error = self.api.error(self.api.ClusapiGetOutcome(group, 1))  # CLUSAPI_GOAL_ONLINE
        self.assertEqual(errors.ERROR_DEPENDENCY_NOT_FOUND, error.winerror)
        self.assertIn('"Web Name"', error.cause)
        text = clusapi.TextBuffer(1000)
        self.assertEqual(0, self.api.ClusapiGetExplanation(group, 0, None, text, clusapi.DWORD(len(text))))
        self.assertEqual(error.cause, text.value)

    def test_text_comes_back_as_it_went_in(self):
        cluster = self.create("N1")
        for name in ("Web", "Größe", "\U0001F600 group"):
            group = self.api.CreateClusterGroup(cluster, name)
            self.assertTrue(group, self.api.error())
            self.api.CloseClusterGroup(group)
            enumeration = self.api.ClusterOpenEnum(cluster, 8)  # CLUSTER_ENUM_GROUP
            found = set()
            for index in range(self.api.ClusterGetEnumCount(enumeration)):
                text = TextBuffer(256)
                self.assertEqual(errors.ERROR_SUCCESS, self.api.ClusterEnum(enumeration, index, DWORD(), text, DWORD(256)))
                found.add(text.value)
            self.api.ClusterCloseEnum(enumeration)
            self.assertIn(name, found)

    def test_length_of_text_is_written_to_the_count(self):
        cluster, length = self.create("N1"), DWORD(0)
        self.assertEqual(errors.ERROR_MORE_DATA, self.api.GetClusterInformation(cluster, None, length, None))
        self.assertEqual(2, length.value)

    def test_handle_of_another_kind_is_refused_before_the_call(self):
        cluster = self.create("N1")
        with self.assertRaises(ctypes.ArgumentError):
            self.api.CloseClusterNode(cluster)

    def test_null_handle_is_false_and_the_error_says_why(self):
        group = self.api.OpenClusterGroup(self.create("N1"), "Web")
        self.assertFalse(group)
        error = self.api.error()
        self.assertIsInstance(error, OSError)
        self.assertEqual(errors.ERROR_GROUP_NOT_FOUND, error.winerror)
        self.assertIn("ERROR_GROUP_NOT_FOUND (5013)", str(error))
        self.assertIn("Web", error.cause)
        self.assertIn(error.cause, str(error))

    def test_returned_code_becomes_an_error(self):
        error = self.api.error(self.api.GetNodeClusterState("N1", None))
        self.assertEqual(errors.ERROR_INVALID_PARAMETER, error.winerror)

    def test_error_without_a_cause_has_words(self):
        self.assertRegex(str(clusapi.ClusterError(5896)), r"^ERROR_CLUSTER_EVICT_WITHOUT_CLEANUP \(5896\): .*evicted")

    def test_error_reaches_another_process_as_it_is(self):
        self.assertFalse(self.api.OpenCluster("Missing"))
        error = self.api.error()
        copy = pickle.loads(pickle.dumps(error))
        self.assertIsInstance(copy, clusapi.ClusterError)
        self.assertEqual((error.winerror, error.cause, str(error)), (copy.winerror, copy.cause, str(copy)))


class Loading(unittest.TestCase):
    def test_library_that_is_not_there_is_named(self):
        with self.assertRaisesRegex(OSError, "nowhere"):
            clusapi.load("nowhere/libclusapi.so")


class Types(unittest.TestCase):
    def test_structures_have_the_sizes_of_windows(self):
        column = "x64_size" if ctypes.sizeof(ctypes.c_void_p) == 8 else "x86_size"
        sizes = {row["type"]: int(row[column]) for row in table("abi-layout.tsv") if row["kind"] == "struct"}
        self.assertEqual(sizes["CREATE_CLUSTER_CONFIG @GA"], ctypes.sizeof(clusapi.CREATE_CLUSTER_CONFIG))
        for name in ("CLUSTER_IP_ENTRY", "NOTIFY_FILTER_AND_TYPE"):
            self.assertEqual(sizes[name], ctypes.sizeof(getattr(clusapi, name)), name)

    def test_null_text_has_no_value(self):
        self.assertIsNone(LPCWSTR().value)
        self.assertEqual("", LPCWSTR("").value)

    def test_every_function_has_the_prototype_of_the_header(self):
        known = (ROOT / "python/clusapi/functions.txt").read_text(encoding="ascii").splitlines()
        wanted = [row["prototype"].replace(" WINAPI ", " ") for row in table("exports.tsv") if row["prototype"] != "unknown"]
        self.assertEqual([], [prototype for prototype in wanted if prototype not in known])

    def test_every_error_has_the_name_and_value_of_the_header(self):
        for row in table("abi-layout.tsv"):
            if row["kind"] == "error" and " " not in row["member"]:
                self.assertEqual(int(row["value_dec"]), getattr(errors, row["member"], None), row["member"])


class Page(WithState):
    def test_example_runs_as_it_stands(self):
        example = re.search(r"## Example\n.*?```python\n(.*?)```", (ROOT / "docs/guides/programming.md").read_text(encoding="utf-8"), re.DOTALL)
        for _ in range(2):  # the second time there is a cluster
            output = io.StringIO()
            with contextlib.redirect_stdout(output):
                exec(compile(example.group(1), "docs/guides/programming.md", "exec"), {"__name__": "__main__"})
            self.assertTrue(output.getvalue().endswith("Nodes: N1, N2, N3\nCluster Group is online on N1.\n"), output.getvalue())


if __name__ == "__main__":
    unittest.main()
