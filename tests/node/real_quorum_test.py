"""The votes of a real cluster are those of its site, and what the API says of them comes true.

CLUS_SITE_SEED chooses the losses and returns of RandomLosses, and CLUS_SITE_RUNS how many there are.
"""
import json
import os
import pty
import random
import subprocess
import time

from machines import PROJECT, RUNS, SEED, main, soon
from voting_site import ADDRESS, ALLOWED, WITNESS, VotingSite

CREATE = f"create_cluster --name C1 --node n1 --node n2 --ip {ADDRESS}/24"
LONGEST_FAILOVER_S = 10


class TwoNodes(VotingSite):
    def stop_at_terminal(self, machine, answer):
        keyboard, terminal = pty.openpty()
        with os.fdopen(keyboard, "wb", 0) as keys, os.fdopen(terminal, "rb", 0) as line:
            keys.write(answer.encode() + b"\n")
            return subprocess.run([PROJECT / "scripts/machines", "run", machine, "clusnode", "stop"], stdin=line,
                                  stdout=line, stderr=line, env=self.environment, check=False).returncode

    def without_a_third_voter(self):
        self.machines("up", "2", *ALLOWED.split())
        self.assertIn("stops if any voter fails: it needs 2 of 2", self.on("n1", CREATE))
        self.assertIn("none may fail", self.ctl("quorum show"))
        self.assertFalse(self.promises_to_outlive("2", "n1"))
        self.ctl(f"resource create Share --group 'Cluster Group' --type '{WITNESS}'")
        self.ctl("resource online Share --wait")
        self.assertRegex(self.ctl("quorum witness Share", status=1), "(?s)5021.*clusnode join")
        self.assertRegex(self.ctl("node set n2 NodeWeight=0", status=1), "(?s)NOT_SUPPORTED.*vote --give-up")
        self.assertEqual(self.stop_at_terminal("n2", "n"), 1)
        self.assertEqual(self.users_of("n2").get("etcd"), "clusapi")
        self.assertIn("loses its majority", self.on("n2", "clusnode stop"))
        self.assertIn("clusnode recover", self.ctl("quorum restore --force", status=1))
        self.on("n2", "clusnode start")
        self.await_nodes("n1", n1="Up", n2="Up")
        self.ctl("cluster destroy C1")

    def with_a_witness(self):
        self.machines("up", "3")
        self.assertIn(f"{WITNESS} represents the vote of n3", self.on("n1", CREATE))
        self.assertEqual(self.voters(), {"n1": "Node Up", "n2": "Node Up", "n3": "Witness Up"})
        self.assertEqual((self.quorum()["witness"], self.quorum()["witnessVote"]), (WITNESS, 1))
        owner = self.client.await_owner()

        self.on("n3", "pkill -STOP -x etcd")  # its daemon goes on
        self.await_resource(WITNESS, "Failed")
        self.assertFalse(self.promises_to_outlive("1", "n1"))
        self.on("n3", "pkill -CONT -x etcd")
        self.await_resource(WITNESS, "Online")
        self.assertEqual(self.client.await_owner(), owner)

        self.assertNotIn("majority", self.on("n1", "clusnode stop"))
        self.client.await_owner(lambda machine: machine == "n2")
        self.assertFalse(self.promises_to_outlive(self.listed("n2", "resource", "id")[WITNESS], "n2"))
        self.on("n1", "clusnode start")
        self.await_nodes("n1", n1="Up", n2="Up")

    def apply(self, cluster, status=0):
        self.file("n1", "/tmp/cluster.json").write_text(json.dumps(cluster))
        return self.on("n1", "clusctl apply /tmp/cluster.json", status)

    def a_file_that_only_suits_a_simulation_changes_nothing(self):
        self.await_resource(WITNESS, "Online")
        exported = self.ctl("export")
        self.apply(json.loads(exported))

        cluster = json.loads(exported)
        cluster["groups"]["Web"] = {}
        cluster["groups"]["Cluster Group"]["resources"][WITNESS]["offline"] = True
        self.assertIn("witness of a real cluster has to be online", self.apply(cluster, 1))

        cluster = json.loads(exported)
        cluster["groups"]["Web"] = {"node": "n1", "offline": True, "resources": {
            "East": {"type": "Generic Application", "possibleOwners": ["n1"]},
            "West": {"type": "Generic Application", "possibleOwners": ["n2"]},
            "Front": {"type": "Generic Application", "needs": [["East", "West"]]}}}
        self.assertIn("n1 is not among the possible owners", self.apply(cluster, 1))
        cluster = json.loads(exported)
        cluster["sharedVolumes"] = {"Data": {"node": "n2", "offline": True, "possibleOwners": ["n1"],
                                             "private": {"DiskSignature": 7}}}
        self.assertIn("n2 is not among the possible owners", self.apply(cluster, 1))
        self.assertEqual(self.ctl("export"), exported)

    def the_witness_becomes_a_node(self):
        self.on("n3", "clusnode allow " + ALLOWED)
        self.ctl("node add n3")
        self.assertNotIn(WITNESS, self.listed("n1", "resource", "state"))
        self.assertEqual(self.voters(), dict.fromkeys(("n1", "n2", "n3"), "Node Up"))

    def a_vote_moves_while_the_address_answers(self):
        self.machines("up", "4")
        owner = self.client.await_owner()
        self.assertIn("No vote is free", self.on("n4", "clusnode vote", 1))
        self.assertIn("has given up its vote", self.on("n3", "clusnode vote --give-up"))
        self.assertIn("has no vote", self.on("n3", "clusnode vote --give-up"))
        self.assertNotIn("etcd", self.users_of("n3"))
        self.on("n4", "clusnode vote")
        self.await_voters(n1="Node Up", n2="Node Up", n4="Other Up")
        self.assertEqual(self.ctl("node get n3 NodeWeight").strip(), "0")
        self.assertEqual(self.client.await_owner(), owner)
        self.await_nodes("n3", n1="Up", n2="Up", n3="Up")
        self.on("n1", "clusnode status")
        self.machines("kill", "n4")
        self.assertIn("n4 is down", self.on("n2", "clusnode vote --give-up", 1))

    def test_from_two_machines_to_a_witness_and_a_third_node(self):
        self.without_a_third_voter()
        self.with_a_witness()
        self.a_file_that_only_suits_a_simulation_changes_nothing()
        self.the_witness_becomes_a_node()
        self.a_vote_moves_while_the_address_answers()


class RandomLosses(VotingSite):
    def await_view(self, nodes, voters, lost):
        """Returns a machine as soon as the cluster knows what is lost."""
        observer = min(set(nodes) - lost)
        states = {each: "Down" if each in lost else "Up" for each in nodes + voters}
        soon(lambda: self.listed(observer, "node", "state") == {each: states[each] for each in nodes}
             and {name: text.split()[1] for name, text in self.voters(observer).items()}
             == {each: states[each] for each in voters})
        self.client.await_owner(lambda machine: machine not in lost)
        return observer

    def lose_until_it_stops(self, nodes, voters):
        machines, lost, returns = sorted(set(nodes + voters)), set(), 1
        while True:
            observer = self.await_view(nodes, voters, lost)
            if lost and returns and self.random.random() < 0.3:
                returns -= 1
                lost.remove(back := self.random.choice(sorted(lost)))
                self.finish(self.spawn("start", back), None)
                continue
            victim = self.random.choice(sorted(set(machines) - lost))
            ids = self.listed(observer, "node", "id") | self.listed(observer, "resource", "id")
            is_promised = self.promises_to_outlive(ids[victim if victim in nodes else WITNESS], observer)
            print(f"nodes {nodes}, voters {voters}, lost {sorted(lost)}: outlives {victim}: {is_promised}", flush=True)
            self.machines("kill", victim)
            lost.add(victim)
            if not is_promised:
                break
        self.client.await_silence()
        since = time.monotonic()
        time.sleep(LONGEST_FAILOVER_S)
        self.assertEqual(self.client.since(since).owners(), [], "the cluster has outlived a loss, against its word")
        for process in [self.spawn("start", each) for each in lost]:
            self.finish(process, None)
        self.await_view(nodes, voters, set())

    def play(self, nodes, voters):
        names = ["n1", "n2", "n3", "n4", "n5"]
        for _ in range(RUNS):
            self.lose_until_it_stops(names[:nodes], names[:voters])

    def grow_to(self, count):
        self.machines("up", str(count), *ALLOWED.split())

    def test_a_client_finds_each_answer_true(self):
        self.random = random.Random(SEED)
        self.grow_to(2)
        self.on("n1", CREATE)
        self.play(nodes=2, voters=2)
        self.grow_to(3)
        self.ctl("cluster destroy C1")
        self.on("n1", CREATE)
        self.play(nodes=2, voters=3)
        self.ctl("node add n3")
        self.play(nodes=3, voters=3)
        self.grow_to(4)
        self.ctl("node add n4")
        self.play(nodes=4, voters=3)
        self.grow_to(5)
        self.ctl("node add n5")
        self.assertIn("clusnode vote --voters 5", self.ctl("quorum show"))
        self.play(nodes=5, voters=3)
        self.on("n4", "clusnode vote --voters 5")
        self.on("n5", "clusnode vote")
        self.assertIn("2 may fail", soon(lambda: len(self.voters()) == 5 and self.ctl("quorum show")))
        self.play(nodes=5, voters=5)
        self.ctl("node evict n5")
        self.ctl(f"resource create '{WITNESS}' --group 'Cluster Group' --type '{WITNESS}'")
        self.ctl(f"resource online '{WITNESS}' --wait")
        self.ctl(f"quorum witness '{WITNESS}'")
        self.play(nodes=4, voters=5)


main()
