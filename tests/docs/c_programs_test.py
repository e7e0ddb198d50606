"""Compiles every C program of the manual with the guide's commands, and runs it in strict mode.

  c_programs_test.py LIBRARY LINKER_FILE [WINE]
"""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from blocks import blocks_of, find, runs
from manual import ROOT, pages

PROGRAMS = [block for page in pages() for block in blocks_of(page) if block.language == "c" and "main(" in block.text]


class Programs(unittest.TestCase):
    def run_program(self, source, commands):
        """Returns the result, and the library's log."""
        library, linker_file, *wine = map(Path, sys.argv[1:])
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            (folder / "lab.c").write_text(source)
            for link, target in ("include", ROOT / "include"), ("bin", library.parent), ("lib", linker_file.parent):
                (folder / link).symlink_to(target)
            environment = {key: value for key, value in os.environ.items() if key != "CLUSAPI_CONFIG"}
            environment.update(CLUSAPI=name, CLUSAPI_STRICT="1", CLUSAPI_STATE_DIR=f"{'Z:' * len(wine)}{name}/state")
            script = commands + (f'"{wine[0]}" ./lab.exe' if wine else "./lab")
            script = script.replace("lab.c", "-Wall -Werror -DWIN32_LEAN_AND_MEAN lab.c")
            done = subprocess.run(["sh", "-ec", script], cwd=folder,
                                  env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True)
            log = folder / "state/cluster.log"
            return done, log.read_text() if log.exists() else ""

    @runs("create-cluster", "-o lab\n", "-o lab.exe")
    def test_every_program_succeeds(self, for_linux, for_windows):
        self.assertGreaterEqual(len(PROGRAMS), 1)
        for block in PROGRAMS:
            with self.subTest(block.place):
                done, log = self.run_program(block.text, for_windows if sys.argv[3:] else for_linux)
                self.assertEqual((done.returncode, done.stderr), (0, ""), done.stdout + log)
                if "CreateCluster" in block.text:
                    self.assertRegex(log, r"cluster \w+ was created")

    def test_the_quickstart_quotes_the_console_caller(self):
        sample = (ROOT / "samples/console_caller.c").read_text()
        for line in find("quickstart", "PCLUSAPI_CREATE_CLUSTER").text.splitlines():
            self.assertIn(line.strip(), sample)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
