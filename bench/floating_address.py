#!/usr/bin/env python3
"""A floating address on three machines of scripts/machines, as a client on a fourth sees it. Needs root.

keepalived, pacemaker and clusapi hold the address in turn. Rows are printed as figure.hpp says.
"""
import argparse
import collections
import contextlib
import os
import pathlib
import random
import shutil
import statistics
import sys
import time
from typing import Any, Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests/node"))
import real_cluster  # type: ignore[import]  # noqa: E402

ADDRESS, CORE = real_cluster.ADDRESS, real_cluster.CORE
FRONT_ADDRESS = "10.33.44.200"  # on the second network, which only the clients and VRRP use
NODES = ("n1", "n2", "n3")
SHORTEST_HOLD_MS = 2500
DUMMY = "/usr/lib/ocf/resource.d/heartbeat/Dummy"

# pacemaker resets its machine when it panics, and corosync tunes the kernel. Neither may reach this computer.
CONFINEMENT = """mount -t sysfs -o ro sysfs /sys; mount -t tmpfs shm /dev/shm
for each in /proc/sys/kernel /proc/sys/vm /proc/sys/fs /proc/sysrq-trigger; do
  if [ -e $each ]; then mount --bind -o ro $each $each; fi
done"""
WITHOUT_POWERS = "setpriv --bounding-set=-sys_boot,-sys_module,-sys_time,-sys_rawio"

KEEPALIVED = """vrrp_instance bench {{
  interface {adapter}
  virtual_router_id 1
  priority {priority}
  virtual_ipaddress {{
    {address}/24
  }}
  {tracking}
}}
"""
CHECK_INTERVAL_S = 5
KEEPALIVED_CHECK = f"""global_defs {{
  script_user root
}}
vrrp_script page {{
  script "/usr/bin/curl --silent --fail --noproxy localhost http://localhost/"
  interval {CHECK_INTERVAL_S}
  fall 2
}}
"""
NGINX = "/usr/sbin/nginx -c /etc/page.conf"
COROSYNC = """totem {
  version: 2
  cluster_name: bench
}
system {
  move_to_root_cgroup: no
  sched_rr: no
}
resources {
  watchdog_device: off
}
logging {
  to_syslog: no
}
quorum {
  provider: corosync_votequorum
}
nodelist {
%s}
""" % "".join(f"  node {{\n    name: {node}\n    nodeid: {node[1:]}\n    ring0_addr: {node}\n  }}\n" for node in NODES)
PRIMITIVE = f"""<primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
  <instance_attributes id="values"><nvpair id="ip" name="ip" value="{ADDRESS}"/></instance_attributes>
  <operations><op id="check" name="monitor" interval="10s"/></operations>
</primitive>"""


class Holder:
    """What keeps the address on the machines. Its times are its defaults."""

    def __init__(self, site: Any, adapter: str = "eth0") -> None:
        self.site, self.adapter = site, adapter
        self.address = ADDRESS if adapter == "eth0" else FRONT_ADDRESS

    def begin(self) -> None:
        for machine in NODES:
            self.boot(machine)

    def boot(self, machine: str) -> None:
        raise NotImplementedError

    def move(self, owner: str, other: str) -> None:
        raise NotImplementedError

    def restore(self, machine: str) -> None:
        """Returns when a machine that has lost the address could take it again."""
        raise NotImplementedError

    def await_links(self) -> None:
        """Returns when all machines could take the address, after their links were repaired."""
        raise NotImplementedError

    def begin_with_service(self) -> None:
        """Instead of begin(): the address follows an nginx with a health check, on n1 or else n2."""
        raise NotImplementedError

    def restart_service(self, machine: str) -> None:
        """After a repair, if the holder does not start the service itself."""

    def launch(self, machine: str, command: str) -> None:
        self.site.on(machine, f"setsid --fork {WITHOUT_POWERS} sh -c 'exec >>/var/log/peer.log 2>&1; {command}'")

    def power_on(self, machine: str) -> bool:
        """Returns whether it was off."""
        if self.site.processes(machine):
            return False
        self.site.machines("start", machine)
        return True


class Keepalived(Holder):
    """The priorities differ, or both others would take the address at once. A move ends the owner's keepalived."""

    check = ""

    def begin_with_service(self) -> None:
        self.check = KEEPALIVED_CHECK
        for machine in NODES[:2]:
            self.restart_service(machine)
            self.boot(machine)

    def restart_service(self, machine: str) -> None:
        if not self.site.running(machine, "nginx"):
            self.launch(machine, "exec " + NGINX)

    def boot(self, machine: str) -> None:
        tracking = "nopreempt\n  track_script {\n    page\n  }" if self.check else ""
        text = self.check + KEEPALIVED.format(priority=200 - 50 * int(machine[1:]), address=self.address,
                                              adapter=self.adapter, tracking=tracking)
        self.site.file(machine, "/etc/keepalived.conf").write_text(text)
        self.launch(machine, "exec keepalived --dont-fork --vrrp --log-console --no-syslog -f /etc/keepalived.conf")

    def begin(self) -> None:
        super().begin()
        self.await_links()

    def await_links(self) -> None:
        self.site.client.await_owner(lambda owner: owner == "n1")
        real_cluster.soon(lambda: not any(self.address in self.site.addresses_of(each) for each in NODES[1:]))

    def move(self, owner: str, other: str) -> None:
        self.site.on(owner, "sh -c 'kill $(cat /run/keepalived.pid)'")

    def restore(self, machine: str) -> None:
        self.power_on(machine)
        real_cluster.soon(lambda: not self.site.running(machine, "keepalived"))
        self.boot(machine)
        self.site.client.await_owner(lambda owner: owner == machine)


class Pacemaker(Holder):
    """It has no fence device. The address stays where it is when a machine comes back."""

    def boot(self, machine: str) -> None:
        self.site.file(machine, "/etc/corosync/corosync.conf").write_text(COROSYNC)
        self.site.on(machine, f"sh -ec '{CONFINEMENT}'")
        self.site.on(machine, "mkdir -p /var/lib/corosync /run/resource-agents")
        self.site.on(machine, "install -d -o hacluster -g haclient /var/lib/pacemaker/cib /var/lib/pacemaker/pengine "
                              "/var/log/pacemaker /run/crm")
        self.launch(machine, "exec corosync -f")
        self.launch(machine, "until corosync-cfgtool -s; do sleep 0.2; done; exec pacemakerd")

    def await_rest(self, machine: str) -> None:
        ask = "sh -c 'sleep 0.5; crm_mon -1'"
        real_cluster.soon(lambda: "Online: [ n1 n2 n3 ]" in self.site.on(machine, ask, None))
        self.site.on(machine, "crm_resource --wait")

    def begin(self) -> None:
        super().begin()
        self.await_rest("n1")
        self.site.file("n1", "/tmp/address.xml").write_text(PRIMITIVE)
        self.site.on("n1", "crm_attribute --name stonith-enabled --update false")
        self.site.on("n1", "crm_attribute --type rsc_defaults --name resource-stickiness --update 100")
        self.site.on("n1", "cibadmin --create --scope resources --xml-file /tmp/address.xml")

    def move(self, owner: str, other: str) -> None:
        self.site.on(other, f"crm_resource --resource address --move --node {other}")

    def restore(self, machine: str) -> None:
        if self.power_on(machine):
            self.boot(machine)
        else:
            self.site.on(machine, "crm_resource --resource address --clear")
        self.await_rest(machine)


class Clusapi(Holder):
    def begin_with_service(self) -> None:
        self.site.machines("up", *self.site.ALLOWED.split())
        self.site.on("n1", f"clusctl cluster create C1 --node n1,n2 --ip {real_cluster.SECOND_ADDRESS}/24")
        self.site.ctl(f"role create Web --ip {ADDRESS} --application '{NGINX}' --check http://localhost/")
        self.site.ctl(f"resource set 'Web Service' LooksAlivePollInterval={1000 * CHECK_INTERVAL_S}")
        self.site.allow("Web Service", "--user root --ends-with-processes", NODES[:2])
        self.site.ctl("role online Web n1 --wait")

    def begin(self) -> None:
        self.site.machines("up", *self.site.ALLOWED.split(), "--addresses", FRONT_ADDRESS)
        if self.address == ADDRESS:
            self.site.prepare()
        else:
            self.site.on("n1", f"{real_cluster.CREATE} --ip {self.address}/24")

    def await_links(self) -> None:
        real_cluster.soon(lambda: set(self.site.states("interface").values()) == {"Up"})
        self.site.await_rest()

    def move(self, owner: str, other: str) -> None:
        self.site.move(CORE, other)

    def restore(self, machine: str) -> None:
        self.power_on(machine)
        self.site.await_rest()


@contextlib.contextmanager
def fresh_machines() -> Iterator[Any]:
    """Yields a RealCluster whose machines are in no site yet."""
    site = type("Site", (real_cluster.RealCluster,), {"PORT": ""})()
    try:
        site.start_machines()
        yield site
    finally:
        site.doClassCleanups()


def time_gaps(name: str, holder: Holder, event: str, runs: int) -> list[float]:
    """Returns the seconds for which pings had no answer. The event is "move" or "kill"."""
    client, gaps, doubles = holder.site.client, [], 0
    for _ in range(runs):
        time.sleep(1 + random.random())  # to any moment between two heartbeats
        began = time.monotonic()
        old = client.await_owner()
        if event == "move":
            holder.move(old, holder.site.beside(old))
        else:
            holder.site.machines("kill", old)
        client.await_owner(lambda owner: owner != old)
        seen = client.since(began)
        gaps.append(seen.gap("ping"))
        doubles += bool(seen.doubles)
        holder.restore(old)
    print(f"{name}, {event}:", *("%.3f" % gap for gap in gaps), f"s; two owners in {doubles} runs", flush=True)
    return gaps


def time_deaf_port(holder: Holder) -> float:
    """Returns the seconds for which pings had no answer when the owner's port began to drop everything."""
    site, began = holder.site, time.monotonic()
    old = site.client.await_owner()
    site.machines("cut", old, holder.adapter)
    site.client.await_owner(lambda owner: owner != old)
    gap = float(site.client.since(began).gap("ping"))
    site.machines("heal", old)
    return gap


def time_link_return(holder: Holder) -> float:
    """Returns the seconds from the return of the first link to the first answer, after all links were lost."""
    site = holder.site
    for machine in NODES:
        site.machines("unlink", machine, holder.adapter)
    time.sleep(5 + random.random())
    began = time.monotonic()
    for machine in NODES:
        site.machines("heal", machine, holder.adapter)
    site.client.await_owner()
    return float(site.client.since(began).spans["ping"][0][1] - began)


def time_link_faults(name: str, kind: type[Holder], runs: int) -> dict[tuple[str, str], list[float]]:
    times: dict[tuple[str, str], list[float]] = {}
    with fresh_machines() as site:
        site.plug(*NODES, "n4")
        type(site).client = site.watch(FRONT_ADDRESS)
        holder = kind(site, "eth1")
        holder.begin()
        for event, measure in (("deaf", time_deaf_port), ("return", time_link_return)):
            for _ in range(runs):
                holder.await_links()
                time.sleep(2 + random.random())
                times.setdefault((name, event), []).append(measure(holder))
            print(f"{name}, {event}:", *("%.3f" % each for each in times[name, event]), "s", flush=True)
    return times


def repair_service(site: Any, machine: str) -> None:
    site.file(machine, "/etc/page.conf").write_text("daemon off; events {} http { server { root /var/www/html; } }")
    site.file(machine, "/var/www/html/index.html").write_text(machine)


def await_page(site: Any) -> str:
    """Returns the machine that has served it."""
    fetch = f"curl --silent --fail --noproxy {ADDRESS} --max-time 0.2 http://{ADDRESS}"
    return str(site.on("n4", f"timeout 200 sh -c 'until {fetch}; do sleep 0.05; done'"))


def time_service_faults(name: str, kind: type[Holder], runs: int) -> dict[tuple[str, str], list[float]]:
    """The check fails on the owner, which is then repaired. Next, the service crashes for good on the new owner."""
    times: dict[tuple[str, str], list[float]] = {}
    with fresh_machines() as site:
        for machine in NODES:
            repair_service(site, machine)
        holder = kind(site)
        holder.begin_with_service()
        for event in ("check", "second") * runs:
            time.sleep(CHECK_INTERVAL_S * (2 + random.random()))
            owner, began = await_page(site), time.monotonic()
            if event == "check":
                site.file(owner, "/var/www/html/index.html").unlink()
            else:
                site.file(owner, "/etc/page.conf").write_text("typo")
                site.signal(owner, site.running(owner, "nginx"), "KILL")
            real_cluster.soon(lambda: await_page(site) != owner)
            times.setdefault((name, event), []).append(time.monotonic() - began)
            print(f"{name}, {event}: {times[name, event][-1]:.3f} s", flush=True)
            repair_service(site, owner)
            holder.restart_service(owner)
    return times


def add_idle_resources(site: Any) -> None:
    """Brings the two resources of the new cluster to 50: 20 addresses, 10 names, 15 applications and 5 agents."""
    for number in range(19):
        site.add_address(f"Address{number}", CORE, f"10.33.43.{201 + number}")
    for number in range(9):
        site.add(f"Name{number}", "Network Name", CORE, f"Address{number}", Name=f"web{number}")
    for number in range(20):
        name = f"Program{number}"
        if number < 15:
            command = f"/bin/sleep {number + 1}d"
            site.add(name, real_cluster.APPLICATION, CORE, CommandLine=command, CurrentDirectory="/")
        else:
            site.add(name, real_cluster.SCRIPT, CORE, ScriptFilepath=DUMMY, state=f"/run/dummy{number}")
        site.allow(name, "--ends-with-processes" if number < 15 else "")
    site.ctl(f"group online '{CORE}' --wait")
    assert list(site.states("resource").values()) == ["Online"] * 50


def used_ticks(site: Any, machine: str) -> collections.Counter[str]:
    """Returns the ticks of the processor that the processes of a machine and their ended children have had."""
    used: collections.Counter[str] = collections.Counter()
    kinds = {process.id: kind for kind in real_cluster.DAEMONS for process in site.daemons(machine, kind)}
    for line in site.on(machine, "sh -c 'cat /proc/[0-9]*/stat 2>/dev/null'", None).splitlines():
        used[kinds.get(line.split()[0], "others")] += sum(map(int, line.rpartition(")")[2].split()[11:15]))
    return used


def measure_idling(site: Any, seconds: float) -> float:
    """Returns the share of a core. The machine also leads etcd, which is the most that one has to do."""
    site.move(CORE, owner := site.await_health())
    add_idle_resources(site)
    before, began = used_ticks(site, owner), time.monotonic()
    time.sleep(seconds)
    used, ticks = used_ticks(site, owner) - before, (time.monotonic() - began) * os.sysconf("SC_CLK_TCK")
    print("idle, of a core:", ", ".join(f"{kind} {count / ticks:.1%}" for kind, count in used.items()), flush=True)
    return sum(used.values()) / ticks


def spread(times: list[float]) -> str:
    quartiles = statistics.quantiles(times, method="inclusive") if len(times) > 1 else times * 3
    lower, median, upper, worst = ("%.3g s" % each if each >= 1 else "%.3g ms" % (1000 * each)
                                   for each in [*quartiles, max(times)])
    return f"{median} ({lower} - {upper}), worst {worst}"


def print_figures(gaps: dict[tuple[str, str], list[float]]) -> None:
    for text, ours, peer, event in (
            ("a planned move", "clusapi", "keepalived", "move"),
            ("a planned move", "clusapi", "pacemaker", "move"),
            ("the owner's death", "clusapi", "pacemaker", "kill"),
            ("the same with the shortest hold time", "shortest", "keepalived", "kill"),
            ("the owner's port goes deaf", "clusapi", "keepalived", "deaf"),
            ("a failing health check", "clusapi", "keepalived", "check"),
            ("a second failure", "clusapi", "keepalived", "second"),
            ("the links return", "clusapi", "keepalived", "return")):
        if (ours, event) in gaps and (peer, event) in gaps:
            ratio = statistics.median(gaps[ours, event]) / statistics.median(gaps[peer, event])
            print("figure", f"address: {text} / {peer}", spread(gaps[ours, event]), spread(gaps[peer, event]),
                  "%.2f" % ratio, sep="\t")


def main() -> None:
    holders = {"keepalived": Keepalived, "pacemaker": Pacemaker, "clusapi": Clusapi}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--runs", type=int, default=5, help="of each event with each holder (5); 0: none")
    parser.add_argument("--idle-seconds", type=float, default=30, help="for which an idle machine is measured (30)")
    parser.add_argument("--only", choices=holders, action="append", help="leaves the other holders out")
    options = parser.parse_args()
    gaps = {}
    for name in options.only or holders:
        program = {"pacemaker": "pacemakerd", "clusapi": "etcd"}.get(name, name)
        if os.geteuid() != 0 or not shutil.which(program, path=os.environ["PATH"] + ":/usr/sbin"):
            print(f"{name} is left out: it takes root and {program}.")
            continue
        with fresh_machines() as site:
            holder = holders[name](site)
            holder.begin()
            for event in ("move", "kill") if options.runs else ():
                gaps[name, event] = time_gaps(name, holder, event, options.runs)
            if name == "clusapi" and options.runs:
                site.hold_for(SHORTEST_HOLD_MS)
                time.sleep(SHORTEST_HOLD_MS / 1000)  # until what the longer one has granted is over
                gaps["shortest", "kill"] = time_gaps("clusapi with 2.5 s", holder, "kill", options.runs)
                site.hold_for(2 * SHORTEST_HOLD_MS)
            if name == "clusapi" and options.idle_seconds:
                share = measure_idling(site, options.idle_seconds)
                print("figure", "address: an idle machine with 50 resources / a tenth of a core", f"{share:.1%}", "10%",
                      "%.2f" % (10 * share), sep="\t")
        if name != "pacemaker" and options.runs:
            gaps.update(time_link_faults(name, holders[name], options.runs))
            gaps.update(time_service_faults(name, holders[name], options.runs))
    print_figures(gaps)


if __name__ == "__main__":
    main()
