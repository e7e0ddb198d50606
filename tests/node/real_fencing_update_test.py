"""A released real cluster with fencing is upgraded machine by machine while it serves, and its backup is restored."""
import json
import shutil

from agent import Agent
from machines import main, skip, soon
from power_switches import PowerSwitches
from real_cluster import CORE
from released_cluster import RELEASE, ReleasedCluster

BACKUP = "/var/tmp/release.backup"
LONGEST_GAP_S = 4  # less than a lease timeout: the address was moved, and never lost


class Update(ReleasedCluster):
    def upgrade(self, machine):
        self.assertLess(self.replace_programs(machine), LONGEST_GAP_S)
        self.await_finding("CLUSTER OK")
        self.assertEqual(self.switches.off(), [])

    def fail_over(self, owner, heir):
        self.ctl(f"role owners Disk --set {owner},{heir}")
        self.move("Disk", owner)
        self.harm(owner, "cut")
        self.await_state("Disk", "Online " + heir)
        self.assertEqual(self.switches.off(), [owner])
        self.switches.reset()
        self.mend()
        self.await_rest()

    def failures(self):
        entries = [each for role in ("Disk", CORE) for each in json.loads(self.ctl(f"role history '{role}' --json"))]
        return [each["text"] for each in entries if "ERROR_" in each["text"]]

    def fail_a_start(self):
        flag = Agent(self, "Picky", "n3").flag("n3", "start-fails")
        flag.touch()
        self.ctl("role set Picky FailoverThreshold=100")
        self.ctl("role online Picky", None)
        self.await_state("Picky", "Online n[12]")
        flag.unlink()  # so that no later version can write the record again
        self.expect_record_of_failed_start()

    def expect_record_of_failed_start(self):
        """The health report shows it only while n3 is a possible owner."""
        self.ctl("resource owners Picky --set n1,n2,n3")
        self.await_finding('n3, where the last start of resource "Picky" failed')
        self.ctl("resource owners Picky --set n1,n2")

    def test_fences_in_a_mixed_site_and_restores_without_a_failure(self):
        self.switches = PowerSwitches(self)
        self.switches.configure({machine: self.switches.entry(machine) for machine in self.NODES})
        Agent(self, "Disk", "n2")
        self.ctl("role online Disk --wait")
        self.fail_a_start()
        self.serve_on("n2")
        self.on("n1", "clusnode backup " + BACKUP)
        before = self.failures()
        self.upgrade("n1")
        self.fail_over("n2", "n1")
        self.fail_over("n1", "n2")
        self.upgrade("n2")
        self.upgrade("n3")
        self.expect_record_of_failed_start()
        self.fail_over("n2", "n3")

        for machine in self.NODES:
            self.on(machine, "clusnode leave --force")
        self.on("n1", f"clusnode restore {BACKUP} --with-allowlist")
        self.await_state("Disk", "OnlinePending n1")  # the backup has its lock on n2
        for machine in ("n2", "n3"):
            shutil.copy(self.file("n1", BACKUP), self.file(machine, BACKUP))
            self.on(machine, f"clusnode allow --from-backup {BACKUP} --yes")
            self.on(machine, "clusnode join n1")
        soon(self.is_at_rest)
        self.await_finding("CLUSTER OK")
        self.assertEqual(self.switches.off(), [])
        self.assertEqual(self.failures(), before)
        self.expect_record_of_failed_start()


if not (RELEASE / "clusctl").exists() or not shutil.which("ipmi_sim"):
    skip("it takes openipmi, and a folder with a clusctl in CLUS_RELEASE")
main()
