"""Plays the same random calls with and without strict mode. Outside its own rules, the mode changes nothing.

CLUS_SEEDS=FIRST:END chooses the seeds. The calls keep the rules of strict mode: they close no cluster handle, and add
nodes only to a cluster that has aged.
"""
import os
import random
import re
import unittest
import warnings

import clusapi
from clusapi import constants, properties
from clusapi.testing import Cluster

SEEDS = range(*map(int, os.environ.get("CLUS_SEEDS", "0:12").split(":")))
STEPS = 150
NODES, GROUPS = ["N1", "N2", "N3", "N4"], ["Cluster Group", "G", "H"]
RESOURCES = ["Cluster Name", "Cluster IP Address", "A", "B", "C", "D", "E"]
VALUES = {
    "Generic Service": {"ServiceName": ["", "web"], "UseNetworkName": [0, 1]},
    "Generic Application": {"CommandLine": ["", "a"], "CurrentDirectory": ["", ".", "app"]},
    "IP Address": {"Address": ["10.0.0.10", "10.0.0.20", "10.9.0.1"], "SubnetMask": ["", "255.255.255.0"]},
    "Network Name": {"Name": ["C1", "N2", "WEB", "a" * 16]},
    "Physical Disk": {"DiskSignature": [0, 1], "DiskIdType": [0, 2]},
    "Virtual Machine": {"VmID": ["x", "0f8fad5b-d9cb-469f-a165-70867728950e"]},
    "File Share Witness": {"SharePath": ["x", r"\\fs\w", r"\\N1\w"]},
    "MSMQ": {},
}


class Player:
    def __init__(self, lab, seed):
        self.lab, self.api, self.random = lab, lab.api, random.Random(seed)
        self.types = {"Cluster Name": "Network Name", "Cluster IP Address": "IP Address"}

    def any(self, kind, names):
        return getattr(self.api, "OpenCluster" + kind)(self.lab.handle, self.random.choice(names))

    def code_of(self, handle):
        return 0 if handle else self.api.last_error()

    def create_resource(self):
        name, kind = self.random.choice(RESOURCES), self.random.choice(list(VALUES))
        code = self.code_of(self.api.CreateClusterResource(self.any("Group", GROUPS), name, kind, 0))
        if code == 0:
            self.types[name] = kind
        return code

    def set_private(self):
        name = self.random.choice(list(self.types)[1:])  # a new name would rename the cluster
        values = {key: self.random.choice(all) for key, all in VALUES[self.types[name]].items()
                  if self.random.random() < 0.8}
        properties.write(self.api, self.any("Resource", [name]), values, private=True)

    def create_cluster(self):
        nodes = [f"M{number}" for number in range(self.random.choice([1, 65]))]
        config = clusapi.CREATE_CLUSTER_CONFIG.of(self.random.choice(["C2", "N1"]), nodes, {"10.0.0.30": 24})
        config.dwVersion, config.managementPointType = constants.CLUSAPI_VERSION, self.random.randrange(3)
        return self.code_of(self.api.CreateCluster(config, None, None))

    def step(self):
        api, lab, choice = self.api, self.lab, self.random.choice

        def group():
            return self.any("Group", GROUPS)

        def resource():
            return self.any("Resource", list(self.types))

        def node():
            return self.any("Node", NODES)

        weighted = [
            (4, self.create_resource), (6, self.set_private), (1, self.create_cluster),
            (3, lambda: api.OnlineClusterResource(resource())), (2, lambda: api.OfflineClusterResource(resource())),
            (1, lambda: api.FailClusterResource(resource())), (1, lambda: api.DeleteClusterResource(resource())),
            (2, lambda: api.AddClusterResourceDependency(resource(), resource())),
            (1, lambda: api.AddClusterGroupDependency(group(), group())),
            (3, lambda: api.OnlineClusterGroup(group(), None)), (2, lambda: api.MoveClusterGroup(group(), node())),
            (1, lambda: api.RemoveClusterResourceNode(resource(), node())),
            (1, lambda: properties.write(api, node(), {"NodeWeight": choice([0, 1])})),
            (0.3, lambda: api.EvictClusterNodeEx(node(), 1000, None)),
            (1, lambda: self.code_of(api.AddClusterNode(lab.handle, choice(NODES), None, None))),
            (2, lambda: self.code_of(api.OpenCluster(choice(["C1", "WEB", "10.0.0.10", "10.0.0.20"])))),
            (0.3, lambda: api.DestroyCluster(lab.handle, None, None, True)),
            (3, lambda: lab.request(choice(["node down", "node up", "node up"]), {"node": choice(NODES)})),
            (1, lambda: lab.request("computer reboot", {"name": choice(NODES)})),
        ]
        weights, calls = zip(*weighted)
        number, = self.random.choices(range(len(calls)), weights)
        try:
            return number, calls[number]()
        except clusapi.ClusterError as error:
            return number, error.winerror

    def state(self):
        shown = self.lab.request("cluster show", {"with": ["groups", "resources"]})
        return [(each["name"], each["state"], each.get("owner"))
                for kind in ("nodes", "groups", "resources") for each in sorted(shown[kind], key=lambda it: it["name"])]


def play(seed, strict):
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # of the handles that end with the cluster
        with Cluster(NODES[:3], addresses="10.0.0.10/24", instant=True, strict=strict) as lab:
            for name in GROUPS[1:]:
                lab.api.CreateClusterGroup(lab.handle, name)
            player = Player(lab, seed)
            seen = [(player.step(), player.state()) for _ in range(STEPS)]
            told = lab.request("warning list", {"clear": True})
            return seen + [re.sub(r"\d+", "", str(told))]


class Modes(unittest.TestCase):
    def test_random_calls_have_the_same_results_and_effects(self):
        codes = set()
        for seed in SEEDS:
            usual = play(seed, strict=False)
            for step, (expected, found) in enumerate(zip(usual, play(seed, strict=True))):
                self.assertEqual(expected, found, f"seed {seed}, step {step}")
            codes |= {code for (_, code), _ in usual[:-1] if isinstance(code, int)}
        refusals = ("INVALID_DATA", "INVALID_PARAMETER", "CLUSTER_TOO_MANY_NODES", "NONCORE_GROUPS_FOUND",
                    "CLUSTER_NETWORK_NOT_FOUND_FOR_IP", "DEPENDENCY_NOT_FOUND")
        self.assertEqual([], [name for name in refusals if getattr(clusapi.errors, "ERROR_" + name) not in codes])


if __name__ == "__main__":
    unittest.main()
