"""A voter whose etcd cannot run says why, and the remedy that it names works."""
import re

from machines import MachinesTest, main, soon

DATA = "/var/lib/clusapi"


class MemberTrouble(MachinesTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("up")
        cls.on("n1", "create_cluster --name C1 --node N1")

    def setUp(self):
        leader = self.await_health()
        self.victim = "n2" if leader == "n3" else "n3"  # a new leader would not know what it has confirmed

    def trouble(self):
        return self.on(self.victim, "sh -c 'cat /run/clusapi/member.trouble 2>/dev/null'", None)

    def await_trouble(self, cause):
        soon(lambda: cause in self.trouble())

    def await_recovery(self):
        soon(lambda: not self.trouble())
        self.await_health()

    def log(self):
        return self.file(self.victim, "/var/log/clusapi/clusnode.log").read_text()

    def test_a_machine_that_was_set_back_joins_again(self):
        self.on(self.victim, "clusnode stop")
        self.on(self.victim, f"cp -a {DATA}/etcd /var/tmp/snapshot")
        self.on(self.victim, "clusnode start")
        self.await_health()
        self.expect(self.program(self.victim, "C1").call("create", "Key"), 0)
        self.on(self.victim, "clusnode stop")
        self.on(self.victim, f"sh -c 'rm -r {DATA}/etcd && mv /var/tmp/snapshot {DATA}/etcd'")
        self.on(self.victim, "clusnode start")
        self.await_trouble("was rolled back")
        soon(lambda: self.log().count("etcd: panic") >= 3)
        self.assertEqual(self.log().count("was rolled back"), 1)
        for command in re.findall('"(clusnode [^"]*)"', self.trouble()):
            self.on(self.victim, command)
        self.assertEqual(self.trouble(), "")
        self.await_health()
        self.assertEqual([each["votes"] for each in self.site()["machines"]], [True] * 3)

    def test_a_full_disk_is_named_until_there_is_room(self):
        self.on(self.victim, "clusnode stop")
        self.on(self.victim, f"""sh -ec 'cp -a {DATA} /var/tmp/data; mount -t tmpfs -o size=250m small {DATA}
                                 cp -a /var/tmp/data/. {DATA}; cat /dev/zero >{DATA}/filler || true'""")
        self.on(self.victim, "clusnode start")
        self.await_trouble("is full")
        self.on(self.victim, f"rm {DATA}/filler")
        self.await_recovery()

    def test_the_command_of_the_unit_waits_for_a_busy_port_and_ends_with_its_etcd(self):
        self.on(self.victim, "clusnode stop")
        listen = 'import socket; port = socket.create_server(("", 3345)); print(); input()'
        other = self.begin(self.victim, f"python3 -uc '{listen}'")
        other.stdout.readline()
        member = self.begin(self.victim, "sh -c 'echo $$; exec clusnode member 2>/dev/null'")
        process = member.stdout.readline().strip()
        self.await_trouble("3344 or 3345")
        self.assertIn("etcd: failed to start", self.log())
        other.communicate("\n")
        soon(lambda: not self.trouble())
        etcd = self.on(self.victim, f"cat /proc/{process}/task/{process}/children").strip()
        self.on(self.victim, f"sh -c 'kill {process}'")
        self.finish(member)
        self.on(self.victim, f"test -e /proc/{etcd}", 1)
        self.on(self.victim, "clusnode start")
        self.await_recovery()


main()
