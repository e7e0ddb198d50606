#!/usr/bin/env python3
"""The clusters that e3a016d has stored show what they showed then, and can still be changed.

  clusters_test.py CLUSCTL LOAD_SITE [CLASS]
"""
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

from answers import corrected, known_part

DATA = pathlib.Path(__file__).resolve().parents[1] / "data/e3a016d"
CLUSCTL, LOAD_SITE = sys.argv[1:3]


def parse_dump(text):
    """Returns the keys that `clusctl dump` has printed, each with its values: name, type and data."""
    keys = {}
    for line in text.splitlines():
        if line.startswith(" "):
            keys[next(reversed(keys))].append(re.split(r" {2,}", line.strip(), maxsplit=2))
        else:
            keys[line] = []
    return keys


class StoredCluster:
    """The tests of both kinds of state. A subclass has `kind` and `install()`."""
    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.state = pathlib.Path(folder.name)
        self.install()

    def clusctl(self, line):
        environment = {name: value for name, value in os.environ.items() if not name.startswith("CLUSAPI_")}
        environment["CLUSAPI_STATE_DIR"] = str(self.state)
        result = subprocess.run([CLUSCTL, "--cluster", "C1", *shlex.split(line)], env=environment, capture_output=True,
                                encoding="utf-8", check=False)
        self.assertEqual(result.returncode, 0, f"clusctl {line}: {result.stderr}")
        return result.stdout

    def expect_group(self, name, state, owner):
        group = json.loads(self.clusctl(f"group show {name} --json"))
        self.assertEqual((group["state"], group["owner"].upper()), (state, owner))

    def test_keeps_its_registry(self):
        """Only the keys Parameters show more than then: the private properties that nobody has set."""
        now = parse_dump(self.clusctl("dump"))
        then = parse_dump((DATA / f"{self.kind}-registry.txt").read_text(encoding="utf-8"))
        self.assertEqual([key for key in now if key not in then], [r"ResourceTypes\Virtual Machine\Parameters"])
        for key, values in then.items():
            self.assertEqual(now[key][:len(values)] if key.endswith(r"\Parameters") else now[key], values, key)

    def test_has_defaults_in_the_registry(self):
        resource = json.loads(self.clusctl("resource show 'Cluster Name' --json"))
        values = parse_dump(self.clusctl("dump"))[rf"Resources\{resource['id']}\Parameters"]
        self.assertIn(["HostRecordTTL", "REG_DWORD", "1200"], values)

    def test_opens_whole(self):
        rows = (DATA / f"{self.kind}-shown.jsonl").read_text(encoding="utf-8").splitlines()
        self.assertTrue(rows)
        for line, then in map(json.loads, rows):
            then = corrected(line, then)
            self.assertEqual(known_part(json.loads(self.clusctl(line)), then), then, "clusctl " + line)

    def add_required_properties(self):
        """The release started its resources without them."""
        for names, settings in (("'Web App' 'Web Log' Job", "CommandLine=a CurrentDirectory=."),
                                ("'Web Cache'", "ServiceName=a"), ("'Web Disk'", "DiskSignature=1")):
            for name in shlex.split(names):
                self.clusctl(f"resource set '{name}' --private {settings}")

    def test_can_be_changed(self):
        self.add_required_properties()
        self.clusctl("resource create New --group Web --type 'Generic Application' --needs 'Web App' --placeholders")
        self.clusctl("resource online New --wait")
        self.clusctl("group move Web N1 --wait")
        self.expect_group("Web", "Online", "N1")
        self.clusctl("resource online Job --wait")
        self.expect_group("Batch", "PartialOnline", "N1")
        self.clusctl("node resume N3")
        self.clusctl("group move Batch N3 --wait")
        self.expect_group("Batch", "PartialOnline", "N3")
        self.clusctl("cluster set Description=Changed")
        self.assertEqual(self.clusctl("cluster get Description"), "Changed\n")


class Folder(StoredCluster, unittest.TestCase):
    kind = "folder"

    def install(self):
        shutil.copyfile(DATA / "cluster.db", self.state / "cluster.db")
        (self.state / "cluster.db").chmod(0o600)

    def test_nodes_come_and_go(self):
        self.add_required_properties()
        self.clusctl("node up N5 --wait")
        self.clusctl("node add N6")
        self.clusctl("node down N2 --wait")
        self.expect_group("Web", "Online", "N1")
        nodes = {each["name"]: each["state"] for each in json.loads(self.clusctl("node list --json"))}
        self.assertEqual(nodes, {"N1": "Up", "N2": "Down", "N3": "Paused", "N5": "Up", "N6": "Up"})

    def test_the_down_nodes_of_6ff5efc_keep_their_reasons_and_return(self):
        shutil.copyfile(DATA.parent / "state-6ff5efc.db", self.state / "cluster.db")

        def reasons():
            return [each["reason"] for each in json.loads(self.clusctl("node list --json")) if each["state"] != "Up"]
        self.assertEqual(reasons(), ["Quarantined", "Isolated", "Off", "Stopped", "SplitOff", "Disconnected"])
        self.expect_group("VM", "Online", "ISOLATED")
        self.assertEqual(json.loads(self.clusctl("export"))["nodes"]["Quarantined"]["service"], "Started")
        self.clusctl("cluster heal")
        self.clusctl("fault clear --all")
        self.assertEqual(reasons(), ["Quarantined", "Isolated", "Off", "Stopped"])
        self.clusctl("quorum restore")
        self.assertEqual(reasons(), ["Quarantined"])


class Site(StoredCluster, unittest.TestCase):
    kind = "site"

    def install(self):
        subprocess.run([LOAD_SITE, DATA / "site-keys.txt", self.state], check=True)


unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
