"""Windows programs on the machines of a site, and elsewhere. They are those of the preset mingw64."""
from machines import MachinesTest, main

WINE = "scripts/wine build/mingw64/bin/%s.exe"


class WindowsPrograms(MachinesTest):
    def test_see_one_state_and_the_loss_of_a_machine(self):
        self.machines("up")
        self.on("n1", WINE % "create_cluster" + " --name C1 --node N3 --node N1 --node N2")
        self.assertIn("Cluster  C1", self.on("n2", WINE % "cluster_info"))
        self.assertIn("N2", self.on("n3", "cluster_info C1"))
        self.expect_one_state("n1", WINE % "registry_example", "n2", WINE % "watch_cluster")
        self.expect_one_state("n3", "registry_example", "n2", WINE % "watch_cluster")

        watch = self.begin("n1", WINE % "watch_cluster")
        self.assertIn("Watching", watch.stderr.readline())
        self.machines("kill", "n3")
        self.await_line(watch, "Node +State +N3")
        self.await_line(watch, "OwnerNode +Cluster Group")
        self.assertRegex(self.on("n1", WINE % "cluster_info"), "N3 +1 +Down")
        self.on("n1", "pkill -f watch_cluster.exe")
        self.finish(watch, None)
        self.machines("start", "n3")
        self.await_nodes("n1", N1="Up", N2="Up", N3="Up")

        self.on("n2", "clusnode leave")
        self.await_nodes("n1", N1="Up", N2="Down", N3="Up")  # or the watcher counts the events of that
        self.on("n1", "clusctl wait settled")
        self.equip_outsider("n2")
        self.expect_one_state("n2", WINE % "registry_example", "n1", "watch_cluster")


main()
