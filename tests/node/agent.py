"""An OCF agent for machines. What it starts stays until it is stopped or the machine boots, as a mount does."""
from real_cluster import SCRIPT

PATH = "/etc/agents/agent"
TEXT = """#!/bin/sh
name=$OCF_RESKEY_name
echo "$1 $(date +%s.%N)" >>"/etc/agents/$name.calls"
echo "$name is asked to $1"
[ ! -e "/etc/agents/$name.$1-fails" ] || exit 1
[ ! -e "/etc/agents/$name.$1-hangs" ] || sleep 1000
case $1 in
  start) touch "/run/agent-$name" ;;
  stop) rm -f "/run/agent-$name" ;;
  monitor) [ -e "/run/agent-$name" ] || exit 7 ;;
esac
"""
NAMING_PATH = "/etc/agents/naming"  # also notes each OCF_RESOURCE_INSTANCE
NAMING_TEXT = '#!/bin/sh\necho $OCF_RESOURCE_INSTANCE >>/etc/agents/instances\nexec %s "$@"\n' % PATH


class Agent:
    """A resource of that agent in a new group of the same name."""

    def __init__(self, test, name, machine, options=""):
        self.test, self.name = test, name
        self.install(test)
        test.add_group(name, machine)
        test.add(name, SCRIPT, name, ScriptFilepath=PATH, name=name)
        test.allow(name, options)

    @staticmethod
    def install(test, path=PATH, text=TEXT):
        for machine in test.NODES:
            file = test.file(machine, path)
            if not file.exists():
                file.parent.mkdir(mode=0o755, exist_ok=True)
                file.write_text(text)
                file.chmod(0o755)

    def note_instances(self, **parameters):
        """Makes the resource run NAMING_PATH with these parameters, and allows that."""
        self.install(self.test, NAMING_PATH, NAMING_TEXT)
        self.test.ctl(self.test.setting(self.name, ScriptFilepath=NAMING_PATH, **parameters))
        self.test.allow(self.name)

    def instances(self):
        files = [self.test.file(machine, "/etc/agents/instances") for machine in self.test.NODES]
        return {name for file in files if file.exists() for name in file.read_text().split()}

    def flag(self, machine, what):
        """Returns the file by which a call there fails or hangs, such as "stop-fails"."""
        return self.test.file(machine, f"/etc/agents/{self.name}.{what}")

    def calls(self, machine, action):
        """Returns their times of day."""
        file = self.flag(machine, "calls")
        lines = file.read_text().splitlines() if file.exists() else []
        return [float(line.split()[1]) for line in lines if line.startswith(action + " ")]

    def started_on(self):
        return [machine for machine in self.test.NODES if self.calls(machine, "start")]

    def is_on(self, machine):
        return f"agent-{self.name}" in self.test.on(machine, "ls /run").split()
