"""The commands of clusnode, as an operator uses them."""
import json
import shutil

from machines import BIN, SIMULATED, MachinesTest, main, soon


class Enrolment(MachinesTest):
    def tearDown(self):
        self.machines("down")

    def expect_votes(self, votes, machine="n1"):
        soon(lambda: {each["name"]: each["votes"] for each in self.site(machine)["machines"]} == votes)

    def test_machines_join_at_once_are_replaced_and_survive_a_power_failure(self):
        self.machines("start", "n1", "n2", "n3", "n4")
        self.on("n1", "clusnode init")
        self.simulate_on("n1")
        self.on("n1", f"env {SIMULATED} create_cluster --name C1 --node S1")
        self.give_key("n2", "n3", "n4")
        for join in [self.begin(machine, "clusnode join n1") for machine in ("n2", "n3")]:
            self.assertIn("as a voter", self.finish(join))
        self.assertIn("without a vote", self.on("n4", "clusnode join n3 --etcd /missing"))
        self.assertIn("already", self.on("n4", "clusnode join n3"))
        self.on("n4", "registry_example --keep C1")

        self.machines("kill", "n1")
        self.assertRegex(self.on("n2", "clusnode status", None), r"n1:3343 +yes +down +down")
        self.on("n4", "clusnode leave n1")
        self.expect_votes({"n2": True, "n3": True, "n4": False}, "n2")
        self.finish(self.spawn("start", "n1"), None)
        soon(lambda: "removed from its site" in self.file("n1", "/var/log/clusapi/clusnode.log").read_text())
        self.on("n1", "clusnode leave")
        self.on("n1", "clusnode join n4")
        self.on("n2", "clusnode leave")
        self.assertIn("state folder", self.on("n2", "cluster_info C1", 1))
        self.expect_votes({"n1": True, "n3": True, "n4": False})

        for machine in ("n1", "n3", "n4"):
            self.machines("kill", machine)
        self.machines("start", "n1", "n3", "n4")
        self.await_health()
        self.on("n1", "registry_example --keep C1", 2)  # the settings are there

    def test_mistakes_are_explained_and_change_nothing(self):
        self.machines("start", "n1", "n2")
        for machine in ("n1", "n2"):
            self.file(machine, "/tmp/ends").write_text('#!/bin/sh\n[ "$1" != --version ] || exec etcd "$1"\n')
            self.file(machine, "/tmp/ends").chmod(0o755)
        for command, status, text in (("status", 1, "not in a site"), ("leave", 1, "not in a site"), ("run", 1, "not in a site"),
                                      ("", 64, "Usage"), ("init --voters 2", 64, "--voters"),
                                      ("init --name 'a b'", 1, "--name"), ("init --group none", 1, "no user group"),
                                      ("init --etcd /missing", 1, "etcd-server"), ("init --etcd true", 1, "did not print an etcd version"),
                                      ("init --etcd /tmp/ends", 1, "etcd has ended"),
                                      ("join n2:x", 1, "HOST:PORT")):
            self.assertIn(text, self.on("n1", "clusnode " + command, status))
        configuration = self.file("n1", "/etc/clusapi/clusapi.json")
        configuration.write_text('{"strict": false}')
        self.on("n1", "clusnode init")
        self.assertIn("already running", self.on("n1", "clusnode run", 1))
        self.assertIn("site.key is missing", self.on("n2", "clusnode join n1", 1))
        self.give_key("n2")
        self.file("n2", "/etc/clusapi/site.key").write_text("ab" * 32)
        self.assertIn("need the same", self.on("n2", "clusnode join n1", 1))
        self.give_key("n2")
        self.assertIn("named n1 already", self.on("n2", "clusnode join n1 --name N1", 1))
        self.assertIn("rolled back", self.on("n2", "clusnode join n1 --etcd /tmp/ends", 1))
        self.expect_votes({"n1": True})
        self.assertIn("no machine named", self.on("n1", "clusnode leave ''", 1))
        self.assertIn("last machine", self.on("n1", "clusnode leave", 1))
        self.on("n1", "clusnode leave --force")
        self.assertEqual(json.loads(configuration.read_text()), {"strict": False})

    def test_a_comment_in_the_configuration_stops_no_repeated_join_and_a_leave_before_it_begins(self):
        self.machines("up", "2")
        configuration = self.file("n2", "/etc/clusapi/clusapi.json")
        plain = configuration.read_text()
        configuration.write_text("// mine\n" + plain)
        for command in ("leave", "leave --force"):
            self.assertIn("has comments", self.on("n2", "clusnode " + command, 1))
            self.assertTrue(self.file("n2", "/var/lib/clusapi/machine.json").exists())
        self.expect_votes({"n1": True, "n2": True})
        self.assertIn("Nothing was changed", self.on("n2", "clusnode join n1"))
        configuration.write_text(plain)
        self.on("n2", "clusnode leave")
        self.assertFalse(configuration.exists())
        configuration.write_text("{} // mine")
        self.assertIn("has comments", self.on("n2", "clusnode join n1", 1))
        self.expect_votes({"n1": True})

    def test_a_join_that_was_killed_goes_on(self):
        self.machines("up", "1")
        self.machines("start", "n2")
        self.give_key("n2")
        etcd = self.file("n2", "/tmp/etcd")
        etcd.write_text('#!/bin/sh\n[ "$1" = --version ] && exec etcd "$1"\ntouch /tmp/started\nexec sleep 999\n')
        etcd.chmod(0o755)
        join = self.begin("n2", "clusnode join n1 --etcd /tmp/etcd")
        soon(self.file("n2", "/tmp/started").exists)
        self.on("n2", "pkill -KILL -x clusnode")
        self.finish(join, None)
        self.on("n1", "create_cluster --name C1 --node N1")
        self.on("n1", "clusnode status")
        self.on("n1", "clusnode leave n2")
        etcd.write_text('#!/bin/sh\nexec etcd "$@"\n')
        self.assertIn("resumes", self.on("n2", "clusnode join n1"))
        self.on("n2", "cluster_info C1")
        self.expect_votes({"n1": True, "n2": True})

    def test_a_vote_that_was_killed_before_etcd_had_data_can_be_given_up(self):
        self.machines("up", "3")
        self.machines("start", "n4", "n5")
        self.give_key("n4", "n5")
        etcd = self.file("n4", "/tmp/etcd")
        etcd.write_text('#!/bin/sh\n[ "$1" = --version ] && exec etcd "$1"\ntouch /tmp/started\nexec sleep 999\n')
        etcd.chmod(0o755)
        self.on("n4", "clusnode join n1 --etcd /tmp/etcd")
        vote = self.begin("n4", "sh -c 'echo $$ >/tmp/vote; exec clusnode vote --voters 5'")
        soon(self.file("n4", "/tmp/started").exists)
        self.on("n4", "kill -KILL " + self.file("n4", "/tmp/vote").read_text())
        self.finish(vote, None)
        soon(lambda: "did not finish" in self.on("n4", "clusnode status", None))
        self.assertIn("has given up its vote", self.on("n4", "clusnode vote --give-up"))
        self.expect_votes({"n1": True, "n2": True, "n3": True, "n4": False})
        soon(lambda: "did not finish" not in self.on("n4", "clusnode status", None))
        self.assertIn("has no vote", self.on("n4", "clusnode vote --give-up"))
        self.assertIn("as a voter", self.on("n5", "clusnode join n1"))  # etcd admits no second learner

    def test_a_new_site_with_the_old_key_and_address_is_not_followed(self):
        self.machines("up", "2")
        self.on("n1", "clusnode leave --force")
        self.on("n1", "clusnode init")
        self.assertIn("no majority", self.on("n2", "clusnode leave", 1))
        self.assertRegex(self.on("n2", "clusnode status", 2), r"n1:3343 +yes +down +down")

    def test_a_certificate_takes_only_the_key(self):
        self.machines("up", "1")
        self.machines("start", "n2")
        self.give_key("n2")
        self.assertIn("not on the site's list", self.on("n2", "clusnode certificate agent --output /etc/clusapi/a.pem"))
        self.file("n2", "/etc/clusapi/clusapi.json").write_text(
            '{"engine": "clusnode", "clusnode": {"machines": ["n1"], "certificate": "a.pem"}}')
        self.on("n1", "create_cluster --name C1 --node N1")
        self.on("n2", "cluster_info C1")

    def test_a_group_keeps_other_users_out(self):
        self.machines("start", "n1")
        self.on("n1", "clusnode init --group users")
        self.on("n1", "create_cluster --name C1 --node N1")
        for name in ("cluster_info", "libclusapi.so.1"):
            shutil.copy(BIN / name, self.file("n1", "/tmp"))
        show = "setpriv --reuid 65534 --regid %s --clear-groups env -i LD_LIBRARY_PATH=/tmp /tmp/cluster_info C1"
        self.on("n1", show % "users")
        self.assertIn("(5): This user may not", self.on("n1", show % "65534", 1))


main()
