"""Every code of the library and the runners has words in clusctl and the programs, in Python and in PowerShell."""
import re
import runpy
import subprocess
import sys
import unittest

from codes_test import NUMBER, NUMBERS, codes_of_runners, errors_in_use, read
from manual import ROOT

CODES = set(errors_in_use().values()) | codes_of_runners()
OF_TOOLS = {NUMBERS[name]: words
            for name, words in re.findall(r'(?m)^[A-Z_]+\((\w+),\s*"([^"]+)"', read("src", "error_texts.inc"))
            if name in NUMBERS}


def python_names(module):
    return runpy.run_path(str(ROOT / "python/clusapi" / module))


class Words(unittest.TestCase):
    def test_the_codes_are_found(self):
        self.assertLessEqual({87, 1067, 1460, 5896, 5929, 9005}, CODES)

    def test_the_tools_have_words_for_every_code(self):
        self.assertEqual(CODES - OF_TOOLS.keys(), set())

    def test_python_has_a_name_and_the_same_words(self):
        name_of, meanings = python_names("errors.py")["name_of"], python_names("_meanings.py")["MEANINGS"]
        self.assertEqual([code for code in CODES if not name_of(code)], [])
        self.assertEqual(meanings, {code: words for code, words in OF_TOOLS.items() if code != 0})

    def test_powershell_has_words_for_every_code(self):
        listed = re.findall(rf'\[({NUMBER})\] = "\w', read("powershell/src", "Win32Texts.cs"))
        self.assertEqual(CODES - {int(code, 0) for code in listed}, set())

    def test_the_generated_texts_are_those_of_the_table(self):
        subprocess.run([sys.executable, ROOT / "tools/write-error-texts", "--check"], check=True)


if __name__ == "__main__":
    unittest.main()
