"""The fixture, in a run of pytest."""
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

TESTS = """
import pytest

pytest_plugins = ["clusapi.pytest_plugin"]
pytestmark = pytest.mark.cluster(name="DB", nodes=["X"])


@pytest.mark.cluster(["A", "B"], addresses="10.0.0.10/24")
def test_fails(cluster):
    assert not cluster.api.CreateClusterGroup(cluster.handle, "Web")


def test_has_its_own(cluster):
    assert (cluster.name, [node["name"] for node in cluster.json("node", "list")]) == ("DB", ["X"])
    assert cluster.api.CreateClusterGroup(cluster.handle, "Web")
"""

FROM_FILE = """
import pytest


@pytest.mark.cluster(file="sql.json")
def test_has_the_cluster_of_the_file(cluster):
    assert (cluster.name, cluster.state("node", "B")) == ("SQL", "Up")
    assert cluster.api.OpenClusterGroup(cluster.handle, "Instance")
"""

ENDS_EARLY = """
import pytest
from clusapi.testing import Cluster

pytestmark = pytest.mark.parametrize("end", [pytest.fail, pytest.skip, print], ids=["fail", "skip", "print"])


@pytest.mark.cluster(fail_on_warnings=True)
def test_fixture(cluster, end):
    cluster.fault(function="MoveClusterGroup")
    end("early")


def test_block(tmp_path, end):
    with Cluster(folder=tmp_path, fail_on_warnings=True) as own:
        own.fault(function="MoveClusterGroup")
        end("early")
"""

BROKEN = """
import pytest
from clusapi.testing import Cluster


@pytest.fixture(scope="module")
def broken():
    own = Cluster()
    raise KeyError(own)


def test_has_a_broken_fixture(broken):
    pass


def test_fails_before_its_close():
    own = Cluster()
    assert not own


def test_is_not_affected(cluster):
    pass
"""


@unittest.skipUnless(shutil.which("pytest-3"), "there is no pytest-3")
class Fixture(unittest.TestCase):
    def test_failed_test_shows_its_log_and_keeps_its_folder(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "test_it.py").write_text(TESTS, encoding="ascii")
            said = subprocess.run(["pytest-3", "--strict-markers", "-p", "clusapi.pytest_plugin", "--basetemp=kept"],
                                  cwd=folder, stdout=subprocess.PIPE, text=True, check=False).stdout
            self.assertIn("1 failed, 1 passed", said)
            self.assertIn("cluster DB was created with 2 nodes", said)
            self.assertTrue(pathlib.Path(re.search(r"CLUSAPI_STATE_DIR=(\S+)", said)[1], "cluster.db").exists())

    def test_suite_example_passes_without_warnings_and_a_marker_takes_several_nodes(self):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(pathlib.Path(__file__).parents[2] / "examples/suite", folder, dirs_exist_ok=True)
            pathlib.Path(folder, "test_it.py").write_text(
                'import pytest\n@pytest.mark.cluster("A", "B")\ndef test_it(cluster): cluster.state("node", "B")\n')
            said = subprocess.run(["pytest-3", "--basetemp=kept"], cwd=folder, stdout=subprocess.PIPE, text=True).stdout
            self.assertIn("= 3 passed in", said)

    def test_copied_examples_pass_with_a_plain_pytest(self):
        with tempfile.TemporaryDirectory() as folder:
            shutil.copytree(pathlib.Path(__file__).parents[2] / "examples", pathlib.Path(folder, "tests"))
            done = subprocess.run(["pytest-3", "--strict-markers", "--basetemp=kept"], cwd=folder,
                                  stdout=subprocess.PIPE, text=True, check=False)
            self.assertRegex(done.stdout, r"= \d+ passed in")

    def test_interrupted_test_with_a_warning_keeps_the_summary(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "test_it.py").write_text(
                'def test_fails(): assert False\n'
                'def test_it(cluster): cluster.fault(function="MoveClusterGroup"); raise KeyboardInterrupt\n')
            done = subprocess.run(["pytest-3", "-p", "clusapi.pytest_plugin", "-W", "error::UserWarning",
                                   "--basetemp=kept"], cwd=folder, capture_output=True, text=True, check=False)
            self.assertEqual(2, done.returncode, done.stderr)
            self.assertIn("1 failed in", done.stdout)

    def test_cluster_that_a_failure_leaves_open_does_not_block_the_next(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "test_it.py").write_text(BROKEN, encoding="ascii")
            said = subprocess.run(["pytest-3", "-p", "clusapi.pytest_plugin", "--basetemp=kept"], cwd=folder,
                                  stdout=subprocess.PIPE, text=True, check=False).stdout
            self.assertIn("1 failed, 1 passed, 1 error", said)

    def test_warnings_fail_only_a_test_that_has_passed(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "test_it.py").write_text(ENDS_EARLY, encoding="ascii")
            said = subprocess.run(["pytest-3", "-p", "clusapi.pytest_plugin", "--basetemp=kept"], cwd=folder,
                                  stdout=subprocess.PIPE, text=True, check=False).stdout
            self.assertRegex(said, "3 failed, 1 passed, 2 skipped, .*1 error in")
            self.assertIn("test_block[fail] - Failed: early", said)

    def test_marker_without_the_fixture_warns_and_fails_nothing(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "test_it.py").write_text(
                'import pytest\n@pytest.mark.cluster([])\ndef test_it(): pass\n')
            for action in "default", "error::pytest.PytestWarning":
                done = subprocess.run(["pytest-3", "-s", "-p", "clusapi.pytest_plugin", "-W", action], cwd=folder,
                                      stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=True)
                self.assertIn('The marker "cluster" has no effect', done.stdout)

    def test_marker_of_a_module_is_silent_if_one_of_its_tests_uses_it(self):
        with tempfile.TemporaryDirectory() as folder:
            pathlib.Path(folder, "test_it.py").write_text(
                'import pytest\npytestmark = pytest.mark.cluster([])\ndef test_a(): pass\ndef test_b(cluster): pass\n')
            said = subprocess.check_output(["pytest-3", "-p", "clusapi.pytest_plugin", "--basetemp=kept"], cwd=folder)
            self.assertNotIn(b"has no effect", said)

    def test_cluster_comes_from_a_file_beside_the_test(self):
        with tempfile.TemporaryDirectory() as folder:
            tests = pathlib.Path(folder, "tests")
            tests.mkdir()
            (tests / "test_it.py").write_text(FROM_FILE, encoding="ascii")
            (tests / "sql.json").write_text('{"name": "SQL", "nodes": {"A": {}, "B": {}}, "groups": {"Instance": {}}}')
            said = subprocess.run(["pytest-3", "-p", "clusapi.pytest_plugin", "--basetemp=kept", "tests"],
                                  cwd=folder, stdout=subprocess.PIPE, text=True, check=False).stdout
            self.assertRegex(said, "= 1 passed")


if __name__ == "__main__":
    unittest.main(verbosity=2)
