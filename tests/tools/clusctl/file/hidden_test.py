"""What apply, export and the lists of clusctl must not keep from their user."""
import copy
import unittest

from cluster_files import UNCHANGED, Case

WEB = {"name": "C1", "nodes": {"N1": {}}, "networks": {"LAN": {"subnet": "10.0.0.0/24"}}, "groups": {
    "Web": {"resources": {"App": {"type": "Generic Application", "properties": {"RestartAction": 0}}}}}}


class Hidden(Case):
    def setUp(self):
        super().setUp()
        self.file = copy.deepcopy(WEB)
        self.resources = self.file["groups"]["Web"]["resources"]

    def warnings_of_apply(self):
        done = self.ctl.run("apply", self.ctl.save(self.file))
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stderr

    def state(self, resource):
        return self.ctl.shown("resource", "show", resource)["state"]

    def test_corrected_file_restarts_what_it_mends(self):
        self.resources["IP"] = {"type": "IP Address", "properties": {"RestartAction": 0},
                                "private": {"Address": "10.0.9.20"}}
        self.assertIn('"IP" stays Failed', self.warnings_of_apply())
        self.resources["IP"]["private"]["Address"] = "10.0.0.20"
        self.assertEqual((self.warnings_of_apply(), self.state("IP")), ("", "Online"))

    def test_failure_that_the_file_does_not_concern_stays_and_is_told_once(self):
        self.ctl.apply(self.file)
        self.ctl("resource", "fail", "App")
        for groups in {}, {"Other": {}}:
            self.file["groups"].update(groups)
            self.assertEqual((self.warnings_of_apply().count('"App" stays Failed'), self.state("App")), (1, "Failed"))

    def test_export_with_nodes_that_are_down_is_rebuilt(self):
        for nodes, commands in (("N1,N2", ["node down N1 --graceful"]),
                                ("N1,N2,N3", ["node down N1 --graceful", "node down N2 --graceful"]),
                                ("N1,N2,N3", ["cluster set DynamicQuorum=0", "node down N1", "node down N2",
                                              "node up N3 --force"])):
            with self.subTest(commands):
                first, second = self.new_state(), self.new_state()
                first("cluster", "create", "C1", "--node", nodes)
                for command in commands:
                    first(*command.split())
                text = first("export")
                second.apply(text)
                self.assertEqual((second("export"), second.apply(text)), (text, UNCHANGED))

    def test_backslash_that_json_has_read_as_an_escape_is_told(self):
        for value, is_told in (("C:\tools\bin\run.exe", True), ("run D:\new x", True), ("logs\new", True),
                               ("\\nas\new share", True), (["a", "%Root%\new x"], True),
                               ("C:\\tools\\run.exe", False), ("one line\nand another\r\n", False)):
            with self.subTest(value):
                self.resources["App"]["private"] = {"Value": value}
                told = self.ctl.run("apply", self.ctl.save(self.file), "--dry-run").stderr
                self.assertRegex(told, r"c\.json:\d+: .*private\.Value: .*backslash" if is_told else "^$")

    def test_refused_value_names_its_property_and_range(self):
        self.resources["IP"] = {"type": "IP Address", "offline": True}
        self.ctl.apply(self.file)
        for words, told in (("App RestartDelay=1 RetryPeriodOnFailure=1", "RetryPeriodOnFailure .* RestartPeriod"),
                            ("App RestartDelay=1 RestartAction=9", "RestartAction takes a number from 0 to 2"),
                            ("IP --private SubnetMask=255.0.255.0", "SubnetMask takes"),
                            ("IP --private Address=x", "Address takes")):
            self.assertRegex(self.ctl.run("resource", "set", *words.split()).stderr, told)

    def test_export_keeps_what_is_no_secret(self):
        plain = {"PassiveNode": "N2", "BypassProxy": 1, "Port": "server.exe -p 8080"}
        self.file["registry"] = {"Agent": {**plain, "PassiveNodePassword": "x", "StandbyPass": "x"}}
        self.ctl.apply(self.file)
        self.assertEqual(self.ctl.exported()["registry"]["Agent"], plain)

    def test_volumes_sets_rules_and_the_states_of_networks_are_listed(self):
        self.file["groups"]["Db"] = {}
        self.ctl.apply({**self.file, "sharedVolumes": {"Data": {"folder": "VMs", "private": {"DiskSignature": 1}}},
                        "groupSets": {"A": {"groups": ["Web"]}, "B": {"groups": ["Db"], "needsSets": ["A"]}},
                        "affinityRules": {"Apart": {"type": "DifferentNode", "groups": ["Web"]}}})
        self.assertRegex(self.ctl("volume", "list"), "Data +Online +N1 +VMs")
        self.assertEqual(self.ctl.shown("groupset", "list"), [{"name": "A", "groups": ["Web"], "needsSets": []},
                                                              {"name": "B", "groups": ["Db"], "needsSets": ["A"]}])
        self.assertRegex(self.ctl("rule", "list"), "Apart +DifferentNode +Web")
        self.assertRegex(self.ctl("show"), "LAN +Up ")

    def test_conditions_of_a_fault_are_exported(self):
        self.file["faults"] = [{"function": "ClusterGroupControl", "error": "RPC_S_CALL_FAILED", "times": 1,
                                "node": ["N1"], "program": "agent", "object": "Web", "code": 50331705, "nth": 3}]
        self.ctl.apply(self.file)
        self.assertEqual((self.ctl.exported()["faults"], self.ctl.apply(self.file)), (self.file["faults"], UNCHANGED))

    def test_trace_that_is_off_writes_no_file(self):
        for word in "off", "OFF", "false":
            self.ctl.environment["CLUSAPI_TRACE"] = word
            self.assertNotIn("OpenCluster", self.ctl.run("show").stderr)
            self.assertFalse((self.ctl.folder / word).exists())


if __name__ == "__main__":
    unittest.main()
