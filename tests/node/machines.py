"""Machines of scripts/machines, as tests use them."""
import collections
import contextlib
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

PROJECT = pathlib.Path(__file__).resolve().parents[2]
BIN = pathlib.Path(os.environ.get("CLUSAPI_BIN", PROJECT / "build/linux/bin")).resolve()
ETCD = os.environ.get("CLUS_ETCD", "etcd")
LONG_S = int(os.environ.get("CLUS_SITE_PATIENCE", 120))  # for a busy machine; nothing waits so long when all is well
UNAVAILABLE = 1722
RUNS = int(os.environ.get("CLUS_SITE_RUNS", 1))
SEED = int(os.environ.get("CLUS_SITE_SEED", 1))
SIMULATED = "CLUSAPI_CONFIG=/etc/simulated.json"  # see simulate_on()

Call = collections.namedtuple("Call", "verb key status number begin end cause")


def skip(why):
    print("skipped: " + why)
    sys.exit(77)


def require_etcd():
    if not shutil.which(ETCD):
        skip("etcd is not installed; scripts/install-dependencies installs it")


def soon(condition, seconds=LONG_S):
    """Returns the value of the condition as soon as that is true."""
    last = time.monotonic() + seconds
    while not (value := condition()):
        assert time.monotonic() < last, "it does not come true"
        time.sleep(0.1)
    return value


class Program:
    """A site_program, see program.cpp."""

    def __init__(self, process):
        self.process = process

    def call(self, verb, key):
        print(verb, key, file=self.process.stdin, flush=True)
        line = self.process.stdout.readline()
        assert line, "the program has ended: " + self.process.stderr.read()
        *numbers, cause = line.rstrip("\n").split(" ", 4)
        return Call(verb, key, *map(int, numbers), cause)


class MachinesTest(unittest.TestCase):
    """The tests of one class share their machines."""

    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(tempfile.mkdtemp(prefix="machines-"))
        cls.environment = dict(os.environ, CLUSAPI_MACHINES=str(cls.folder), CLUSAPI_BIN=str(BIN), XDG_STATE_HOME="/var/tmp")
        if os.path.dirname(ETCD):
            cls.environment["PATH"] = os.path.dirname(ETCD) + ":" + os.environ["PATH"]
        cls.addClassCleanup(cls.machines, "down")

    @classmethod
    def spawn(cls, *arguments, **variables):
        return subprocess.Popen([PROJECT / "scripts/machines", *arguments], env=cls.environment | variables, cwd=PROJECT,
                                text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    @staticmethod
    def finish(process, status=0):
        """Returns all that it has printed. A status of None permits any."""
        printed = "".join(process.communicate(timeout=2 * LONG_S))
        assert status in (None, process.returncode), "%s ends with %d:\n%s" % (process.args[1:], process.returncode, printed)
        return printed

    @classmethod
    def machines(cls, *arguments):
        return cls.finish(cls.spawn(*arguments))

    @classmethod
    def plug(cls, *machines):
        """Gives each the adapter eth1 in 10.33.44.0/24, which `cut`, `unlink` and `heal` take after the machine."""
        for machine in machines:
            cls.machines("plug", machine)

    @classmethod
    @contextlib.contextmanager
    def slow_link(cls, machine, seconds, ramp=8):
        """Delays its eth0 each way. The delay grows for `ramp` seconds, because a jump would cause an election."""
        relay = cls.begin("switch", f"nice -n -15 python3 -B tests/node/slow_link.py {machine} {seconds} {ramp}")
        try:
            yield
        finally:
            cls.finish(relay)

    @classmethod
    def begin(cls, machine, command):
        return cls.spawn("run", machine, *shlex.split(command))

    @classmethod
    def on(cls, machine, command, status=0):
        return cls.finish(cls.begin(machine, command), status)

    @classmethod
    def file(cls, machine, path):
        return cls.folder / machine / path.lstrip("/")

    @classmethod
    def site(cls, machine="n1"):
        return json.loads(cls.on(machine, "clusnode status --json", None))

    @classmethod
    def await_health(cls, machine="n1"):
        """Returns the leader, once all machines are well."""
        def leader():
            site = cls.site(machine)
            return all(each["daemon"] == "up" and each["version"] and each["member"] not in ("down", "no leader")
                       for each in site["machines"]) and site["keeper"] and site["leader"]
        return soon(leader)

    @classmethod
    def equip_outsider(cls, machine):
        """Starts a machine that is not in the site, with what `clusnode certificate` writes and prints."""
        cls.machines("start", machine)
        printed = cls.on("n1", "clusnode certificate agent --output /tmp/agent.pem")
        cls.file(machine, "/etc/clusapi").mkdir(exist_ok=True)
        shutil.move(cls.file("n1", "/tmp/agent.pem"), cls.file(machine, "/etc/clusapi"))
        cls.file(machine, "/etc/clusapi/clusapi.json").write_text(printed.splitlines()[-1])

    @classmethod
    def simulate_on(cls, *machines):
        """Programs there that have the variable SIMULATED create clusters of simulated nodes."""
        for machine in machines:
            cls.file(machine, SIMULATED.split("=")[1]).write_text('{"engine": "clusnode", "clusnode": {"nodes": "simulated"}}')

    @classmethod
    def listed(cls, machine, kind, *fields, cluster="C1"):
        """Returns fields of the nodes, groups or resources by their names; nothing while the cluster does not answer."""
        process = cls.begin(machine, f"clusctl --cluster {cluster} {kind} list --json")
        printed = cls.finish(process, None)
        return {each["name"]: " ".join(each[field] for field in fields) for each in json.loads(printed)} if process.returncode == 0 else {}

    @classmethod
    def give_key(cls, *machines):
        """Copies the key of n1."""
        for machine in machines:
            cls.file(machine, "/etc/clusapi").mkdir(exist_ok=True)
            shutil.copy(cls.file("n1", "/etc/clusapi/site.key"), cls.file(machine, "/etc/clusapi"))

    @classmethod
    def users_of(cls, machine):
        """Returns the users as which the daemon and etcd run."""
        lines = cls.on(machine, "ps -C clusnode,etcd -o stat=,comm=,ruser=,euser=,suser=", None).splitlines()
        users = collections.defaultdict(set)
        for state, program, *names in map(str.split, lines):
            if not state.startswith("Z"):
                users[program].update(names)
        return {program: " ".join(sorted(names)) for program, names in users.items()}

    @classmethod
    def await_nodes(cls, machine, **states):
        soon(lambda: cls.listed(machine, "node", "state") == states)

    def program(self, machine, cluster=None, variables=""):
        process = self.begin(machine, "env %s site_program" % variables)
        stack = contextlib.ExitStack()
        stack.enter_context(process)
        stack.callback(process.kill)
        self.addCleanup(stack.close)
        program = Program(process)
        if cluster:
            self.expect(program.call("open", cluster), 0)
        return program

    def expect(self, call, status, cause=""):
        self.assertEqual(call.status, status, call)
        self.assertIn(cause, call.cause)
        return call

    def await_line(self, process, pattern):
        self.assertTrue(any(re.search(pattern, line) for line in process.stdout), pattern)

    def expect_one_state(self, writer, write_command, watcher, watch_command):
        """The one runs registry_example, and the other watch_cluster."""
        watch = self.begin(watcher, watch_command + " --count 3 --timeout %d C1" % (1000 * LONG_S))
        self.assertIn("Watching", watch.stderr.readline())
        self.on(writer, write_command + " C1")
        self.assertIn("Example Application", self.finish(watch))


class SystemdTest(MachinesTest):
    """Its machines have systemd as process 1, and a /usr and packages of their own. `up` gives them the units."""

    @classmethod
    def setUpClass(cls):
        if not os.path.exists("/lib/systemd/systemd") or "cgroup2" not in pathlib.Path("/proc/mounts").read_text():
            raise unittest.SkipTest("it takes systemd and cgroups of version 2")
        super().setUpClass()

    @classmethod
    def spawn(cls, *arguments, **variables):
        return super().spawn("--systemd", *arguments, **variables)

    @classmethod
    def unit(cls, machine, name, key):
        """Returns a property of a unit, such as ActiveState."""
        return cls.on(machine, f"systemctl show --value --property {key} {name}").strip()


def main():
    require_etcd()
    if os.geteuid() != 0 or subprocess.run(["unshare", "--net", "--mount", "true"], check=False).returncode != 0:
        skip("machines are made of namespaces, which takes root")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        unittest.main(verbosity=2)
    except KeyboardInterrupt:
        classes = [MachinesTest]
        for each in classes:
            classes += each.__subclasses__()
            each.doClassCleanups()
        raise
