"""What calls cost the members of etcd, by their own counters. It runs under loopback_site.py."""
import os
import pathlib
import re
import socket
import subprocess
import unittest

from machines import BIN, Program

MACHINE = pathlib.Path(os.environ["CLUS_SITE"]) / "n1"
SOCKET = MACHINE / "var/lib/clusapi/etcd:0"
TRIES = 5  # the cheapest counts: a busy daemon may take its alive key anew meanwhile


def metrics():
    with socket.socket(socket.AF_UNIX) as member:
        member.connect(str(SOCKET))
        member.sendall(b"GET /metrics HTTP/1.0\r\n\r\n")
        return member.makefile().read()


def requests():
    """Returns how many changes of each kind the member of n1 has been asked for."""
    text = metrics()
    return {method: int(re.search(r'^grpc_server_started_total{grpc_method="%s",.* (\d+)$' % method, text, re.M)[1])
            for method in ("Txn", "LeaseGrant", "LeaseRevoke")}


@unittest.skipUnless(SOCKET.exists(), "this etcd serves no Unix socket")
class Costs(unittest.TestCase):
    def setUp(self):
        environment = dict(os.environ, CLUSAPI_CONFIG=str(MACHINE / "etc/clusapi/clusapi.json"))
        self.program = Program(self.enterContext(subprocess.Popen(
            [BIN / "site_program"], env=environment, text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
            stderr=subprocess.PIPE)))

    def call(self, verb, key):
        """Returns the requests that the call has caused."""
        before = requests()
        call = self.program.call(verb, key)
        self.assertEqual(call.status, 0, call)
        return {method: count - before[method] for method, count in requests().items()}

    def expect_cheapest(self, costs, **expected):
        self.assertEqual({method: min(each[method] for each in costs) for method in expected}, expected)

    def test_a_create_with_a_callback_is_three_commits_and_an_owner(self):
        costs = []
        for _ in range(TRIES):
            costs.append(self.call("form", "C1,n1,n2,n3"))
            self.call("destroy", "-")
        self.expect_cheapest(costs, Txn=4, LeaseRevoke=1)

    def test_a_small_write_is_one_transaction(self):
        self.call("form", "C1,n1,n2,n3")
        self.addCleanup(self.call, "destroy", "-")
        self.call("open", "C1")
        self.expect_cheapest([self.call("create", "Key%d" % number) for number in range(TRIES)],
                             Txn=1, LeaseGrant=0, LeaseRevoke=0)


unittest.main(verbosity=2)
