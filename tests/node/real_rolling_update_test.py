"""A real cluster of release 4 is upgraded machine by machine while a role serves, and its backup is restored.
CLUS_RELEASE names the folder with the programs and the library of that release."""
import os
import pathlib
import time

from machines import main, skip, soon
from voting_site import ADDRESS, ALLOWED, VotingSite

RELEASE = pathlib.Path(os.environ.get("CLUS_RELEASE", "/nowhere"))
MACHINES = ("n1", "n2", "n3")
LONGEST_GAP_S = 4  # less than a lease timeout: the address was moved, and never lost


class Update(VotingSite):
    def old(self, machine, command):
        return self.on(machine, f"{RELEASE}/{command}")

    def await_ok(self):
        soon(lambda: "CLUSTER OK - C1: 2 of 2 nodes up, 2 of 2 roles" in self.on("n1", "clusctl health", None))
        self.client.await_owner()

    def make_site_of_release(self):
        self.machines("start", *MACHINES)
        self.old("n1", f"clusnode init {ALLOWED}")
        self.give_key("n2", "n3")
        self.old("n2", f"clusnode join n1 {ALLOWED}")
        self.old("n3", "clusnode join n1")
        self.old("n1", f"create_cluster --name C1 --node n1 --node n2 --ip {ADDRESS}/24")
        self.old("n1", "clusctl role create Job --application '/bin/sleep 1000'")
        for machine in ("n1", "n2"):
            self.old(machine, "clusnode allow --role Job --yes")
        self.old("n1", "clusctl role online Job n1 --wait")
        self.old("n1", "clusnode backup /var/tmp/release.backup")

    def test_serves_throughout_and_its_commands_and_backup_still_work(self):
        self.make_site_of_release()
        self.await_ok()
        began = time.monotonic()
        for machine in MACHINES:
            self.on(machine, "clusnode stop")
            self.on(machine, "clusnode start")
            self.await_health(machine)
            self.await_ok()
        self.assertLess(self.client.since(began).gap("ping"), LONGEST_GAP_S, self.client.since(began))
        self.old("n1", "clusctl role move Job n2 --wait")
        self.assertIn("from n1 to n2, because a program", self.on("n1", "clusctl role history Job"))
        self.assertIn("4294967295", self.on("n1", "clusctl role get Job FailoverThreshold"))

        for machine in MACHINES:
            self.on(machine, "clusnode leave --force")
        self.on("n1", f"clusnode restore /var/tmp/release.backup {ALLOWED}")
        self.on("n2", f"clusnode join n1 {ALLOWED}")
        self.on("n3", "clusnode join n1")
        self.on("n1", "clusnode allow --from-backup /var/tmp/release.backup --yes")
        self.on("n2", "clusnode allow --role Job --yes")
        for role in ("Job", "'Cluster Group'"):  # they have tried the machines that were not ready yet
            self.on("n1", f"clusctl role set {role} FailoverThreshold=4294967294")
        soon(lambda: "rror" not in self.on("n1", "clusctl role online Job --wait", None))
        self.await_ok()


if not (RELEASE / "clusctl").exists():
    skip("CLUS_RELEASE names no folder with a clusctl")
main()
