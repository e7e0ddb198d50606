"""Setup calls over machines whose callers are killed, or meet each other."""
import concurrent.futures
import contextlib
import itertools
import json
import os
import select
import signal
import socket
import struct

from machines import RUNS, MachinesTest, main, soon

ALL_UP = {"n1": "Up", "n2": "Up", "n3": "Up"}
ALREADY_MEMBER = 5065


def relay(listener, daemon, process, fatal):
    """Passes the requests of a process on. Kills it when request number `fatal` is answered, and returns whether it has."""
    peers, callers, requests = {}, {}, 0
    with contextlib.ExitStack() as stack:
        while process.poll() is None:
            for ready in select.select([listener, *peers], [], [], 0.02)[0][:1]:
                if ready is listener:
                    caller, served = stack.enter_context(listener.accept()[0]), stack.enter_context(socket.socket(socket.AF_UNIX))
                    served.connect(daemon)
                    peers.update({caller: served, served: caller})
                    callers[served] = struct.unpack("3i", caller.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]
                elif not (data := ready.recv(1 << 20)):
                    del peers[peers.pop(ready)]
                elif requests == fatal and b"HTTP/1.1 200" in data:
                    os.kill(callers[ready], signal.SIGKILL)
                    return True
                else:
                    requests += data.startswith(b"POST ")
                    peers[ready].sendall(data)
    return False


class KilledCallers(MachinesTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.machines("up")

    def setUp(self):
        self.admin = self.program("n2")

    def expect_all_usable(self, *permitted):
        """There is no cluster, or a whole one with one of these sets of nodes. Returns how many nodes it had."""
        found = []

        def is_cleared():  # the daemon takes a moment to notice the death
            nodes = self.listed("n2", "node", "state")
            if nodes in permitted and self.admin.call("open", "C1").status == 0 and self.admin.call("destroy", "-").status == 0:
                found.extend(nodes)
            return self.admin.call("form", "C1,n1,n2,n3").status == 0
        soon(is_cleared)
        self.assertEqual(self.listed("n2", "node", "state"), ALL_UP)
        self.expect(self.admin.call("destroy", "-"), 0)
        return len(found)

    def kill_at_each_line(self, before, call, *permitted):
        outcomes = set()
        for line in itertools.count(1):
            process = self.begin("n1", "site_program")
            printed = process.communicate(f"{before}\ndie {line}\n{call}\n")[0]
            self.assertEqual({each.split()[0] for each in printed.splitlines()}, {"0"}, printed)
            nodes = self.expect_all_usable(*permitted)
            if process.returncode == 0:
                print(line - 1, "lines", flush=True)
                return outcomes
            outcomes.add(nodes)

    def test_a_create_leaves_a_whole_cluster_or_none(self):
        self.assertEqual(self.kill_at_each_line("", "form C1,n1,n2,n3", ALL_UP), {0, 3})

    def test_an_add_leaves_the_node_up_or_out(self):
        self.assertEqual(self.kill_at_each_line("form C1,n1,n2", "add n3", ALL_UP, {"n1": "Up", "n2": "Up"}), {2, 3})

    def test_a_destroy_leaves_a_whole_cluster_or_none(self):
        self.assertIn(0, self.kill_at_each_line("form C1,n1,n2,n3", "destroy -", ALL_UP))

    def test_an_eviction_leaves_the_node_up_or_free(self):
        folder = self.file("n1", "/tmp")
        for name in ("state", "name", "clock"):
            (folder / name).symlink_to("/run/clusapi/" + name)
        (folder / "c.json").write_text(json.dumps({"engine": "clusnode", "clusnode": {"folder": "/tmp"}}))
        daemon = "/proc/%d/root/run/clusapi/socket" % int(self.file("n1", "process").read_text())
        listener = self.enterContext(socket.create_server(str(folder / "socket"), family=socket.AF_UNIX))
        self.expect(self.admin.call("form", "C1,n1,n2,n3"), 0)
        left = []
        for request in itertools.count(1):
            self.await_nodes("n1", **ALL_UP)
            process = self.begin("n1", "env CLUSAPI_CONFIG=/tmp/c.json clusctl node evict n3")
            was_killed = relay(listener, daemon, process, request)
            self.finish(process, None if was_killed else 0)
            left.append("n3" in self.listed("n1", "node", "state"))
            if not left[-1]:
                soon(lambda: not self.on("n1", "clusctl cluster create Other --node n3", None))
                self.on("n1", "clusctl cluster destroy Other")
                self.on("n1", "clusctl node add n3")
            if not was_killed:
                break
        self.assertEqual((left[0], left[-3:]), (True, [False] * 3))
        self.assertEqual(self.expect_all_usable(ALL_UP), 3)

    def test_two_creates_never_share_a_machine(self):
        programs = {"A": self.program("n1"), "B": self.program("n3")}
        with concurrent.futures.ThreadPoolExecutor() as pool:
            for wishes in (("A,n1,n2,n3", "B,n3,n2,n1"), ("A,n2", "B,n1,n2,n3"), ("A,n1,n2", "B,n2,n3")) * 5 * RUNS:
                calls = list(pool.map(lambda wish: programs[wish[0]].call("form", wish), wishes))
                self.assertEqual({call.status for call in calls}, {0, ALREADY_MEMBER}, calls)
                made = [call.key[0] for call in calls if call.status == 0]
                nodes = [node for name in made for node in soon(lambda: self.listed("n2", "node", "state", cluster=name))]
                self.assertCountEqual(nodes, set(nodes))
                for name in made:
                    self.expect(programs[name].call("destroy", "-"), 0)


main()
