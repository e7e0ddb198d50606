"""A cluster of machines whose clocks are five minutes apart. Each has a group that fails back to it."""
import contextlib
import json
import time

from failovers import DOWN, UP, Failovers
from machines import BIN, MachinesTest, soon
from observer import FAILURES, Member, Observer

ONLINE = 2


class ObservedCluster(MachinesTest):
    MACHINES = ("n1", "n2", "n3")
    VOTERS = MACHINES
    SKEWS_S = {"n1": 300, "n3": -300}

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("start", *cls.MACHINES)
        for machine, seconds in cls.SKEWS_S.items():
            cls.skew(machine, seconds)
        cls.machines("up", str(len(cls.MACHINES)))
        cls.observer = Observer([cls.socket_of(machine) for machine in cls.VOTERS])
        cls.addClassCleanup(cls.observer.close)
        cls.on("n1", "clusctl cluster create C1 --ip 10.0.0.10/24 --node " + ",".join(cls.MACHINES))
        cls.on("n1", "clusctl cluster set QuarantineThreshold=0")  # the tests fail the same machine again and again
        for machine in cls.MACHINES:
            for command in ("group create G{0} --owner {0}", "group set G{0} AutoFailbackType=1",
                            "resource create R{0} --group G{0} --type 'Generic Application'", "group online G{0} {0} --wait"):
                cls.on(machine, "clusctl " + command.format(machine))
        cls.ids = cls.listed("n1", "group", "id") | cls.listed("n1", "resource", "id")

    @classmethod
    def skew(cls, machine, seconds):
        cls.file(machine, "/etc/clock-skew").write_text(str(seconds))
        cls.file(machine, "/etc/ld.so.preload").write_text(str(BIN / "libskewed_clock.so"))
        before, shown, after = time.time(), int(cls.on(machine, "date +%s")), time.time()
        assert before - 1 <= shown - seconds <= after, "the clock of %s is not set" % machine

    @classmethod
    def socket_of(cls, machine):
        return cls.file(machine, "/var/lib/clusapi/etcd:0")

    def state_of(self, machine):
        return next(row["State"] for number, row in self.observer.catch_up().running("node").items() if int(number) == int(machine[1:]))

    def runs_on(self, group):
        """Returns the machine on which a group is online, as the observer has last seen it."""
        row = self.observer.running("group")[self.ids[group]]
        return row.get("OnlineSince") and not row.get("Lost") and "n%d" % row["Owner"]

    def await_rest(self):
        """Returns the leader and the keeper, once every node is up with its present boot and has its group."""
        def is_home(machine):
            alive = self.observer.rows.get("site/alive/" + machine.upper())
            boots = [row.get("Boot") for row in self.observer.running("node").values() if row["State"] == UP]
            return alive and alive["Machine"] + "/" + alive["Boot"] in boots and self.runs_on("G" + machine) == machine
        leader = self.await_health()
        soon(lambda: self.observer.catch_up() and all(map(is_home, self.MACHINES)))
        return leader, soon(lambda: self.site()["keeper"])

    def await_loss(self, machine):
        soon(lambda: self.state_of(machine) == DOWN
             and all("n%d" % row["Owner"] != machine for row in self.observer.running("group").values())
             and all(row["State"] == ONLINE for row in self.observer.running("resource").values()))

    def let_lead(self, machine):
        def ask(asked, target, request):
            with contextlib.closing(Member(self.socket_of(asked))) as member:
                return json.load(member.ask("maintenance/" + target, request))

        def leads():
            with contextlib.suppress(*FAILURES):
                ask(self.await_health(), "transfer-leadership", {"targetID": ask(machine, "status", {})["header"]["member_id"]})
            return self.await_health() == machine
        soon(leads)

    def time_a_kill(self, leads, keeps):
        """Kills a machine with these roles and starts it again. Returns the seconds until all groups were online elsewhere."""
        _, keeper = self.await_rest()
        victim = keeper if keeps else self.beside(keeper)
        self.let_lead(victim if leads else self.beside(victim))
        begin = time.monotonic()
        self.machines("kill", victim)
        self.await_loss(victim)
        seconds = time.monotonic() - begin
        self.machines("start", victim)
        return seconds

    def beside(self, machine):
        return self.VOTERS[self.MACHINES.index(machine) - 1]

    def failovers(self):
        found = Failovers(self.observer.catch_up().changes, self.observer.time_of)
        self.assertEqual(found.violations, [])
        return found
