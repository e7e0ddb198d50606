"""The programs that a test starts."""
import os
import pathlib
import subprocess
import sys
import tempfile
import unittest
from unittest import mock

from clusapi.testing import Cluster

OPEN_CLUSTER = "import ctypes; ctypes.CDLL('libclusapi.so').OpenCluster(None)"


def shell(line):
    return subprocess.check_output(line, shell=True, text=True).split()


class Children(unittest.TestCase):
    def test_get_the_library_and_the_name_until_the_test_ends(self):
        before = dict(os.environ)
        with Cluster(computer_name="N2") as cluster:
            self.assertEqual(shell("uname -n; echo $COMPUTERNAME $HOSTNAME"), ["N2"] * 3)
            subprocess.check_call([sys.executable, "-c", OPEN_CLUSTER])
            self.assertEqual(len(cluster.calls("OpenCluster")), 1)
            links = pathlib.Path(os.environ["LD_LIBRARY_PATH"].split(":")[0])
        self.assertEqual(dict(os.environ), before)
        self.assertFalse(links.exists())

    def test_one_that_outlives_the_test_keeps_its_libraries(self):
        temporary = self.enterContext(tempfile.TemporaryDirectory())
        with mock.patch.dict(os.environ, TMPDIR=temporary, LD_LIBRARY_PATH=""), Cluster([]):
            child = subprocess.Popen('echo; read line; ls "$LD_LIBRARY_PATH"', shell=True, stdin=subprocess.PIPE,
                                     stdout=subprocess.PIPE, text=True)
            child.stdout.readline()
        self.assertIn("libclusapi.so", child.communicate()[0])

    def test_variable_turns_preloading_off(self):
        with mock.patch.dict(os.environ, CLUSAPI_PRELOAD="0"), Cluster(computer_name="N2"):
            self.assertEqual(shell("uname -n"), [os.uname().nodename])


if __name__ == "__main__":
    unittest.main()
