"""The clusctl of a release and today's take turns on one state folder.

  clusctl_test.py CLUSCTL RELEASED_CLUSCTL RELEASED_SOURCES [CLASS]
"""
import json
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile
import unittest

NEW, OLD, SOURCES = sys.argv[1:4]


class Case(unittest.TestCase):
    maxDiff = None

    def new_folder(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.environment = {**os.environ, "CLUSAPI_STATE_DIR": folder.name}

    def ctl(self, program, line, check=True):
        return subprocess.run([program, *shlex.split(line)], env=self.environment, capture_output=True, text=True,
                              check=check).stdout

    def nodes(self, program):
        shown = json.loads(self.ctl(program, "show --json", check=False))
        return shown["quorum"]["held"], [(each["state"], each["vote"]) for each in shown["nodes"]]


class Samples(Case):
    def test_the_clusters_of_the_release_open_whole(self):
        samples = sorted(pathlib.Path(SOURCES).glob("samples/clusters/*.json"))
        self.assertTrue(samples)
        for sample in samples:
            self.new_folder()
            self.ctl(OLD, "apply " + shlex.quote(str(sample)))
            # Releases up to 0.3.0 misspell this property, whose name is not case-sensitive.
            before = json.loads(self.ctl(OLD, "export --secrets").replace('"VmId"', '"VmID"')), self.nodes(OLD)
            exported = json.loads(self.ctl(NEW, "export --secrets"))
            # f502526 stores the cluster versions of a node, but does not export them.
            for name, node in exported["nodes"].items():
                stored = json.loads(self.ctl(OLD, f"node get {name} --json"))
                for key in {"NodeHighestVersion", "NodeLowestVersion"} & node.get("properties", {}).keys():
                    before[0]["nodes"][name].setdefault("properties", {})[key] = stored[key]
            self.assertEqual((exported, self.nodes(NEW)), before, sample.name)


class NodeStates(Case):
    SCRIPTS = [
        ["node down N3", "node up N3"],
        ["node down N3 --graceful", "quorum restore"],
        ["quorum cut", "node up N1 --force", "quorum restore"],
        ["cluster split N1", "node down N1", "node up N1", "cluster heal"],
        ["fault add --network 'Cluster Network 1' --node N3", "node down N2", "node up N2", "fault clear --all"],
        ["cluster set QuarantineThreshold=2", "node down N3", "node up N3", "node pause N2", "node down N3",
         "node up N3", "node up N3 --clear-quarantine"],
    ]

    def play(self, script, programs):
        self.new_folder()
        self.ctl(programs[1], "cluster create C1 --node N1,N2,N3")
        states = []
        for step, line in enumerate(script):
            self.ctl(programs[step % 2], line, check=False)
            states.append(self.nodes(NEW))
            self.assertEqual(self.nodes(OLD), states[-1], line)
        return states

    def test_each_goes_on_where_the_other_has_stopped(self):
        for script in self.SCRIPTS:
            alone = self.play(script, (OLD, OLD))
            self.assertNotEqual(alone[-2], alone[-1], script)
            for programs in (OLD, NEW), (NEW, OLD):
                self.assertEqual(self.play(script, programs), alone, script)


if not os.path.exists(OLD):
    sys.exit(77)
unittest.main(argv=[sys.argv[0], *sys.argv[4:]])
