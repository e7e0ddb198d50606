"""scripts/count-cases, on reports that CTest itself writes."""
import pathlib
import subprocess
import tempfile
import unittest

COUNT = pathlib.Path(__file__).resolve().parents[2] / "scripts/count-cases"
GOOGLETEST = "[==========] %d tests from 2 test suites ran. (3 ms total)\n[  PASSED  ] %d tests.\n"


def count(output="", status=0, program="/bin/sh"):
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / "output").write_text(output)
        (folder / "CTestTestfile.cmake").write_text(
            f'add_test(t {program} -c "cat output && exit {status}")\n'
            "set_tests_properties(t PROPERTIES SKIP_RETURN_CODE 77)\n")
        subprocess.run(["ctest", "--output-junit", "report.xml"], cwd=folder, capture_output=True, check=False)
        lines = subprocess.check_output([COUNT, folder / "report.xml"], text=True).splitlines()
    return [line.replace("\t", " ") for line in lines]


class Cases(unittest.TestCase):
    def test_any_program_is_one_case(self):
        self.assertEqual(count(), ["passed 1 t"])
        self.assertEqual(count(status=1), ["failed 1 t"])
        self.assertEqual(count(status=77), ["skipped 1 t"])

    def test_program_that_is_not_built_fails(self):
        self.assertEqual(count(program="/no/such/program"), ["failed 1 t"])

    def test_googletest_cases_are_counted_also_when_skipped(self):
        self.assertEqual(count(GOOGLETEST % (9, 7) + "[  SKIPPED ] 2 tests.\n"), ["passed 7 t", "skipped 2 t"])

    def test_reasons_of_skips_are_given_once_each(self):
        self.assertEqual(count("skipped: no etcd\n", 77), ["skipped 1 t", "reason 1 no etcd"])
        self.assertEqual(count("a.cpp:7: Skipped\nno disk\n" * 2 + GOOGLETEST % (9, 7) + "[  SKIPPED ] 2 tests.\n")[1:],
                         ["skipped 2 t", "reason 2 no disk"])
        self.assertEqual(count("test_a (x) ... skipped 'no git'\nRan 4 tests in 0.1s\n\nOK (skipped=1)\n")[1:],
                         ["skipped 1 t", "reason 1 no git"])

    def test_failed_case_is_named(self):
        self.assertEqual(count("[  FAILED  ] Store.keeps (1 ms)\n" + GOOGLETEST % (9, 8), 1),
                         ["passed 8 t", "failed 1 t Store.keeps"])

    def test_failure_after_the_last_case_counts(self):
        self.assertEqual(count(GOOGLETEST % (9, 9), 1), ["passed 9 t", "failed 1 t"])

    def test_filter_that_matches_nothing_fails(self):
        self.assertEqual(count(GOOGLETEST % (0, 0)), ["failed 1 t ran no case"])

    def test_unittest_cases_are_counted(self):
        self.assertEqual(count("Ran 4 tests in 0.1s\n\nOK (skipped=1)\n"), ["passed 3 t", "skipped 1 t"])
        self.assertEqual(count("FAIL: test_a (x)\nRan 4 tests in 0.1s\n\nFAILED (failures=1, errors=1)\n", 1),
                         ["passed 2 t", "failed 2 t test_a"])


unittest.main()
