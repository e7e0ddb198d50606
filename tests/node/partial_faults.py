"""A real cluster whose machines can fail in part: each has two networks, a disk that can stall, and a clock that can
be slewed. The client is on eth0, as are the host names."""
import pathlib
import re
import shutil
import time

from machines import BIN, soon
from real_cluster import RealCluster

SLOW, TRUE, FAST = 11, 12, 13  # rates of a clock in twelfths: chrony's limits


class PartialFaults(RealCluster):
    @classmethod
    def wire(cls, machine):
        cls.plug(machine)

    @classmethod
    def prepare(cls):
        leases = {}
        for machine in cls.NODES:
            cls.machines("kill", machine)
            leases[machine] = cls.count_leases(machine)
            cls.machines("disk", machine)
            cls.machines("start", machine)
            cls.await_health(machine)
        # The lease from before the kill counts as open until it expires, and CreateCluster would warn of that gap.
        soon(lambda: all(cls.count_leases(machine) > before for machine, before in leases.items()))
        for machine in cls.NODES:
            cls.on(machine, "clusnode start")  # returns when the runner can join a cluster
        super().prepare()
        cls.await_fallbacks()

    @classmethod
    def count_leases(cls, machine):
        log = cls.file(machine, "/var/log/clusapi-runner/runner.log").read_text(errors="replace")
        return len(re.findall(r"The lease \S+ begins", log))

    @classmethod
    def await_fallbacks(cls):
        for machine in cls.NODES:
            soon(lambda: cls.on(machine, "cat /var/lib/clusapi/addresses.json", None).count("10.33.44.") == 2)

    @classmethod
    def slew(cls, machine, rate):
        """For a machine that is off."""
        uptime = pathlib.Path("/proc/uptime").read_text().split(".")[0]
        shutil.copy(BIN / "libslewed_clock.so", cls.file(machine, "/etc"))
        cls.file(machine, "/etc/clock-slew").write_text(f"{rate} {uptime}")
        cls.file(machine, "/etc/ld.so.preload").write_text("/etc/libslewed_clock.so")

    def expect_no_outage(self, began, owner, starts):
        seen = self.client.settled_since(began)
        self.assertEqual(seen.lost, [], "requests are lost")
        self.assertEqual((seen.owners("page"), self.web.starts()), ([owner], starts))

    def mark(self, owner):
        """Returns the arguments of expect_no_outage()."""
        return time.monotonic(), owner, self.web.starts()
