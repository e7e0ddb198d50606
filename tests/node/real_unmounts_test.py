"""An unmount on machines whose systemd, as in a container, has not shared the mounts; also with a full /run."""
from machines import SystemdTest, main
from real_cluster import SERVICE, RealCluster

MOUNT = ("Type=oneshot", "RemainAfterExit=yes", "ExecStart=mount --mkdir -t tmpfs disk /var/shared",
         "ExecStop=umount /var/shared")
HOLDERS = """sh -c 'grep -ls " /var/shared " /proc/[0-9]*/mountinfo'"""


class Unmounts(RealCluster, SystemdTest):
    PORT = ""

    def setUp(self):
        super().setUp()
        self.add_group("Own", "n2")
        self.add_unit("disk", *MOUNT)
        self.add("Disk", SERVICE, "Own", ServiceName="disk")
        self.allow("Disk")

    def expect_clean_move(self):
        self.await_rest()
        self.move("Own", "n3")
        self.await_state("Disk", "Online n3")
        self.assertEqual(self.on("n2", HOLDERS, None), "")

    def test_reaches_a_daemon_and_an_etcd_that_were_restarted_meanwhile(self):
        self.ctl("group online Own n2 --wait")
        self.on("n2", "systemctl restart clusapi-etcd clusnode")
        self.expect_clean_move()

    def test_reaches_a_daemon_and_an_etcd_that_have_started_at_boot(self):
        self.harm("n2", "kill")
        self.machines("start", "n2")
        self.await_rest()
        self.ctl("group online Own n2 --wait")
        self.expect_clean_move()

    def test_that_would_not_reach_the_daemon_keeps_the_resource_from_starting(self):
        self.ctl("group online Own n3 --wait")
        self.on("n2", "mount --make-rprivate /")
        self.await_finding("An unmount by the runner would not reach clusapi-etcd.service")
        self.ctl("group offline Own --wait")
        self.move("Own", "n2")
        for unit in ("clusapi-etcd.service", "clusnode.service"):
            self.assertIn(f'Run "systemctl restart {unit}"', self.failure_of("Disk"))
            self.on("n2", "systemctl restart " + unit)
            self.await_rest()
        self.ctl("resource online Disk --wait")
        self.expect_clean_move()

    def test_needs_no_free_space(self):
        self.ctl("group online Own n2 --wait")
        self.addCleanup(self.on, "n2", "sh -ec 'rm /run/filler; mount -o remount,size=50% /run'")
        self.on("n2", "sh -c 'mount -o remount,size=$(($(df -k --output=used /run | tail -1) + 2048))k /run; "
                      "cat /dev/zero >/run/filler'", 1)
        self.ctl("group move Own n3")
        self.await_state("Disk", "Online n3")
        self.assertEqual(self.on("n2", HOLDERS, None), "")
        self.assertNotIn("failed", self.ctl("role history Own"))


main()
