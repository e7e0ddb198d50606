"""clusctl export, also with a library that has only the functions of Microsoft's."""
import json
import unittest

from cluster_files import EMULATOR, EXAMPLES, UNCHANGED, Case, without_comments

SECRETS = {"name": "C1", "nodes": {"N1": {}}, "registry": {"Agent": {"DbPassword": "hunter2", "Port": 1}},
           "groups": {"G": {"resources": {"W": {"type": "Cloud Witness", "private": {
               "AccountName": "a", "PrimaryKey": "hunter2", "Connect": "Server=s;Pwd=hunter2"}}}}}}


class Export(Case):
    def key_of(self, kind, name):
        return kind.title() + "s\\" + self.ctl.shown(kind, "show", name)["id"]

    def test_new_cluster_has_nothing_but_names(self):
        self.ctl("cluster", "create", "C1", "--node", "N2,N1")
        self.assertEqual(self.ctl("export"), '{\n  "name": "C1",\n  "nodes": {"N2": {}, "N1": {}}\n}\n')

    def test_examples_come_back_as_they_are_written_also_with_microsofts_names_alone(self):
        program = self.with_microsofts_names()
        self.assertEqual(len(EXAMPLES), 4)
        for example in EXAMPLES:
            with self.subTest(example.name):
                file = without_comments(example)
                del file["$schema"]
                self.ctl.apply(example.read_text())
                self.assertEqual(self.ctl.exported("--cluster", file["name"]), file)
                self.assertEqual(json.loads(self.ctl("export", "--cluster", file["name"], program=program)), file)
        self.assertEqual(self.ctl("apply", "c.json", "--dry-run", program=program), UNCHANGED)
        refused = self.ctl.run("apply", "c.json", program=program)
        self.assertEqual(refused.returncode, 1)
        self.assertIn("a different clusapi is loaded", refused.stderr)

    def test_groups_read_at_once_are_as_microsofts_functions_report_them(self):
        script = {"type": "Generic Script", "private": {"ScriptFilepath": "a.vbs", "Own": 7}}
        self.ctl.apply({"name": "C1", "nodes": {"N1": {}, "N2": {}, "N3": {}},
                        "types": {"Virtual Machine": {"private": {"DefaultMoveType": 2}}},
                        "groups": {"Empty": {}, "Keys": {"resources": {"K": script}},
                                   "Deep": {"resources": {"D": script}},
                                   "Set": {"preferredOwners": ["N3", "N2"], "properties": {"Priority": 3000},
                                           "private": {"Own": "text"}, "resources": {"A": script, "B": script}},
                                   "Stopped": {"resources": {"VM": {"type": "Virtual Machine"}, "S": script}}}})
        for command in (["resource", "set", "A", "RestartDelay=7"], ["group", "offline", "Stopped", "--wait"],
                        ["resource", "offline", "B", "--wait"], ["group", "move", "Empty", "N2", "--wait"],
                        ["registry", "set", self.key_of("resource", "K") + "\\Own", "V=1"],
                        ["registry", "set", self.key_of("resource", "D") + "\\Parameters\\Own", "V=1"],
                        ["registry", "set", "--json", self.key_of("resource", "S"), "RestartAction=9"]):
            self.ctl(*command)
        at_once = self.ctl.run("export")
        self.assertIn("RestartAction", at_once.stderr)
        by_calls = self.ctl.run("export", program=self.with_microsofts_names())
        self.assertEqual((at_once.stdout, at_once.stderr), (by_calls.stdout, by_calls.stderr))

    def test_ordinary_group_is_read_without_opening_its_resources(self):
        groups = {"G": {"resources": {"R": {"type": "Generic Service"}}}}
        self.ctl.apply({"name": "C1", "nodes": {"N1": {}}, "groups": groups})
        self.ctl("fault", "add", "--function", "OpenClusterResource", "--error", "5")
        self.assertEqual(self.ctl.exported()["groups"], groups)
        self.assertEqual(self.ctl.run("export", program=self.with_microsofts_names()).returncode, 1)

    def test_resource_that_waits_to_start_is_not_exported_as_offline(self):
        service = {"type": "Generic Service"}
        groups = {"Db": {"offline": True},
                  "Web": {"offline": True, "needs": ["Db"], "resources": {"A": service, "B": service}}}
        self.ctl.apply({"name": "C1", "nodes": {"N1": {}}, "groups": groups})
        self.ctl("resource", "online", "A")
        self.assertEqual(self.ctl.exported()["groups"]["Web"],
                         {"needs": ["Db"], "resources": {"A": service, "B": {**service, "offline": True}}})
        self.assertEqual(self.ctl.apply(self.ctl("export")), UNCHANGED)

    def test_groups_of_a_set_keep_the_order_in_which_they_joined(self):
        def file(*members):
            return {"name": "C1", "nodes": {"N1": {}}, "groups": {name: {} for name in "ABCD"},
                    "groupSets": {"S": {"groups": list(members)}}}
        self.ctl.apply(file("D", "C", "B"))
        self.assertEqual(self.ctl.exported(), file("D", "C", "B"))
        self.assertEqual(self.ctl.apply(file("B", "C", "D")), UNCHANGED)
        self.ctl.apply(file("A", "B", "D"))
        self.assertEqual(self.ctl.exported(), file("D", "B", "A"))

    def test_secrets_are_left_out_unless_asked_for_and_outlast_an_apply(self):
        self.ctl.apply(SECRETS)
        done = self.ctl.run("export")
        self.assertNotIn("hunter2", done.stdout + done.stderr)
        self.assertIn('Omitted from resource "W": Connect, PrimaryKey.', done.stderr)
        self.assertEqual(self.ctl.apply(done.stdout, "--prune"), UNCHANGED)
        self.assertEqual(self.ctl.exported("--secrets"), SECRETS)
        changes = self.ctl.apply(json.dumps(SECRETS).replace("hunter2", "hunter3"))
        self.assertIn("~ resource W: private.PrimaryKey: a secret -> a secret", changes)
        self.assertNotIn("hunter", changes)

    def test_arguments_of_programs_are_left_out_and_outlast_an_apply(self):
        bare = {"B0": "job.exe", "B1": '"C:\\Program Files\\job.exe"'}
        lines = ["sqlcmd -P hunter2", "sqlplus me/hunter2@db", '"C:\\My Jobs\\job.exe" hunter2', "job.exe\thunter2",
                 '"job.exe"hunter2']
        secret = {f"S{number}": line for number, line in enumerate(lines)}
        resources = {name: {"type": "Generic Application", "private": {"CommandLine": line, "CurrentDirectory": "C:"}}
                     for name, line in {**bare, **secret}.items()}
        resources["Svc"] = {"type": "Generic Service", "private": {"ServiceName": "s", "StartupParameters": "hunter2"}}
        file = {"name": "C1", "nodes": {"N1": {}}, "groups": {"G": {"resources": resources}}}
        self.ctl.apply(file)
        done = self.ctl.run("export")
        self.assertNotIn("hunter2", done.stdout + done.stderr)
        written = json.loads(done.stdout)["groups"]["G"]["resources"]
        self.assertEqual({name: each["private"]["CommandLine"] for name, each in written.items()
                          if "CommandLine" in each["private"]}, bare)
        for name, omitted in [*((name, "CommandLine") for name in secret), ("Svc", "StartupParameters")]:
            self.assertIn(f'Omitted from resource "{name}": {omitted}.', done.stderr)
        self.assertEqual(self.ctl.apply(done.stdout, "--prune"), UNCHANGED)
        self.assertEqual(self.ctl.exported("--secrets"), file)
        self.new_state().apply(done.stdout)
        self.assertNotIn("hunter", self.ctl.apply(json.dumps(file).replace("hunter2", "hunter3")))
        resources["Svc"]["private"]["StartupParameters"] = ""
        self.ctl.apply(file)
        self.assertEqual(self.ctl("resource", "get", "Svc", "--private", "StartupParameters").strip(), "")

    def test_file_stays_when_the_export_fails(self):
        output = self.ctl.folder / "out.json"
        output.write_text("old")
        self.assertEqual(self.ctl.run("export", "--output", "out.json").returncode, 1)
        self.assertEqual(output.read_text(), "old")
        self.ctl.apply(SECRETS)
        self.ctl("export", "--output", "out.json", "--secrets")
        self.assertEqual(json.loads(output.read_text()), SECRETS)

    def test_only_its_owner_can_read_an_export(self):
        output = self.ctl.folder / "out.json"
        output.write_text("old")
        output.chmod(0o644)
        self.ctl.apply(SECRETS)
        self.ctl("export", "--output", "out.json")
        others = 0o007 if EMULATOR else 0o077  # Wine gives the rights of a Windows user to the Unix group too
        self.assertEqual(output.stat().st_mode & others, 0)

    def test_value_that_the_library_would_refuse_is_told_and_left_out(self):
        self.ctl("cluster", "create", "C1", "--node", "N1")
        self.ctl("registry", "set", "--json", "Nodes\\1", "NodeWeight=7")
        done = self.ctl.run("export")
        self.assertIn('Omitted from node "N1": the property NodeWeight takes a number from 0 to 1', done.stderr)
        self.assertEqual(json.loads(done.stdout)["nodes"], {"N1": {}})

    def test_secret_is_known_by_its_name_its_key_or_its_text(self):
        texts = ["app.exe --api-token hunter2", "app.exe /pass hunter2", '{"Password" : "hunter2"}',
                 "a=1; Secret = hunter2", "https://me:hunter2@db/x", "https://store/c?sv=1&sig=hunter2",
                 "-----BEGIN PRIVATE KEY-----\nhunter2", ["app.exe", "-pwd", "hunter2"],
                 {"binary": b"pwd=hunter2".hex()}]
        plain = {"A": "pwsh -ExecutionPolicy Bypass -File C:\\keys\\x.ps1", "B": "https://me@db:443/x", "C": "a=1"}
        secret = {"AccessKey2": "hunter2", "Passcode": 1234, **{f"V{i}": text for i, text in enumerate(texts)}}
        self.ctl.apply({"name": "C1", "nodes": {"N1": {}},
                        "registry": {"Agent": {**plain, **secret}, "Tokens": {"Web": "hunter2"}}})
        self.assertEqual(self.ctl.exported()["registry"], {"Agent": plain, "Tokens": {}})

    @unittest.skipIf(EMULATOR, "not applicable: it is about links and modes")
    def test_output_touches_no_other_file_and_is_private_also_behind_a_link(self):
        self.ctl.apply(SECRETS)
        others = [self.ctl.folder / name for name in ("out.json.new", "out.json.new1")]
        for other in others:
            other.write_text("mine")
        self.ctl("export", "--output", "out.json")
        self.assertEqual([other.read_text() for other in others], ["mine", "mine"])
        (self.ctl.folder / "out.json").chmod(0o644)
        (self.ctl.folder / "link").symlink_to("out.json")
        self.ctl("export", "--output", "link")
        self.assertEqual((self.ctl.folder / "out.json").stat().st_mode & 0o777, 0o600)
        self.assertEqual(self.ctl("export", "--output", "-"), self.ctl("export"))

    def test_part_that_windows_refuses_to_tell_costs_only_that_part(self):
        program = self.with_microsofts_names()
        self.ctl.apply({"name": "C1", "nodes": {"N1": {}}, "types": {"Own": {}}, "registry": {"A": {}, "B": {"V": 1}},
                        "groups": {"G": {"resources": {"R": {"type": "Own"}}}},
                        "faults": [{"function": "ClusterResourceTypeControl", "error": 5079},
                                   {"function": "ClusterNetInterfaceControl", "error": 5},
                                   {"function": "ClusterRegOpenKey", "error": 5, "times": 1}]})
        done = self.ctl.run("export", program=program)
        for loss in 'type "Own": its properties', 'cluster "C1": its key A', 'interface "N1 - Ethernet": it':
            self.assertIn(f"Omitted from {loss} cannot be read", done.stderr)
        file = json.loads(done.stdout)
        self.assertEqual((file["types"], file["registry"]), ({"Own": {}}, {"B": {"V": 1}}))

    @unittest.skipIf(EMULATOR, "not applicable: it takes many commands")
    def test_what_only_windows_allows_is_told_and_the_rest_is_rebuilt(self):
        self.ctl.apply({"name": "C1", "nodes": {"N1": {}}, "groups": {"G": {"offline": True, "resources": {
            "IP": {"type": "IP Address"}, **{name: {"type": "Physical Disk"} for name in ("D1", "D2", "D3")}}}}})
        for name, letter in ("D1", "E"), ("D2", "E"), ("D3", "B"):
            self.ctl("registry", "set", self.key_of("resource", name), "DriveLetter=" + letter)
        self.ctl("registry", "set", self.key_of("resource", "IP") + "\\Parameters", "Network=Gone")
        done = self.ctl.run("export")
        for loss in '"D1": the id', '"D2": its drive letter E', '"D3": its drive letter B', '"IP": its Network "Gone"':
            self.assertIn(loss, done.stderr)
        copy = self.new_state()
        copy.apply(done.stdout)
        self.assertEqual(copy("export"), done.stdout)

    def test_file_that_apply_would_refuse_is_told_at_once(self):
        self.ctl.apply({"name": "C1", "nodes": {"N1": {}}, "quorum": {"witness": "W"},
                        "groups": {"Cluster Group": {"resources": {"W": {"type": "File Share Witness"}}}}})
        self.ctl("registry", "set", "--json", self.key_of("group", "Cluster Group"), "GroupType=100")
        self.assertRegex(self.ctl.run("export").stderr, r"apply refuses this file until line \d+ .*quorum.witness")


if __name__ == "__main__":
    unittest.main()
