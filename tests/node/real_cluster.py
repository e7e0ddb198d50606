"""A real cluster of n1, n2 and n3 with nginx behind its address, and a client on n4 that watches it.

CLUS_SITE_HOLD_MS chooses a hold time, such as 2500. A test that fails prints what the client has seen and the ends of
the logs. So a test leaves its faults and groups behind, and the next one begins by removing them.
"""
import collections
import json
import os
import re
import shlex
import sys
import time
import unittest

from machines import MachinesTest, soon
from timeline import Client
from web import SERVE, Web

HOLD_MS = int(os.environ.get("CLUS_SITE_HOLD_MS", 0))
ADDRESS, SECOND_ADDRESS = "10.33.43.200", "10.33.43.201"
CORE, CORE_ADDRESS = "Cluster Group", "Cluster IP Address"
CREATE = "create_cluster --name C1 --node n1 --node n2 --node n3"
PERMISSIONS = "/etc/clusapi/resources.json"
APPLICATION, SERVICE, SCRIPT = "Generic Application", "Generic Service", "Generic Script"
UNFENCED = "--ends-with-processes"
DAEMONS = ("runner", "daemon", "etcd")
CLIENTS = {}  # by the address that they watch

Process = collections.namedtuple("Process", "id parent user state program command")


class RealCluster(MachinesTest):
    NODES = ("n1", "n2", "n3")
    ALLOWED = "--addresses 10.33.43.200-10.33.43.240 --names c1 --names web*"
    PORT = 80  # empty: there is no nginx

    @classmethod
    def setUpClass(cls):
        if cls.PORT and not Web.is_installed():
            raise unittest.SkipTest("it takes nginx; scripts/install-dependencies installs it")
        cls.start_machines()
        try:
            for machine in cls.NODES:
                cls.wire(machine)
            cls.machines("up", *cls.ALLOWED.split())
            cls.prepare()
        except AssertionError:
            cls.print_evidence()
            raise
        cls.permissions = cls.file("n1", PERMISSIONS).read_text()

    @classmethod
    def start_machines(cls):
        super().setUpClass()
        cls.hurt, cls.groups, cls.began = set(), [], time.monotonic()
        cls.machines("start", *cls.NODES, "n4")
        cls.web = Web(cls, cls.NODES)
        cls.client = cls.watch(ADDRESS, cls.PORT)

    @classmethod
    def wire(cls, machine):
        """Gives a machine what it has after each boot."""

    @classmethod
    def prepare(cls):
        cls.on("n1", f"{CREATE} --ip {ADDRESS}/24")
        if HOLD_MS:
            cls.hold_for(HOLD_MS)
        if cls.PORT:
            cls.add_web()
            cls.ctl("resource online Web --wait")

    @classmethod
    def add_web(cls):
        cls.add("Web", APPLICATION, CORE, CORE_ADDRESS, CommandLine=SERVE, CurrentDirectory="/")
        cls.allow("Web", "--user root " + UNFENCED)

    @classmethod
    def watch(cls, address, port=""):
        """An address has one client: a second one would take the answers to the first for its own."""
        if address not in CLIENTS:
            CLIENTS[address] = Client(cls, "n4", address, port)
            cls.addClassCleanup(lambda: CLIENTS.pop(address).close())
        return CLIENTS[address]

    def setUp(self):
        self.mend()
        while self.groups:
            self.remove_group(self.groups.pop())
        for machine in self.NODES:
            self.file(machine, PERMISSIONS).write_text(self.permissions)
        self.await_rest()
        type(self).began = time.monotonic()
        self.known_doubles = len(self.web.doubles())

    def tearDown(self):
        self.expect_one_owner()

    def expect_one_owner(self):
        self.assertEqual(self.client.since(self.began).doubles, [], "the address has had two owners")
        self.assertEqual(self.web.doubles()[self.known_doubles:], [], "nginx has run twice")

    # ---- what a failure prints ---------------------------------------------------------------------------------------

    def run(self, result):
        before = len(result.failures + result.errors)
        super().run(result)
        if len(result.failures + result.errors) > before:
            self.print_evidence()
        return result

    @classmethod
    def print_evidence(cls):
        parts = [cls.client.since(cls.began), "Starts of nginx:", *cls.web.starts()[-6:]]
        for machine in cls.NODES:
            for path in ("/var/log/clusapi-runner/runner.log", "/var/log/clusapi/clusnode.log"):
                file = cls.file(machine, path)
                lines = file.read_text(errors="replace").splitlines() if file.exists() else ["(there is no such file)"]
                parts += [f"---- {machine}: {path}", *(line[:300] for line in lines[-25:])]
            parts.append(cls.on(machine, "sh -c 'ip -brief address; ps -eH -o pid,user,stat,args | cut -c -99'", None))
        witness = min(set(cls.NODES) - cls.hurt, default="n1")
        parts.append(cls.on(witness, "sh -c 'clusnode status; timeout 10 clusctl show; clusctl health'", None))
        print("", *parts, sep="\n", file=sys.stderr, flush=True)

    # ---- the cluster -------------------------------------------------------------------------------------------------

    @classmethod
    def ctl(cls, command, status=0):
        """Runs clusctl on the first machine that is well."""
        return cls.on(min(set(cls.NODES) - cls.hurt, default="n1"), "clusctl --cluster C1 " + command, status)

    @classmethod
    def shown(cls, kind, name):
        return json.loads(cls.ctl(f"{kind} show {shlex.quote(name)} --json"))

    @classmethod
    def states(cls, kind, *fields):
        return cls.listed(min(set(cls.NODES) - cls.hurt), kind, "state", *fields)

    @classmethod
    def hold_for(cls, milliseconds):
        cls.ctl(f"cluster set SameSubnetDelay=250 SameSubnetThreshold={milliseconds // 250}")

    @classmethod
    def add_group(cls, name, machine):
        """The group lasts until the next test."""
        cls.ctl(f"group create {name}")
        cls.groups.append(name)
        cls.move(name, machine)

    @classmethod
    def remove_group(cls, name):
        cls.ctl(f"group offline {name} --wait", None)
        cls.ctl(f"group delete {name} --force")

    @classmethod
    def add(cls, name, kind, group, needs=None, /, **properties):
        needed = ["--needs", needs] if needs else []
        cls.ctl(shlex.join(["resource", "create", name, "--type", kind, "--group", group, *needed]))
        cls.ctl(cls.setting(name, **properties))

    @classmethod
    def add_unit(cls, name, *lines):
        for machine in cls.NODES:
            cls.file(machine, f"/etc/systemd/system/{name}.service").write_text("\n".join(["[Service]", *lines, ""]))
            cls.on(machine, "systemctl daemon-reload")

    @staticmethod
    def setting(name, /, **properties):
        return shlex.join(["resource", "set", name, "--private", *("%s=%s" % each for each in properties.items())])

    @classmethod
    def network(cls, first_address):
        return soon(lambda: next((name for name in cls.states("network")
                                  if first_address in cls.ctl(f"network get '{name}'")), None))

    @classmethod
    def add_address(cls, name, group, address):
        cls.add(name, "IP Address", group, Network=cls.network(address.rsplit(".", 1)[0] + ".0"),
                SubnetMask="255.255.255.0", Address=address)

    @classmethod
    def await_copy(cls, machine, resource):
        """Returns when the machine knows the properties that were just set."""
        command = f"resource get {shlex.quote(resource)} --private"
        soon(lambda: cls.on(machine, "clusctl " + command, None) == cls.ctl(command))

    @classmethod
    def allow(cls, resource, options="", machines=NODES):
        for machine in machines:
            cls.await_copy(machine, resource)
            cls.on(machine, f"clusnode allow {shlex.quote(resource)} --yes {options}")

    @classmethod
    def amend_permissions(cls, machine, **keys):
        file = cls.file(machine, PERMISSIONS)
        file.write_text(json.dumps(json.loads(file.read_text()) | keys))

    @classmethod
    def move(cls, group, machine):
        if cls.shown("group", group)["owner"] != machine:
            cls.ctl(f"group move '{group}' {machine} --wait")

    def failure_of(self, resource):
        """Starts a resource that is to fail for good. Returns the words of its failure."""
        quoted = shlex.quote(resource)
        self.ctl(f"resource set {quoted} RestartAction=0")
        self.ctl(f"resource online {quoted} --wait", 1)
        return self.shown("resource", resource)["lastFailure"]["text"]

    def serve_on(self, machine):
        self.move(CORE, machine)
        self.client.await_owner(lambda owner: owner == machine)

    def await_state(self, resource, pattern):
        """The pattern is for the state and the owner, such as "Online n2"."""
        soon(lambda: re.fullmatch(pattern, self.states("resource", "owner").get(resource, "")))

    def await_finding(self, *texts):
        """Waits until `clusctl health` prints them all."""
        soon(lambda: (told := self.ctl("health", None)) and all(text in told for text in texts))

    def is_at_rest(self):
        return (self.states("node") == dict.fromkeys(self.NODES, "Up")
                and self.states("group").get(CORE) == "Online")

    def await_rest(self):
        """Returns the owner, once all nodes are up and it serves."""
        self.await_health()
        soon(self.is_at_rest)
        return self.client.await_owner()

    def beside(self, *machines):
        return min(set(self.NODES) - set(machines))

    # ---- the machines ------------------------------------------------------------------------------------------------

    @classmethod
    def addresses_of(cls, machine):
        return re.findall(r"inet6? ([^/ ]+)", cls.on(machine, "ip -oneline address"))

    @classmethod
    def resolved(cls, machine, name):
        """Returns the addresses of a name in the hosts file."""
        return set(re.findall(r"(?m)^(\S+) +STREAM", cls.on(machine, "getent -s files ahosts " + name, None)))

    @classmethod
    def processes(cls, machine):
        lines = cls.on(machine, "ps -e -ww -o pid=,ppid=,ruser=,stat=,comm=,args=", None).splitlines()
        found = (Process(*line.split(None, 5)) for line in lines if line.split()[0].isdigit())
        return [process for process in found if not process.state.startswith("Z")]

    @classmethod
    def running(cls, machine, command):
        """Returns the processes whose command line begins so."""
        return [process for process in cls.processes(machine) if process.command.startswith(command)]

    @classmethod
    def daemons(cls, machine, *kinds):
        """Returns processes of the kinds in DAEMONS. "shift" is that process of the runner which it starts anew."""
        processes = cls.processes(machine)
        runner = [each for each in processes if each.program == "clusnode" and each.user == "root"]
        first = {each.id for each in runner if each.parent not in {other.id for other in runner}}
        found = {"runner": runner, "shift": [each for each in runner if each.parent in first],
                 "daemon": [each for each in processes if each.program == "clusnode" and each.user == "clusapi"],
                 "etcd": [each for each in processes if each.program == "etcd"]}
        return [each for kind in kinds for each in found[kind]]

    @classmethod
    def signal(cls, machine, processes, *signals):
        ids = " ".join(process.id for process in processes)
        cls.on(machine, "sh -c '%s'" % "; ".join(f"kill -{name} {ids}" for name in signals), None)

    @classmethod
    def harm(cls, machine, fault, *kinds):
        """Begins a fault: a command of scripts/machines, or KILL or STOP for some kinds of daemons."""
        cls.hurt.add(machine)
        if not kinds:
            cls.machines(fault, machine)
            return
        soon(lambda: all(cls.daemons(machine, kind) for kind in kinds))  # a runner may be between two shifts
        cls.signal(machine, cls.daemons(machine, *kinds), "STOP", fault)  # so that none cleans up for another

    @classmethod
    def revive(cls, machine):
        if not cls.processes(machine):
            cls.finish(cls.spawn("start", machine), None)
            cls.wire(machine)
        cls.machines("heal", machine)
        if frozen := [process for process in cls.processes(machine) if process.state.startswith("T")]:
            cls.signal(machine, frozen, "CONT")
        cls.on(machine, "clusnode start", None)

    @classmethod
    def mend(cls):
        """Ends all faults."""
        def is_whole(machine):
            if all(cls.daemons(machine, kind) for kind in DAEMONS):
                return True
            cls.on(machine, "clusnode start", None)  # what was still dying has counted as running
        for machine in sorted(cls.hurt):
            cls.revive(machine)
        soon(lambda: all([is_whole(machine) for machine in cls.hurt]))
        cls.hurt.clear()


class FreeSite(RealCluster):
    """Each test forms a cluster of its own."""

    @classmethod
    def prepare(cls):
        pass

    def setUp(self):
        self.mend()
        self.ctl("cluster destroy C1 --force", None)
        self.await_health()
        self.client.await_silence()
        type(self).began, self.known_doubles = time.monotonic(), len(self.web.doubles())
