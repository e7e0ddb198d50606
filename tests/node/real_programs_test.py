"""Programs that know nothing of real resources manage a real cluster. Those of Windows are of the preset mingw64."""
import shutil
import subprocess
import unittest

from machines import BIN, LONG_S, PROJECT, main
from real_cluster import ADDRESS, CORE, CREATE, SECOND_ADDRESS, FreeSite
from web import SERVE


class Programs:
    """For the programs of one system. PROGRAM is the command of a name."""

    def start_web(self):
        self.add_web()
        self.on("n2", self.PROGRAM % "clusctl" + " resource online Web --wait")

    def test_form_move_and_watch_a_cluster(self):
        self.on("n1", self.PROGRAM % "create_cluster" + CREATE.removeprefix("create_cluster") + f" --ip {ADDRESS}/24")
        self.start_web()
        first = self.client.await_owner()
        self.assertRegex(self.on("n2", self.PROGRAM % "cluster_info"), f"{CORE} +Online +{first}")
        for name in ("sample_registry", "registry_example"):
            self.on("n2", self.PROGRAM % name)

        second = self.beside(first)
        self.on("n1", self.PROGRAM % "clusctl" + f" group move '{CORE}' {second} --wait")
        self.client.await_owner(lambda owner: owner == second)
        events = self.begin(first, f"timeout {2 * LONG_S} " + self.PROGRAM % "sample_events")
        self.assertIn("Watching", events.stderr.readline())
        self.signal(second, self.running(second, "nginx: master"), "KILL")
        self.await_line(events, "resource +Failed +Web")
        self.await_line(events, "resource +Online +Web")
        self.harm(second, "kill")
        self.await_line(events, "node +Down +" + second)
        self.client.await_owner(lambda owner: owner != second)
        self.mend()
        self.await_rest()
        self.ctl("cluster destroy C1")
        self.assertIn("The cluster is gone", self.finish(events))

    def test_form_a_cluster_that_gets_its_address_later(self):
        for name in ("console_caller", "linked_caller"):
            self.assertIn("C1 is formed", self.on("n1", self.PROGRAM % name + " C1 n1 n2 n3"))
            self.add_address("Address", CORE, ADDRESS)
            self.ctl("resource online Address --wait")
            self.assertIn(ADDRESS, self.addresses_of(self.shown("group", CORE)["owner"]))
            self.ctl("cluster destroy C1")
            self.client.await_silence()


class Samples(Programs, FreeSite):
    PROGRAM = "%s"


class Windows(Programs, FreeSite):
    PROGRAM = "scripts/wine build/mingw64/bin/%s.exe"


@unittest.skipUnless(shutil.which("dotnet"), "the module needs the .NET SDK")
class PowerShell(FreeSite):
    @classmethod
    def prepare(cls):
        script = 'root=$PWD; . powershell/common.sh; powershell/build "$0" && echo "$pwsh"'
        printed = subprocess.check_output(["bash", "-c", script, BIN], cwd=PROJECT, text=True)
        cls.module, cls.shell = printed.splitlines()[-2:]

    def play(self, *lines):
        lines = ("$ErrorActionPreference = 'Stop'", f"Import-Module '{self.module}'", *lines)
        self.file("n1", "/tmp/script.ps1").write_text("\n".join(lines))
        return self.on("n1", "env POWERSHELL_TELEMETRY_OPTOUT=1 POWERSHELL_UPDATECHECK=Off "
                             f"'{self.shell}' -NoProfile -NonInteractive -File /tmp/script.ps1")

    def test_reports_the_votes_of_the_site(self):
        votes = "(Get-ClusterNode).DynamicWeight; (Get-Cluster).WitnessDynamicWeight"
        self.play(f"New-Cluster -Name C1 -Node n1, n2 -StaticAddress {ADDRESS}")
        self.assertIn("File Share Witness", self.play("(Get-ClusterQuorum).QuorumResource.Name"))
        self.play("Set-ClusterQuorum -NoWitness", r"Set-ClusterQuorum -FileShareWitness \\n3\votes")
        test = "Get-Content (Test-Cluster -Include 'Validate Quorum Configuration' -ReportName /tmp/report)"
        self.assertNotIn("further voter", self.play(test))
        self.harm("n3", "kill")
        self.await_state("File Share Witness", "Failed .*")
        self.assertIn("Bring back n3", self.play(test))
        self.assertEqual(self.play(votes).split(), ["1", "1", "1"])

    def test_forms_a_cluster_with_a_role_and_drains_its_node(self):
        self.play(f"New-Cluster -Name C1 -Node n1, n2, n3 -StaticAddress {SECOND_ADDRESS}",
                  f"Add-ClusterServerRole -Name web1 -StaticAddress {ADDRESS}",
                  "Add-ClusterResource -Name Web -Group web1 -ResourceType 'Generic Application' |",
                  f"  Set-ClusterParameter -Multiple @{{CommandLine = '{SERVE}'; CurrentDirectory = '/'}}")
        self.allow("Web", "--user root --ends-with-processes")
        first = self.play("(Start-ClusterResource Web).OwnerNode.Name").strip()
        self.assertEqual(self.client.await_owner(), first)
        self.play("Suspend-ClusterResource Web -Force")
        self.assertTrue(self.shown("resource", "Web")["maintenance"])
        self.play("Resume-ClusterResource Web")
        self.assertFalse(self.shown("resource", "Web").get("maintenance"))
        second = self.play(f"$null = Suspend-ClusterNode {first} -Drain -Wait",
                           "(Get-ClusterGroup web1).OwnerNode.Name").strip()
        self.assertNotEqual(second, first)
        self.client.await_owner(lambda owner: owner == second)
        self.play(f"Resume-ClusterNode {first}", f"Move-ClusterGroup web1 -Node {first}")
        self.client.await_owner(lambda owner: owner == first)
        self.play("Stop-ClusterGroup web1")
        self.assertNotIn(ADDRESS, self.addresses_of(first))
        self.assertEqual(self.running(first, "nginx"), [])


main()
