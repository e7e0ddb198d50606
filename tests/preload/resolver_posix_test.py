"""Simulated names resolve, and never to a real namesake.  resolver_posix_test.py CLUSCTL PROGRAMS"""
import errno
import os
import pathlib
import socket
import subprocess
import sys
import unittest
from unittest import mock

import mock_host

CLUSCTL, PROGRAMS = sys.argv[1:3]
mock_host.enter(PROGRAMS)
NAMES = "N1", "n2", "N2.corp.example", "N2.corp.example.", "C1", "Web"
REAL = "192.0.2.1"
HOSTS = f"127.0.0.1 localhost\n{REAL} other web.example.org {' '.join(NAMES)}\n 127.0.0.7\tN11 n3 # N1\n"
for file, text in (("hosts", HOSTS), ("nsswitch.conf", "hosts: files\n")):
    pathlib.Path("/run", file).write_text(text)
    mock_host.or_skip("mount", "--bind", f"/run/{file}", f"/etc/{file}")

# Prints the addresses and the full names that all functions give for a name.
ASK = """
import ctypes, socket as s, sys
c = ctypes.CDLL(None)
c.gethostbyname.restype = c.gethostbyname2.restype = c.gethostbyaddr.restype = ctypes.POINTER(ctypes.c_char_p)
for name in sys.argv[1:]:
    (*_, full, (address, _)), old = s.getaddrinfo(name, 80, flags=s.AI_CANONNAME)[0], s.gethostbyname_ex(name)
    entries = (c.gethostbyname(name.encode())[0], c.gethostbyname2(name.encode(), s.AF_INET)[0],
               c.gethostbyaddr(s.inet_aton(address), 4, s.AF_INET)[0])
    print(*{address, *old[2]},
          *{full, old[0], s.gethostbyaddr(address)[0], s.getnameinfo((address, 80), 0)[0], *map(bytes.decode, entries)})
"""


def resolve(names, *options):
    output = subprocess.check_output(
        [CLUSCTL, "run", "--keep=never", "--instant", "--node=N1,N2", "--ip=10.0.0.5/24", "--domain=corp.example",
         *options, "sh", "-c", '"$0" role create Web --ip=10.0.0.6 --name=Web >&2 && "$@"', CLUSCTL,
         sys.executable, "-Sc", ASK, *names], text=True)
    return [line.split() for line in output.splitlines()]


class Resolver(unittest.TestCase):
    def test_each_name_has_one_loopback_address_for_all_programs(self):
        answers = resolve(NAMES, "--as=N1")
        self.assertEqual([(address[:4], full.lower()) for address, full in answers],
                         [("127.", name.split(".")[0].lower() + ".corp.example") for name in NAMES])
        self.assertEqual(resolve(NAMES), answers)

    def test_a_node_does_not_lead_to_the_ssh_server_of_the_host(self):
        code = "import socket as s; print(*(s.socket().connect_ex(a) for a in [('N2', 22), ('N2', 80), ('127.1', 22)]))"
        with socket.create_server(("", 22)), socket.create_server(("", 80)):
            output = subprocess.check_output([CLUSCTL, "run", "--keep=never", "--instant", "--node=N1,N2",
                                              sys.executable, "-Sc", code], text=True)
        self.assertEqual(output, f"{errno.EACCES} 0 0\n")

    def test_a_dual_stack_socket_does_not_lead_to_it_either(self):
        if not socket.has_dualstack_ipv6():
            self.skipTest("this system has no IPv6")
        code = ("import socket as s; n2 = '::ffff:' + s.gethostbyname('N2');"
                "print(*(s.socket(s.AF_INET6).connect_ex(a) for a in [(n2, 22), (n2, 80), ('::ffff:127.0.0.1', 22)]))")
        with socket.create_server(("", 22)), socket.create_server(("", 80)):
            output = subprocess.check_output([CLUSCTL, "run", "--keep=never", "--instant", "--node=N1,N2",
                                              sys.executable, "-Sc", code], text=True)
        self.assertEqual(output, f"{errno.EACCES} 0 0\n")

    def test_a_loopback_entry_of_the_hosts_file_is_kept_but_does_not_lead_to_ssh(self):
        code = "import socket as s; print(*(s.socket().connect_ex(a) for a in [('N3', 80), ('N3', 22), ('N1', 80)]))"
        with socket.create_server(("127.0.0.7", 22)), socket.create_server(("127.0.0.7", 80)):
            output = subprocess.check_output([CLUSCTL, "run", "--keep=never", "--instant", "--node=N1,N3",
                                              sys.executable, "-Sc", code], text=True)
        self.assertEqual(output, f"0 {errno.EACCES} {errno.ECONNREFUSED}\n")

    def test_the_own_address_can_be_any_on_loopback(self):
        usual = resolve(["N1", "N2"], "--as=N1")
        for address, own in ("127.0.1.1", ["127.0.1.1", "N1.corp.example"]), (REAL, usual[0]):
            with mock.patch.dict(os.environ, CLUSAPI_OWN_ADDRESS=address):
                self.assertEqual(resolve(["N1", "N2"], "--as=N1"), [own, usual[1]])

    def test_the_own_address_must_be_well_formed_but_may_end_with_a_line_break(self):
        usual = resolve(["N1"], "--as=N1")
        for address, own in (("127.0.1.300", usual), ("127.0..1", usual), ("127.0.1.1.1", usual),
                             ("127.0.1.1\r\n", [["127.0.1.1", "N1.corp.example"]])):
            with self.subTest(address), mock.patch.dict(os.environ, CLUSAPI_OWN_ADDRESS=address):
                self.assertEqual(resolve(["N1"], "--as=N1"), own)

    def test_other_names_are_the_hosts(self):
        self.assertEqual(resolve(["other", "web.example.org", "localhost"], "--as=N1"),
                         [[REAL, "other"], [REAL, "other"], ["127.0.0.1", "localhost"]])


unittest.main(argv=sys.argv[:1])
