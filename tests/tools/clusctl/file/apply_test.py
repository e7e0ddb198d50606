"""clusctl apply, and run --from."""
import copy
import json
import unittest

from cluster_files import CLUSCTL, EXAMPLES, UNCHANGED, Case

WEB = {"name": "C1", "nodes": {"N1": {}, "N2": {}}, "groups": {"Web": {"properties": {"Priority": 1000}, "resources": {
    "App": {"type": "Generic Application", "needs": ["Disk"]},
    "Disk": {"type": "Physical Disk", "drive": "E", "private": {"DiskSignature": 1}}}}}}


class Apply(Case):
    def setUp(self):
        super().setUp()
        self.file = copy.deepcopy(WEB)
        self.web = self.file["groups"]["Web"]

    def test_examples_are_online_and_need_no_second_change(self):
        del self.ctl.environment["CLUSAPI_CONFIG"]  # so resources take their time
        for example in EXAMPLES:
            with self.subTest(example.name):
                name = self.ctl.shown("apply", example)[0]["name"]
                resources = self.ctl.shown("resource", "list", "--cluster", name)
                in_the_west = {each["name"]: "Offline" for each in resources if "10.2.0." in each["name"]}
                self.assertEqual(len(in_the_west), 2 if name == "AGCLUSTER" else 0)
                self.assertEqual({each["name"]: each["state"] for each in resources if each["state"] != "Online"},
                                 in_the_west)
                self.assertEqual(self.ctl("apply", example), UNCHANGED)

    def test_a_new_address_is_on_the_smallest_network_and_an_old_one_stays(self):
        self.file["networks"] = {"Campus": {"subnet": "10.0.0.0/16"}, "Lab": {"subnet": "10.0.5.0/24"}}
        old = {"Address": "10.0.5.8", "Network": "Campus", "SubnetMask": "255.255.0.0"}
        self.web["resources"].update(New={"type": "IP Address", "private": {"Address": "10.0.5.9"}},
                                     Old={"type": "IP Address", "private": old})
        self.ctl.apply(self.file)
        self.assertEqual(self.ctl("resource", "get", "New", "--private", "Network", "SubnetMask").split(),
                         ["Lab", "255.255.255.0"])
        self.assertEqual(self.ctl.exported()["groups"]["Web"]["resources"]["Old"]["private"], old)
        del old["Network"], old["SubnetMask"]
        self.assertEqual(self.ctl.apply(self.file), UNCHANGED)

    def test_a_computer_that_is_off_is_found_before_any_node_is_added(self):
        self.ctl.apply(WEB)
        self.ctl("computer", "set", "N4")
        self.ctl("computer", "off", "N4")
        self.file["nodes"].update(N3={}, N4={})
        self.assertIn("Nothing was changed", self.ctl.run("apply", self.ctl.save(self.file)).stderr)
        self.assertEqual(len(self.ctl.shown("node", "list")), 2)

    def test_dry_run_shows_the_difference_and_changes_nothing(self):
        self.assertIn("+ resource App\n", self.ctl.apply(WEB, "--dry-run"))
        self.assertEqual(self.ctl.shown("cluster", "list"), [])
        self.ctl.apply(WEB)
        self.web["properties"] = {"Description": "x"}
        self.web["node"] = "N2"
        del self.web["resources"]["App"]
        shown = self.ctl.apply(self.file, "--dry-run", "--prune")
        self.assertEqual(shown.splitlines(), ["- resource App", '~ group Web: node: "N1" -> "N2"',
                                              '~ group Web: properties.Description: default -> "x"',
                                              "~ group Web: properties.Priority: 1000 -> default"])
        self.assertEqual(self.ctl.exported(), WEB)
        self.assertEqual(self.ctl.apply(self.file, "--prune"), shown)
        self.assertEqual(self.ctl.exported(), self.file)

    def test_what_the_file_does_not_have_stays_as_it_is(self):
        self.ctl.apply(WEB)
        self.ctl("resource", "create", "Other", "--group", "Web", "--type", "Generic Service", "--needs", "Disk")
        self.ctl("group", "move", "Web", "N2")
        self.ctl("registry", "set", "Agent", "Port=1")
        before = self.ctl.exported()
        self.assertEqual(self.ctl.apply(WEB), UNCHANGED)
        self.web["resources"]["New"] = {"type": "Generic Service"}
        self.assertEqual(self.ctl.apply(self.file), "+ resource New\n")
        before["groups"]["Web"]["resources"]["New"] = {"type": "Generic Service"}
        self.assertEqual(self.ctl.exported(), before)

    def test_resource_keeps_its_id_in_another_group_and_gets_another_type_only_with_prune(self):
        self.ctl.apply(WEB)
        old = self.ctl.shown("resource", "show", "Disk")
        self.file["groups"]["Data"] = {"node": "N2", "resources": {"Disk": self.web["resources"].pop("Disk")}}
        del self.web["resources"]["App"]["needs"]
        self.ctl.apply(self.file)
        self.assertEqual(self.ctl.exported(), self.file)
        self.assertEqual(self.ctl.shown("resource", "show", "Disk")["id"], old["id"])
        self.web["resources"]["App"]["type"] = "Generic Service"
        self.assertIn("with --prune", self.ctl.run("apply", self.ctl.save(self.file)).stderr)
        self.ctl.apply(self.file, "--prune")
        self.assertEqual(self.ctl.exported(), self.file)

    def test_nodes_exchange_their_addresses_and_are_found_by_them(self):
        for addresses in ("10.0.0.1", "10.0.0.2"), ("10.0.0.2", "10.0.0.1"):
            nodes = {name: {"interfaces": {"Net": {"address": address}}}
                     for name, address in zip(("N1", "N2"), addresses)}
            self.ctl.apply({"name": "C1", "networks": {"Net": {"subnet": "10.0.0.0/24"}}, "nodes": nodes})
            self.assertEqual(self.ctl.exported("--cluster", "10.0.0.2")["nodes"], nodes)

    def test_cluster_that_collides_with_another_is_taken_back(self):
        def file(name):
            return {"name": name, "networks": {"Net": {"subnet": "10.0.0.0/24"}},
                    "nodes": {name + "N": {"interfaces": {"Net": {"address": "10.0.0.1"}}}}}
        self.ctl.apply(file("A"))
        self.assertIn("10.0.0.1 of node BN is in use", self.ctl.run("apply", self.ctl.save(file("B"))).stderr)
        self.assertEqual([each["name"] for each in self.ctl.shown("cluster", "list")], ["A"])

    def test_faults_come_last_and_a_node_that_they_isolate_is_no_difference(self):
        self.file["faults"] = [{"resource": "App", "error": "ERROR_TIMEOUT", "times": 2},
                               {"interface": "N2 - Ethernet"}]
        self.ctl.apply(self.file)
        self.assertEqual(self.ctl.shown("group", "show", "Web")["state"], "Online")
        self.assertEqual(self.ctl.shown("node", "show", "N2")["state"], "Down")
        self.assertEqual(self.ctl.exported()["faults"], self.file["faults"])
        self.assertEqual(self.ctl.apply(self.file), UNCHANGED)
        self.ctl.apply(WEB)
        self.assertEqual(self.ctl.exported(), {**WEB, "nodes": {"N1": {}, "N2": {"failures": 1}}})

    def test_file_is_read_as_the_configuration_is(self):
        (self.ctl.folder / "c.json").write_text('// mine\r\n{"name": "C1", "nodes": {"N1": {},},}', "utf-16")
        self.ctl("apply", "c.json")
        self.assertEqual(self.ctl("apply", "-", input=self.ctl("export")), UNCHANGED)

    def test_run_gives_a_command_the_cluster_under_any_name(self):
        told = self.ctl("run", "--from", EXAMPLES[0], "--cluster", "Mine", "--", CLUSCTL, "export")
        self.assertEqual(json.loads(told)["name"], "Mine")
        self.assertNotIn("AGCLUSTER", told)
        self.assertEqual(self.ctl.shown("cluster", "list"), [])

    def test_file_that_collides_with_what_stays_changes_nothing(self):
        self.web["resources"]["Dhcp"] = {"type": "DHCP Service", "offline": True}
        self.ctl.apply(self.file)
        before = self.ctl.exported()
        disk = self.web["resources"]["Disk"]
        for resources, message in (({"Disk": disk}, '"App" depends on it'),
                                   ({"Log": {**disk, "private": {"DiskSignature": 2}}}, "Another disk has this letter"),
                                   ({"Second": {"type": "DHCP Service"}}, "SINGLETON")):
            for options in [], ["--dry-run"]:
                with self.subTest(message, options=options):
                    file = self.ctl.save({**WEB, "groups": {"Data": {"resources": resources}}})
                    told = self.ctl.run("apply", file, *options).stderr
                    self.assertRegex(told, r"c\.json:\d+: groups.Data.resources.*" + message)
                    self.assertEqual(self.ctl.exported(), before)

    def test_preflight_waits_for_nothing_that_holds_up_the_cluster_and_uses_up_no_fault(self):
        self.ctl.apply(WEB)
        self.ctl("fault", "add", "--resource", "App", "--at", "stop", "--delay", 170_000)
        self.ctl("resource", "offline", "App")
        self.ctl("fault", "add", "--resource", "Disk", "--at", "stop", "--hang", "--times", 1)
        self.ctl("fault", "add", "--function", "MoveClusterGroup", "--times", 1)
        faults = self.ctl.shown("fault", "list")
        self.web["node"] = "N2"
        self.assertIn('node: "N1" -> "N2"', self.ctl.apply(self.file, "--dry-run"))
        self.assertEqual(self.ctl.shown("resource", "show", "App")["state"], "OfflinePending")
        self.assertEqual(self.ctl.shown("fault", "list"), faults)

    def test_network_that_an_address_names_is_not_pruned(self):
        self.file["networks"] = {"A": {"subnet": "10.0.0.0/24"}, "B": {"subnet": "10.1.0.0/24"}}
        self.web["resources"]["IP"] = {"type": "IP Address", "private": {"Address": "10.1.0.5", "Network": "B"}}
        self.ctl.apply(self.file)
        del self.file["networks"]["B"]
        self.assertIn('"B" is not a known network',
                      self.ctl.run("apply", self.ctl.save(self.file), "--prune").stderr)

    def test_private_property_of_a_program_goes_only_with_prune(self):
        self.ctl.apply(WEB)
        self.ctl("resource", "set", "App", "--private", "LastRun=7")
        self.assertEqual(self.ctl.apply(WEB), UNCHANGED)
        self.assertEqual(self.ctl.apply(WEB, "--prune"), "~ resource App: private.LastRun: 7 -> default\n")

    def test_faults_of_the_file_neither_stop_a_second_apply_nor_get_lost(self):
        self.file["faults"] = [{"function": "CreateClusterResource"},
                               {"resource": "App", "at": "terminate", "delay": 1}]
        self.ctl.apply(self.file)
        faults = self.ctl.exported()["faults"]
        self.web["resources"]["App"]["type"] = "Generic Service"
        self.ctl.apply(self.file, "--prune")
        self.assertEqual(self.ctl.exported(), {**self.file, "faults": faults})

    def test_group_whose_node_is_down_stays_where_it_has_gone(self):
        self.file["nodes"] = {"N1": {}, "N2": {}, "N3": {"state": "Down"}}
        self.web["node"] = "N3"
        self.ctl.apply(self.file)
        self.assertEqual(self.ctl.apply(self.file), UNCHANGED)


if __name__ == "__main__":
    unittest.main()
