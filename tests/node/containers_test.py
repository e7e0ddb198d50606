"""The recipe for containers in docs/operations/deploy.md. A container is a machine of which only a volume lasts,
and in which the command is process 1 of a namespace."""
import secrets
import shutil

from machines import MachinesTest, main, soon

COMMANDS = {"n1": "clusnode init --foreground", "n2": "clusnode join n1 --foreground",
            "n3": "clusnode join n1 --foreground"}
KEY = secrets.token_hex(32) + "\n"


class Containers(MachinesTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.containers = {}
        cls.addClassCleanup(lambda: [cls.remove(name) for name in list(cls.containers)])
        cls.start("n3", "n2", "n1")
        cls.await_site("n1", "n2", "n3")
        cls.on("n1", "clusctl cluster create C1 --node n1,n2,n3 --ip 10.0.0.10/24")
        cls.on("n1", "clusctl cluster set QuarantineThreshold=0")  # the tests fail the same machine again and again

    @classmethod
    def start(cls, *names, command=None):
        cls.machines("start", *names)
        for name in names:
            for folder in ("/etc/clusapi", "/var/volume", "/var/lib/clusapi"):
                cls.file(name, folder).mkdir(exist_ok=True)
            cls.file(name, "/etc/clusapi/site.key").write_text(KEY)
            cls.file(name, "/etc/clusapi/site.key").chmod(0o600)
        for name in names:
            cls.containers[name] = cls.begin(name, "unshare --pid --fork --mount-proc sh -ec '"
                                             "mount --bind /var/volume /var/lib/clusapi; "
                                             f"exec {command or COMMANDS[name]} >/tmp/output 2>&1'")

    @classmethod
    def remove(cls, name):
        cls.machines("kill", name)
        cls.finish(cls.containers.pop(name), None)
        for folder in ("/etc", "/var/log"):
            shutil.rmtree(cls.file(name, folder))
        cls.file(name, "/var/run").unlink()

    @classmethod
    def inside(cls, name, command, status=0):
        return cls.on(name, f"sh -c 'exec nsenter --pid --mount --target $(pgrep -o -x clusnode) {command}'", status)

    @classmethod
    def await_site(cls, *names):
        def are_up():
            for name, container in cls.containers.items():
                assert container.poll() is None, name + " has ended: " + cls.file(name, "/tmp/output").read_text()
            return all("listens on port" in output.read_text() if (output := cls.file(name, "/tmp/output")).exists()
                       else False for name in names)
        soon(are_up)
        cls.await_health(names[0])
        soon(lambda: sorted(each["name"] for each in cls.site(names[0])["machines"]) == sorted(names))

    def renew(self, *names, **options):
        for name in names:
            self.file(name, "/tmp/output").unlink()
        self.start(*names, **options)
        self.await_site("n2", "n1", "n3")
        self.await_nodes("n2", n1="Up", n2="Up", n3="Up")

    def test_that_start_at_once_become_a_site_of_the_system_user(self):
        for name in COMMANDS:
            self.assertEqual(self.users_of(name), {"clusnode": "clusapi", "etcd": "clusapi"})
            self.assertEqual(self.inside(name, "cat /proc/1/comm"), "clusnode\n")
        self.assertEqual([each["votes"] for each in self.site()["machines"]], [True] * 3)

    def test_keep_their_site_in_the_volume_when_all_are_made_anew(self):
        site = self.site()["site"]
        for name in COMMANDS:
            self.remove(name)
        self.machines("start", "n2")
        self.on("n2", "useradd --system other")  # so the system user gets another id than its files have
        self.renew(*COMMANDS)
        self.assertEqual(self.site()["site"], site)

    def test_a_restart_is_a_reboot(self):
        self.on("n1", "clusctl group create G --owner n3")
        self.on("n1", "clusctl group online G n3 --wait")
        self.inside("n3", "kill -TERM 1")
        self.finish(self.containers["n3"])
        self.renew("n3")
        soon(lambda: self.listed("n1", "group", "owner").get("G") in ("n1", "n2"))

    def test_a_vote_is_given_up_in_another_container_with_the_same_volume(self):
        self.inside("n3", "clusnode vote --give-up", None)  # ends the container before the command has finished
        self.finish(self.containers["n3"])
        self.start("n3", command="clusnode vote --give-up")
        self.finish(self.containers["n3"])
        self.assertIn("has given up its vote", self.file("n3", "/tmp/output").read_text())
        self.renew("n3")
        self.assertNotIn("did not finish", self.inside("n3", "clusnode status", None))
        self.inside("n3", "clusnode vote")
        self.assertEqual([each["votes"] for each in self.site()["machines"]], [True] * 3)

    def test_one_that_has_lost_its_volume_replaces_itself(self):
        self.remove("n3")
        shutil.rmtree(self.file("n3", "/var/volume"))
        self.machines("start", "n4")
        self.give_key("n4")
        self.assertIn("named n3 already", self.on("n4", "clusnode join n1 --name n3 --address n3", 1))
        self.renew("n3")
        self.assertIn("replaces it", self.file("n3", "/tmp/output").read_text())
        self.assertEqual([each["votes"] for each in self.site("n2")["machines"]], [True] * 3)

    def test_one_is_taken_out_and_one_without_its_volume_joins(self):
        self.remove("n1")
        self.inside("n2", "clusnode leave n1")
        shutil.rmtree(self.file("n1", "/var/volume"))
        self.await_site("n2", "n3")
        self.renew("n1", command="clusnode join n2 --foreground")


main()
