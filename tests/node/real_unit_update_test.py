"""A released site whose unit and agent run is upgraded machine by machine, under systemd."""
from agent import Agent
from machines import BIN, SystemdTest, main, skip, soon
from real_cluster import PERMISSIONS, SERVICE
from released_cluster import RELEASE, ReleasedCluster


class Update(ReleasedCluster, SystemdTest):
    def upgrade(self, machine):
        """Follows maintenance.md: the package restarts the daemon, and then root restarts the runner."""
        process = self.unit(machine, "web", "MainPID")
        self.on(machine, f"sh -ec 'rm /usr/local/bin/clusnode; install {BIN}/clusnode /usr/local/bin'")
        self.on(machine, "systemctl restart clusnode")
        self.await_rest()
        self.assertEqual(self.unit(machine, "web", "MainPID"), process)
        self.assertEqual(self.on(machine, f"stat -c '%G %a' /run/clusapi {PERMISSIONS}"), "clusapi 750\nroot 600\n")
        self.replace_programs(machine)
        for name in ("web", "db", "Disk"):
            self.await_state(name, "Online n.")

    def test_a_declared_unit_still_fails_over_and_another_waits_for_fencing(self):
        for name in ("web", "db"):
            self.add_unit(name, "ExecStart=/bin/sleep 1000")
            self.add_group(name, "n1")
            self.add(name, SERVICE, name, ServiceName=name)
            self.allow(name)
        agent = Agent(self, "Disk", "n1")
        agent.note_instances()
        for name in ("web", "db", "Disk"):
            self.ctl(f"group online {name} n1 --wait")

        self.allow("web", "--ends-with-processes")  # the step of the upgrade page, by the old clusnode
        for machine in self.NODES:
            self.upgrade(machine)
        self.ctl("group offline Disk --wait")
        agent.note_instances(name="Changed")
        self.ctl("group online Disk --wait")
        self.assertEqual(len(agent.instances()), 1)

        for name in ("web", "db"):
            self.move(name, "n2")
            self.assertNotIn("ERROR_", self.ctl("role history " + name))
        self.await_finding('If n2 is lost, role "db" waits')
        self.assertNotIn('role "web" waits', self.ctl("health", None))
        self.harm("n2", "kill")
        self.await_state("web", "Online n[13]")
        soon(lambda: "confirm-off n2" in self.ctl("resource show db", None))
        self.on("n1", "clusnode confirm-off n2")
        self.await_state("db", "Online n[13]")


if not (RELEASE / "clusctl").exists():
    skip("it takes a folder with a clusctl in CLUS_RELEASE")
main()
