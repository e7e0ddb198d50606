"""What clusnode status says of a site in trouble, and how it ends."""
from machines import MachinesTest, main, soon


class Troubles(MachinesTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("up")

    def setUp(self):
        self.leader = self.await_health()
        self.follower, self.third = sorted({"n1", "n2", "n3"} - {self.leader})

    def await_status(self, machine, text):
        return soon(lambda: text in (printed := self.on(machine, "clusnode status")) and printed)

    def test_a_site_that_is_well_has_no_remark(self):
        self.assertRegex(self.on(self.follower, "clusnode status").splitlines()[-1], r"^n3 +n3:3343 ")

    def test_one_broken_link_is_no_loss_of_the_majority(self):
        for here, there in ((self.leader, self.follower), (self.follower, self.leader)):
            self.on(here, f"ip route add blackhole 10.33.43.{there[1:]}")
            self.addCleanup(self.on, here, f"ip route delete blackhole 10.33.43.{there[1:]}")
        printed = self.await_status(self.follower, f"{self.leader}: It does not respond to this machine, but")
        self.assertNotIn("NO MAJORITY", printed)

    def test_a_lost_machine_is_named_with_the_remedy(self):
        self.machines("kill", self.follower)
        self.addCleanup(self.machines, "start", self.follower)
        self.await_status(self.leader, f'permanently lost, run "clusnode leave {self.follower}"')

    def test_a_broken_founder_is_sent_to_the_others(self):
        """Its daemon has started when it was alone."""
        self.on("n1", "sh -c 'pkill -STOP -x etcd; cd /var/lib/clusapi; mv etcd away; pkill -KILL -x etcd'")
        self.addCleanup(self.on, "n1", "mv /var/lib/clusapi/away /var/lib/clusapi/etcd")
        remark = self.await_status("n2", "is missing").split("n1: ")[-1]
        self.assertIn("clusnode join", remark)
        self.assertNotIn("--force", remark)

    def test_a_daemon_that_cannot_start_is_shown_with_its_last_words(self):
        key = self.file(self.follower, "/etc/clusapi/site.key")
        self.on(self.follower, "clusnode stop")
        key.chmod(0o644)
        self.addCleanup(self.on, self.follower, "clusnode start")
        self.addCleanup(key.chmod, 0o600)
        self.on(self.follower, "clusnode start", 1)
        self.assertRegex(self.on(self.follower, "clusnode status", 1), "It ended with: .*site.key")


main()
