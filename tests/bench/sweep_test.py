"""The sweep in bench/ measures every exported function, or this file says why not. It needs no build."""
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

EXCUSED = {
    "ClusapiObserveCalls": "it sets one pointer of the process",
    "ClusapiSetReasonHandler": "it sets one pointer of the process",
    **{f"ClusapiTest{name}": "it serves tests, and is timed through clusctl" for name in ("Open", "Request", "Close")},
    "RepairClusterNameAccount": "it needs a directory, and always refuses",
    **{f"ClusterReg{name}ForceSync": "it has no public prototype, and calls the function without ForceSync"
       for name in ("CreateKey", "DeleteKey", "DeleteValue", "SetValue")},
}


def names_in(folder):
    """Returns the words of the code in a folder, without comments and texts."""
    code = "".join(path.read_text(encoding="utf-8") for path in sorted((ROOT / folder).glob("*.cpp")))
    assert code, f"{folder} has no sources"
    return set(re.findall(r"\w+", re.sub(r'"(?:\\.|[^"\\\n])*"|//.*', " ", code)))


EXPORTS = set(re.findall(r"(?m)^\s*(\w+)\s*(?:;.*)?$", (ROOT / "exports.def").read_text().split("\nEXPORTS")[1]))
SWEPT = names_in("bench/sweep")
ONLY_REFUSE = names_in("src/api/not_implemented")


class Sweep(unittest.TestCase):
    def test_every_export_is_measured_or_excused(self):
        self.assertIn("CreateCluster", EXPORTS)
        self.assertEqual(sorted(EXPORTS - SWEPT - ONLY_REFUSE - set(EXCUSED)), [],
                         "Add a step for each to a scene in bench/sweep, or a reason to EXCUSED.")

    def test_no_excuse_is_needless(self):
        self.assertEqual(sorted(set(EXCUSED) - (EXPORTS - SWEPT)), [])


if __name__ == "__main__":
    unittest.main()
