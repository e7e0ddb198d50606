"""Windows programs on the machines of a site, and elsewhere. They are those of the preset mingw64."""
from machines import MachinesTest, main

WINE = "scripts/wine build/mingw64/bin/%s.exe"


class WindowsPrograms(MachinesTest):
    def test_see_one_state(self):
        self.machines("up")
        self.on("n1", WINE % "create_cluster" + " --name C1 --node N1 --node N2")
        self.assertIn("N2", self.on("n3", "cluster_info C1"))
        self.expect_one_state("n1", WINE % "registry_example", "n2", WINE % "watch_cluster")
        self.expect_one_state("n3", "registry_example", "n2", WINE % "watch_cluster")

        self.on("n2", "clusnode leave")
        self.equip_outsider("n2")
        self.expect_one_state("n2", WINE % "registry_example", "n1", "watch_cluster")


main()
