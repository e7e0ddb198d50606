"""Nothing runs that root has not listed, whoever asks and by whichever property. All is tried on n2."""
import json
import re
import shlex
import shutil

import agent
from machines import BIN, SystemdTest, main, soon
from real_cluster import APPLICATION, CORE, PERMISSIONS, SCRIPT, SECOND_ADDRESS, SERVICE, RealCluster

USER = "setpriv --reuid 65534 --regid 65534 {} env -i LD_LIBRARY_PATH=/tmp PATH=/tmp:/usr/bin "
ORDINARY = ("n2", USER.format("--clear-groups"))
CHANGERS = {"the group clusapi": ("n2", USER.format("--groups clusapi")), "a certificate": ("n4", "")}
REMEDY = "clusnode allow It"
MARK = "/tmp/ran"
SHELL_WORDS = f"x$(touch {MARK})`touch {MARK}`; touch {MARK}"


class Refusals(RealCluster):
    PORT = ""

    @classmethod
    def prepare(cls):
        super().prepare()
        cls.equip_outsider("n4")
        agent.Agent.install(cls)
        agent.Agent.install(cls, agent.PATH + "2")
        for name in ("clusctl", "clusnode", "libclusapi.so.1", "libclusapi-net.so"):
            shutil.copy(BIN / name, cls.file("n2", "/tmp"))

    def setUp(self):
        super().setUp()
        self.file("n2", MARK).unlink(missing_ok=True)
        self.add_group("Own", "n2")

    def ask(self, caller, command, status=0):
        return self.on(caller[0], caller[1] + "clusctl --cluster C1 " + command, status)

    def add_allowed(self, kind, needs=None, /, **properties):
        """Adds the resource "It", which root allows as it is."""
        self.add("It", kind, "Own", needs, **properties)
        self.ctl("resource set It RestartAction=0")
        if kind == SCRIPT:
            self.ctl("resource owners It --set n2")  # the first start waits for all of them to allow it
        self.options = "--ends-with-processes" if kind == APPLICATION else ""
        self.allow("It", self.options, ["n2"])
        self.ctl("resource online It --wait")
        self.ctl("resource offline It --wait")

    def expect_refusal(self, caller, words):
        self.assertIn(words, self.ask(caller, "resource online It --wait", 1))
        text = json.loads(self.ask(caller, "resource show It --json"))["lastFailure"]["text"]
        self.assertRegex(text, r"ERROR_ACCESS_DENIED \(5\)")
        self.assertIn(words, text)

    def expect_refusals(self, *changes):
        """Each change is the properties to set, and what tells whether that runs."""
        first = json.loads(self.ctl("resource get It --private --json"))
        allowed = self.file("n2", PERMISSIONS).read_text()
        for (who, caller), (properties, runs) in ((each, change) for each in CHANGERS.items() for change in changes):
            with self.subTest(who=who, **properties):
                self.assertRegex(self.ask(ORDINARY, self.setting("It", **properties), 1), r"\(5\)")
                self.ask(caller, self.setting("It", **properties))
                self.expect_refusal(caller, "run as root on n2: " + REMEDY)
                self.assertFalse(runs())
                self.await_copy("n2", "It")
                self.on("n2", f"sh -c 'echo y | {REMEDY} {self.options}'")
                self.ask(caller, "resource online It --wait")
                soon(runs)
            self.ask(caller, "resource offline It --wait", None)
            self.ask(caller, self.setting("It", **{name: first[name] for name in properties}))
            self.file("n2", PERMISSIONS).write_text(allowed)
            soon(lambda: not runs())

    def expect_that_no_property_reaches_a_shell(self):
        caller = CHANGERS["the group clusapi"]
        for name, value in json.loads(self.ctl("resource get It --private --json")).items():
            if isinstance(value, str):
                for command in (self.setting("It", **{name: SHELL_WORDS}), "resource online It --wait",
                                "resource offline It --wait", self.setting("It", **{name: value})):
                    self.ask(caller, command, None)
                self.assertFalse(self.file("n2", MARK).exists(), name)
        odd = shlex.quote(SHELL_WORDS)
        for command in (f"rename It {odd}", f"online {odd} --wait", f"offline {odd} --wait", f"rename {odd} It"):
            self.ask(caller, "resource " + command)
        self.assertFalse(self.file("n2", MARK).exists())


class Types(Refusals):
    def add_allowed_address(self):
        self.add_allowed("IP Address", Network=self.network("10.33.43.0"), SubnetMask="255.255.255.0",
                         Address=SECOND_ADDRESS)

    def add_allowed_name(self):
        self.add_address("Address", "Own", SECOND_ADDRESS)
        self.add_allowed("Network Name", "Address", Name="web1", DnsName="web1")

    @classmethod
    def wire(cls, machine):
        cls.on(machine, f"ip address add fd00:33::{machine[1:]}/64 dev eth0 nodad")

    def has(self, address):
        return lambda: address in self.addresses_of("n2")

    def sees(self, command, pattern):
        """Returns whether a command prints so for the process of the application."""
        return lambda: any(re.search(pattern, self.on("n2", command.format(process.id), None))
                           for process in self.running("n2", "/bin/sleep"))

    def test_an_ordinary_user_reads_nothing(self):
        self.assertRegex(self.ask(ORDINARY, "show", 1), r"(?s)\(5\).*group")
        self.assertIn("Cluster IP Address", self.ask(CHANGERS["the group clusapi"], "show"))

    def test_a_member_of_the_group_of_readers_changes_nothing(self):
        self.on("n2", "chgrp 65534 /run/clusapi")  # as --group does
        self.addCleanup(self.on, "n2", "chgrp clusapi /run/clusapi")
        self.add_allowed(APPLICATION, CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.assertIn("Cluster IP Address", self.ask(ORDINARY, "show"))
        for command in ("resource online It", f"group move '{CORE}'", f"group offline '{CORE}'", "group create New",
                        f"resource create New --group Own --type '{APPLICATION}'", "node down n3", "node evict n3",
                        "cluster set SameSubnetThreshold=20", "cluster destroy C1 --force",
                        "quorum cut", "fault add --function OpenCluster"):
            self.assertRegex(self.ask(ORDINARY, command, 1), r"\(5\)", command)
        self.assertIn("(5937)", self.ask(ORDINARY, "cluster destroy C1", 1))  # refused for its role, before any write
        self.assertTrue(self.is_at_rest())
        self.assertEqual(self.running("n2", "/bin/sleep"), [])

    def test_nobody_but_root_allows_anything(self):
        self.add("It", APPLICATION, "Own", CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.await_copy("n2", "It")
        for machine, user in (ORDINARY, CHANGERS["the group clusapi"]):
            for command in ("allow It --yes", "allow --addresses 10.33.43.100"):
                self.on(machine, f"{user} clusnode {command}", 1)
        self.assertEqual(self.file("n2", PERMISSIONS).read_text(), self.permissions)

    def test_what_one_machine_allows_does_not_run_on_another(self):
        self.add_allowed(APPLICATION, CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.move("Own", "n3")
        self.assertIn("run as root on n3: " + REMEDY, self.failure_of("It"))

    def test_a_file_that_others_can_write_allows_nothing(self):
        self.add_allowed(APPLICATION, CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.file("n2", PERMISSIONS).chmod(0o666)
        self.addCleanup(self.file("n2", PERMISSIONS).chmod, 0o600)
        self.expect_refusal(CHANGERS["a certificate"], PERMISSIONS)

    def test_an_address(self):
        self.add_allowed_address()
        self.expect_refusals(({"Address": "10.33.43.100"}, self.has("10.33.43.100")),
                             ({"Address": "10.33.43.101", "OverrideAddressMatch": 1}, self.has("10.33.43.101")))
        self.expect_that_no_property_reaches_a_shell()

    def test_a_lease_needs_a_range(self):
        self.add_allowed_address()
        self.amend_permissions("n2", addresses=[])
        caller = CHANGERS["a certificate"]
        self.ask(caller, self.setting("It", EnableDhcp=1))
        self.expect_refusal(caller, "clusnode allow --addresses FIRST-LAST")
        self.on("n2", "clusnode allow --addresses 10.33.43.110-10.33.43.110")
        self.ask(caller, "resource online It --wait")
        self.assertIn("10.33.43.110", self.addresses_of("n2"))

    def test_the_address_of_a_machine_is_refused_whatever_the_file_says(self):
        self.add_allowed_address()
        self.on("n2", "clusnode allow --addresses 10.33.43.1-10.33.43.3")
        for command in (self.setting("It", Address="10.33.43.3"), "resource online It --wait"):
            self.ask(CHANGERS["a certificate"], command, None)  # either may be the one that fails
        self.assertNotIn("10.33.43.3", self.addresses_of("n2"))

    def test_an_ipv6_address(self):
        self.add_allowed("IPv6 Address", Network=self.network("fd00:33::"), PrefixLength=64, Address="fd00:33::200")
        self.expect_refusals(({"Address": "fd00:33::100"}, self.has("fd00:33::100")))
        self.expect_that_no_property_reaches_a_shell()

    def test_a_name(self):
        self.add_allowed_name()
        self.expect_refusals(({"Name": "bank", "DnsName": "bank"}, lambda: self.resolved("n2", "bank")))
        self.expect_that_no_property_reaches_a_shell()

    def test_no_property_of_a_name_takes_one_that_is_not_listed_or_that_of_a_machine(self):
        self.add_allowed_name()
        self.on("n2", "clusnode allow --names n?")
        caller = CHANGERS["a certificate"]
        for name, label in ((name, label) for name in ("Aliases", "Name", "DnsName") for label in ("bank", "n3")):
            for command in (self.setting("It", **{name: label}), "resource online It --wait"):
                self.ask(caller, command, None)
            self.assertNotIn(SECOND_ADDRESS, self.resolved("n2", label), name)
            self.ask(caller, "resource offline It --wait", None)

    def test_an_application(self):
        self.add_address("Address", "Own", SECOND_ADDRESS)
        self.add("Name", "Network Name", "Own", "Address", Name="web1")
        self.add_allowed(APPLICATION, "Name", CommandLine="/bin/sleep 1000", CurrentDirectory="/")
        self.expect_refusals(
            ({"CommandLine": "/usr/bin/tail -f /dev/null"}, lambda: self.running("n2", "/usr/bin/tail")),
            ({"CommandLine": "/bin/sleep 1000 1"}, lambda: self.running("n2", "/bin/sleep 1000 1")),
            ({"CurrentDirectory": "/etc"}, self.sees("readlink /proc/{}/cwd", "^/etc")),
            ({"UseNetworkName": 1}, self.sees("nsenter --uts --target {} uname -n", "^web1")))
        self.expect_that_no_property_reaches_a_shell()

    def test_a_script(self):
        def is_on(name):
            return lambda: f"agent-{name}" in self.on("n2", "ls /run").split()
        self.add_allowed(SCRIPT, ScriptFilepath=agent.PATH, name="one")
        self.expect_refusals(({"ScriptFilepath": agent.PATH + "2"}, is_on("one")), ({"name": "two"}, is_on("two")))
        self.expect_that_no_property_reaches_a_shell()
        caller = CHANGERS["a certificate"]
        self.ask(caller, self.setting("It", another="parameter"))
        self.expect_refusal(caller, REMEDY)


class Units(Refusals, SystemdTest):
    def test_a_service(self):
        def is_active(name):
            return lambda: self.unit("n2", name, "ActiveState") == "active"
        for name in ("one", "two"):
            self.add_unit(name, "ExecStart=/bin/sleep 1000")
        self.add_allowed(SERVICE, ServiceName="one")
        self.expect_refusals(({"ServiceName": "two"}, is_active("two")),
                             ({"StartupParameters": "-x"}, is_active("one")))
        self.expect_that_no_property_reaches_a_shell()


main()
