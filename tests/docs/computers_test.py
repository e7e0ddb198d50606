"""Runs the examples on simulated computers as the manual has them."""
import os
import re
import shlex
import unittest
from unittest import mock

from clusapi.testing import Cluster
from manual import ROOT


def example(page, heading, language):
    text = (ROOT / "docs" / page).read_text(encoding="utf-8")
    return re.search(rf"(?s)## {heading}\n.*?```{language}\n(.*?)```", text)[1]


class Examples(unittest.TestCase):
    def test_the_test_of_an_agent_passes(self):
        defined = {}
        exec(example("guides/testing.md", "Start an agent on a node", "python"), defined)
        with Cluster() as lab, mock.patch.dict(os.environ, PATH=os.environ["CLUS_PREFIX"] + "/bin"):
            defined["test_agent_ends_with_its_node"](lab)

    def test_the_commands_and_the_file_describe_computers(self):
        section = "reference/computers.md", "Describe a computer"
        with Cluster([]) as lab:
            printed = [lab.ctl(*shlex.split(line)[1:]) for line in example(*section, "sh").splitlines()]
            self.assertRegex(printed[-1], r"N2 +On +Disabled +None +corp\.example")
            (lab.folder / "lab.json").write_text(example(*section, "json"))
            lab.ctl("apply", str(lab.folder / "lab.json"))
            self.assertEqual({"release": "2016", "feature": "Missing"}, lab.computer("N2").show()["description"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
