"""The way back: backups, a lost majority, free votes, and machines that come back."""
import concurrent.futures
import itertools
import json
import re
import shutil
import threading

from machines import UNAVAILABLE, MachinesTest, main, soon

KEY = "/etc/clusapi/site.key"
SETTINGS = "/var/lib/clusapi/machine.json"
LOG = "/var/log/clusapi/clusnode.log"
NOT_FOUND, NO_EVENT, KEY_DELETED = 2, 258, 1018
DISMISSED = 3


class Recovery(MachinesTest):
    def tearDown(self):
        self.machines("down")

    def start_new(self, key, *machines):
        for machine in machines:
            shutil.rmtree(self.folder / machine, ignore_errors=True)
            self.machines("start", machine)
            self.file(machine, KEY).parent.mkdir(exist_ok=True)
            self.file(machine, KEY).touch(0o600)
            self.file(machine, KEY).write_text(key)

    def power_on(self, *machines):
        """Their daemons may end at once."""
        for machine in machines:
            self.finish(self.spawn("start", machine), None)

    def await_dismissal(self, machine):
        soon(self.file(machine, "/var/lib/clusapi/dismissal.json").exists)
        soon(lambda: "already running" not in self.on(machine, "clusnode run", None))
        return self.on(machine, "clusnode run", DISMISSED)

    def watcher(self, machine):
        """Returns a program that has handles and a port open, and has read all events."""
        program = self.program(machine, "C1")
        self.expect(program.call("event", "-"), 0)
        self.expect(program.call("event", "-"), NO_EVENT)
        return program

    def expect_to_notice(self, program, writer, name):
        """Nobody has made a key since the program last looked, so the first event is the one for lost events."""
        soon(lambda: program.call("event", "-").status == 0)
        self.expect(program.call("create", "Guarded"), KEY_DELETED)
        self.expect(program.call("open", "C1"), 0)
        soon(lambda: program.call("event", "-").status == NO_EVENT)
        self.expect(writer.call("create", name), 0)
        soon(lambda: program.call("event", "-").status == 0)
        self.expect(program.call("count", name), 0)

    def back_up_during_writes(self):
        """Returns the keys that were acknowledged before the backup began."""
        writer, written, ends = self.program("n2", "C1"), [], threading.Event()

        def write():
            for number in itertools.takewhile(lambda _: not ends.is_set(), itertools.count()):
                self.expect(writer.call("create", "Keys\\%d" % number), 0)
                written.append("Keys\\%d" % number)

        self.expect(writer.call("large", "Large"), 0)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            writing = pool.submit(write)
            try:
                soon(lambda: len(written) >= 200 or writing.done())
                acknowledged = list(written)
                self.on("n3", "clusnode backup /tmp/backup")
            finally:
                ends.set()
            writing.result()
        self.expect(writer.call("create", "Later"), 0)
        return acknowledged

    def test_a_backup_during_writes_brings_the_site_back_on_new_machines(self):
        self.machines("up")
        self.on("n1", "create_cluster --name C1 --node n1 --node n2 --node n3")
        acknowledged = self.back_up_during_writes()
        self.assertEqual(self.file("n3", "/tmp/backup").stat().st_mode & 0o777, 0o600)
        backup, key = self.file("n3", "/tmp/backup").read_bytes(), self.file("n1", KEY).read_text()
        self.assertIn("is not a backup", self.on("n3", "clusnode backup " + KEY, 1))
        self.assertIn("not in a site", self.on("n3", "clusnode restore /tmp/backup", 1))
        self.start_new(key, "n4")
        self.file("n4", "/tmp/backup").write_bytes(backup)
        self.assertIn("still works", self.on("n4", "clusnode restore /tmp/backup", 1))
        self.equip_outsider("n9")
        elsewhere = self.watcher("n9")
        self.assertEqual(elsewhere.call("version", "Later").number, 1)

        for machine in ("n1", "n2", "n3"):
            self.machines("kill", machine)
        self.start_new(key, "n1", "n2")
        self.file("n1", "/tmp/backup").write_bytes(backup[:-1])
        self.assertIn("cut off", self.on("n1", "clusnode restore /tmp/backup", 1))
        self.assertFalse(self.file("n1", "/var/lib/clusapi").exists())
        self.file("n1", "/tmp/backup").write_bytes(backup)
        self.on("n1", "mount -o remount,size=64k /run")
        self.assertIn("the size of /run", self.on("n1", "clusnode restore /tmp/backup", 1))
        self.assertFalse(self.file("n1", SETTINGS).exists())
        self.on("n1", "mount -o remount,size=50% /run")
        self.kill_when_it_makes_the_site("n1", "clusnode restore /tmp/backup")
        self.assertIn("A restore of this machine", self.on("n1", "clusnode init", 1))
        self.on("n1", "clusnode restore /tmp/backup")
        self.on("n2", "clusnode join n1")
        self.await_nodes("n2", n1="Up", n2="Up", n3="Down")

        reader = self.program("n2", "C1")
        for name in acknowledged + ["Large"]:
            self.expect(reader.call("count", name), 0)
        self.expect(reader.call("count", "Later"), NOT_FOUND)
        self.expect_to_notice(elsewhere, reader, "Restored")
        self.assertEqual(elsewhere.call("version", "Later").number, 0)

        here = self.watcher("n1")  # and once more, back to a backup of the restored site
        self.on("n1", "clusnode backup /tmp/backup")
        self.on("n2", "clusnode leave --force")
        self.on("n1", "clusnode leave --force")
        self.on("n1", "clusnode restore /tmp/backup")
        self.on("n2", "clusnode join n1")
        self.await_nodes("n2", n1="Up", n2="Up", n3="Down")
        self.expect_to_notice(here, self.program("n2", "C1"), "Again")

    def wrap_etcd(self, machine, line):
        """Makes /tmp/slow/etcd, which runs that line first."""
        etcd = self.file(machine, "/tmp/slow/etcd")
        etcd.parent.mkdir(exist_ok=True)
        etcd.write_text('#!/bin/sh\n%s\nexec %s "$@"\n' % (line, self.on(machine, "which etcd").strip()))
        etcd.chmod(0o755)

    def name_etcd(self, machine, program):
        settings = self.file(machine, SETTINGS)
        settings.write_text(json.dumps(json.loads(settings.read_text()) | {"etcd": program}))

    def kill_when_it_makes_the_site(self, machine, command):
        """The machine loses its power when its new member of etcd is about to start."""
        self.file(machine, "/tmp/reached").unlink(missing_ok=True)
        self.wrap_etcd(machine, 'case "$*" in *cluster-state=new*) : >/tmp/reached; exec sleep 1000;; esac')
        process = self.begin(machine, "sh -c 'PATH=/tmp/slow:$PATH %s'" % command)
        soon(lambda: self.file(machine, "/tmp/reached").exists() or process.poll() is not None)
        self.assertIsNone(process.poll(), process.poll() is None or self.finish(process, None))
        self.machines("kill", machine)
        self.finish(process, None)
        self.power_on(machine)
        self.wrap_etcd(machine, "")

    def test_a_voter_recovers_and_the_old_machines_do_not_come_back_as_a_site(self):
        self.machines("up", "4")
        self.on("n1", "create_cluster --name C1 --node n1 --node n2 --node n3")
        self.expect(self.program("n2", "C1").call("create", "Before"), 0)
        self.equip_outsider("n9")
        here, elsewhere = self.watcher("n1"), self.watcher("n9")
        self.assertIn("nothing to recover", self.on("n1", "clusnode recover --accept-loss", 1))
        for machine in ("n2", "n3"):
            self.machines("kill", machine)
        self.assertIn("are lost, even if", self.on("n1", "clusnode recover", 1))
        self.assertIn("on a voter", self.on("n4", "clusnode recover --accept-loss", 1))
        self.on("n1", "clusnode recover --accept-loss")
        self.on("n1", "clusctl --cluster C1 quorum restore --force")
        self.await_nodes("n1", n1="Up", n2="Down", n3="Down")
        writer = self.program("n1", "C1")
        self.expect(writer.call("count", "Before"), 0)
        self.expect_to_notice(here, writer, "Here")
        self.expect_to_notice(elsewhere, writer, "Elsewhere")
        self.assertIn("clusnode join n1", self.await_dismissal("n4"))

        self.power_on("n2", "n3")
        self.expect(self.program("n3").call("open", "C1"), UNAVAILABLE)
        for machine in ("n2", "n3"):
            self.assertIn("clusnode join n1", self.await_dismissal(machine))

        self.machines("cut", "n1")  # now they cannot know, and are a majority
        for machine in ("n2", "n3"):
            self.file(machine, "/var/lib/clusapi/dismissal.json").unlink()
            self.on(machine, "clusnode start")
        soon(lambda: self.site("n2")["majority"])
        self.machines("heal", "n1")
        for machine in ("n2", "n3"):
            self.await_dismissal(machine)

        self.assertIn("clusnode join n1", self.on("n2", "clusnode recover --accept-loss", 1))
        for machine in ("n2", "n3"):
            self.assertIn("etcd.replaced", self.on(machine, "clusnode join n1"))
        self.assertIn("without a vote", self.on("n4", "clusnode join n1"))
        self.await_nodes("n4", n1="Up", n2="Up", n3="Up")
        self.expect(self.program("n3", "C1").call("count", "Elsewhere"), 0)

    def test_a_recovery_waits_for_a_slow_member_and_outlasts_a_loss_of_power(self):
        self.machines("up", "2")
        self.on("n2", "create_cluster --name C1 --node n2")
        self.on("n2", "clusnode stop")
        self.wrap_etcd("n2", '[ "$1" = --version ] || sleep 15')
        self.name_etcd("n2", "/tmp/slow/etcd")
        self.assertIn("nothing to recover", self.on("n2", "clusnode recover --accept-loss", 1))

        self.machines("kill", "n1")
        self.name_etcd("n2", "etcd")  # as e3a016d has it
        self.kill_when_it_makes_the_site("n2", "clusnode recover --accept-loss")
        for command in ("init", "join n1", "leave", "member"):
            self.assertIn('"clusnode recover" resumes', self.on("n2", "clusnode " + command, 1))
        self.on("n2", "cp /var/lib/clusapi/salvaged.backup /tmp")
        self.on("n2", "clusnode recover")
        self.await_nodes("n2", n2="Up")
        self.assertEqual(json.loads(self.file("n2", SETTINGS).read_text())["etcd"], "/tmp/slow/etcd")

        self.on("n2", "cp /tmp/salvaged.backup /var/lib/clusapi")
        self.on("n2", re.search("clusnode restore .*", self.on("n2", "clusnode leave --force")).group())
        self.await_nodes("n2", n2="Up")

    def test_the_newest_voter_is_named_and_of_two_recoveries_the_later_stays(self):
        self.start_new("ab" * 32, "n1", "n2", "n3", "n4")
        self.on("n1", "clusnode init --voters 5")
        for machine in ("n2", "n3", "n4"):
            self.on(machine, "clusnode join n1")
        self.on("n2", "create_cluster --name C1 --node n2")
        self.machines("cut", "n1")
        writer = self.program("n2", "C1")
        soon(lambda: writer.call("create", "Newer").status == 0)
        for machine in ("n3", "n4"):
            self.machines("kill", machine)
        self.machines("kill", "n2")  # its /run is empty then, and its etcd serves no client
        self.power_on("n2")
        self.machines("heal", "n1")
        self.assertIn("n2 has newer changes", self.on("n1", "clusnode recover --accept-loss", 1))

        self.machines("cut", "n1")
        for machine in ("n1", "n2"):
            self.on(machine, "clusnode recover --accept-loss")
        self.machines("heal", "n1")
        self.assertIn("clusnode join n2", self.await_dismissal("n1"))
        self.on("n1", "clusnode join n2")
        self.expect(self.program("n1", "C1").call("count", "Newer"), 0)
        self.assertIn("no longer contact", self.on("n1", "clusnode leave n3"))
        self.assertIn("no machine named", self.on("n1", "clusnode leave n3", 1))

    def test_machines_that_start_together_become_a_site_and_a_free_vote_is_taken(self):
        self.start_new("ab" * 32, "n1", "n2", "n3", "n4")
        joins = [self.begin(machine, "clusnode join n1") for machine in ("n2", "n3")]
        for join in joins:
            self.await_line(join, "Waiting")
        self.on("n1", "clusnode init")
        for join in joins:
            self.finish(join)
        self.on("n4", "clusnode join n1")
        self.on("n4", "create_cluster --name C1 --node n4")
        self.assertIn("No vote is free", self.on("n4", "clusnode vote", 1))

        soon(lambda: '"n2"' in self.file("n3", SETTINGS).read_text())  # whom it will ask
        self.machines("kill", "n3")
        self.assertIn("clusnode vote", self.on("n1", "clusnode leave n3"))
        self.on("n4", "clusnode vote")
        self.assertIn("already", self.on("n4", "clusnode vote"))
        self.await_health()
        self.assertEqual(self.file("n4", LOG).read_text().count("listens on port"), 1)
        self.machines("kill", "n1")
        self.expect(self.program("n4", "C1").call("create", "Key"), 0)
        for machine in ("n1", "n2", "n4"):
            self.assertNotIn("Node n4 of C1 is down", self.file(machine, LOG).read_text())

        self.on("n2", "clusnode leave n1")
        self.power_on("n3")
        self.assertIn("clusnode leave", self.await_dismissal("n3"))
        self.assertIn("clusnode leave", self.on("n3", "clusnode join n2", 1))
        self.on("n3", "clusnode leave")
        self.assertIn("as a voter", self.on("n3", "clusnode join n2"))


main()
