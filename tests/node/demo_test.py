"""`scripts/demo failover`, with the programs of the present build."""
import contextlib
import os
import pathlib
import signal
import subprocess
import tempfile
import unittest

from machines import BIN, LONG_S, PROJECT, main, soon
from web import Web


def processes_naming(text):
    found = []
    for file in pathlib.Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            found += [file.parent.name] if text.encode() in file.read_bytes() else []
    return found


@unittest.skipUnless(Web.is_installed(), "it takes nginx")
class Demo(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.demo = self.enterContext(subprocess.Popen(
            [PROJECT / "scripts/demo", "failover"], env=dict(os.environ, TMPDIR=self.folder, CLUSAPI_BIN=str(BIN)),
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, start_new_session=True,
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)))
        self.addCleanup(self.demo.terminate)

    def finish(self, status):
        printed = self.demo.communicate(timeout=2 * LONG_S)[0]
        self.assertEqual((self.demo.returncode, os.listdir(self.folder)), (status, []), printed)
        soon(lambda: not processes_naming(self.folder))
        return printed

    def test_tells_how_long_the_client_has_waited_and_leaves_nothing(self):
        self.assertRegex(self.finish(0), r"(?s)(n\d) loses its power.*to wait \d+\.\d seconds, and (?!\1)n\d serves")

    def test_leaves_nothing_after_ctrl_c(self):
        self.assertTrue(any("clusnode join" in line for line in self.demo.stdout))
        os.killpg(self.demo.pid, signal.SIGINT)
        self.finish(130)


main()
