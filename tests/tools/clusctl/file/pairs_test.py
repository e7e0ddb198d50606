"""Applies random pairs of files, CLUS_SEEDS of them from CLUS_FIRST_SEED. The second must give what it gives in a new
folder.

Every file is valid, so no apply may fail. A result may differ in only two ways: a group has lost its node, or a group
without a node waits for an affinity rule. apply has to warn of that wait, and of each group that is not on its node.
"""
import json
import os
import random
import re
import unittest

from cluster_files import UNCHANGED, Case

ROLES, DISKS = ["Web", "Db", "Mail"], ["D1", "D2", "D3"]
CORE, STORAGE = "Cluster Group", "Available Storage"
MAY_BE_KEPT = {"folder", "interfaces", "failures", "voters", "witnessVotes", "service"}  # see docs/reference/apply.md


class RandomFiles:
    """Each file repeats most choices of the one before."""

    def __init__(self, seed):
        self.random, self.choices = random.Random(seed), {}

    def pick(self, subject, choices):
        if subject not in self.choices or self.choices[subject] not in choices or self.random.random() < 0.3:
            self.choices[subject] = self.random.choice(choices)
        return self.choices[subject]

    def one_in(self, count, *subject):
        return self.pick(subject, range(count)) == 0

    def next(self):
        self.nodes = ["N1", "N2", "N3"] + ["N4"] * self.one_in(4, "N4")
        self.file = {"name": "C1", "nodes": {name: {} for name in self.nodes}, "groups": {}, "sharedVolumes": {}}
        self.file["nodes"][self.pick("odd node", self.nodes)] = self.pick(
            "its state", [{}, {}, {}, {"state": "Paused"}, {"state": "Down"}])
        for name in CORE, STORAGE:
            self.file["groups"][name] = {**self.placed(name), "resources": {}}
        roles = [name for name in ROLES if name == "Web" or not self.one_in(8, name, "is missing")]
        for name in roles:
            self.add_role(name)
        for name in DISKS:
            self.add_disk(name, self.pick((name, "holder"), roles + [CORE, STORAGE, "volume", None]))
        self.add_rules(roles)
        self.add_faults()
        return json.loads(json.dumps(self.file))

    def placed(self, name):
        return {} if self.one_in(6, name, "has no node") else {"node": self.pick((name, "node"), self.nodes)}

    def restricted(self, name, group):
        if not self.one_in(3, name, "is restricted"):
            return {}
        return {"possibleOwners": sorted({group.get("node", "N1"), self.pick((name, "other owner"), self.nodes)})}

    def add_role(self, name):
        group = self.file["groups"][name] = {**self.placed(name), "resources": {}, "properties": {}}
        group["offline"] = self.one_in(5, name, "is offline")
        if self.one_in(4, name, "fails back"):
            group["properties"]["AutoFailbackType"] = 1
        group["preferredOwners"] = self.pick((name, "preferred"), [[], [], ["N2"], ["N3", "N1"]])
        if self.one_in(6, name, "is locked"):
            group["properties"]["LockedFromMoving"] = 1
        for each in [name + " App"] + [name + " Agent"] * self.one_in(2, name, "has an agent"):
            group["resources"][each] = {"type": "Generic Service", "private": {"ServiceName": each},
                                        **self.restricted(each, group)}

    def add_disk(self, name, holder):
        disk = {"private": {"DiskSignature": DISKS.index(name) + 1}}
        if holder == "volume":
            place = self.placed(name)
            self.file["sharedVolumes"][name] = {**disk, **place, **self.restricted(name, place)}
        elif holder:
            group = self.file["groups"][holder]
            group["resources"][name] = {"type": "Physical Disk", **disk, **self.restricted(name, group)}
            if holder == CORE and "possibleOwners" not in group["resources"][name]:
                self.file["quorum"] = {"witness": name}
            if holder in ROLES and self.one_in(2, name, "is needed"):
                group["resources"][holder + " App"].setdefault("needs", []).append(name)

    def add_rules(self, roles):
        rules = self.file["affinityRules"] = {}
        for name in "R1", "R2":
            if self.one_in(4, name, "is missing"):
                continue
            rules[name] = {"type": self.pick((name, "type"), ["SameNode", "DifferentNode", "DifferentFaultDomain"]),
                           "groups": [each for each in roles if not self.one_in(4, name, "omits", each)],
                           "properties": {"Enabled": int(not self.one_in(5, name, "is disabled"))}}
        apart = {self.file["groups"][name].get("node"): name for name in roles if "node" in self.file["groups"][name]}
        if self.one_in(4, "has a class"):
            self.file["properties"] = {"ClusterEnforcedAntiaffinity": 1}
            for name in apart.values():
                self.file["groups"][name]["properties"]["AntiAffinityClassNames"] = ["Apart"]

    def add_faults(self):
        """No two of these faults meet the same operation, and none disturbs what runs, except that of an interface."""
        faults = [{"function": "SetClusterGroupName"}, {"call": "add", "phase": "ValidateNodeState"},
                  {"type": "Generic Service", "at": "terminate", "hang": True}]
        if not any(self.file["nodes"].values()):
            faults.append({"interface": "N3 - Ethernet"})
        for name, group in self.file["groups"].items():
            for each, resource in group["resources"].items():
                faults.append({"resource": each, **self.pick((each, "fault"), [
                    {"error": "ERROR_TIMEOUT"}, {"error": "ERROR_TIMEOUT", "times": 2}, {"hang": True},
                    {"at": "stop", "error": "ERROR_TIMEOUT"}, {"at": "stop", "hang": True}, {"at": "lock"}])})
        if self.one_in(3, "has a type fault"):
            faults = [each for each in faults if each.get("at", "start") != "start" or "resource" not in each]
            faults.append({"type": self.pick("faulty type", ["Generic Service", "Physical Disk"]), "hang": True})
        self.file["faults"] = [each for each in faults if self.one_in(2 if "interface" not in each else 4, str(each))]
        if {"interface": "N3 - Ethernet"} in self.file["faults"]:  # the groups of that node start again
            self.file["faults"] = [each for each in self.file["faults"]
                                   if each.get("at", "start") != "start" or not {"resource", "type"} & set(each)]
        self.random.shuffle(self.file["faults"])


def without(keys, value):
    if not isinstance(value, dict):
        return value
    return {key: without(keys, each) for key, each in value.items() if key not in keys}


class Picture:
    """What a cluster is like now. A shared volume counts as a group."""

    def __init__(self, ctl):
        ctl("wait", "settled")
        self.resources = {each["name"]: each for each in ctl.shown("resource", "list")}
        self.owners = {each["name"]: each["owner"] for each in ctl.shown("group", "list")}
        for each in ctl.shown("volume", "list"):
            self.owners[each["name"]] = self.owners.pop(each["group"])
            self.resources[each["name"]]["group"] = each["name"]
        self.faults = {each["description"]: (each["number"], each["hits"]) for each in ctl.shown("fault", "list")}
        self.settings = without(MAY_BE_KEPT | {"node", "faults"}, ctl.exported())
        for name in CORE, STORAGE:
            self.settings["groups"].setdefault(name, {})
        self.down = {name for name, node in self.settings["nodes"].items() if node.get("state") == "Down"}

    def states(self, group):
        return {name: each["state"] for name, each in self.resources.items() if each["group"] == group}


def moves_of(ctl, group):
    return [each["text"] for each in ctl.shown("role", "history", group) if " moved " in each["text"]]


def is_displaced(group, owner, down):
    """Where a group fails over, and whether it can start there, depends on the past of its cluster."""
    if "node" in group:
        return group["node"] in down
    limits = [set(each["possibleOwners"]) for each in group.get("resources", {"": group}).values()
              if "possibleOwners" in each]
    first = group.get("preferredOwners", [])[:1]  # a new cluster puts the group there
    return bool(down.intersection([owner, *first])) or bool(limits) and set.intersection(*limits) <= down


def waits(name, file, warnings):
    has_rule = any(name in rule["groups"] and len(rule["groups"]) > 1 and rule["properties"]["Enabled"]
                   for rule in file["affinityRules"].values())
    return has_rule and "node" not in file["groups"][name] and re.search(f'"{name}" is not online.*affinity', warnings)


class Pairs(Case):
    def test_second_file_gives_what_it_gives_in_a_new_folder(self):
        first = int(os.environ.get("CLUS_FIRST_SEED", 0))
        for seed in range(first, first + int(os.environ.get("CLUS_SEEDS", 10))):
            print(f"CLUS_FIRST_SEED={seed} CLUS_SEEDS=1", flush=True)
            files = RandomFiles(seed)
            with self.subTest(seed=seed):
                self.play(files.next(), files.next(), takes_time=seed % 2 == 1)
            self.doCleanups()

    def apply(self, ctl, file):
        """Returns the warnings."""
        done = ctl.run("apply", ctl.save(file), "--prune", "--timeout", 30_000)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def play(self, first, second, takes_time):
        ctl, fresh = self.new_state(), self.new_state()
        if takes_time:
            (ctl.folder / "instant.json").write_text('{"timeouts": {"online_ms": 10, "offline_ms": 10}}')
        for each in [fresh] if takes_time else [ctl, fresh]:
            each.environment["CLUSAPI_INSTANT"] = "1"
        self.apply(ctl, first)
        if {"function": "SetClusterGroupName"} in first["faults"]:
            self.assertIn("injected this", ctl.run("group", "rename", "Web", "Other").stderr)
        before = Picture(ctl)
        staying = [name for name in ROLES if name in first["groups"] and name in second["groups"]]
        moves = {name: moves_of(ctl, name) for name in staying}

        warnings = self.apply(ctl, second)
        after = Picture(ctl)
        self.apply(fresh, second)
        expected = Picture(fresh)
        self.assertEqual(after.settings, expected.settings)
        self.assertEqual(set(after.owners), set(expected.owners))
        self.check_faults(before, after, expected)
        for name, group in {**second["groups"], **second["sharedVolumes"]}.items():
            self.check_node(name, group.get("node"), after, warnings)
            if not is_displaced(group, before.owners.get(name), after.down) and not waits(name, second, warnings):
                self.assertEqual(after.states(name), expected.states(name), warnings)
        for name in staying:
            self.check_moves(name, second, before, after, moves_of(ctl, name)[len(moves[name]):])
        self.assertEqual(ctl.apply(second, "--prune"), UNCHANGED)

    def check_faults(self, before, after, expected):
        """A fault that stays keeps its number and hits, and no step of apply triggers one."""
        self.assertEqual(set(after.faults), set(expected.faults))
        for fault, (number, hits) in after.faults.items():
            self.assertEqual((number, hits), before.faults.get(fault, (number, expected.faults[fault][1])), fault)

    def check_node(self, name, node, after, warnings):
        owner = after.owners[name]
        if node and node not in after.down:
            self.assertEqual(owner, node, name)
        self.assertEqual(f'"{name}" is on {owner}, not on' in warnings, node not in (None, owner), warnings)

    def check_moves(self, name, file, before, after, moves):
        """A running role moves only if the file demands it, and then once."""
        group, owner = file["groups"][name], before.owners[name]
        if is_displaced(group, owner, after.down) or owner in after.down or owner not in file["nodes"]:
            return
        if "Online" not in before.states(name).values():
            return
        if "node" not in group:  # its own policy may call it back
            moves = [each for each in moves if "fails back" not in each]
        may_stay = all(owner in each.get("possibleOwners", [owner]) for each in group["resources"].values())
        stays = group["node"] == owner if "node" in group else may_stay
        self.assertLessEqual(len(moves), 0 if stays else 1, moves)


if __name__ == "__main__":
    unittest.main()
