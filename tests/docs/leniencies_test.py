"""The table of leniencies against the sources that name its rows, and against its page."""
import re
import subprocess
import sys
import unittest

from codes_test import read
from manual import ROOT, Page

PAGE = Page.read(ROOT / "docs/reference/strict-mode.md")
FRONT_ENDS = read("powershell/src", "*.cs") + read("dotnet/src", "*.cs") + read("management", "*pp")


class Leniencies(unittest.TestCase):
    def test_the_page_is_that_of_the_table(self):
        written = subprocess.check_output([sys.executable, ROOT / "tools/write-leniencies", "--print"], text=True)
        self.assertEqual(PAGE.text, written, "run tools/write-leniencies")

    def test_the_sources_name_every_row_and_no_other(self):
        named = re.findall(r'(?:Leniency\{|StrictMode\.\w+\(|"rule", )\s*"([^"]+)"', read("src", "*pp") + FRONT_ENDS)
        rows = [row[0].strip("`") for row in PAGE.table("Rule", "Situation", "Strict mode", "Default")]
        self.assertCountEqual(set(named), rows)

    def test_every_refusal_warns_by_default_and_a_client_provokes_it(self):
        rows = PAGE.table("Rule", "Situation", "Strict mode", "Default")
        refusals = {row[0].strip("`"): row[3] for row in rows if re.match(r"An error|`?[A-Z]+_", row[2])}
        self.assertEqual([], [rule for rule, default in refusals.items() if not re.search("warning|advisory", default)])
        provoked = (ROOT / "tests/data/strict-warnings.tsv").read_text().splitlines()[1:]
        self.assertCountEqual(refusals, [line.split("\t")[0] for line in provoked])

    def test_no_front_end_asks_for_the_mode(self):
        self.assertNotIn('"strict"', re.findall(r'"\w+"', FRONT_ENDS))


if __name__ == "__main__":
    unittest.main()
