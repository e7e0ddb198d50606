"""Linux's shutdown programs act on the simulated computer, or fail.  power_posix_test.py CLUSCTL PROGRAMS"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

import mock_host
from clusapi.testing import Cluster, ClusterAdvisory

CLUSCTL, PROGRAMS = sys.argv[1:3]
mock_host.enter(PROGRAMS)
mock_host.require_landlock()

REBOOTS = ["reboot", "/sbin/reboot -f", "/sbin/shutdown -r now", "shutdown --reboot +5 patching", "init 6",
           "systemctl --no-wall reboot", "systemctl start reboot.target", "sudo reboot", "nohup reboot",
           "sudo -n -u root env A=b /sbin/shutdown -fr now", "sudo -Hu root reboot",
           "sudo timeout -s KILL 5 reboot", "shutdown /r /t 0", "shutdown -r -f -t 0 -c patching", "shutdown /G /m N2",
           "shutdown -t 5 -r now"]
STOPS = ["poweroff", "halt", "shutdown -h now", "shutdown", "reboot -p", "telinit 0", "doas systemctl poweroff",
         "shutdown /s /d p:2:17"]
REFUSED = ["shutdown -c", "shutdown -k now", "systemctl suspend", "systemctl -H other reboot", "env -i /sbin/reboot",
           "sudo sh -c 'sleep 1 && reboot'", "su root -c poweroff", "shutdown /a", "shutdown -a", "shutdown /l",
           "shutdown /r /t soon", "shutdown -r 25:00", "systemctl reboot --when=+5m",
           "shutdown /r /s", "shutdown --rebot now", "shutdown restart", "sudo shutdown /r",
           "shutdown -r -m stranger", r"shutdown /r /m '\\'"]
OTHERS = ["systemctl restart nginx", "systemctl status reboot", "sudo grep reboot log", "sudo sh -c 'echo reboot'",
          "shutdown --help", "sudo ./shutdown"]


def call(command, **options):
    return subprocess.run(command, shell=isinstance(command, str), capture_output=True, text=True, **options)


class Guard(unittest.TestCase):
    def tearDown(self):
        self.assertEqual(mock_host.take_calls(), [])

    def check(self, commands, status, shutdown, power):
        with Cluster(computer_name="N2", instant=True) as cluster:
            for command in commands:
                boot = cluster.request("computer status")["boot"]
                done = call(command)
                after = cluster.request("computer status", {"boot": boot})
                self.assertEqual((done.returncode != 0, after["shutdown"], after["power"]), (status, shutdown, power),
                                 done)
                cluster.computer("N2").on()

    def test_node_reboots(self):
        self.check(REBOOTS + [line.split() for line in REBOOTS], 0, "Graceful", "On")

    def test_node_stops(self):
        self.check(STOPS + [line.split() for line in STOPS], 0, "Graceful", "Off")

    def test_what_is_not_simulated_fails(self):
        self.check(REFUSED, 1, None, "On")

    def test_other_commands_reach_their_programs(self):
        self.enterContext(mock.patch.dict(os.environ, CLUSAPI_ALLOW_ON_HOST="services,system"))
        self.check(OTHERS, 0, None, "On")
        self.assertEqual(len(mock_host.take_calls()), len(OTHERS))

    def test_every_way_to_start_a_setuid_program_is_guarded(self):
        ways = ["os.execv(W[0], W)", "os.execve(W[0], W, os.environ)", "os.posix_spawn(W[0], W, os.environ); os.wait()",
                "os.posix_spawnp(W[0], W, os.environ); os.wait()",
                "os.execve(os.open(W[0], os.O_PATH), W, os.environ)",
                "import ctypes as t; c = t.CDLL(None); c.execveat(os.open('/usr/bin', os.O_PATH), b'sudo', "
                "(t.c_char_p * 3)(b'sudo', b'reboot'), t.c_void_p.in_dll(c, 'environ'), 0)"]
        self.check([[sys.executable, "-Sc", "import os; W = ['/usr/bin/sudo', 'reboot']; " + way] for way in ways]
                   + ["env /usr/bin/sudo reboot"], 0, "Graceful", "On")

    def test_a_program_that_is_opened_through_a_link_is_known_by_the_name_of_the_link(self):
        code = "import os; os.execve(os.open('/sbin/halt', os.O_PATH), ['halt'], os.environ)"
        self.check([[sys.executable, "-Sc", code]], 0, "Graceful", "Off")

    def test_the_exec_functions_with_a_list_of_arguments_are_guarded(self):
        def starting(word):
            start = "import ctypes as t, os; os.environ['PATH'] = '/usr/bin'; c = t.CDLL(None); c."
            return [[sys.executable, "-Sc", start + way] for way in (
                f"execl(b'/usr/bin/sudo', b'sudo', b'{word}', None)", f"execlp(b'sudo', b'sudo', b'{word}', None)",
                f"execle(b'/usr/bin/sudo', b'sudo', b'{word}', None, t.c_void_p.in_dll(c, 'environ'))")]

        self.check(starting("reboot"), 0, "Graceful", "On")
        self.enterContext(mock.patch.dict(os.environ, CLUSAPI_ALLOW_ON_HOST="system"))
        self.check(starting("true"), 0, None, "On")
        self.assertEqual(mock_host.take_calls(), ["sudo true"] * 3)
        code = "import ctypes as t; t.CDLL(None).execle(b'/usr/bin/env', b'env', None, (t.c_char_p * 2)(b'A=b'))"
        self.assertRegex(call([CLUSCTL, "run", sys.executable, "-Sc", code]).stdout, "^A=b\n")

    def test_a_delay_passes_on_the_clock_of_the_cluster(self):
        with Cluster(computer_name="N2") as cluster:
            for command, minutes, power in [
                    ("shutdown /r /t 3600", 60, "On"), ("shutdown -s -t:7200", 120, "Off"),
                    ("shutdown -r +90", 90, "On"), ("sudo shutdown -h 60 patching", 60, "Off"),
                    ("shutdown -h +30; shutdown -r +60", 60, "On"),
                    ("shutdown -h +30; shutdown -c; shutdown -r 14:30", 150, "On"),
                    ("shutdown /s /t 1800 && shutdown /a && shutdown /r /t 3600", 60, "On")]:
                with self.subTest(command):
                    cluster.advance(until="12:00")
                    boot = {"boot": cluster.request("computer status")["boot"]}
                    call(command, check=True)
                    cluster.advance(minutes=minutes - 10)
                    self.assertIsNone(cluster.request("computer status", boot)["shutdown"])
                    cluster.advance(minutes=15)
                    after = cluster.request("computer status", boot)
                    self.assertEqual(("Graceful", power), (after["shutdown"], after["power"]))
                    cluster.computer("N2").on()

    def test_is_recorded_and_triggers_faults(self):
        with Cluster(computer_name="N2", instant=True) as cluster:
            cluster.fault(function="InitiateShutdown", error=5, times=1)
            self.assertEqual([call(each).returncode for each in ("poweroff", "reboot")], [1, 0])
            self.assertEqual([each.error for each in cluster.calls("InitiateShutdown")], [5, 0])

    def test_host_is_refused(self):
        with Cluster():
            in_fixture = call(["/sbin/reboot"])
        for done in in_fixture, call([CLUSCTL, "run", "--keep=never", "--node=N1", "/sbin/reboot"]):
            self.assertEqual(done.returncode, 1)
            self.assertIn("--as NODE", done.stderr)

    def test_run_ends_with_its_node(self):
        done = call([CLUSCTL, "run", "--keep=never", "--node=N1,N2", "--as=N2", "sh", "-c", "poweroff && sleep 600"])
        self.assertEqual(done.returncode, 137)

    def test_stub_of_the_user_wins(self):
        with tempfile.TemporaryDirectory() as folder:
            for name in "reboot", "sudo":
                pathlib.Path(folder, name).write_text("#!/bin/sh\necho stub\n")
                pathlib.Path(folder, name).chmod(0o755)
            done = call([CLUSCTL, "run", "sh", "-c", "reboot; sudo reboot"],
                        env={**os.environ, "PATH": f"{folder}:/bin"})
        self.assertEqual(done.stdout, "stub\nstub\n")

    def test_change_of_the_host_is_refused_unless_allowed(self):
        line = "systemctl status cups; sh -c 'service cups stop'; CLUSAPI_ALLOW_ON_HOST=services systemctl stop cups"
        errors = call([CLUSCTL, "run", "--node=N1", "--as=N1", "sh", "-c", line]).stderr
        self.assertIn("service is not simulated, and would change the host instead of N1.", errors)
        self.assertEqual([each.split("/")[-1] for each in mock_host.take_calls()],
                         ["systemctl status cups", "systemctl stop cups"])

    def test_child_of_a_fixture_is_refused_a_change(self):
        with self.assertWarnsRegex(ClusterAdvisory, "not simulated: sudo, systemctl"), Cluster(computer_name="N2"):
            for command in ["systemctl", "stop", "cups"], ["sudo", "true"], "env -i /usr/bin/systemctl stop cups":
                self.assertNotEqual(call(command).returncode, 0, command)

    def test_session_is_refused_the_answers_of_the_host(self):
        done = call([CLUSCTL, "run", "--keep=never", "--node=N1", "--as=N1", "sh", "-c", "systemctl status cups"],
                    env={**os.environ, "CLUSAPI_REMOTE_SESSION": "1"})
        self.assertEqual(done.returncode, 1)
        self.assertIn("would answer for the host", done.stderr)

    def test_plain_run_may_change_the_host(self):
        call([CLUSCTL, "run", "systemctl", "stop", "cups"], check=True)
        self.assertEqual(len(mock_host.take_calls()), 1)

    def test_explore_refuses_changes_and_merges_the_gaps_of_its_runs(self):
        code = ("import ctypes, os; os.system('service a stop');"
                "ctypes.CDLL('libclusapi.so').OpenCluster(None) or os.system('systemctl stop b')")
        errors = call([CLUSCTL, "explore", "--node=N1", sys.executable, "-Sc", code]).stderr
        self.assertEqual(re.findall(r"missing or not simulated: (.*?)\.", errors), ["service, systemctl"])


class Wsl(unittest.TestCase):
    """Static stand-ins play the programs of Windows, which ignore LD_PRELOAD, too."""
    SYSTEM = pathlib.Path("/run/c/WINDOWS/system32")

    def setUp(self):
        self.SYSTEM.mkdir(parents=True, exist_ok=True)
        for name in "shutdown", "reg", "net", "cmd", "powershell", "wmic":
            shutil.copy(pathlib.Path(PROGRAMS, "static_stand_in"), self.SYSTEM / f"{name}.exe")
        self.enterContext(mock.patch.dict(os.environ, WSL_DISTRO_NAME="D", PATH=f"{os.environ['PATH']}:{self.SYSTEM}"))

    def tearDown(self):
        self.assertEqual(mock_host.take_calls(), [])

    def on_node(self, *command):
        return call([CLUSCTL, "run", "--keep=never", "--node=N1,N2,N3", "--as=N2", *command])

    def test_shutdown_acts_on_its_target(self):
        with Cluster(computer_name="N2", instant=True) as cluster:
            call(["shutdown.exe", "/s", "/m", r"\\N3"], check=True)
            call(f"env sh -c '{self.SYSTEM}/shutdown.exe -s -m N1'", check=True)
            self.assertEqual([cluster.request("computer status", {"name": each})["power"]
                              for each in ("N1", "N2", "N3")], ["Off", "On", "Off"])
        self.assertIn("--as NODE", call([CLUSCTL, "run", "--keep=never", self.SYSTEM / "shutdown.exe", "/r"]).stderr)

    def test_shutdown_behind_another_program_is_refused(self):
        for line in "sudo shutdown.exe /r", f"env -i {self.SYSTEM}/shutdown.exe /r":
            self.assertIn("may not shut down", self.on_node("sh", "-c", line).stderr, line)

    def test_other_programs_are_refused(self):
        for line in "reg.exe query key", "cmd.exe /c patch.cmd", "powershell.exe -File a.ps1", "wmic.exe os get":
            for done in self.on_node("sh", "-c", line), call([CLUSCTL, "run", "--keep=never", "sh", "-c", line]):
                self.assertEqual(done.returncode, 5, line)
                self.assertIn("CLUSAPI_ALLOW_ON_HOST=" + line.split()[0], done.stderr)

    def test_allowed_program_runs_unchanged(self):
        for allowed in "reg", "reg.exe", "registry":
            os.environ["CLUSAPI_ALLOW_ON_HOST"] = allowed
            self.on_node("reg.exe", "add", "--help", "--", "/?")
            self.assertEqual(mock_host.take_calls(), [f"{self.SYSTEM}/reg.exe add --help -- /?"])


unittest.main(argv=sys.argv[:1])
