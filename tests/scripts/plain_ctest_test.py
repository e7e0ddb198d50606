"""Which tests a build without a preset has."""
import pathlib
import re
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROJECT = f"""cmake_minimum_required(VERSION 3.25)
project(small NONE)
enable_testing()
add_subdirectory(tests)
include("{ROOT}/cmake/quick_tests.cmake")
"""
TESTS = """foreach(label native-only front-end sim long install packages mixed)
  add_test(NAME ${label} COMMAND true)
  set_tests_properties(${label} PROPERTIES LABELS "no-sanitizer;${label}")
endforeach()
add_subdirectory(site)
"""
SITE = """set_directory_properties(PROPERTIES LABELS site)
add_custom_target(daemon ALL COMMAND touch built)
add_test(NAME site COMMAND true)
"""


class PlainBuild(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        (self.folder / "tests/site").mkdir(parents=True)
        for name, text in (".", PROJECT), ("tests", TESTS), ("tests/site", SITE):
            (self.folder / name / "CMakeLists.txt").write_text(text)

    def build(self, *options):
        """Returns the tests, and whether the program of the site's test was built."""
        for command in ["cmake", "-B", "build", *options], ["cmake", "--build", "build"]:
            subprocess.check_output(command, cwd=self.folder)
        shown = subprocess.check_output(["ctest", "--test-dir", "build"], cwd=self.folder, text=True)
        return re.findall(r"Start +\d+: (.*)", shown), (self.folder / "build/tests/site/built").exists()

    def test_only_quick_tests_are_built_and_run_until_all_are_asked_for(self):
        self.assertEqual(self.build(), (["native-only"], False))
        self.assertEqual(self.build("-DCLUSAPI_ALL_TESTS=ON"),
                         (["native-only", "front-end", "sim", "long", "install", "packages", "mixed", "site"], True))


unittest.main()
