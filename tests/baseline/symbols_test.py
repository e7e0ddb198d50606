"""Linux binaries need nothing that the oldest supported system lacks.  symbols_test.py BINARY..."""
import platform
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "packaging"))
from manylinux import BASELINE, oldest_tag, unmet_needs  # noqa: E402

WAITS = "void WAIT(void); void f(void) { WAIT(); }".replace(
    "WAIT", "_ZNSt18condition_variable4waitERSt11unique_lockISt5mutexE")


@unittest.skipUnless(platform.libc_ver() == ("glibc", "2.36"), "portable binaries are built on Debian 12")
class Symbols(unittest.TestCase):
    def library(self, source, *options):
        path = Path(self.enterContext(tempfile.TemporaryDirectory()), "libtest.so")
        subprocess.run(["cc", "-shared", "-fPIC", "-xc", "-", "-o", path, *options], input=source.encode(), check=True)
        return path

    def test_our_binaries_load_on_the_oldest_system(self):
        for binary in map(Path, sys.argv[1:]):
            self.assertEqual(unmet_needs(binary, BASELINE) - {"libclusapi.so.1", "libsqlite3.so.0"}, set(), binary)

    def test_newer_symbol_gives_a_newer_tag(self):
        library = self.library(WAITS, "-lstdc++")
        self.assertEqual(unmet_needs(library, BASELINE), {"GLIBCXX_3.4.30"})
        self.assertEqual(oldest_tag([library]), "manylinux_2_39")

    def test_library_that_not_every_system_has_gives_no_tag(self):
        self.assertEqual(oldest_tag([self.library("")]), BASELINE)
        self.assertIsNone(oldest_tag([self.library("", "-Wl,--no-as-needed", "-lgomp")]))


unittest.main(argv=sys.argv[:1], verbosity=2)
