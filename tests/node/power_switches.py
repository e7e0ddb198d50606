"""An IPMI controller for each node, simulated by OpenIPMI's ipmi_sim on the client machine n4."""
import json
import threading

FENCING = "/etc/clusapi/fencing.json"
PASSWORD = "hush-hush-4711"
CONFIGURATION = """name "{name}"
set_working_mc 0x20
startlan 1
  addr 10.33.43.4 {port}
  priv_limit admin
  allowed_auths_admin md5
  guid a123456789abcdefa123456789abcdef
endlan
chassis_control "/etc/power/control {name}"
user 2 true "admin" "{password}" admin 10 md5
"""
COMMANDS = "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n"
CONTROL = """#!/bin/sh
case "$2 $3 $4" in
  "get power ") if [ -e /etc/power/$1.off ]; then echo power:0; else echo power:1; fi ;;
  "set power 0") touch /etc/power/$1.asked ;;
  "set power 1") [ ! -e /etc/power/$1.off ] || mv /etc/power/$1.off /etc/power/$1.boots ;;
esac
"""


class PowerSwitches:
    """They last for one test. A thread kills and starts the machines that they are asked to power off and on."""

    def __init__(self, test):
        self.test, self.folder, self.ends = test, test.file("n4", "/etc/power"), threading.Event()
        self.folder.mkdir(exist_ok=True)
        (self.folder / "commands").write_text(COMMANDS)
        (self.folder / "control").write_text(CONTROL)
        (self.folder / "control").chmod(0o755)
        self.reset()
        self.start()
        thread = threading.Thread(target=self.obey)
        thread.start()
        for cleanup in (self.stop, thread.join, self.ends.set):
            test.addCleanup(cleanup)

    @staticmethod
    def entry(machine):
        return {"agent": "fence_ipmilan", "options": {"ip": "10.33.43.4", "ipport": 9000 + int(machine[1:]),
                                                      "lanplus": True, "cipher": 3, "username": "admin",
                                                      "password": PASSWORD}}

    def configure(self, entries, *machines):
        """Writes fencing.json on these machines, or else on all."""
        for machine in machines or self.test.NODES:
            self.test.file(machine, FENCING).touch(0o600)
            self.test.file(machine, FENCING).write_text(json.dumps(entries))

    def start(self):
        for name in self.test.NODES:
            port = self.entry(name)["options"]["ipport"]
            (self.folder / name).write_text(CONFIGURATION.format(name=name, port=port, password=PASSWORD))
            self.test.on("n4", f"sh -c 'ipmi_sim -n -c /etc/power/{name} -f /etc/power/commands -s /var/tmp "
                               "</dev/null >>/var/log/ipmi_sim.log 2>&1 &'")

    def stop(self):
        self.test.signal("n4", self.test.running("n4", "ipmi_sim"), "KILL")

    def obey(self):
        while not self.ends.wait(0.1):
            for request in self.folder.glob("*.asked"):
                self.power_off(request.stem)
                request.rename(request.with_suffix(".off"))
            for request in self.folder.glob("*.boots"):
                request.unlink()
                self.power_on(request.stem)

    def power_off(self, machine):
        self.test.hurt.add(machine)
        self.test.finish(self.test.spawn("kill", machine), None)

    def power_on(self, machine):
        self.test.finish(self.test.spawn("start", machine), None)

    def off(self):
        return sorted(each.stem for each in self.folder.glob("*.off"))

    def reset(self):
        for each in self.folder.glob("*.off"):
            each.unlink()
