"""Where the build takes SQLite from. Each source is a folder with two short files, and no address leaves the disk."""
import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

PROJECT = pathlib.Path(__file__).resolve().parents[2]
PINNED = re.search(r"^sqlite_version=(.*)", (PROJECT / "scripts/versions").read_text(), re.MULTILINE)[1]


class Source(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        self.archive = self.root / "upstream.tar.gz"
        (self.root / "CMakeLists.txt").write_text(
            f'cmake_minimum_required(VERSION 3.25)\nproject(p C)\ninclude("{PROJECT}/cmake/sqlite.cmake")\n')

    def make(self, name, version):
        folder = self.root / name
        folder.mkdir(parents=True)
        (folder / "sqlite3.c").touch()
        (folder / "sqlite3.h").write_text(f'#define SQLITE_VERSION        "{version}"\n')
        return folder

    def publish(self, version):
        self.make("published/sqlite-autoconf", version)
        shutil.make_archive(self.root / "upstream", "gztar", self.root / "published", "sqlite-autoconf")
        return "-DCLUSAPI_SQLITE_SHA256=" + hashlib.sha256(self.archive.read_bytes()).hexdigest()

    def expect(self, status, text, *options):
        result = subprocess.run(
            ["cmake", "-S", self.root, "-B", self.root / "build", "-DCLUSAPI_SQLITE_URL=" + self.archive.as_uri(),
             *options], env=dict(os.environ, CLUSAPI_CACHE=str(self.root / "cache")), text=True,
            stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.assertIn(text, " ".join(result.stdout.split()))
        self.assertEqual(result.returncode, status, result.stdout)

    def test_named_folder_comes_before_the_cache_and_that_before_the_archive(self):
        self.expect(0, "SQLite 3.98.0: a hidden copy", self.publish("3.98.0"))
        self.make("cache/sqlite/for-3.41.0", "3.41.0")
        self.expect(0, "SQLite 3.98.0: a hidden copy")
        self.make("cache/sqlite/for-" + PINNED, PINNED)
        self.expect(0, f"SQLite {PINNED}: a hidden copy")
        self.expect(0, "SQLite 3.45.0: a hidden copy", f"-DCLUSAPI_SQLITE_SOURCE={self.make('mine', '3.45.0')}")

    def test_archive_is_fetched_once(self):
        self.expect(0, "Downloading", self.publish("3.98.0"))
        self.archive.unlink()
        self.expect(0, "SQLite 3.98.0: a hidden copy")

    def test_archive_with_another_checksum_is_refused(self):
        self.publish("3.98.0")
        self.expect(1, "has the checksum")

    def test_named_folder_without_a_usable_source_is_refused(self):
        self.expect(1, "lacks sqlite3.c", f"-DCLUSAPI_SQLITE_SOURCE={self.root}")
        self.expect(1, "needs 3.40 or newer", f"-DCLUSAPI_SQLITE_SOURCE={self.make('old', '3.39.4')}")

    def test_without_a_source_the_system_library_is_taken_and_its_cost_is_told(self):
        system = self.make("system", "3.40.1")
        self.expect(0, "There is no source of SQLite. SQLite 3.40.1: the system's library, which clusapi then shares",
                    f"-DSQLite3_INCLUDE_DIR={system}", f"-DSQLite3_LIBRARY={system}/libsqlite3.so")

    def test_without_any_sqlite_the_remedy_is_told(self):
        self.expect(1, "run scripts/install-dependencies", "-DCMAKE_DISABLE_FIND_PACKAGE_SQLite3=ON")


unittest.main()
