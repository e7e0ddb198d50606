"""Of three agents, exactly one is active.  agents_test.py AGENT [WINE] CLUSCTL"""
import os
import subprocess
import sys
import tempfile
import unittest

AGENT, *CLUSCTL = sys.argv[1:]


def clusctl(line: str) -> None:
    subprocess.run([*CLUSCTL, *line.split()], check=True, stdout=subprocess.DEVNULL)


class Agents(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        drive = "Z:" if len(CLUSCTL) > 1 else ""  # of Wine
        os.environ.update(CLUSAPI_STATE_DIR=drive + os.path.join(folder.name, "state"))
        clusctl("cluster create C1 --node N1,N2,N3")
        clusctl("role create Web --service web --owner N1 --owner N2 --owner N3")
        clusctl("role online Web --wait")
        self.agents = {node: self.start_agent(node) for node in ("N1", "N2", "N3")}

    def start_agent(self, node: str) -> subprocess.Popen[str]:
        agent = subprocess.Popen([*CLUSCTL, "exec", "--as", node, "--", AGENT],
                                 stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.addCleanup(agent.communicate)
        return agent

    def expect(self, **states: str) -> None:
        clusctl("wait role Web Online")
        for node, agent in self.agents.items():
            assert agent.stdin and agent.stdout
            print(file=agent.stdin, flush=True)
            self.assertEqual(agent.stdout.readline().strip(), states[node], node)

    def test_exactly_one_is_active(self) -> None:
        self.expect(N1="active", N2="standby", N3="standby")

        clusctl("role move Web N2 --wait")
        self.expect(N1="standby", N2="active", N3="standby")

        clusctl("node down N2 --graceful")  # only the cluster service stops
        self.expect(N1="standby", N2="stopped", N3="active")
        clusctl("node up N2")
        self.expect(N1="standby", N2="standby", N3="active")

        clusctl("computer off N3")
        self.assertEqual(self.agents.pop("N3").wait(timeout=60), 137)
        self.expect(N1="active", N2="standby")
        clusctl("computer on N3")
        self.agents["N3"] = self.start_agent("N3")
        self.expect(N1="active", N2="standby", N3="standby")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
