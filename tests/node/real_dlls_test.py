"""A resource DLL in a real cluster: tests/supervisor/diary_resource.c, which writes its calls into /var/diary."""
import os
import shutil

from machines import main, soon
from real_cluster import RealCluster

LIBRARY = "/etc/clusapi/diary.so"
CHILD = "sleep 4242"
PHASE1, PHASE2, DELETE = "500036", "50003A", "500006"


class Dlls(RealCluster):
    PORT = ""

    def setUp(self):
        super().setUp()
        for machine in self.NODES:
            self.file(machine, "/var/diary").write_text("")
            if not self.file(machine, LIBRARY).exists():
                shutil.copy(os.path.join(os.environ["CLUSAPI_BIN"], "diary_resource.so"), self.file(machine, LIBRARY))

    def start_on_n1(self, *allowing, kind="Diary"):
        for machine in allowing:
            self.on(machine, f"clusnode allow --resource-dll {kind}={LIBRARY} --yes --ends-with-processes")
        self.add_group("G", "n1")
        self.add("R", kind, "G", Deed="spawn")
        self.ctl("resource online R --wait")

    def calls(self, machine):
        lines = (line.split() for line in self.file(machine, "/var/diary").read_text().splitlines())
        return [what for _, who, what, *_ in lines if who == "R" and what[0].isupper()]

    def test_it_moves_and_is_loaded_only_where_root_has_listed_it(self):
        self.start_on_n1("n1", "n2")
        self.assertTrue(self.shown("resource", "R")["real"])
        self.move("G", "n2")
        soon(lambda: self.calls("n1") == ["Open", "Online", "Offline", "Close"])
        self.assertEqual(self.calls("n2"), ["Open", "Online"])
        self.ctl("resource offline R --wait")
        self.move("G", "n3")
        self.assertIn("clusnode allow --resource-dll", self.failure_of("R"))
        self.assertEqual(self.file("n3", "/var/diary").read_text(), "")

    def test_a_later_machine_hears_of_its_start_and_terminates_before_a_deletion(self):
        self.start_on_n1("n1", kind="Late")
        self.on("n2", f"clusnode allow --resource-dll Late={LIBRARY} --yes --ends-with-processes")
        self.move("G", "n2")
        self.ctl("group delete G --force")
        self.groups.remove("G")
        diary = self.file("n2", "/var/diary")
        soon(lambda: "Close" in diary.read_text())
        self.assertEqual([line.split()[2] for line in diary.read_text().splitlines() if "still reads" not in line][-7:],
                         [PHASE1, PHASE2, "Open", "Online", "Terminate", DELETE, "Close"])

    def test_a_library_that_others_can_change_is_refused(self):
        self.on("n1", f"install -m 666 {LIBRARY} /etc/clusapi/open.so")
        command = "clusnode allow --resource-dll Diary=/etc/clusapi/open.so --yes"
        self.assertIn("allow it with --ends-with-processes", self.on("n1", command, 1))
        self.assertIn("not allowed", self.on("n1", command + " --ends-with-processes", 1))

    def test_what_a_host_has_started_ends_with_it_and_with_the_runner(self):
        self.start_on_n1(*self.NODES)
        soon(lambda: self.running("n1", CHILD))
        first = self.running("n1", CHILD)
        self.signal("n1", [each for each in self.processes("n1") if each.program == "clushost"], "KILL")
        soon(lambda: self.calls("n1").count("Online") == 2 and self.running("n1", CHILD))
        self.assertNotIn(first[0].id, [each.id for each in self.running("n1", CHILD)])
        self.harm("n1", "KILL", "runner")
        self.await_state("R", "Online n[23]")
        self.assertEqual(self.running("n1", CHILD), [])


if __name__ == "__main__":
    main()
