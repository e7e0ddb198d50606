"""pip install is all that the pytest example needs. No test uses a package index."""
import base64
import csv
import hashlib
import tarfile
import unittest
import zipfile

from consumer import ROOT, WINE, Consumer, main, package, windows_path, windows_python

INSTALL = ["-m", "pip", "install", "--no-index", "--no-cache-dir", "--disable-pip-version-check"]
VENV = ["-m", "venv", "--without-pip", "--system-site-packages", "venv"]  # pip and pytest are those of the system
WITHOUT_DECLARATION = """
def test_has_the_fixture_and_the_library_of_the_wheel(cluster):
    assert "_native" in cluster.api._name
"""


class Pip(Consumer):
    def linux_environment(self):
        self.call("/usr/bin/python3", *VENV)
        return ["venv/bin/python"]

    def check_examples(self, python):
        self.copy_example("pytest").rename(self.folder / "example")
        (self.folder / "test_plain.py").write_text(WITHOUT_DECLARATION)
        for tests in ("example", "test_plain.py"):
            self.assertIn("1 passed", self.call(*python, "-m", "pytest", "--basetemp=temp", tests))


class Wheel(Pip):
    def test_forms_a_cluster_on_linux(self):
        python, clusctl = self.linux_environment(), "venv/bin/clusctl"
        self.call(*python, *INSTALL, package("*linux*.whl"))
        self.check_examples(python)
        self.assertRegex(self.call(clusctl, "run", "--node", "A,B", "--", clusctl, "node", "list"), r"B +2 +Up")
        self.call(clusctl, "nonsense", status=64)
        sample = next(self.folder.glob("venv/lib/*/site-packages/clusapi/clusters/file-server.json"))
        self.assertIn("Online", self.call(clusctl, "run", "--from", sample, "--", clusctl, "group", "list"))
        (self.folder / "site.json").write_text(  # only the network module reads certificates
            '{"engine": "clusnode", "clusnode": {"machines": ["127.0.0.1"], "certificate": "site.json"}}')
        self.assertIn("cannot be used", self.call(clusctl, "cluster", "list", status=1, CLUSAPI_CONFIG="site.json"))

    def test_forms_a_cluster_under_wine(self):
        self.call(WINE, windows_python(), *VENV)
        python, clusctl = [WINE, "venv/Scripts/python.exe"], windows_path(self.folder / "venv/Scripts/clusctl.exe")
        self.call(*python, *INSTALL, windows_path(package("*win_amd64.whl")))
        self.check_examples(python)
        self.assertRegex(self.call(WINE, clusctl, "run", "--node", "A,B", "--", clusctl, "node", "list"), r"B +2 +Up")
        self.call(WINE, clusctl, "nonsense", status=64)

    def test_cleanup_under_wine_spares_the_targets_of_links(self):
        for name in "project", "with_folder", "with_file", "plain/sub":
            (self.folder / name).mkdir(parents=True)
        (self.folder / "project/main.c").touch()
        (self.folder / "with_folder/link").symlink_to(self.folder / "project")
        (self.folder / "with_file/link").symlink_to(self.folder / "project/main.c")
        script = "import runpy, sys; list(map(runpy.run_path(sys.argv[1])['remove_tree'], sys.argv[2:]))"
        self.call(WINE, windows_python(), "-c", script, windows_path(ROOT / "python/clusapi/_trees.py"),
                  "with_folder", "with_file", "plain")
        self.assertTrue((self.folder / "project/main.c").exists())
        self.assertFalse((self.folder / "plain").exists())

    def test_is_refused_on_another_platform(self):
        said = self.call(*self.linux_environment(), *INSTALL, package("*win_amd64.whl"), status=1)
        self.assertIn("not a supported wheel", said)

    def test_records_every_file_with_its_hash(self):
        with zipfile.ZipFile(package("*linux*.whl")) as wheel:
            *rows, record = csv.reader(wheel.read(wheel.namelist()[-1]).decode().splitlines())
            self.assertCountEqual([row[0] for row in [*rows, record]], wheel.namelist())
            for name, digest, _ in rows:
                self.assertEqual(base64.urlsafe_b64decode(digest.removeprefix("sha256=") + "="),
                                 hashlib.sha256(wheel.read(name)).digest())


@unittest.skipUnless((ROOT / ".git").exists(), "this is not a git checkout")
class Source(Pip):
    """These use the last commit, not the working tree."""

    def commit(self):
        return self.call("git", "rev-parse", "HEAD", cwd=ROOT).strip()

    def test_git_url_forms_a_cluster(self):
        python, commit = self.linux_environment(), self.commit()
        self.call(*python, *INSTALL, f"git+{ROOT.as_uri()}@{commit}")
        self.check_examples(python)
        self.assertIn(f"({commit[:12]})", self.call("venv/bin/clusctl", "--version"))

    def test_missing_cmake_is_named(self):
        self.assertIn("needs cmake", self.call(*self.linux_environment(), *INSTALL, ROOT, status=1, PATH="/missing"))

    def test_archive_builds_without_git_and_knows_its_commit(self):
        name = self.call("python3", "-Bc", "import build_backend; print(build_backend.build_sdist('.'))",
                         PYTHONPATH=ROOT / "packaging").strip()
        with tarfile.open(self.folder / name) as archive:
            archive.extractall(self.folder)
        self.call("cmake", "-S", name.removesuffix(".tar.gz"), "-B", "build", "-DCLUSAPI_TESTS=OFF")
        self.call("cmake", "--build", "build", "--target", "clus_version")
        self.assertTrue(self.commit()[:12].encode() in (self.folder / "build/lib/libclus_version.a").read_bytes())


if __name__ == "__main__":
    main()
