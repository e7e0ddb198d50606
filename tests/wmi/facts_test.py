"""Every interface of Windows tells the same of a simulated computer, in each state and by each kind of name.

powershell/tests/ComputerFacts.Tests.ps1 takes the same table through the cmdlets. Wine stands for the system: its trace
records every name that reaches it. The test has a network namespace of its own, so no failure sends a packet.
"""
import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
BUILD = pathlib.Path(os.environ["CLUSAPI_BUILD"]).absolute()
WINE = HERE.parents[1] / "scripts/wine"
STATES = json.loads((HERE / "computer_states.json").read_text())
CHANNELS = "advapi", "netapi32", "reg", "service", "wbemprox", "winsock"
SETUP = ["group create Web --ip 10.0.0.51 --name Web --service W3SVC", "group move Web N2", "group online Web",
         'group move "Cluster Group" N2']
FACTS = {"display": "Cluster Service", "name": "N2", "domain": "invalid", "build": "17763", "processors": "4",
         "account": "found"}


def ask(change, names, start, **variables):
    """Returns the answers, and the functions of the system that got a name."""
    steps = SETUP + (["node down N2", "node up N2"] * 3 if change == "quarantine" else [change or "node list"])
    lines = [f"@clusctl {each} >nul" for each in steps] + [f"@{start} facts_client {' '.join(names)}"]
    environment = {**os.environ, "WINEPATH": f"Z:{BUILD}/bin;Z:{BUILD}/tests/wmi/programs", "CLUSAPI_RELEASE": "2019",
                   "WINEDEBUG": ",".join(["-all", *("+" + each for each in CHANNELS)]), **variables}
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "steps.cmd").write_text("\n".join(lines), newline="\r\n")
        done = subprocess.run(
            [WINE, BUILD / "bin/clusctl.exe", "run", "--keep=never", "--instant", "--node=N1,N2,N3",
             "--cluster=LAB", "--ip=10.0.0.50/24", "--domain=invalid", "--", "cmd", "/c", "steps.cmd"],
            cwd=folder, env=environment, stdin=subprocess.DEVNULL, capture_output=True, encoding="latin-1", timeout=600)
    assert done.returncode == 0, done.stdout + done.stderr[-2000:]
    named = "|".join(re.escape(each) for each in names if each != ".")
    reached = re.findall(rf':(?:{"|".join(CHANNELS)}):(\w+) .*["\\](?:{named})["\\]', done.stderr, re.IGNORECASE)
    return [line.split("|") for line in done.stdout.splitlines()], set(reached) - {"inet_pton"}  # It only parses.


class Facts(unittest.TestCase):
    maxDiff = None

    def check(self, state, names, start):
        answers, reached = ask(state["Change"], names, start)
        self.assertGreaterEqual(len(answers), 29 * len(names))
        wrong = []
        for name, fact, way, answer in answers:
            full_name = name.split(".")[0] + ".invalid"
            expected = {**FACTS, **state}.get(fact) if state["Service"] else "unreachable"
            if answer.lower() != (f"127 {full_name} {full_name}" if fact == "address" else expected).lower():
                wrong.append(f"{fact} of {name} by {way}: {answer}")
        self.assertEqual((wrong, reached), ([], set()))

    def test_answers_agree_on_another_node(self):
        for state in STATES:
            with self.subTest(state["Change"]):
                self.check(state, state["Names"], "clusctl exec --as N1 --")

    def test_answers_agree_on_the_node_itself(self):
        for state in STATES[:2]:
            self.check(state, [".", *state["Names"]], "clusctl exec --as N2 --")

    def test_answers_agree_outside_the_cluster(self):
        self.check(STATES[0], ["N2", "web"], "")

    def test_the_system_records_a_name_that_is_not_simulated(self):
        _, reached = ask("", ["elsewhere.invalid"], "", CLUSAPI_ALLOW_ON_HOST="elsewhere.invalid")
        self.assertLessEqual({"OpenSCManagerW", "RegConnectRegistryW", "NetWkstaGetInfo", "LookupAccountNameW",
                              "wbem_locator_ConnectServer", "GetAddrInfoW"}, reached)


# Wine's server cannot reach the memory of programs in another user namespace. So all runs share one, and a prefix.
if "CLUS_IN_NAMESPACE" in os.environ:
    unittest.main()
with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as prefix:
    sys.exit(subprocess.call(["unshare", "--map-root-user", "--net", sys.executable, "-B", *sys.argv],
                             env={**os.environ, "CLUS_IN_NAMESPACE": "1", "CLUSAPI_WINEPREFIX": prefix + "/wine"}))
