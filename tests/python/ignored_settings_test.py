"""What the library says of settings that it ignores or cannot use, and of gaps (docs/reference/configuration.md)."""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

import clusapi
from interface_lab import Requests

LIBRARY = pathlib.Path(clusapi.load()._name)
PROGRAM = "import ctypes, sys; ctypes.CDLL(sys.argv[1]).OpenCluster(None)"


@unittest.skipUnless(sys.platform == "linux", "the search path is that of Linux")
@unittest.skipIf(os.path.exists("/etc/clusapi/clusapi.json"), "this machine is part of a site")
class Settings(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.root = pathlib.Path(folder.name).resolve()
        for name in "lib", "other", "third":
            (cls.root / name).mkdir()
        cls.library = shutil.copy(LIBRARY, cls.root / "lib")

    def said(self, files, **variables):
        """Returns the log of a program that calls the copy of the library in lib, while the files exist."""
        for name, content in files.items():
            (self.root / name).write_text(json.dumps(content))
        with tempfile.TemporaryDirectory() as home:
            done = subprocess.run([sys.executable, "-ISc", PROGRAM, self.library], cwd=self.root, capture_output=True,
                                  env={"HOME": home, "CLUSAPI_LOG": "stderr:warning", **variables}, text=True,
                                  check=True)
        for name in files:
            (self.root / name).unlink()
        return done.stderr.replace(f"{self.root}/", "")

    def test_each_file_that_is_not_read_is_named_once_with_the_reason(self):
        own, other, third = (name + "/clusapi.json" for name in ("lib", "other", "third"))
        search = {"LD_LIBRARY_PATH": ":".join(str(self.root / name) for name in ("other", "other/.", "lib", "third"))}
        for files, variables, unread, why in [
                ([own], {}, [], ""),
                ([own], {"CLUSAPI_STATE_DIR": "state"}, [own], "CLUSAPI_STATE_DIR is set"),
                ([own, other], {"CLUSAPI_CONFIG": other}, [own], other + " has priority"),
                ([own, other, third], search, [other, third], own + " has priority"),
                ([third], search, [third], "the library is in another folder, lib"),
                ([third], {**search, "CLUSAPI_STATE_DIR": "state2"}, [third], "CLUSAPI_STATE_DIR is set")]:
            lines = [line for line in self.said(dict.fromkeys(files, {}), **variables).splitlines()
                     if "name it in CLUSAPI_CONFIG" in line]
            self.assertEqual(len(unread), len(lines), (files, variables, lines))
            for file, line in zip(unread, lines):
                self.assertRegex(line, f"{file}.*{why}")

    def test_a_file_with_the_ending_txt_is_named_unless_the_right_one_exists(self):
        self.assertIn("lib/clusapi.json.txt is not read", self.said({"lib/clusapi.json.txt": {}}))
        self.assertNotIn(".txt", self.said({"lib/clusapi.json.txt": {}, "lib/clusapi.json": {}}))

    def test_settings_of_a_site_have_no_effect_on_a_simulated_cluster(self):
        for site, is_told in ({}, False), ({"port": 7001}, True), ({"folder": "/var/empty"}, True):
            self.assertEqual(is_told, "clusnode has no effect" in self.said({"lib/clusapi.json": {"clusnode": site}}))

    def test_a_wrong_value_is_named_with_what_is_expected(self):
        for config, variables, words in [
                ({}, {"CLUSAPI_RELEASE": "1999"}, 'CLUSAPI_RELEASE is "1999"; expected .*2019'),
                ({"trace": "stderr"}, {}, 'trace: is "stderr"; expected true, false, or a file'),
                ({"strict": {}}, {}, "strict: is an object; expected true or false"),
                ({}, {"CLUSAPI_TRACE": "stdout"}, "CLUSAPI_TRACE: cannot write to stdout")]:
            self.assertRegex(self.said({"lib/clusapi.json": config}, **variables), words)

    def test_the_first_line_names_each_setting_that_changes_results(self):
        phrases = "strict mode", "instant mode", "setup calls take 7 ms", "scenario has faults", "; trace t.log"
        faults = [{"nodes": {"*": {"status": 5}}}, {"resources": {"*": {"status": 5}}},
                  {"phases": {"phase": 200, "status": 5}}]
        for config, phrase in [({}, None), ({"strict": True}, 0), ({"instant": True}, 1),
                               ({"scenario": {"pace_ms": 7}}, 2), *(({"scenario": each}, 3) for each in faults),
                               ({"trace": "../t.log"}, 4)]:
            line = self.said({"lib/clusapi.json": config}, CLUSAPI_LOG="stderr").splitlines()[0]
            self.assertRegex(line, "INFO clusapi .* from lib/ in program .*configuration lib/clusapi.json.*folder")
            self.assertEqual(phrase, next((i for i, each in enumerate(phrases) if each in line), None), line)

    def test_a_log_or_a_trace_that_cannot_be_written_is_named(self):
        self.assertRegex(self.said({"lib/clusapi.json": {"log": {"file": "none/a.log"}}}),
                         "none/a.log cannot be written")
        self.assertRegex(self.said({"lib/clusapi.json": {"trace": "none/a.log"}}), "trace .*a.log cannot be written")
        self.assertNotIn("cannot be written", self.said({"lib/clusapi.json": {"trace": True}}))


class Warnings(Requests):
    def test_a_rule_warns_once_whatever_its_object(self):
        self.begin([])
        first = {"code": 5, "call": "A", "reason": "First.", "remedy": "Do."}
        for change in {}, {"reason": "Second."}, {"code": 6}, {"call": "B"}, {"remedy": "Undo."}:
            self.ask("warning add", **{**first, **change})
        self.assertEqual((4, 0), (self.lab.log().count("First."), self.lab.log().count("Second.")))
        self.told(r"would fail A with ERROR_ACCESS_DENIED \(5\): First. Do.", r"\(6\)", "fail B", "Undo",
                  kind="warnings")
        self.ask("warning add", **first, advisory=True)
        self.told("^Windows may fail A: First. Do.$")

    def test_a_refusal_is_logged_once_and_is_no_warning(self):
        self.begin([])
        self.create()
        self.ask("clock advance", ms=30_000)
        self.add_resource("R")
        for _ in range(2):
            self.assertNotEqual(0, self.api.DestroyCluster(self.lab.handle, None, None, False))
        self.assertEqual((1, []), (self.lab.log().count("A call fails with ERROR_NONCORE_GROUPS_FOUND"), self.warned()))


class Gaps(Requests):
    def test_each_kind_is_one_advisory_with_its_names_until_it_is_cleared(self):
        self.begin()
        kinds = {"missing": "missing or not simulated: ", "supplied": "found those of clusapi: "}
        for kind in [*kinds, "desktop"]:  # docs/design/formats.md has the files
            (self.lab.folder / "gaps" / kind).mkdir(parents=True)
            for name in f"A-{kind}", f"a-{kind}", "b%20%2Fc%25":
                (self.lab.folder / "gaps" / kind / name).touch()
        self.assertEqual(3, len(self.ask("warning list")["advisories"]))
        text = "\n".join(self.warned("advisories"))
        for kind, words in kinds.items():
            self.assertIn(f"{words}A-{kind}, b /c%.", text)
        self.assertIn("Import-Module FailoverClusters", text)
        self.assertEqual([], self.warned("advisories"))


if __name__ == "__main__":
    unittest.main()
