"""What the tests of cluster files share: state folders of their own, and clusctl in them."""
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

PROJECT = pathlib.Path(__file__).resolve().parents[4]
CLUSCTL = pathlib.Path(os.environ.get("CLUSCTL", PROJECT / "build/linux/bin/clusctl"))
EMULATOR = os.environ.get("EMULATOR", "").split()
EXAMPLES = sorted((PROJECT / "samples/clusters").glob("*.json"))
UNCHANGED = "Nothing to change.\n"


def without_comments(path):
    return json.loads("".join(line for line in path.read_text().splitlines() if not line.startswith("//")))


class State:
    """A state folder. Calling it runs clusctl there, and returns what that prints."""

    def __init__(self, folder):
        self.folder = folder
        (folder / "instant.json").write_text('{"timeouts": {"online_ms": 0, "offline_ms": 0}}')
        self.environment = {**os.environ, "CLUSAPI_STATE_DIR": "state", "CLUSAPI_CONFIG": "instant.json"}

    def run(self, *words, program=CLUSCTL, **more):
        return subprocess.run([*EMULATOR, str(program), *map(str, words)], cwd=self.folder, env=self.environment,
                              capture_output=True, encoding="utf-8", **more)

    def __call__(self, *words, **more):
        done = self.run(*words, **more)
        assert done.returncode == 0, f"clusctl {words} ended with {done.returncode}: {done.stderr}"
        return done.stdout

    def save(self, file):
        (self.folder / "c.json").write_text(file if isinstance(file, str) else json.dumps(file, indent=1), "utf-8")
        return "c.json"

    def apply(self, file, *options):
        return self("apply", self.save(file), *options)

    def exported(self, *options):
        return json.loads(self("export", *options))

    def shown(self, *words):
        return json.loads(self(*words, "--json"))


class Case(unittest.TestCase):
    maxDiff = None

    def new_state(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        return State(pathlib.Path(folder.name))

    def setUp(self):
        self.ctl = self.new_state()

    def with_microsofts_names(self):
        alone = self.ctl.folder / "alone"
        shutil.copytree(pathlib.Path(os.environ["MICROSOFT_NAMES"]).parent, alone, symlinks=True)
        self.ctl.environment["LD_BIND_NOW"] = "1"  # as Windows does
        return shutil.copy(CLUSCTL, alone)
