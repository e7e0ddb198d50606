"""Strict mode and its warnings: private properties, names, cluster files and `clusctl run`."""
import json
import os
import pathlib
import subprocess
import unittest
from unittest import mock

import clusapi
from clusapi import constants, errors
from strict_lab import BothModes, Lab

ROOT = pathlib.Path(__file__).parents[2]
BIN = pathlib.Path(os.environ["CLUS_PREFIX"], "bin")
GUID = "0f8fad5b-d9cb-469f-a165-70867728950e"
ROLE = "role create Web --ip 10.0.0.20 --name a-long-listener-name --application web.exe"
UNAVAILABLE = errors.RPC_S_SERVER_UNAVAILABLE


def apply(lab, groups):
    (lab.folder / "file.json").write_text(json.dumps({"name": "C1", "nodes": {"N1": {}}, "groups": groups}))
    lab.ctl("apply", str(lab.folder / "file.json"))


class Handles(BothModes):
    def test_a_dependency_needs_full_access_to_its_provider(self):
        def act(lab):
            lab.run(*(f"resource create {name} --group G --type 'Generic Service'" for name in "AB"))
            provider = lab.api.OpenClusterResourceEx(lab.handle, "B", constants.GENERIC_READ, None)
            return lab.api.AddClusterResourceDependency(lab.api.OpenClusterResource(lab.handle, "A"), provider)

        self.check(act, errors.ERROR_ACCESS_DENIED)


class Properties(BothModes):
    def test_a_resource_starts_only_with_its_required_properties(self):
        def act(lab):
            lab.configure(kind, "")
            result = lab.start()
            lab.run("resource offline R", "resource set R --private " + settings)
            self.assertEqual(0, lab.start())
            return result
        for kind, settings in (("Generic Application", "CommandLine=a CurrentDirectory=."),
                               ("Generic Service", "ServiceName=a"), ("Generic Script", "ScriptFilepath=a"),
                               ("Distributed Network Name", "DnsName=a"), ("Physical Disk", "DiskSignature=1"),
                               ("Distributed File System", "Path=a ShareName=b"), ("Virtual Machine", "VmId=" + GUID)):
            with self.subTest(kind):
                self.check(act, errors.ERROR_INVALID_DATA)

    def test_a_malformed_value_is_refused_when_it_is_set(self):
        def act(lab):
            result = lab.configure(kind, f"{name}={wrong}")
            lab.run(f"resource set R --private {name}={right}")
            return result
        for kind, name, wrong, right in (
                ("Network Name", "Name", "a" * 16, "a" * 15), ("Network Name", "DnsName", "a/b", "a" * 63),
                ("Network Name", "ADAware", 3, 1), ("Virtual Machine", "VmId", "vm1", GUID),
                ("Physical Disk", "DiskIdType", 2, 5000), ("IPv6 Tunnel Address", "TunnelType", "x", "isatap"),
                ("File Share Witness", "SharePath", r"'\\server'", r"'\\s\w'"),
                ("IP Address", "Address", "10.0.0.20", "10.0.0.20 SubnetMask=255.255.255.255")):
            with self.subTest(name):
                self.check(act, errors.ERROR_INVALID_PARAMETER)

    def test_an_application_needs_an_absolute_folder_without_variables(self):
        for folders, code in ((["app", "C:app", "%TEMP%", r"C:\%USERNAME%"], errors.ERROR_INVALID_PARAMETER),
                              (["C:\\", r"C:\100%", r"\\server\share", "/srv"], 0)):
            for folder in folders:
                with self.subTest(folder):
                    settings = f"CommandLine=a 'CurrentDirectory={folder}'"
                    self.check(lambda lab: lab.configure("Generic Application", settings), code)

    def test_a_share_name_is_unique_in_the_cluster(self):
        def act(lab):
            lab.configure("Distributed File System", "Path=a ShareName=Root")
            lab.run("resource set R --private ShareName=ROOT", "group create H",
                    "resource create S --group H --type 'Distributed File System'",
                    "resource set S --private ShareName=Other")
            return lab.code("resource set S --private ShareName=root")
        self.check(act, errors.ERROR_INVALID_PARAMETER)

    def test_a_group_has_one_message_queue(self):
        def act(lab):
            lab.run("group create H", "resource create R --group G --type MSMQ",
                    "resource create S --group H --type MSMQ")
            return lab.code(command)
        for command in ("resource create T --group G --type MSMQ", "resource move S G"):
            self.check(act, errors.ERROR_CLUSTER_GROUP_SINGLETON_RESOURCE)

    def test_a_dhcp_service_starts_with_its_default_folders(self):
        def act(lab):
            lab.configure("Physical Disk", "DiskSignature=1")
            lab.run("resource create Dhcp --group G --type 'DHCP Service' --needs R")
            return lab.start("Dhcp")
        self.check(act, 0)

    def test_an_application_checks_its_properties_as_a_set(self):
        self.check(lambda lab: lab.configure("Generic Application", "CommandLine=a"), errors.ERROR_INVALID_DATA)
        named = "CommandLine=a CurrentDirectory=. UseNetworkName=1"
        self.check(lambda lab: lab.configure("Generic Application", named), errors.ERROR_DEPENDENCY_NOT_FOUND)

    def test_one_start_warns_of_each_rule_that_resources_of_one_type_break(self):
        with Lab() as lab:
            lab.configure("Generic Service", "ServiceName=a UseNetworkName=1")
            lab.run("resource create S --group G --type 'Generic Service'")
            lab.warned()
            lab.run("group online G")
            self.assertCountEqual([errors.ERROR_INVALID_DATA, errors.ERROR_DEPENDENCY_NOT_FOUND], lab.warned())

    def test_an_address_may_override_the_match(self):
        settings = "Address=10.9.0.1 SubnetMask=255.255.255.255 'Network=Cluster Network 1' OverrideAddressMatch=1"
        self.check(lambda lab: lab.configure("IP Address", settings) or lab.start(), 0)

    def test_a_role_may_use_its_network_name(self):
        self.check(lambda lab: lab.code(ROLE + " --set UseNetworkName=1") or lab.start("Web Service"), 0)


class NetBios(unittest.TestCase):
    @staticmethod
    def value(lab, resource):
        return lab.json("resource", "get", resource, "--private")["EnableNetBIOS"]

    def test_a_new_address_has_none_in_strict_mode(self):
        for strict, expected in ((True, 0), (False, 2)):
            with self.subTest(strict=strict), Lab(config={"strict": strict}) as lab:
                lab.configure("IP Address", "")
                self.assertEqual([expected] * 2, [self.value(lab, name) for name in ("Cluster IP Address", "R")])
                self.assertNotIn("EnableNetBIOS", lab.ctl("export"))

    def test_a_strict_apply_leaves_an_earlier_address_as_it_is(self):
        with Lab() as lab:
            (lab.folder / "file.json").write_text(lab.ctl("export"))
            with mock.patch.dict(os.environ, CLUSAPI_STRICT="1"):
                self.assertRegex(lab.ctl("export"), '"EnableNetBIOS": 2')
                self.assertIn("Nothing to change", lab.ctl("apply", str(lab.folder / "file.json")))

    def test_a_strict_file_keeps_or_overrides_the_defaults_of_the_release(self):
        given = {"A": {}, "B": {"RestartPeriod": 900000, "RetryPeriodOnFailure": 3600000}}
        resources = {name: {"type": "IP Address", "offline": True, "properties": own} for name, own in given.items()}
        with Lab(["N1"], config={"strict": True}) as lab:
            apply(lab, {"Web": {"resources": resources}})
            self.assertIn("Nothing to change", lab.ctl("apply", str(lab.folder / "file.json")))
            exported = json.loads(lab.ctl("export"))["groups"]["Web"]["resources"]
            self.assertEqual(600000, exported["A"]["properties"]["RestartPeriod"])
            self.assertNotIn("properties", exported["B"])

    def test_a_strict_file_has_none_unless_it_says_so(self):
        given = {"A": {}, "B": {"EnableNetBIOS": 1}, "C": {"EnableNetBIOS": 2}}
        resources = {name: {"type": "IP Address", "offline": True, "private": own} for name, own in given.items()}
        with Lab(["N1"], config={"strict": True}) as lab:
            apply(lab, {"Web": {"resources": resources}})
            self.assertEqual([0, 1, 2], [self.value(lab, name) for name in given])
            self.assertIn("Nothing to change", lab.ctl("apply", str(lab.folder / "file.json")))
            exported = json.loads(lab.ctl("export"))["groups"]["Web"]["resources"]
            self.assertEqual(given, {name: each.get("private", {}) for name, each in exported.items()})


class Names(BothModes):
    def test_the_name_of_a_role_opens_the_cluster_while_it_is_online(self):
        def act(lab):
            lab.run(ROLE, "group online Web")
            for name in ("A-Long-Listener-Name", "a-long-listener", "a-long-listener-name.corp.example"):
                self.assertTrue(lab.api.OpenClusterGroup(lab.api.OpenCluster(name), "Web"), name)
            self.assertEqual(UNAVAILABLE, lab.code("cluster destroy a-long-listener"))
            lab.run("group offline Web")
            return lab.code_of(lab.api.OpenCluster("a-long-listener"))
        self.check(act, UNAVAILABLE, UNAVAILABLE)

    def test_an_offline_name_or_address_opens_nothing_but_nodes_and_clusctl_do(self):
        def act(lab):
            lab.run("group offline 'Cluster Group'", "show")
            self.assertTrue(lab.api.OpenCluster("N2") and lab.api.OpenCluster(None))
            self.assertEqual([], lab.warned())
            return lab.code_of(lab.api.OpenCluster(name))
        for name in ("c1", "10.0.0.10"):
            self.check(act, UNAVAILABLE)

    def test_a_new_name_or_address_takes_effect_at_the_next_start(self):
        def act(lab):
            lab.run(ROLE, "group online Web")
            resource = self.resource_of_type(lab, kind)
            lab.run(f"resource set '{resource}' --private {settings}")
            self.assertTrue(lab.api.OpenCluster(old))
            self.assertEqual([], lab.warned())
            before_restart = lab.code_of(lab.api.OpenCluster(new))
            lab.run(*restart)
            self.assertEqual([UNAVAILABLE, 0], [lab.code_of(lab.api.OpenCluster(each)) for each in (old, new)])
            return before_restart
        for kind, settings, old, new in (("IP Address", "Address=10.0.0.21", "10.0.0.20", "10.0.0.21"),
                                         ("Network Name", "Name=SHOP DnsName=shop", "a-long-listener", "shop")):
            for restart in (["group offline Web", "group online Web"], ["group move Web N3"]):
                with self.subTest(kind, restart=restart):
                    self.check(act, UNAVAILABLE)

    def test_a_running_resource_reports_the_name_of_its_start_in_strict_mode(self):
        for strict, expected, advisories in (True, "A-LONG-LISTENER", 0), (False, "SHOP", 1):
            with Lab(strict=strict) as lab:
                lab.run(ROLE, "group online Web")
                lab.run(f"resource set '{self.resource_of_type(lab, 'Network Name')}' --private Name=SHOP")
                program = lab.api.OpenClusterResource(lab.handle, self.resource_of_type(lab, "Generic Application"))
                name = clusapi.TextBuffer(64)
                self.assertTrue(lab.api.GetClusterResourceNetworkName(program, name, clusapi.DWORD(64)))
                self.assertEqual(expected, name.value.upper())
                noted = lab.request("warning list", {"clear": True})["advisories"]
                self.assertEqual(advisories, sum("not been restarted" in each["text"] for each in noted))

    def test_a_running_resource_keeps_its_address_from_others(self):
        def act(lab):
            lab.run(ROLE, "group online Web", "resource set 'Cluster IP Address' --private Address=10.0.0.11")
            return lab.code(f"resource set '{self.resource_of_type(lab, 'IP Address')}' --private Address=10.0.0.10")
        self.check(act, errors.ERROR_CLUSTER_IPADDR_IN_USE)

    @staticmethod
    def resource_of_type(lab, kind):
        return next(each["name"] for each in lab.json("resource", "list")
                    if (each["group"], each["type"]) == ("Web", kind))

    def test_the_name_answers_during_a_failover(self):
        self.check(lambda lab: lab.code("node down N1") or lab.code_of(lab.api.OpenCluster("C1")), 0,
                   instant=False, config={"timeouts": {"online_ms": 170000}})

    def test_only_a_declined_access_point_leaves_the_name_out_of_dns(self):
        def act(lab):
            config = clusapi.CREATE_CLUSTER_CONFIG.of("DAG", ["M1"])
            config.dwVersion = constants.CLUSAPI_VERSION
            config.managementPointType = constants.CLUSTER_MGMT_POINT_TYPE_NONE
            self.assertTrue(lab.api.CreateCluster(config, None, None) and lab.api.OpenCluster("C1"))
            return lab.code_of(lab.api.OpenCluster("DAG"))
        self.check(act, UNAVAILABLE, addresses=[])


class PossibleOwners(BothModes):
    def test_a_group_whose_only_possible_owner_is_down_starts_when_that_returns(self):
        def act(lab):
            lab.configure("Generic Service", "ServiceName=web")
            lab.run("resource owners R --set N3", "node down N3")
            result = lab.api.OnlineClusterGroup(lab.api.OpenClusterGroup(lab.handle, "G"), None)
            lab.run("node up N3")
            self.assertEqual("Online", lab.json("group", "show", "G")["state"])
            return result
        self.check(act, errors.ERROR_HOST_NODE_NOT_RESOURCE_OWNER, errors.ERROR_NODE_CANT_HOST_RESOURCE)


class StartOrder(unittest.TestCase):
    def started_by_web(self, strict, group_type):
        """Starts Web in a chain of dependencies, and returns the groups that are online then."""
        names = ["Front", "Web", "Data", "Base"]
        with Lab(["N1"], config={"strict": strict}) as lab:
            for name in names:
                lab.run(f"group create {name} --type {group_type} --service a")
            lab.run(*map("group needs {} {}".format, names, names[1:]), "group online Web")
            return [name for name in names if lab.json("group", "show", name)["state"] == "Online"]

    def test_a_group_starts_the_whole_chain_of_its_providers_and_no_dependent(self):
        self.assertEqual(["Web", "Data", "Base"], self.started_by_web(True, "GenericService"))

    def test_outside_strict_mode_only_a_virtual_machine_does(self):
        self.assertEqual(["Web", "Data", "Base"], self.started_by_web(False, "VirtualMachine"))
        self.assertEqual([], self.started_by_web(False, "GenericService"))


class Files(BothModes):
    def test_a_refused_file_changes_nothing(self):
        with Lab(["N1"], config={"strict": True}) as lab:
            app = {"type": "Generic Application", "private": {"CommandLine": "a"}}
            self.assertRaisesRegex(RuntimeError, "file.json:1.*CurrentDirectory",
                                   apply, lab, {"Web": {"resources": {"App": app}}})
            self.assertNotIn("Web", lab.ctl("group", "list"))

    def test_an_application_may_use_its_network_name(self):
        resources = {"App": {"type": "Generic Application", "needs": ["Name"],
                             "private": {"CommandLine": "a", "CurrentDirectory": ".", "UseNetworkName": 1}},
                     "Name": {"type": "Distributed Network Name", "private": {"DnsName": "web"}}}
        self.check(lambda lab: apply(lab, {"Web": {"resources": resources}}) or lab.start("App"), 0, nodes=[])

    def test_the_samples_are_healthy_and_clusctl_destroys_them(self):
        def act(lab):
            self.assertNotIn("Failed", lab.ctl("resource", "list"))
            return lab.code("cluster destroy " + lab.name)
        for file in (ROOT / "samples/clusters").glob("*.json"):
            with self.subTest(file.name):
                self.check(act, 0, nodes=[], file=file)


class Run(unittest.TestCase):
    SCRIPT = """clusctl group create G; for name in A B; do
        clusctl resource create $name --group G --type 'Generic Application'
        clusctl resource set $name --private CommandLine=a || exit; done"""

    def run_script(self, *options, **variables):
        return subprocess.run(["clusctl", "run", "--node", "N1", "--keep", "never", *options, "--", "sh", "-c",
                               self.SCRIPT], env={**os.environ, "PATH": f"{BIN}:{os.defpath}", **variables},
                              capture_output=True, text=True)

    def test_it_warns_once_for_all_processes(self):
        done = self.run_script()
        self.assertEqual(0, done.returncode)
        self.assertRegex(done.stderr, r'\AWarning: Windows would fail .*ERROR_INVALID_DATA.*"A".* Set .*\n\Z')

    def test_the_option_overrides_the_variable(self):
        done = self.run_script("--strict", CLUSAPI_STRICT="0")
        self.assertEqual(1, done.returncode)
        self.assertIn("CurrentDirectory", done.stderr)
        self.assertNotIn("would fail", done.stderr)

    def test_a_wrong_value_is_named(self):
        self.assertIn('CLUSAPI_STRICT is "yes"', self.run_script(CLUSAPI_STRICT="yes").stderr)


if __name__ == "__main__":
    unittest.main()
