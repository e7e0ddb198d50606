"""The daemon and etcd run as the system user, who gains nothing from what root does in its folders."""
import json

from machines import MachinesTest, main, soon

DATA, RUN, LOGS = "/var/lib/clusapi", "/run/clusapi", "/var/log/clusapi"
UNPRIVILEGED = {"clusnode": "clusapi", "etcd": "clusapi"}


class SystemUser(MachinesTest):
    def setUp(self):
        self.machines("start", "n1")

    def tearDown(self):
        self.machines("down")

    def telling_etcd(self):
        """Returns an etcd that notes in /tmp/users as whom it was run."""
        self.file("n1", "/tmp/users").touch()
        self.file("n1", "/tmp/users").chmod(0o666)
        self.file("n1", "/tmp/telling").write_text('#!/bin/sh\nid -un >>/tmp/users\nexec etcd "$@"\n')
        self.file("n1", "/tmp/telling").chmod(0o755)
        return "/tmp/telling"

    def capabilities(self, program):
        return self.on("n1", f"sh -c 'grep CapPrm /proc/$(pgrep -x {program})/status'").split()[1].lstrip("0")

    def test_root_keeps_the_key_and_never_runs_etcd(self):
        self.on("n1", "clusnode init --group users --etcd " + self.telling_etcd())
        self.assertEqual(self.users_of("n1"), UNPRIVILEGED)
        self.assertEqual((self.capabilities("clusnode"), self.capabilities("etcd")), ("", ""))
        self.assertEqual(set(self.file("n1", "/tmp/users").read_text().split()), {"clusapi"})
        self.assertEqual(self.on("n1", f"find {DATA} {RUN} {LOGS} ! -user clusapi"), "")
        self.assertEqual(self.on("n1", f"stat -c '%U %G %a' /etc/clusapi/site.key {DATA} {RUN}").splitlines(),
                         ["root root 600", "clusapi clusapi 700", "clusapi users 750"])
        self.on("n1", "pkill -KILL -x clusnode")
        soon(lambda: not self.users_of("n1"))

    def test_etcd_ends_with_a_command_that_is_killed(self):
        self.file("n1", "/tmp/stuck").write_text('#!/bin/sh\n[ "$1" = --version ] && exec etcd "$1"\nexec sleep 999\n')
        self.file("n1", "/tmp/stuck").chmod(0o755)
        init = self.begin("n1", "clusnode init --etcd /tmp/stuck")
        soon(lambda: "clusapi" in self.on("n1", "ps -C sleep -o user=", None))
        self.on("n1", "pkill -KILL -x clusnode")
        self.finish(init, None)
        soon(lambda: "clusapi" not in self.on("n1", "ps -C sleep -o user=", None))

    def test_a_site_of_root_changes_hands_and_what_links_lead_to_does_not(self):
        self.on("n1", "clusnode init --port 443")
        self.on("n1", "create_cluster --name C1 --node n1")
        self.on("n1", "clusnode stop")
        self.on("n1", f"sh -ec 'chown -R root:root {DATA} {RUN} {LOGS}; userdel clusapi; groupadd -f clusapi'")
        self.on("n1", "sh -ec 'mkdir /etc/kept; echo kept >/etc/kept/file'")
        for folder in (DATA + "/etcd", RUN, LOGS):
            self.on("n1", f"ln -s /etc/kept /etc/kept/file {folder}")
        self.on("n1", "ln -sf /etc/kept/file " + RUN + "/name")
        self.on("n1", "ln -sf /etc/kept/file " + LOGS + "/clusnode.log")
        self.on("n1", "clusnode start")
        self.await_health()
        self.on("n1", "registry_example C1")
        self.assertEqual(self.users_of("n1"), UNPRIVILEGED)
        self.assertEqual(self.on("n1", "find /etc/kept ! -user root"), "")
        self.assertEqual(self.on("n1", "cat /etc/kept/file"), "kept\n")

        self.on("n1", "clusnode stop")
        self.on("n1", f"sh -ec 'mv {DATA}/etcd /var/disk; ln -s /var/disk {DATA}/etcd'")
        self.assertIn(f"mount --bind /var/disk {DATA}/etcd", self.on("n1", "clusnode prepare", 1))
        self.on("n1", f"sh -ec 'rm {DATA}/etcd; mkdir {DATA}/etcd; mount --bind /var/disk {DATA}/etcd; clusnode start'")
        self.await_health()
        self.on("n1", "sh -ec 'clusnode stop; umount %s/etcd'" % DATA)
        self.on("n1", f"ln {DATA}/daemon.lock /var/lib/other-name")
        self.on("n1", "chown root /var/lib/other-name")
        self.assertIn("several hard links", self.on("n1", "clusnode start", 1))
        self.on("n1", f"ln -sf /etc/made {DATA}/command.lock")
        self.assertIn("is a link", self.on("n1", "clusnode leave --force", 1))
        self.assertFalse(self.file("n1", "/etc/made").exists())

    def test_an_etcd_out_of_reach_is_named(self):
        self.on("n1", "sh -ec 'mkdir -m 700 /tmp/closed; cp %s /tmp/closed/etcd'" % self.telling_etcd())
        complaint = "The user clusapi may not run /tmp/closed/etcd"
        self.assertIn(complaint, self.on("n1", "clusnode init --etcd /tmp/closed/etcd", 1))
        self.on("n1", "clusnode init")
        self.on("n1", "clusnode stop")
        settings = self.file("n1", DATA + "/machine.json")
        settings.write_text(json.dumps(json.loads(settings.read_text()) | {"etcd": "/tmp/closed/etcd"}))
        self.on("n1", "clusnode start", None)
        soon(lambda: complaint in self.file("n1", LOGS + "/clusnode.log").read_text())

    def test_a_start_that_fails_as_root_says_why(self):
        self.on("n1", "clusnode init")
        self.on("n1", "clusnode stop")
        self.assertIn("SETUID", self.on("n1", "setpriv --bounding-set -setuid clusnode run", 1))
        self.file("n1", "/etc/clusapi/site.key").unlink()
        self.assertIn("site.key is missing", self.on("n1", "clusnode start", 1))

    def test_nothing_changes_hands_below_another_root(self):
        self.on("n1", "userdel clusapi", None)
        self.on("n1", "clusnode --root /tmp/site init")
        self.assertEqual(self.users_of("n1"), {"clusnode": "root", "etcd": "root"})
        self.assertEqual(self.on("n1", "find /tmp/site ! -user root"), "")
        self.on("n1", "getent passwd clusapi", 2)


main()
