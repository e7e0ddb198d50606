"""One copy of the library serves a process, and a second one explains its refusals."""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import unittest

COUNT = "print(len({line.split()[-1] for line in open('/proc/self/maps') if '/libclusapi.so' in line}))"


class OneCopy(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        self.other = shutil.copy(pathlib.Path(os.environ["CLUS_LIBRARIES"], "libclusapi.so.1"), self.folder)

    def python(self, *lines, under=()):
        code = "\n".join(["import clusapi, clusapi.testing, ctypes", *lines])
        return subprocess.check_output([*under, sys.executable, "-c", code], text=True)

    def test_the_package_takes_the_copy_that_is_loaded(self):
        self.assertEqual(self.python(f"ctypes.CDLL({self.other!r})", "clusapi.load()", COUNT), "1\n")

    def test_the_package_takes_the_copy_that_run_offers(self):
        shutil.copy(pathlib.Path(os.environ["CLUS_LIBRARIES"], "libclusapi-preload.so"), self.folder)
        run = [shutil.copy(shutil.which("clusctl"), self.folder), "run", "--keep=never", "--"]
        self.assertEqual(self.python("clusapi.load()", "ctypes.CDLL('libclusapi.so')", COUNT, under=run), "1\n")

    def test_a_second_copy_says_why_it_refuses_a_handle(self):
        said = self.python("with clusapi.testing.Cluster() as cluster:", f"  other = clusapi.load({self.other!r})",
                           "  print(other.OpenClusterNode(cluster.handle, 'N1') or other.error())")
        self.assertIn("second copy", said)


if __name__ == "__main__":
    unittest.main()
