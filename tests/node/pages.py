"""Plays the commands of a page of docs/operations on machines.

Where the page installs packages, the machines get Debian's units of etcd and nginx, enabled and running, as apt leaves
them. A pipe into ssh becomes a pipe into the other machine.
"""
import pathlib
import re
import shlex
import shutil
import subprocess

from machines import BIN, PROJECT, SystemdTest


def read_page(name, first, end):
    """Returns the text between two headings, with the addresses of the machines."""
    page = (PROJECT / "docs/operations" / name).read_text().replace("10.0.0.", "10.33.43.")
    return page[page.index(first):page.index(end)]


def commands_in(steps):
    """Returns each line of the steps' code as a machine and a command."""
    code = "".join(text for kind, text in re.findall(r"(?s)```(\w*)\n(.*?)```", steps) if kind not in ("json", "ini"))
    return [re.fullmatch(r"(n\d)\$ ([^#;&]*)", line).groups() for line in code.splitlines()]


class PageTest(SystemdTest):
    def install(self, machine, packages):
        for unit in (PROJECT / "clusnode/node/systemd").iterdir():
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
