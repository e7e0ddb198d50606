"""The manual as it is installed. Usage: installed_test.py CMAKE BUILD_FOLDER"""
import pathlib
import subprocess
import sys
import tempfile
import unittest

from manual import Page, pages
from pages_test import links


class InstalledManual(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        prefix = tempfile.TemporaryDirectory()
        cls.addClassCleanup(prefix.cleanup)
        subprocess.run([sys.argv[1], "--install", sys.argv[2], "--prefix", prefix.name, "--component", "common"],
                       check=True, stdout=subprocess.DEVNULL)
        folder = next(pathlib.Path(prefix.name).rglob("CONTRIBUTING.md")).parent
        cls.pairs = [(page, Page(str(folder / page.name), (folder / page.name).read_text(encoding="utf-8")))
                     for page in pages()]

    def test_every_link_has_its_file(self):
        self.assertEqual([f"{place}: {target.name}" for _, page in self.pairs for place, target, _ in links(page)
                          if not target.exists()], [])

    def test_only_lines_with_links_differ_from_the_source(self):
        for source, installed in self.pairs:
            self.assertEqual(len(installed.text.splitlines()), len(source.text.splitlines()), source.name)
            for before, after in zip(source.text.splitlines(), installed.text.splitlines()):
                if "](" not in before:
                    self.assertEqual(after, before)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
