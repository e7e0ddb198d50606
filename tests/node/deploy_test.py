"""The steps of docs/operations/deploy.md from three fresh machines to nginx, and the way back from a backup."""
import unittest

from machines import main, soon
from pages import PageTest, commands_in, read_page
from web import CURL, Web

MOST_COMMANDS = 14
MACHINES = ("n1", "n2", "n3")
COMMANDS = commands_in(read_page("deploy.md", "### 1. ", "### 5. "))
ROLE_ADDRESS = "10.33.43.51"


@unittest.skipUnless(Web.is_installed(), "it takes nginx")
class Deployment(PageTest):
    def await_page(self, owner):
        soon(lambda: self.on("n4", f"{CURL} --max-time 1 http://{ROLE_ADDRESS}", None) == owner + "\n")

    def test_takes_few_commands_fails_over_and_is_restored(self):
        self.assertLessEqual(len(COMMANDS), MOST_COMMANDS)
        self.machines("start", *MACHINES, "n4")
        for machine, command in COMMANDS:
            self.play(machine, command)
        owner = self.listed("n1", "group", "owner")["Web"]
        standby = "n2" if owner == "n1" else "n1"
        self.await_page(owner)
        self.assertEqual(self.unit(standby, "nginx", "ActiveState"), "inactive")
        self.assertIn(ROLE_ADDRESS, self.on(standby, "getent hosts web"))
        self.assertIn("already", self.on(standby, "clusnode allow --role Web"))
        self.assertIn("checked at", self.on(standby, "clusnode allowed"))
        self.assertIn("no role", self.on(standby, "clusnode allow --role Other", 1))
        self.assertIn("Application only", self.on(standby, "clusnode allow --role Web --user root", 1))

        self.machines("kill", owner)
        self.await_page(standby)
        self.machines("start", owner)
        self.assertNotEqual(self.unit(owner, "nginx", "ActiveState"), "active")
        soon(lambda: "CLUSTER OK" in self.on("n3", "clusctl health --cluster C1", None))
        self.machines("kill", "n3")
        soon(lambda: "The witness is not online" in self.on(standby, "clusctl health", None))
        self.assertIn("CLUSTER WARNING", self.on(standby, "clusctl health", 1))
        self.restore_on(standby)

    def restore_on(self, machine):
        allowlist = self.file(machine, "/etc/clusapi/resources.json")
        before = allowlist.read_text()
        self.on(machine, "clusnode backup /var/tmp/backup")
        self.machines("kill", "n2" if machine == "n1" else "n1")

        def restore(option):
            self.on(machine, "clusnode leave --force")
            allowlist.unlink(missing_ok=True)
            return self.on(machine, "clusnode restore /var/tmp/backup " + option)

        self.assertRegex(restore(""), f"(?s)allowlist of {machine}.*nginx.service.*clusnode allow --from-backup")
        self.on(machine, "clusnode allow --from-backup /var/tmp/backup", 1)
        self.assertFalse(allowlist.exists())
        self.on(machine, "clusnode allow --from-backup /var/tmp/backup --yes")
        self.assertEqual(allowlist.read_text(), before)
        restore("--with-allowlist")
        self.assertEqual(allowlist.read_text(), before)
        self.await_page(machine)


main()
