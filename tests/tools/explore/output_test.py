"""Long output is compared whole, or refused.    output_test.py BUILD/bin"""
import subprocess
import sys
import unittest

BIN = sys.argv.pop()


def explore(megabytes, *options):
    script = f'"$0" monitor faulty json 2>/dev/null; yes {"x" * 1023} | head -n {megabytes * 1024}'
    return subprocess.run([BIN + "/clusctl", "explore", "--node=N1,N2,N3", "--keep=never", *options,
                           "--only=OpenCluster:1:ERROR_ACCESS_DENIED", "--", "sh", "-c",
                           '"$1" node pause N3; ' + script, BIN + "/table_programs", BIN + "/clusctl"],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


class LongOutput(unittest.TestCase):
    def test_its_first_line_counts(self):
        self.assertIn("loses its alarm", explore(5).stdout[-1000:])

    def test_it_has_a_limit_where_it_is_compared(self):
        refused = explore(16)
        self.assertEqual(1, refused.returncode)
        self.assertIn("more than 16 MiB", refused.stderr)
        self.assertEqual(0, explore(16, "--ignore=wrong-result").returncode)


if __name__ == "__main__":
    unittest.main()
