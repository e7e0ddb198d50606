"""The units under systemd, and the life of the Debian package. The package is made of the present build."""
import json
import subprocess

from machines import BIN, SystemdTest, main, soon

DAEMON, MEMBER, RUNNER = "clusnode.service", "clusapi-etcd.service", "clusapi-runner.service"
ALLOWLIST = "clusapi-allowlist.service"
UNPRIVILEGED = {"clusnode": "clusapi", "etcd": "clusapi"}


class Service(SystemdTest):
    @classmethod
    def write_unit(cls, machine, name, *lines):
        file = cls.file(machine, "/etc/systemd/system/" + name)
        file.parent.mkdir(exist_ok=True)
        file.write_text("\n".join(lines) + "\n")
        cls.on(machine, "systemctl daemon-reload")

    def processes(self, machine):
        return [self.unit(machine, name, "MainPID") for name in (DAEMON, MEMBER)]

    def states(self, machine):
        return {self.unit(machine, name, key) for name in (DAEMON, MEMBER) for key in ("ActiveState", "UnitFileState")}

    def state_of_runner(self, machine):
        return [self.unit(machine, RUNNER, key) for key in ("ActiveState", "UnitFileState")]


class Units(Service):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("up", "4")
        cls.on("n1", "clusctl cluster create C1 --node n1,n2,n3")

    def setUp(self):
        self.await_health()

    def test_the_daemon_and_etcd_have_a_raised_priority(self):
        self.assertEqual(set(self.on("n1", "ps -L -u clusapi -o ni=").split()), {"-10"})
        self.assertEqual({self.unit("n1", name, "CPUWeight") for name in (DAEMON, MEMBER)}, {"1000"})

    def test_the_machine_keeps_its_systemd_from_this_computer(self):
        self.assertEqual(self.on("n1", "cat /proc/1/comm"), "systemd\n")
        for folder in ("/proc/sys", "/sys"):
            self.assertRegex(self.on("n1", "findmnt --noheadings --output OPTIONS " + folder).splitlines()[-1], "^ro,")
        self.assertEqual(self.on("n1", "find /dev -type b -o -name 'watchdog*' -o -name console -o -name kmsg"), "")
        services = self.on("n1", "systemctl list-unit-files --type service --no-legend").split()[::3]
        self.assertEqual({name for name in services if not name.startswith("test-")},
                         {DAEMON, MEMBER, RUNNER, ALLOWLIST, "systemd-journald.service"})
        self.on("n1", "touch /usr/of-n1")
        self.on("n2", "test ! -e /usr/of-n1")

    def test_both_run_as_the_system_user_and_etcd_only_on_voters(self):
        self.assertEqual(self.states("n1"), {"active", "enabled"})
        self.assertEqual(self.users_of("n1"), UNPRIVILEGED)
        self.assertEqual(self.users_of("n4"), {"clusnode": "clusapi"})
        self.assertEqual([self.unit("n4", MEMBER, key) for key in ("ActiveState", "NRestarts")], ["inactive", "0"])
        self.assertEqual(self.on("n1", f"systemd-analyze verify {DAEMON} {MEMBER} {RUNNER} {ALLOWLIST}"), "")

    def test_the_runner_comes_with_roots_file_outlives_restarts_and_stops_first(self):
        self.assertEqual(self.state_of_runner("n3"), ["inactive", "disabled"])
        self.addCleanup(self.on, "n3", "sh -ec 'clusnode stop; rm /etc/clusapi/resources.json; clusnode start'")
        self.on("n3", "clusnode allow --names web")
        soon(lambda: self.state_of_runner("n3") == ["active", "enabled"])
        runner, (daemon, member) = self.unit("n3", RUNNER, "MainPID"), self.processes("n3")
        self.on("n3", "clusnode restart")
        self.assertNotIn(self.processes("n3")[0], ("0", daemon))
        self.assertEqual(self.processes("n3")[1], member)
        self.on("n3", f"systemctl restart {DAEMON} {MEMBER}")
        self.assertEqual(self.unit("n3", RUNNER, "MainPID"), runner)

        self.on("n3", f"kill -KILL {runner}")
        soon(lambda: self.unit("n3", RUNNER, "MainPID") not in ("0", runner))
        soon(lambda: self.unit("n3", RUNNER, "ActiveState") == "active")
        units = f"{MEMBER} {DAEMON} {RUNNER}"
        self.write_unit("n3", "test-shutdown.target", "[Unit]", "Conflicts=" + units, "After=" + units)
        self.on("n3", "systemctl start test-shutdown.target")
        self.assertLessEqual(int(self.unit("n3", RUNNER, "InactiveEnterTimestampMonotonic")),
                             int(self.unit("n3", DAEMON, "ActiveExitTimestampMonotonic")))
        self.on("n3", "clusnode start")
        soon(lambda: self.state_of_runner("n3") == ["active", "enabled"])
        self.on("n3", "clusnode stop")
        self.assertEqual(self.state_of_runner("n3"), ["inactive", "enabled"])

    def test_each_comes_back_when_it_is_killed_and_the_other_goes_on(self):
        for index in (0, 1):
            before = self.processes("n2")
            self.on("n2", f"kill -KILL {before[index]}")
            soon(lambda: self.processes("n2")[index] not in ("0", before[index]))
            self.await_health()
            self.assertEqual(self.processes("n2")[1 - index], before[1 - index])

    def test_a_busy_port_is_named_and_outlasted(self):
        self.on("n4", "clusnode stop")
        self.write_unit("n4", "test-port.socket", "[Socket]", "ListenStream=3343", "Accept=yes")
        self.write_unit("n4", "test-port@.service", "[Service]", "ExecStart=true")
        self.on("n4", "systemctl start test-port.socket")
        self.assertRegex(self.on("n4", "clusnode start", 1), "failed to start.*3343")
        soon(lambda: int(self.unit("n4", DAEMON, "NRestarts")) > 6)
        self.on("n4", "systemctl stop test-port.socket")
        soon(lambda: self.unit("n4", DAEMON, "ActiveState") == "active")

    def test_a_program_after_the_daemon_finds_the_site_at_a_boot(self):
        self.write_unit("n3", "test-program.service", "[Unit]", "After=" + DAEMON, "[Service]", "Type=oneshot",
                        "RemainAfterExit=yes", f"ExecStart='{BIN}/registry_example' C1",
                        "[Install]", "WantedBy=multi-user.target")
        self.on("n3", "systemctl enable test-program")
        self.machines("kill", "n3")
        self.machines("start", "n3")
        self.assertEqual(self.unit("n3", "test-program", "ActiveState"), "active", self.on("n3", "journalctl -b"))

    def test_a_start_without_a_majority_does_not_hang(self):
        self.machines("cut", "n4")
        self.addCleanup(self.machines, "heal", "n4")
        self.on("n4", "systemctl restart " + DAEMON)

    def test_a_daemon_that_hangs_is_started_again_and_one_that_works_is_not(self):
        self.assertEqual(self.unit("n1", DAEMON, "WatchdogUSec"), "1min")
        self.write_unit("n1", DAEMON + ".d/quick.conf", "[Service]", "WatchdogSec=12")
        self.addCleanup(self.on, "n1", f"sh -ec 'systemctl revert {DAEMON}; systemctl restart {DAEMON}'")
        self.on("n1", "systemctl restart " + DAEMON)
        daemon, signs = self.processes("n1")[0], set()
        soon(lambda: signs.add(self.unit("n1", DAEMON, "WatchdogTimestampMonotonic")) or len(signs) > 2)
        self.assertEqual(self.processes("n1")[0], daemon)
        self.on("n1", "rm /run/clusapi/socket")  # the process lives, but programs get no answer
        soon(lambda: self.processes("n1")[0] not in ("0", daemon))
        self.assertIn("Watchdog timeout", self.on("n1", "journalctl"))
        soon(lambda: self.listed("n1", "node", "state"))

    def test_variables_of_the_environment_file_reach_both(self):
        self.file("n2", "/etc/default/clusnode").write_text("GOGC=90\n")
        self.on("n2", "sh -ec 'clusnode stop; clusnode start'")
        self.await_health()
        for process in self.processes("n2"):
            self.on("n2", f"grep -qzx GOGC=90 /proc/{process}/environ")

    def test_a_machine_that_was_taken_out_stays_down_until_it_joins_again(self):
        self.on("n1", "clusnode leave n4")
        soon(lambda: self.unit("n4", DAEMON, "ActiveState") == "failed")
        self.assertEqual(self.unit("n4", DAEMON, "ExecMainStatus"), "3")
        self.on("n4", "clusnode leave")
        self.assertEqual(self.unit("n4", DAEMON, "UnitFileState"), "disabled")
        self.on("n4", "clusnode join n1")


class Recovery(Service):
    SETTINGS = "/var/lib/clusapi/machine.json"

    def hold_etcd(self, machine, flag):
        """With that flag, etcd makes /var/tmp/held and waits until it is gone. Under a unit it does not wait."""
        self.file(machine, "/etc/held-etcd").write_text(f"""#!/bin/sh
            case "$*" in *{flag}*) grep -q clusapi-etcd /proc/self/cgroup || : >/var/tmp/held;; esac
            while [ -e /var/tmp/held ]; do sleep 0.1; done
            exec {self.on(machine, "which etcd").strip()} "$@"
            """)
        self.file(machine, "/etc/held-etcd").chmod(0o755)
        self.on(machine, "install -d -m 1777 /var/tmp")
        settings = self.file(machine, self.SETTINGS)
        settings.write_text(json.dumps(json.loads(settings.read_text()) | {"etcd": "/etc/held-etcd"}))
        return self.file(machine, "/var/tmp/held")

    def test_a_machine_takes_a_vote_and_then_saves_the_site(self):
        self.machines("up", "4")
        self.on("n4", "create_cluster --name C1 --node n4")
        self.machines("kill", "n3")
        self.on("n1", "clusnode leave n3")
        held = self.hold_etcd("n4", "cluster-state=existing")
        vote = self.begin("n4", "sh -c 'echo $$ >/tmp/vote; exec clusnode vote'")
        soon(held.exists)
        self.on("n4", "kill -KILL " + self.file("n4", "/tmp/vote").read_text())
        self.finish(vote, None)
        held.unlink()
        soon(lambda: '"clusnode vote" on it resumes' in self.on("n1", "clusnode status", None))
        held = self.hold_etcd("n4", "force-new-cluster")
        self.on("n4", "clusnode vote")
        self.await_health()
        self.assertNotIn("resumes", self.on("n1", "clusnode status"))
        self.assertEqual(self.states("n4"), {"active", "enabled"})
        self.on("n4", "clusnode backup /tmp/backup")

        for machine in ("n1", "n2"):
            self.machines("kill", machine)
        recovery = self.begin("n4", "clusnode recover --accept-loss")
        soon(held.exists)
        self.on("n4", "systemctl --no-block start " + DAEMON)  # as a unit that wants it does
        for unit in (DAEMON, MEMBER):
            soon(lambda: "is in progress" in self.on("n4", "journalctl -u " + unit))
        held.unlink()
        self.finish(recovery)
        self.await_nodes("n4", n4="Up")
        self.assertEqual(self.states("n4"), {"active", "enabled"})
        self.assertEqual(self.users_of("n4"), UNPRIVILEGED)

        self.on("n4", "clusnode leave --force")
        self.on("n4", "clusnode restore /tmp/backup")
        self.await_nodes("n4", n4="Up")
        self.assertEqual(self.states("n4"), {"active", "enabled"})


class Package(Service):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("start", "n1")
        cpack = ["cpack", "--config", BIN.parent / "CPackConfig.cmake", "-G", "DEB", "-B", cls.file("n1", "/tmp")]
        subprocess.run(cpack, check=True, stdout=subprocess.DEVNULL, umask=0o022)
        cls.on("n1", "rm -f /usr/sbin/policy-rc.d")  # of the machine: images of containers have one that starts nothing
        cls.on("n1", "sh -c 'dpkg --purge clusapi; userdel clusapi'", None)

    def install(self):
        self.on("n1", "sh -c 'dpkg --path-exclude=/usr/share/man/* --install /tmp/clusapi_*.deb'")

    def use(self):
        self.await_health()
        self.on("n1", "/usr/bin/registry_example C1")

    def test_is_installed_updated_removed_and_purged(self):
        self.install()
        self.on("n1", "getent passwd clusapi")
        self.assertEqual(self.states("n1"), {"inactive", "disabled"})
        self.on("n1", "/usr/bin/clusnode init")
        self.on("n1", "/usr/bin/create_cluster --name C1 --node n1")
        self.assertEqual(self.states("n1"), {"active", "enabled"})

        daemon, member = self.processes("n1")
        self.install()
        self.assertNotIn(self.processes("n1")[0], ("0", daemon))
        self.assertEqual(self.processes("n1")[1], member)
        self.use()

        self.on("n1", "/usr/bin/clusnode stop")
        self.install()
        self.assertEqual(self.states("n1"), {"inactive", "enabled"})

        self.run_as_root()
        self.install()
        self.use()
        self.assertEqual(self.users_of("n1"), UNPRIVILEGED)

        self.assertIn("still in its site", self.on("n1", "dpkg --remove clusapi"))
        self.assertEqual(self.users_of("n1"), {})
        self.assertEqual(self.on("n1", "find /etc/systemd -name 'clus*'"), "")
        self.on("n1", "dpkg --purge clusapi")
        self.assertFalse(self.file("n1", "/var/log/clusapi").exists())

        self.install()
        self.on("n1", "/usr/bin/clusnode start")
        self.assertEqual(self.states("n1"), {"active", "enabled"})
        self.use()

        self.on("n1", "/usr/bin/clusnode allow --names web")
        soon(lambda: self.state_of_runner("n1") == ["active", "enabled"])
        daemon, runner = self.processes("n1")[0], self.unit("n1", RUNNER, "MainPID")
        self.install()
        self.assertNotIn(self.processes("n1")[0], ("0", daemon))
        self.assertEqual(self.unit("n1", RUNNER, "MainPID"), runner)
        self.file("n1", "/etc/clusapi/resources.json").write_text('{"format": 1, "units": [{"unit": "test-web"}]}')
        soon(self.file("n1", "/etc/systemd/system/test-web.service.d/zz-clusapi-allowlist.conf").exists)
        self.on("n1", "dpkg --purge clusapi")
        self.assertEqual(self.users_of("n1"), {})
        self.assertEqual(self.on("n1", "find /etc/systemd /var/log -name '*clus*'"), "")
        self.assertTrue(self.file("n1", "/etc/clusapi/resources.json").exists())

    def run_as_root(self):
        """Runs the machine as a release without the system user did. Below another root, nothing changes hands."""
        self.on("n1", "sh -ec 'chown -R root:root /var/lib/clusapi /var/log/clusapi /run/clusapi; userdel clusapi'")
        self.on("n1", "sh -ec 'mkdir /tmp/root; ln -s /etc /run /var /tmp/root'")
        for name, command in ((DAEMON, "run --without-member"), (MEMBER, "member")):
            self.file("n1", "/systemd/units/" + name).write_text(
                f"[Service]\nExecStart=clusnode --root /tmp/root {command}\n[Install]\nWantedBy=multi-user.target\n")
        self.on("n1", f"sh -ec 'systemctl daemon-reload; systemctl start {DAEMON} {MEMBER}'")
        soon(lambda: self.users_of("n1") == {"clusnode": "root", "etcd": "root"} and self.listed("n1", "node", "state"))


main()
