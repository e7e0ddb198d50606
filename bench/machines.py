"""Three machines of scripts/machines, beside corosync on the same ones. Prints rows as figure.hpp says. Needs root."""
import os
import pathlib
import shutil
import statistics
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/node"))
from observed_cluster import ObservedCluster  # noqa: E402

KILLS, STARTS = 8, 5
LIMIT_S = 15
NODES = "".join("node {\nring0_addr: n%d\nnodeid: %d\n}\n" % (number, number) for number in (1, 2, 3))
COROSYNC = ("totem {\nversion: 2\ncluster_name: bench\n}\nquorum {\nprovider: corosync_votequorum\n}\n"
            "logging {\nto_stderr: yes\nto_syslog: no\n}\nnodelist {\n" + NODES + "}\n")


def spread(times):
    lower, median, upper = ("%.3g s" % each if each >= 1 else "%.3g ms" % (1000 * each) for each in statistics.quantiles(times, method="inclusive"))
    return f"{median} ({lower} - {upper}), worst {max(times):.3g} s"


def figure(text, measured, peer):
    shown = spread(peer) if len(peer) > 1 else "%g s" % peer[0]
    print("figure", "machines: " + text, spread(measured), shown, "%.2f" % (statistics.median(measured) / statistics.median(peer)), sep="\t")


class Bench(ObservedCluster):
    SKEWS_S = {}

    def time_a_create(self):
        self.on("n1", "clusctl cluster destroy C1")
        begin = time.monotonic()
        self.on("n1", "create_cluster --name C1 --node n1 --node n2 --node n3 --ip 10.0.0.10/24")
        return time.monotonic() - begin

    def time_corosync(self):
        """Returns the seconds from its start to a quorum of three, and from a kill to a quorum of two."""
        def until_members(count, begin):
            for daemon in daemons[:count]:
                self.await_line(daemon, r"\[QUORUM\] Members\[%d\]" % count)
            return time.monotonic() - begin
        self.machines("start", *self.MACHINES)
        for machine in self.MACHINES:
            self.file(machine, "/etc/corosync/corosync.conf").write_text(COROSYNC)
            self.on(machine, "sh -ec 'mkdir -p /var/lib/corosync; mount -t tmpfs shm /dev/shm'")
        begin = time.monotonic()
        daemons = [self.begin(machine, "sh -c 'exec timeout 60 corosync -f 2>&1'") for machine in self.MACHINES]
        formed = until_members(3, begin)
        time.sleep(2)
        begin = time.monotonic()
        self.machines("kill", "n3")
        again = until_members(2, begin)
        self.machines("down")
        for daemon in daemons:
            self.finish(daemon, None)
        return formed, again

    def measure(self):
        kills = [self.time_a_kill(leads=run % 2 == 0, keeps=run % 4 < 2) for run in range(KILLS)]
        figure(f"from a kill to groups online elsewhere / {LIMIT_S} s", kills, [LIMIT_S])
        self.await_rest()
        self.observer.close()
        creates = [self.time_a_create() for _ in range(STARTS)]
        self.machines("down")
        formed, again = zip(*(self.time_corosync() for _ in range(STARTS)))
        figure("the same / corosync from a kill to its new quorum", kills, again)
        figure("the program create_cluster / corosync from its start to a quorum", creates, formed)


if os.geteuid() != 0 or not shutil.which("corosync"):
    print("Left out: it takes root and corosync.")
    sys.exit()
try:
    Bench.setUpClass()
    Bench().measure()
finally:
    Bench.doClassCleanups()
