"""What apply and volume add do to a running cluster: where groups end, and what becomes of faults."""
import copy
import unittest

from cluster_files import CLUSCTL, UNCHANGED, Case


def role(node, service, **more):
    resources = {service: {"type": "Generic Service", "private": {"ServiceName": service}}, **more}
    return {"node": node, "resources": resources}


DISK = {"type": "Physical Disk", "private": {"DiskSignature": 1}}
FILE = {"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {}},
        "groups": {"Web": role("N2", "App", Disk=DISK), "Db": role("N3", "Sql")}}


class Updates(Case):
    def setUp(self):
        super().setUp()
        self.ctl.environment["CLUSAPI_INSTANT"] = "1"
        self.file = copy.deepcopy(FILE)
        self.web, self.db = self.file["groups"]["Web"], self.file["groups"]["Db"]

    def warnings(self, *options):
        done = self.ctl.run("apply", self.ctl.save(self.file), *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def places(self):
        return {each["name"]: f'{each["state"]} on {each["owner"]}' for each in self.ctl.shown("resource", "list")}

    def history(self):
        return [self.ctl.shown("role", "history", name) for name in ("Web", "Db")]

    def faults(self):
        return [(each["number"], each["name"], each["hits"]) for each in self.ctl.shown("fault", "list")]


class Omissions(Updates):
    def test_what_programs_have_stored_with_an_interface_stays_unless_it_is_pruned(self):
        self.file["networks"] = {"Lan": {"subnet": "10.0.0.0/24"}}
        stored = {"private": {"Tag": "x"}, "registry": {"Agent": {"Port": 1}}}
        self.file["nodes"]["N1"] = {"interfaces": {"Lan": stored}}
        self.warnings()
        self.file["nodes"]["N1"] = {}
        self.assertEqual(UNCHANGED, self.ctl.apply(self.file))
        self.assertIn("registry.Agent: deleted", self.ctl.apply(self.file, "--prune"))


class Placement(Updates):
    def test_sets_that_depend_on_each_other_become_global_together(self):
        for is_global in 0, 1, 0:
            properties = {"IsGlobal": is_global}
            self.file["groupSets"] = {"A": {"groups": ["Web"], "needsSets": ["B"], "properties": properties},
                                      "B": {"groups": ["Db"], "properties": properties}}
            self.warnings()
            self.assertEqual([["B"], []], [each["needsSets"] for each in self.ctl.shown("groupset", "list")])

    def test_a_global_set_is_pruned_although_its_groups_depend_on_each_other(self):
        self.web["needs"] = ["Db"]
        self.file["groupSets"] = {"Base": {"groups": ["Db", "Web"], "properties": {"IsGlobal": 1}}}
        self.warnings()
        del self.file["groupSets"]
        self.warnings("--prune")
        self.assertEqual([], self.ctl.shown("groupset", "list"))

    def test_a_timeout_leaves_rules_locks_and_pauses_in_force(self):
        self.file["nodes"]["N1"] = {"state": "Paused"}
        self.web["properties"] = {"LockedFromMoving": 1}
        self.warnings()
        self.ctl("rule", "define", "Apart", "--type", "DifferentNode", "--group", "Db,Web")
        del self.ctl.environment["CLUSAPI_INSTANT"]
        slow = self.ctl.folder / "slow.json"
        slow.write_text('{"timeouts": {"offline_ms": 170000}}')
        self.ctl.environment["CLUSAPI_CONFIG"] = str(slow)
        self.web["node"] = "N1"
        done = self.ctl.run("apply", self.ctl.save(self.file), "--timeout", "100")
        self.assertEqual(2, done.returncode, done.stderr)
        after = self.ctl.exported()
        self.assertEqual(["Db", "Web"], after["affinityRules"]["Apart"]["groups"])
        self.assertEqual(1, after["groups"]["Web"]["properties"]["LockedFromMoving"])
        self.assertEqual("Paused", after["nodes"]["N1"]["state"])

    def test_groups_that_have_to_be_apart_swap_their_nodes_and_stay_bound(self):
        self.file["affinityRules"] = {"Apart": {"type": "DifferentNode", "groups": ["Db", "Web"]}}
        self.file["properties"] = {"ClusterEnforcedAntiaffinity": 1}
        self.web["properties"] = {"AntiAffinityClassNames": ["A"], "LockedFromMoving": 1}
        self.db["properties"] = {"AntiAffinityClassNames": ["A"]}
        self.ctl.apply(self.file)
        self.web["node"], self.db["node"] = "N3", "N2"
        self.assertEqual(self.warnings(), "")
        self.assertEqual(self.ctl.exported(), self.file)
        self.assertNotEqual(self.ctl.run("group", "move", "Db", "N3").returncode, 0)

    def test_group_without_a_node_obeys_its_rule_when_it_starts(self):
        self.file["affinityRules"] = {"Together": {"type": "SameNode", "groups": ["Db", "Web"]}}
        del self.db["node"]
        self.db["offline"] = True
        self.ctl.apply(self.file)
        del self.db["offline"]
        self.assertEqual(self.warnings(), "")
        self.assertEqual(self.places()["Sql"], "Online on N2")

    def test_disk_changes_its_role_while_both_roles_stay(self):
        self.web["resources"]["App"]["possibleOwners"] = self.web["resources"]["Disk"]["possibleOwners"] = ["N2"]
        self.ctl.apply(self.file)
        history = self.history()
        self.db["resources"]["Disk"] = {**self.web["resources"].pop("Disk"), "possibleOwners": ["N3"]}
        self.assertEqual(self.warnings(), "")
        self.assertEqual(self.ctl.apply(self.file, "--prune"), UNCHANGED)
        self.assertEqual(self.places(), {"App": "Online on N2", "Disk": "Online on N3", "Sql": "Online on N3"})
        self.assertEqual(self.history(), history)

    def test_group_is_on_a_node_that_may_not_own_its_offline_resource(self):
        disk = self.web["resources"]["Disk"]
        disk["possibleOwners"] = ["N1"]
        self.assertIn("N2 is not among the possible owners", self.ctl.run("apply", self.ctl.save(self.file)).stderr)
        disk["offline"] = True
        for node in "N2", "N3":  # a new group, and then a move
            self.web["node"] = node
            self.assertEqual(self.warnings(), "")
            self.assertEqual(self.places(),
                             {"App": f"Online on {node}", "Disk": f"Offline on {node}", "Sql": "Online on N3"})
            self.assertEqual(self.ctl.exported(), self.file)

    def test_export_warns_of_a_group_that_waits_for_a_possible_owner(self):
        self.web["resources"]["Disk"].update(possibleOwners=["N2"], offline=True)
        self.ctl.apply(self.file)
        self.ctl("node", "down", "N2", "--wait")
        done, other = self.ctl.run("export"), self.new_state()
        self.assertRegex(done.stderr, r'Omitted from group "Web": its node N[13], which cannot run it')
        other.apply(done.stdout)
        self.assertEqual(other.shown("resource", "show", "App")["state"], "Offline")

    def test_volume_add_leaves_the_role_where_it_is(self):
        self.web["resources"]["Disk"]["possibleOwners"] = ["N2"]
        self.ctl.apply(self.file)
        history = self.history()
        self.ctl("volume", "add", "Disk")
        self.assertEqual(self.places(), {"App": "Online on N2", "Disk": "Online on N2", "Sql": "Online on N3"})
        self.assertEqual(self.ctl.exported()["sharedVolumes"]["Disk"]["possibleOwners"], ["N2"])
        self.assertEqual(self.history(), history)

    def test_disk_that_available_storage_refuses_returns_to_its_role(self):
        self.file["groups"]["Available Storage"] = {"resources": {"Spare": {**DISK, "private": {"DiskSignature": 2}}}}
        self.file["faults"] = [{"resource": "Spare", "at": "lock"}]
        self.ctl.apply(self.file)
        self.assertIn("LOCKED", self.ctl.run("volume", "add", "Disk").stderr)
        self.assertEqual(self.ctl.shown("resource", "show", "Disk")["group"], "Web")
        self.assertEqual(len(self.ctl.shown("group", "list")), 4)

    def test_new_resource_starts_on_a_node_that_stays_paused(self):
        self.file["nodes"]["N3"] = {"state": "Paused"}
        self.ctl.apply(self.file)
        self.db["resources"].update(role("N3", "Agent")["resources"])
        self.assertEqual(self.warnings(), "")
        self.assertEqual(self.places()["Agent"], "Online on N3")
        self.assertEqual(self.ctl.shown("node", "show", "N3")["state"], "Paused")

    def test_groups_that_fail_back_meanwhile_are_changed_and_end_on_their_nodes(self):
        del self.ctl.environment["CLUSAPI_INSTANT"]
        (self.ctl.folder / "instant.json").write_text('{"timeouts": {"online_ms": 200, "offline_ms": 200}}')
        self.db.update(preferredOwners=["N3", "N1"], properties={"AutoFailbackType": 1})
        self.file["groups"]["Mail"] = {**self.db, **role("N3", "Smtp")}
        self.ctl.apply(self.file)
        self.ctl("node", "down", "N3", "--wait")
        self.db["node"] = "N1"
        self.file["groups"]["Mail"].update(role("N3", "Imap"))
        self.assertEqual(self.warnings("--prune"), "")
        self.assertEqual([self.places()[name] for name in ("Sql", "Imap")], ["Online on N1", "Online on N3"])

    def test_group_or_volume_that_ends_on_another_node_is_reported_each_time(self):
        self.file["nodes"]["N3"] = {"state": "Down"}
        self.file["sharedVolumes"] = {"Data": {"node": "N3", "private": {"DiskSignature": 2}}}
        run = self.ctl.run("run", "--from", self.ctl.save(self.file), "--", CLUSCTL, "show").stderr
        for told in run, self.warnings(), self.warnings(), self.warnings("--dry-run"):
            self.assertRegex(told, r'Group "Db" is on N[12], not on N3. That node is Down.')
            self.assertRegex(told, r'Volume "Data" is on N[12], not on N3.')
            self.assertNotIn("Web", told)

    def test_group_that_a_fault_of_the_file_drives_away_is_reported(self):
        self.ctl.apply(self.file)
        self.file["faults"] = [{"resource": "Disk", "at": "path", "node": "N2"}]
        self.assertRegex(self.warnings(), r'Group "Web" is on N[13], not on N2.*moved from N2')

    def test_group_that_waits_for_its_provider_is_reported(self):
        self.web.update(needs=["Db"], offline=True)
        self.db["offline"] = True
        self.ctl.apply(self.file)
        del self.web["offline"]
        self.assertRegex(self.warnings(), r'Group "Web" is not online.*Db')


class Faults(Updates):
    def test_fault_that_stays_keeps_number_and_hits_and_spares_a_first_start(self):
        self.file["faults"] = [{"resource": "Sql", "hang": True}, {"type": "Physical Disk", "error": "ERROR_BUSY"},
                               {"function": "SetClusterGroupName"}]
        self.ctl.apply(self.file)
        self.ctl.run("group", "rename", "Web", "Other")
        self.db["resources"]["Log"] = {**DISK, "private": {"DiskSignature": 2}}
        self.db["node"] = "N1"
        self.file["faults"].insert(0, {"resource": "App", "at": "stop", "hang": True})
        self.assertEqual(self.warnings(), "")
        self.assertEqual([self.places()[name] for name in ("Sql", "Log")], ["Online on N1"] * 2)
        self.assertEqual(self.faults(), [(1, "Sql", 0), (2, "Physical Disk", 0), (3, "SetClusterGroupName", 1),
                                         (4, "App", 0)])
        self.assertEqual(self.ctl.apply(self.file), UNCHANGED)

    def test_fault_gets_a_new_number_only_to_follow_another_of_its_operation(self):
        hang, error = {"resource": "App", "hang": True}, {"resource": "App", "error": "ERROR_BUSY", "times": 1}
        self.ctl.apply({**self.file, "faults": [hang]})
        self.assertIn("~ fault *: their order", self.ctl.apply({**self.file, "faults": [error, hang]}))
        self.assertEqual([(each["number"], each["hang"]) for each in self.ctl.shown("fault", "list")],
                         [(2, False), (3, True)])

    def test_lock_of_a_group_that_does_not_change_is_not_lifted(self):
        self.db.update(preferredOwners=["N3"], properties={"AutoFailbackType": 1})
        del self.db["node"]
        self.file["faults"] = [{"resource": "Sql", "at": "lock"}]
        self.ctl.apply(self.file)
        for state in "down", "up":
            self.ctl("node", state, "N3")
        awaiting_failback = self.places()["Sql"]
        self.assertNotIn("N3", awaiting_failback)
        self.web["node"] = "N1"
        self.ctl.apply(self.file)
        self.assertEqual(self.places()["Sql"], awaiting_failback)

    def test_lifted_fault_comes_back_after_a_timeout(self):
        self.file["faults"] = [{"resource": "App", "hang": True}]
        self.ctl.apply(self.file)
        self.ctl("group", "move", "Web", "N1")
        self.assertEqual(self.ctl.run("apply", self.ctl.save(self.file), "--timeout", 1).returncode, 2)
        self.assertEqual(self.faults(), [(1, "App", 1)])

    def test_stopped_node_starts_although_a_network_fault_stays(self):
        self.file["networks"] = {"A": {"subnet": "10.0.0.0/24"}, "B": {"subnet": "10.1.0.0/24"}}
        self.file["faults"] = [{"network": "B"}]
        self.ctl.apply({**self.file, "nodes": {"N1": {}, "N2": {}, "N3": {"state": "Down"}}})
        self.assertEqual(self.warnings(), "")
        self.assertEqual((self.places()["Sql"], self.faults()), ("Online on N3", [(1, "B", 1)]))

    def test_node_stays_down_when_the_fault_that_kept_it_down_goes(self):
        self.ctl.apply({**self.file, "faults": [{"interface": "N1 - Ethernet"}]})
        self.file["nodes"]["N1"] = {"state": "Down"}
        self.ctl.apply(self.file)
        self.assertEqual(self.ctl.exported()["nodes"]["N1"], {"state": "Down", "failures": 1})

    def test_numbers_of_a_fault_are_read_as_in_the_configuration(self):
        fault = {"resource": "App", "error": 170.0, "times": 2.0, "delay": 1e3}
        self.ctl.apply({**self.file, "faults": [fault]})
        self.assertEqual(self.ctl.exported()["faults"], [{**fault, "error": "ERROR_BUSY"}])
        for key, value, message in (("times", None, "is null; expected a whole number"), ("times", 2.5, "2.5"),
                                    ("delay", True, "expected milliseconds"), ("error", [], "a name or a number")):
            told = self.ctl.run("apply", self.ctl.save({**self.file, "faults": [{**fault, key: value}]})).stderr
            self.assertIn(message, told)


if __name__ == "__main__":
    unittest.main()
