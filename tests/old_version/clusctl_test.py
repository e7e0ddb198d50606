"""The clusctl of a release and today's take turns on one state folder.

  clusctl_test.py CLUSCTL RELEASED_CLUSCTL RELEASED_SOURCES [CLASS...]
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
REQUEST = """
import ctypes, sys
api, session, reply = ctypes.CDLL(sys.argv[1]), ctypes.c_void_p(), ctypes.c_char_p()
assert api.ClusapiTestOpen(4, None, None, ctypes.byref(session)) == 0
assert api.ClusapiTestRequest(session, b"C1", sys.argv[2].encode(), None, ctypes.byref(reply)) == 0
print(reply.value.decode())
"""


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


class AccountsAndFaults(Case):
    """What releases store from 0.5.0 on. One version writes it, the other acts on it, and the first sees the result."""
    CORE = {"Address": {"type": "IP Address", "core": True, "private": {"Address": "10.0.0.10"}},
            "Cluster Name": {"type": "Network Name", "core": True, "needs": ["Address"]}}
    CLUSTER = {"name": "C1", "domain": "corp.example", "nodes": {"N1": {}, "N2": {}, "N3": {}, "N4": {}},
               "networks": {"Lan": {"subnet": "10.0.0.0/24"}}, "groups": {"Cluster Group": {"resources": CORE}},
               "sharedVolumes": {"Data": {"node": "N1", "private": {"DiskSignature": 1}}}}
    CONTENT = ["computer account Taken", "computer account Staged --disabled", "computer account --creation denied",
               "computer account C1 --delete",  # only gives an advisory
               "fault add --function Boot --object N2 --times 1",
               "fault add --function StartService --object N3 --times 1",
               "fault add --resource Data --at path --node N4"]

    def states(self):
        """Yields the clusctl that has filled a new folder, and the other one."""
        for writer, reader in (OLD, NEW), (NEW, OLD):
            self.new_folder()
            self.environment["CLUSAPI_INSTANT"] = "1"
            file = pathlib.Path(self.environment["CLUSAPI_STATE_DIR"], "lab.json")
            file.write_text(json.dumps(self.CLUSTER))
            for line in ["apply " + shlex.quote(str(file)), *self.CONTENT]:
                self.ctl(writer, line)
            yield writer, reader

    def request(self, program, operation):
        """Asks the library beside that clusctl."""
        library = pathlib.Path(program).with_name("libclusapi.so")
        return json.loads(self.ctl(sys.executable, shlex.join(["-c", REQUEST, str(library), operation])))

    def refusal(self, program, line):
        with self.assertRaises(subprocess.CalledProcessError) as failure:
            self.ctl(program, line)
        return failure.exception.stderr

    def accounts(self, program):
        listed = json.loads(self.ctl(program, "computer account --all --json"))
        return {each["name"].upper(): each["state"] for each in listed["accounts"]}

    def test_both_export_the_same(self):
        for writer, reader in self.states():
            before = json.loads(self.ctl(writer, "export"))
            self.assertEqual(len(before["faults"]), 3)
            self.assertEqual(json.loads(self.ctl(reader, "export")), before)

    def test_accounts_decide_which_cluster_can_be_created(self):
        create = "cluster create --node M1 --ip 10.0.1.10/24 "
        for writer, reader in self.states():
            self.assertEqual(self.accounts(reader)["STAGED"], "Disabled")
            self.assertIn("ERROR_CLUSTER_OBJECT_ALREADY_USED", self.refusal(reader, create + "Taken"))
            self.assertIn("ERROR_ACCESS_DENIED", self.refusal(reader, create + "Other"))
            self.ctl(reader, create + "Staged")
            self.assertEqual(self.accounts(writer)["STAGED"], "Enabled")
            self.assertEqual(self.accounts(writer), self.accounts(reader))

    def test_an_advisory_stays_an_advisory(self):
        for writer, reader in self.states():
            listed = self.request(reader, "warning list")
            self.assertEqual(listed["warnings"], [])
            self.assertIn("It was not deleted", str(listed["advisories"]))
            self.assertEqual(listed, self.request(writer, "warning list"))

    def test_each_fault_spoils_one_reboot(self):
        for writer, reader in self.states():
            self.ctl(reader, "computer reboot N2 N3")
            shown = json.loads(self.ctl(writer, "node list --json"))
            self.assertEqual({each["name"]: each["reason"] for each in shown if each["state"] != "Up"},
                             {"N2": "Off", "N3": "Stopped"})
            for line in "node up N2", "node up N3", "computer reboot N2 N3":
                self.ctl(writer, line)
            self.assertEqual([state for state, _ in self.nodes(reader)[1]], ["Up"] * 4)

    def test_a_path_is_lost_until_its_fault_is_cleared(self):
        for writer, reader in self.states():
            self.assertEqual(self.request(reader, "volume paths")[0]["lostOn"], ["N4"])
            self.ctl(reader, "fault clear --all")
            self.assertEqual(self.request(writer, "volume paths")[0]["lostOn"], [])


if not os.path.exists(OLD):
    sys.exit(77)
unittest.main(argv=[sys.argv[0], *sys.argv[4:]])
