"""Programs on two machines create 1,000 keys while etcd's leader is killed, frozen or cut off. In between they fight over a few
keys, and read. CLUS_SITE_RUNS says how often each fault comes (1), and CLUS_SITE_SEED what is drawn."""
import concurrent.futures
import random
import time

from history import CREATED, violations
from machines import RUNS, SEED, SIMULATED, UNAVAILABLE, MachinesTest, main, soon

KEYS = 1000
NO_EVENT = 258
VOTERS = ("n1", "n2", "n3")


class Writer:
    def __init__(self, machine, program, seed):
        self.machine, self.program, self.random = machine, program, random.Random(seed)
        self.changes, self.reads, self.acknowledged = [], [], []

    def work(self):
        most_seen = 0
        while len(self.acknowledged) < KEYS // 2:
            call = self.program.call("create", "Keys\\%s-%d" % (self.machine, len(self.changes)))
            self.changes.append(call)
            if call.status != 0:
                assert call.status == UNAVAILABLE, call
                time.sleep(0.1)
                continue
            self.acknowledged.append(call.key)
            if self.random.random() < 0.3:
                self.changes.append(self.program.call(self.random.choice(("create", "delete")), "Fought%d" % self.random.randrange(2)))
            if self.random.random() < 0.2:
                read = self.program.call("count", "Keys")
                self.reads.append(read)
                assert read.status != 0 or read.number >= max(most_seen, len(self.acknowledged)), "it goes backwards: %s" % (read,)
                most_seen = max(most_seen, read.number)


class Faults(MachinesTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("up")
        cls.simulate_on(*VOTERS)
        cls.equip_outsider("n4")

    def lost_answers(self):
        logs = [self.file(machine, "/var/tmp/clusapi/cluster.log") for machine in (*VOTERS, "n4")]
        return sum(log.read_text().count("response to a change was lost") for log in logs if log.exists())

    def one_run(self, cluster, run, harm, mend, isolates):
        """The second program is on the leader's machine, on the third one, or elsewhere."""
        draw = random.Random("%d %s" % (SEED, cluster))
        leader = self.await_health()
        others = [machine for machine in VOTERS if machine != leader]
        self.on(leader, f"env {SIMULATED} create_cluster --name {cluster} --node {cluster}N")
        writers = [Writer(machine, self.program(machine, cluster), draw.random())
                   for machine in (others[0], (leader, others[1], "n4")[run % 3])]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            work = [pool.submit(writer.work) for writer in writers]
            moment = draw.randrange(20, 200)
            soon(lambda: len(writers[0].acknowledged) >= moment or work[0].done())
            harm(leader)
            try:
                goes_on = len(writers[0].acknowledged) + 50
                soon(lambda: len(writers[0].acknowledged) >= goes_on or work[0].done())
                if run % 4 == 0:  # for longer than a call waits
                    time.sleep(5)
            finally:
                mend(leader)
            for each in work:
                each.result()

        self.await_health()
        spared = [call for writer in writers if not (isolates and writer.machine == leader) for call in writer.changes + writer.reads]
        self.assertEqual([call for call in spared if call.status == UNAVAILABLE], [])
        self.assertEqual(violations(writers[0].changes + writers[1].changes), [])
        for writer in writers:
            self.expect(writer.program.call("create", "End"), 0)  # its copy has everything then
            for key in writers[0].acknowledged + writers[1].acknowledged:
                self.assertEqual(self.expect(writer.program.call("version", key), 0).number, 1, key)
        self.doCleanups()
        return max(call.end - call.begin for call in spared) / 1e9

    def runs(self, name, harm, mend, isolates=False):
        """A fault that falls between two changes loses no answer, and does not count."""
        counted, longest, first = 0, 0, self.lost_answers()
        for run in range(2 * RUNS + 5):
            before = self.lost_answers()
            longest = max(longest, self.one_run(name + str(run), run, harm, mend, isolates))
            counted += self.lost_answers() > before
            if counted == RUNS:
                break
        print("seed %d: %d runs, %d lost answers, longest call %.1f s" % (SEED, run + 1, self.lost_answers() - first, longest), flush=True)
        self.assertEqual(counted, RUNS)

    def signal_member(self, signal):
        return lambda machine: self.on(machine, f"pkill -{signal} -x etcd")

    def test_a_killed_leader_fails_no_call(self):
        self.runs("Killed", self.signal_member("KILL"), lambda machine: None)  # its daemon starts it again

    def test_a_frozen_leader_fails_no_call(self):
        self.runs("Frozen", self.signal_member("STOP"), self.signal_member("CONT"))

    def test_a_partition_fails_calls_of_the_minority_only(self):
        self.runs("Cut", lambda machine: self.machines("cut", machine), lambda machine: self.machines("heal", machine), isolates=True)

    def test_without_a_majority_calls_fail_and_with_it_handles_work_again(self):
        self.await_health()
        self.on("n1", f"env {SIMULATED} create_cluster --name Minority --node M1")
        users = [(self.program(machine, "Minority"), verb, key) for machine in ("n1", "n4")
                 for verb, key in (("count", "Nodes"), ("create", "Of-" + machine), ("open", "Minority"), ("event", "-"))]
        for program, verb, key in users:
            self.expect(program.call(verb, key), 0)
        for machine in ("n2", "n3"):
            self.machines("cut", machine)

        def first_failure(user):
            return soon(lambda: (call := user[0].call(*user[1:])).status not in (0, NO_EVENT) and call)
        with concurrent.futures.ThreadPoolExecutor(len(users)) as pool:
            failures = list(pool.map(first_failure, users))
        status = self.on("n1", "clusnode status", 2)
        for machine in ("n2", "n3"):
            self.machines("heal", machine)
        self.assertIn("NO MAJORITY", status)
        print("calls failed after", *("%.2f s" % ((call.end - call.begin) / 1e9) for call in failures), flush=True)
        self.expect(failures[0], UNAVAILABLE, "reaches no majority")
        for call in failures:
            self.expect(call, UNAVAILABLE, "majority")
            self.assertLess(call.end - call.begin, 20e9)  # 5 seconds, and what a busy machine adds

        self.await_health()
        for number, (program, verb, key) in enumerate(users):
            soon(lambda: program.call(verb, key).status == 0)
            self.assertEqual(self.expect(program.call("create", f"Back{number}"), 0).number, CREATED)


main()
