"""The steps of docs/operations/deploy.md from three fresh machines to nginx, and the way back from a backup.

Where the page installs packages, the machines get Debian's units of etcd and nginx, enabled and running, as apt leaves
them. A pipe into ssh becomes a pipe into the other machine.
"""
import pathlib
import re
import shlex
import shutil
import subprocess
import unittest

from machines import BIN, PROJECT, SystemdTest, main, soon
from web import CURL, Web

MOST_COMMANDS = 14
MACHINES = ("n1", "n2", "n3")
PAGE = (PROJECT / "docs/operations/deploy.md").read_text().replace("10.0.0.", "10.33.43.")
STEPS = PAGE[PAGE.index("### 1. "):PAGE.index("### 5. ")]
ROLE_ADDRESS = "10.33.43.51"


def commands():
    """Returns each line of the steps' code as a machine and a command."""
    lines = "".join(re.findall(r"(?s)```\w*\n(.*?)```", STEPS)).splitlines()
    return [re.fullmatch(r"(n\d)\$ ([^#;&]*)", line).groups() for line in lines]


@unittest.skipUnless(Web.is_installed(), "it takes nginx")
class Deployment(SystemdTest):
    def install(self, machine, packages):
        for unit in (PROJECT / "src/node/systemd").iterdir():
            shutil.copy(unit, self.file(machine, "/systemd/units"))
        self.on(machine, f"install {BIN}/clusnode /usr/local/bin/clusnode")
        for package, name in (("etcd-server", "etcd"), ("nginx", "nginx")):
            unit = pathlib.Path(f"/lib/systemd/system/{name}.service")
            if package in packages and unit.exists():
                shutil.copy(unit, self.file(machine, "/systemd/units"))
                self.on(machine, "install -d -o etcd /var/lib/etcd", None)
                self.on(machine, f"systemctl enable --now {name}")
        self.on(machine, "systemctl daemon-reload")

    def play(self, machine, command):
        if command.startswith("apt install"):
            self.install(machine, command.split())
        elif piped := re.fullmatch(r"(.*) \| ssh (n\d) (.*)", command):
            self.pipe(machine, *piped.groups())
        else:
            process = self.begin(machine, command)
            if command.startswith("clusnode allow"):
                print("y", file=process.stdin, flush=True)
            self.finish(process)

    def pipe(self, machine, source, other, sink):
        def run(where, command, **more):
            return subprocess.run([PROJECT / "scripts/machines", "run", where, *shlex.split(command)],
                                  env=self.environment, check=True, stdout=subprocess.PIPE, **more).stdout
        run(other, sink, input=run(machine, source))

    def await_page(self, owner):
        soon(lambda: self.on("n4", f"{CURL} --max-time 1 http://{ROLE_ADDRESS}", None) == owner + "\n")

    def test_takes_few_commands_fails_over_and_is_restored(self):
        self.assertLessEqual(len(commands()), MOST_COMMANDS)
        self.machines("start", *MACHINES, "n4")
        for machine, command in commands():
            self.play(machine, command)
        owner = self.listed("n1", "group", "owner")["Web"]
        standby = "n2" if owner == "n1" else "n1"
        self.await_page(owner)
        self.assertEqual(self.unit(standby, "nginx", "ActiveState"), "inactive")
        self.assertIn(ROLE_ADDRESS, self.on(standby, "getent hosts web"))
        self.assertIn("already", self.on(standby, "clusnode allow --role Web"))
        self.assertIn("checked at", self.on(standby, "clusnode allowed"))
        self.assertIn("no role", self.on(standby, "clusnode allow --role Other", 1))
        self.assertIn("Application only", self.on(standby, "clusnode allow --role Web --user root", 1))

        self.machines("kill", owner)
        self.await_page(standby)
        self.machines("start", owner)
        self.assertNotEqual(self.unit(owner, "nginx", "ActiveState"), "active")
        soon(lambda: "CLUSTER OK" in self.on("n3", "clusctl health --cluster C1", None))
        self.machines("kill", "n3")
        soon(lambda: "The witness is not online" in self.on(standby, "clusctl health", None))
        self.assertIn("CLUSTER WARNING", self.on(standby, "clusctl health", 1))
        self.restore_on(standby)

    def restore_on(self, machine):
        allowlist = self.file(machine, "/etc/clusapi/resources.json")
        before = allowlist.read_text()
        self.on(machine, "clusnode backup /var/tmp/backup")
        self.machines("kill", "n2" if machine == "n1" else "n1")

        def restore(option):
            self.on(machine, "clusnode leave --force")
            allowlist.unlink(missing_ok=True)
            return self.on(machine, "clusnode restore /var/tmp/backup " + option)

        self.assertRegex(restore(""), f"(?s)allowlist of {machine}.*nginx.service.*clusnode allow --from-backup")
        self.on(machine, "clusnode allow --from-backup /var/tmp/backup", 1)
        self.assertFalse(allowlist.exists())
        self.on(machine, "clusnode allow --from-backup /var/tmp/backup --yes")
        self.assertEqual(allowlist.read_text(), before)
        restore("--with-allowlist")
        self.assertEqual(allowlist.read_text(), before)
        self.await_page(machine)


main()
