"""Clusters of machines, as docs/operations/deploy.md tells an operator to use them."""
import json
import re
import subprocess

from machines import LONG_S, PROJECT, MachinesTest, main, soon

NOT_CONFIGURED, NOT_RUNNING, RUNNING = 1, 3, 19
NO_LOCAL_CLUSTER = 1753


class QuickStart(MachinesTest):
    def test_does_what_the_page_says(self):
        page = (PROJECT / "docs/operations/deploy.md").read_text()
        commands = "".join(re.findall(r"```sh\n(.*?)```", page[:page.index("Windows programs")], re.DOTALL))
        done = subprocess.run(["bash", "-ec", commands], cwd=PROJECT, env=self.environment, text=True, timeout=3 * LONG_S,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertEqual(done.returncode, 0, done.stdout)
        lines = iter(done.stdout.splitlines())
        for pattern in ("is formed", "Cluster Group +Online +n1", "OwnerNode +Cluster Group", "n1 +1 +Down",
                        "Cluster Group +Online +n[23]", "n4 has joined", "n1 +1 +Up", "n4 +4 +Up", "n4 +n4:3343 .* -$"):
            self.assertTrue(any(re.search(pattern, line) for line in lines), pattern + " is missing in:\n" + done.stdout)


class Nodes(MachinesTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("up", "4")

    def setUp(self):
        self.await_health()

    def tearDown(self):
        self.on("n1", "clusctl cluster destroy C1", None)

    def test_the_local_node_is_this_machine(self):
        self.on("n2", "clusctl cluster create C1 --node n3,localhost,N1.example.org")
        for machine, number in (("n3", 1), ("n2", 2), ("n1", 3)):
            program = self.program(machine, "C1")
            self.assertEqual((program.call("id", "-").number, program.call("state", "-").number), (number, RUNNING))
            self.assertIn("C1", self.on(machine, "cluster_info"))
        outside = self.program("n4", "C1")
        self.assertEqual(outside.call("state", "-").number, NOT_CONFIGURED)
        self.expect(outside.call("id", "-"), NO_LOCAL_CLUSTER, "n4, is not a node of any cluster")
        self.on("n1", "clusctl node down n1")
        self.assertEqual(program.call("state", "-").number, NOT_RUNNING)

    def test_the_samples_run_unchanged(self):
        self.on("n1", "create_cluster --name C1 --node n1 --node n2 --node n3")
        for group in "ABC":
            self.on("n1", "clusctl group create " + group)
        self.on("n1", "spread_groups --timeout 500")
        self.assertEqual(set(self.listed("n1", "group", "owner").values()), {"n1", "n2", "n3"})
        self.expect_one_state("n2", "registry_example", "n3", "watch_cluster")

    def test_the_callback_tells_what_each_machine_says(self):
        self.assertIn("typo is not a machine of the site", self.on("n1", "create_cluster --name C1 --node typo", 1))
        self.on("n4", "clusctl cluster create Other --node n4")
        self.addCleanup(self.on, "n4", "clusctl cluster destroy Other")
        self.assertRegex(self.on("n1", "create_cluster --name C1 --node n1 --node n2 --node n3 --node n4", 1), "n4.*5065")
        printed = self.on("n1", "create_cluster --name C1 --node n1 --node n2 --node n3 --node n9", 2)
        self.assertRegex(printed, "n9.*5051")
        self.await_nodes("n1", n1="Up", n2="Up", n3="Up", n9="Down")
        self.assertIn("not a machine", self.on("n1", "clusctl node up n9", 1))
        self.on("n1", "clusctl node evict n9")

    def test_the_scenario_of_the_caller_comes_first(self):
        scenario = {"nodes": {"n3": [{"phase": 100, "status": 5075}]}}
        self.file("n1", "/tmp/c.json").write_text(json.dumps({"engine": "clusnode", "scenario": scenario}))
        self.assertRegex(self.on("n1", "env CLUSAPI_CONFIG=/tmp/c.json create_cluster --name C1 --node n1 --node n2 --node n3", 1), "n3.*5075")
        self.on("n1", "create_cluster --name C1 --node n1 --node n2 --node n3")

    def test_a_machine_leaves_is_renamed_and_is_replaced(self):
        self.on("n1", "clusctl cluster create C1 --node n4,n1 --ip 10.0.0.10/24")
        self.assertIn("node evict n4", self.on("n4", "clusnode leave"))
        soon(lambda: "has no quorum" in self.on("n1", "cluster_info C1", None))
        self.assertIn("5051", self.on("n1", "clusctl quorum restore", 1))
        self.on("n1", "clusctl quorum restore --force --wait")
        self.assertEqual(self.listed("n1", "group", "state", "owner")["Cluster Group"], "Online n1")

        self.on("n4", "clusnode join n1 --name web")
        self.on("n4", "clusctl --cluster C1 node add localhost")
        self.await_nodes("n4", n1="Up", n4="Down", web="Up")
        self.assertEqual(self.program("n4").call("id", "-").number, 3)
        self.on("n4", "clusctl node evict web")
        self.on("n4", "clusctl cluster create Alone --node web")
        self.on("n4", "clusnode leave")
        soon(lambda: "has no quorum" in self.on("n1", "cluster_info Alone", None))
        self.on("n1", "clusctl cluster destroy Alone --force")
        self.assertNotIn("Alone", self.on("n1", "clusctl cluster list"))

        self.on("n4", "clusnode join n1")
        self.await_nodes("n1", n1="Up", n4="Up")

    def test_a_machine_that_was_evicted_in_its_absence_cleans_itself_up(self):
        self.on("n1", "clusctl cluster create C1 --node n1,n4")
        self.on("n4", "clusnode stop")
        soon(lambda: not self.site()["machines"][3]["version"])
        self.assertIn("5896", self.on("n1", "clusctl node evict n4", 1))
        self.on("n4", "clusnode start")
        program = self.program("n4")
        soon(lambda: program.call("state", "-").number == NOT_CONFIGURED)

    def test_a_machine_with_a_full_disk_works_through_the_other_members(self):
        self.on("n3", "clusnode stop")
        # /var/tmp stays on the large disk, because the checkout may be mounted there.
        self.on("n3", "sh -ec 'mkdir /tmp/disk; mount -t tmpfs -o size=300m disk /tmp/disk; cp -a /var/[!t]* /tmp/disk; "
                      "mkdir /tmp/disk/tmp; mount --rbind /var/tmp /tmp/disk/tmp; mount --rbind /tmp/disk /var'")
        self.on("n3", "clusnode start")
        self.await_health()
        self.on("n3", "clusctl cluster create C1 --node n3,n1,n2 --ip 10.0.0.10/24")
        self.assertIn("No space", self.on("n3", "env LC_ALL=C cp /dev/zero /var/full", 1))
        program = self.program("n3", "C1")
        soon(lambda: self.expect(program.call("large", "Key"), 0) and self.site()["machines"][2]["member"] == "down")
        self.assertEqual(self.listed("n3", "group", "state", "owner")["Cluster Group"], "Online n3")
        self.on("n3", "sh -ec 'clusnode stop; clusnode start'")
        soon(lambda: program.call("create", "Full").status == 0)
        self.on("n3", "rm /var/full")
        self.await_health()
        self.await_nodes("n3", n1="Up", n2="Up", n3="Up")


main()
