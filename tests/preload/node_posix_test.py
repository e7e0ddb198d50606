"""A Linux program runs on a simulated computer.  node_posix_test.py CLUSCTL"""
import ctypes
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import unittest

CLUSCTL = pathlib.Path(sys.argv[1]).absolute()
NAMES = "import os, socket as s; print(s.gethostname(), os.uname().nodename, os.environ.get('COMPUTERNAME'))"


def clusctl(*arguments, status=0, program=CLUSCTL):
    done = subprocess.run([program, *arguments], capture_output=True, text=True, timeout=60)
    assert done.returncode == status, f"exit status {done.returncode}\n{done.stderr}"
    return done


def run(*arguments, **options):
    return clusctl("run", "--keep=never", "--node=N1,N2,N3", *arguments, **options)


def computer_status(**arguments):
    library, session, reply = ctypes.CDLL(CLUSCTL.parent / "libclusapi.so"), ctypes.c_void_p(), ctypes.c_char_p()
    library.ClusapiTestOpen(2, None, None, ctypes.byref(session))
    library.ClusapiTestRequest(session, None, b"computer status", json.dumps(arguments).encode(), ctypes.byref(reply))
    status = json.loads(reply.value)
    library.ClusapiTestClose(session)
    return status


class Name(unittest.TestCase):
    def test_option_and_variable_set_it(self):
        for way in ["--as=n2"], ["env", "CLUSAPI_COMPUTER_NAME=N2"], ["--as=N1", CLUSCTL, "exec", "--as=N2"]:
            self.assertEqual(run(*way, sys.executable, "-c", NAMES).stdout, "N2 N2 N2\n")

    def test_other_programs_keep_that_of_the_host(self):
        self.assertEqual(run(sys.executable, "-c", NAMES).stdout.split()[:2], [socket.gethostname()] * 2)

    def test_resolves_with_the_domain(self):
        code = ("import socket as s; print(s.getfqdn(), s.gethostbyname('n2.corp.example')[:4], "
                "s.gethostbyname_ex('N2')[0], s.getaddrinfo('N2', 80, flags=s.AI_CANONNAME)[0][3])")
        self.assertEqual(run("--domain=corp.example", "--as=N2", sys.executable, "-c", code).stdout,
                         "N2.corp.example 127. N2.corp.example N2.corp.example\n")

    def test_fortified_programs_get_it(self):
        code = ("import ctypes as c; b = c.create_string_buffer(99); n = c.c_size_t(99)\n"
                "for f in 'host', 'domain': c.CDLL(None)[f'__get{f}name_chk'](b, n, n); print(b.value.decode())")
        self.assertEqual(run("--domain=corp.example", "--as=N2", sys.executable, "-c", code).stdout,
                         "N2\ncorp.example\n")

    def test_package_may_have_a_space_in_its_path(self):
        with tempfile.TemporaryDirectory(suffix=" b") as folder:
            for name in "clusctl", "libclusapi.so.1", "libclusapi-preload.so":
                shutil.copy(CLUSCTL.parent / name, folder)
            self.assertEqual(run("--as=N2", "uname", "-n", program=f"{folder}/clusctl").stdout, "N2\n")

    def test_unknown_one_is_a_new_computer_for_run_and_an_error_for_exec(self):
        self.assertIn("N4 is not a node", run("--as=N4", "true").stderr)
        self.assertNotIn("ADMIN", run("--as=ADMIN", "true").stderr)
        self.assertIn("no simulated computer named N4", run(CLUSCTL, "exec", "--as=N4", "true", status=1).stderr)

    def test_wrong_usage(self):
        for arguments in ["--as=a b"], ["--as", ""], ["--as=N1", "--no-preload"], [CLUSCTL, "exec"]:
            run(*arguments, "true", status=64)


class Power(unittest.TestCase):
    def setUp(self):
        os.environ["CLUSAPI_STATE_DIR"] = self.enterContext(tempfile.TemporaryDirectory())
        clusctl("cluster", "create", "C1", "--node=N1,N2,N3")

    def start(self, node, *options):
        """Starts a program with a child that keeps the output open."""
        program = self.enterContext(subprocess.Popen(
            [CLUSCTL, "exec", "--as", node, *options, "sh", "-c", "setsid sleep 600 & echo; read line; sleep 0.2"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL))
        program.stdout.readline()
        return program

    def check_end(self, program, status):
        if status != 0:
            program.wait(60)
        program.communicate(timeout=60)
        self.assertEqual(program.returncode, status)

    def test_every_shutdown_kills_however_short_it_is(self):
        for lines in (["node down N2", "node up N2"], ["computer reboot N2 --wait"], ["computer reinstall N2"],
                      ["computer off N2", "computer on N2", "computer set N2 --reset"]):
            program = self.start("N2")
            boot = computer_status(name="N2")["boot"]
            for line in lines:
                clusctl(*line.split())
            self.assertTrue(computer_status(name="N2", boot=boot)["shutdown"], lines)
            self.check_end(program, 137)

    def test_program_outlives_its_service_its_node_and_other_computers(self):
        clusctl("computer", "reboot", "N2", "--wait")
        program = self.start("N2")
        for line in "computer reboot N3", "node down N2 --graceful", "node up N2", "node evict N2":
            clusctl(*line.split())
        self.check_end(program, 0)

    def test_grace_applies_only_to_a_reboot(self):
        for action, status in ("reboot", 0), ("off", 137):
            program = self.start("N2", "--grace=600000")
            clusctl("computer", action, "N2")
            self.check_end(program, status)

    def test_address_of_a_role_means_its_owner(self):
        for line in ("cluster create C2 --node=A,B --ip=10.0.0.5/24", "--cluster=C2 role create Web --ip=10.0.0.6",
                     "--cluster=C2 role move Web B --wait"):
            clusctl(*line.split())
        self.assertEqual([computer_status(name=name)["name"] for name in ("C2", "10.0.0.6")], ["A", "B"])

    def test_nothing_starts_on_a_computer_that_is_off(self):
        clusctl("computer", "off", "N2")
        self.assertIn("N2 is switched off", clusctl("exec", "--as=N2", "true", status=1).stderr)

    def test_killed_clusctl_takes_its_programs_along_and_leaves_the_cluster(self):
        program = self.start("N2")
        program.kill()
        self.check_end(program, -signal.SIGKILL)
        clusctl("wait", "node", "N2", "Up", "--timeout=0")


unittest.main(argv=sys.argv[:1])
