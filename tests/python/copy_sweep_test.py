"""The copy that `export` and `apply` make of a cluster gives the same answers to the C API as its original.

The random clusters are CLUS_SEEDS from CLUS_FIRST_SEED. Each has a history of lost nodes, so its votes have moved.
"""
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import unittest

import clusapi
from sweep_answers import answers_of, differences, subjects_of
from sweep_lab import EmptyLab, Sweep, excused

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "tools/clusctl/file"))
from random_cluster import RandomCluster, random_event  # noqa: E402

FIRST, SEEDS = int(os.environ.get("CLUS_FIRST_SEED", 0)), int(os.environ.get("CLUS_SEEDS", 3))
# The answers that a copy need not share, with the reason.
MAY_DIFFER = {
    r".* (RecentEventsResetTime|AdapterId)": "each cluster gets its own when it is created",
    r"RESOURCE .*: STORAGE_GET_DISK_(INFO\w*|NUMBER_INFO)": "it has the number of the disk, from the order of creation",
    r".*(GET_FAILURE_INFO|LastOperationStatusCode)": "a file has no history of failures",
    r"GROUP .* DefaultOwner": "a file has the present owner of a group, and not the one from before a failover",
    r"GROUP .* PersistentState": "a file derives it from the desired states of the group's resources",
}
SHARE = ["resource create Share --group 'Cluster Group' --type 'File Share Witness' --placeholders",
         "resource online Share", "quorum witness Share"]
FIXED = ["cluster set DynamicQuorumEnabled=0"]
# The number of nodes, and the commands that lead to an unusual state of the votes.
VOTING_STATES = {
    "the last node has the only vote": (3, ["node down N3 --graceful", "node down N1 --graceful"]),
    "a node that is down keeps its vote": (5, ["node down N5", "node down N4", "node down N3"]),
    "an even number of nodes spares the chosen one": (4, ["cluster set LowerQuorumPriorityNodeId=2"]),
    "the witness has gained a vote": (3, [*SHARE, "node down N3"]),
    "the witness has lost its vote": (4, [*SHARE, "node down N4"]),
    "the witness and one node are left": (4, [*SHARE, "node down N4", "node down N3", "node down N2"]),
    "a node has no weight": (4, ["node set N1 NodeWeight=0", "node down N2"]),
    "a minority is split off": (5, ["cluster split N1 N2"]),
    "quorum is forced": (5, ["quorum cut", "quorum restore --force"]),
    "fixed votes are forced": (3, [*FIXED, "node down N3", "node down N2", "node up N1 --force"]),
    "fixed votes have a majority again": (5, [*FIXED, "quorum cut", "quorum restore", "node down N1"]),
    "fixed votes were moved before": (5, ["node down N5", "node down N4", "node down N3", *FIXED]),
    "fixed votes need the witness": (2, [*SHARE, *FIXED, "node down N2"]),
}


class Lab(EmptyLab):
    """An empty state folder, with the methods through which RandomCluster runs clusctl."""

    def __init__(self):
        super().__init__(name="C1")

    def run(self, *words):
        return subprocess.run(["clusctl", *words], capture_output=True, encoding="utf-8", check=False)

    def __call__(self, *words):
        done = self.run(*words)
        assert done.returncode == 0, (words, done.stderr)
        return done.stdout

    def shown(self, *words):
        return json.loads(self(*words, "--json"))

    def cancel_starts_that_await_providers(self):
        for group in self.shown("group", "list"):
            status = self.run("group", "get", "--", group["name"], "StatusInformation").stdout
            if int(status) & clusapi.constants.CLUSGRP_STATUS_WAITING_FOR_DEPENDENCIES:
                self("group", "offline", "--", group["name"])

    def answers(self):
        """Returns the answers, with names in place of the IDs, which each cluster chooses anew."""
        self.request("connect directly")
        self.advance(minutes=1)
        cluster = self.api.OpenCluster("C1")
        subjects = subjects_of(self.api, cluster)
        names = {each.send("GET_ID")[1].decode("utf-16-le")[:-1]: each.name for each in subjects}
        for each in subjects:  # the name of a volume's group is an ID, too
            if each.kind == "RESOURCE" and each.send("STORAGE_IS_SHARED_VOLUME")[0] == 0:
                group = self.shown("resource", "show", each.name)["group"]
                names.update({key: f"group of {each.name}" for key, name in [(group, group), *names.items()]
                              if name == group})

        def named(answer):
            if isinstance(answer, (list, tuple)):
                return [named(each) for each in answer]
            text = answer.decode("utf-16-le", "replace") if isinstance(answer, bytes) else answer
            if not isinstance(text, str):
                return answer
            return re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", lambda found: names.get(found[0], "ID"), text)
        found = {named(question): named(answer) for question, answer in answers_of(self.api, cluster).items()}
        return {question: answer for question, answer in found.items() if not excused(MAY_DIFFER, question)}


class Copies(Sweep):
    def compare(self, build, *events):
        """Compares the cluster that `build` creates with its copy, at first and after each event."""
        def answers_in(lab):
            found = [lab.answers()]
            for event in events:
                lab.run(*shlex.split(event))
                shown = json.loads(lab.run("show", "--json").stdout)
                found.append({event: (shown["quorum"], shown["nodes"])})
            return found
        with Lab() as lab:
            build(lab)
            file = lab("export", "--secrets")
            originals = answers_in(lab)
        with Lab() as lab:
            (lab.folder / "file.json").write_text(file, encoding="utf-8")
            lab("apply", str(lab.folder / "file.json"))
            for original, copy in zip(originals, answers_in(lab)):
                self.expect_none(differences(original, copy))

    def test_random_clusters(self):
        for seed in range(FIRST, FIRST + SEEDS):
            def build(lab):
                cluster = RandomCluster(lab, seed)
                cluster.build()
                for _ in range(cluster.random.randint(1, 5) if len(cluster.nodes) > 1 else 0):
                    lab.run(*random_event(cluster.random, cluster.nodes))
                lab.run("node", "up", cluster.one(cluster.nodes), "--force")  # an export needs quorum
                for resource in lab.shown("resource", "list"):  # a copy would start a failed resource again
                    if resource["state"] == "Failed":
                        lab.run("resource", "offline", "--", resource["name"])
                lab.cancel_starts_that_await_providers()  # a copy would not wait
            with self.subTest(CLUS_FIRST_SEED=seed):
                self.compare(build)

    def test_unusual_votes(self):
        for name, (count, commands) in VOTING_STATES.items():
            def build(lab):
                lab("cluster", "create", "C1", "--node", ",".join(f"N{number + 1}" for number in range(count)))
                for command in commands:
                    lab(*shlex.split(command))
            with self.subTest(name):
                self.compare(build, f"node up N{count}", "node down N1", "node down N2")

    def test_a_shared_volume_in_an_affinity_rule(self):
        def build(lab):
            for command in ["cluster create C1 --node N1,N2", "group create Data",
                            "resource create Data --group 'Available Storage' --type 'Physical Disk'",
                            "resource set Data --private DiskSignature=7",
                            "resource online Data", "volume add Data", "rule define Near --type SameNode --group Data"]:
                lab(*shlex.split(command))
            cluster = lab.api.OpenCluster("N1")
            group = lab.api.OpenClusterGroup(cluster, lab.shown("resource", "show", "Data")["group"])
            self.assertEqual(0, lab.api.ClusterAddGroupToAffinityRule(cluster, "Near", group))
        self.compare(build)


if __name__ == "__main__":
    unittest.main()
