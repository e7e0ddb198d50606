"""What every package must contain, and how its binaries identify themselves."""
import re
import shutil
import sys
import zipfile

from consumer import ROOT, WINE, Consumer, main, package

sys.path.insert(0, str(ROOT / "packaging"))
from manylinux import BASELINE, unmet_needs  # noqa: E402

NUGET = ["*.nupkg"] if shutil.which("dotnet") else []
RUNTIME = ["clusapi.dll", "resutils.dll", "clusapi-net.dll", "clusctl.exe", "clushost.exe", "clusapi_preload.dll",
           "cluspreload.exe", "mi.dll", "clusapi-cim.dll"]


class Contents(Consumer):
    def setUp(self):
        super().setUp()
        self.version = package("*.zip").name.split("-")[1]

    def test_every_package_has_the_version_the_manual_and_the_cluster_files(self):
        pages = ["README.md", "THIRD-PARTY-NOTICES.txt", "include/clusapi/cluster.h",
                 *(str(page.relative_to(ROOT)) for page in ROOT.glob("docs/*/*")),
                 *("clusters/" + file.name for file in ROOT.glob("samples/clusters/*")), "cluster.schema.json"]
        for pattern in ("*.deb", "*.tar.gz", "*.zip", "*linux*.whl", "*win_amd64.whl", "*win32.whl", *NUGET):
            lister = ["dpkg-deb", "--contents"] if pattern == "*.deb" else ["cmake", "-E", "tar", "tf"]
            listed = self.call(*lister, package(pattern))
            self.assertEqual([page for page in pages if page not in listed], [], pattern)
            self.assertIn(self.version, package(pattern).name)

    def test_windows_binaries_come_with_the_notices_of_their_runtime(self):
        for pattern in ("*.zip", "*win_amd64.whl", "*win32.whl", *NUGET):
            with zipfile.ZipFile(package(pattern)) as archive:
                notices = [archive.read(name) for name in archive.namelist() if name.endswith("NOTICES.txt")]
            self.assertIn(b"winpthreads", b"".join(notices), pattern)

    def test_linux_binaries_load_on_the_oldest_supported_system(self):
        own = {"libclusapi.so.1", "libresutils.so.1"}
        documented = {"libssl.so.3", "libcrypto.so.3", "OPENSSL_3.0.0", "libmnl.so.0", "LIBMNL_1.0", "LIBMNL_1.1",
                      "LIBMNL_1.2", "libsystemd.so.0", *(f"LIBSYSTEMD_{number}" for number in range(209, 253))}
        for pattern in (f"*-{BASELINE}_*.whl", "*.tar.gz", *NUGET):
            folder = self.folder / package(pattern).name
            folder.mkdir()
            self.call("cmake", "-E", "tar", "xf", package(pattern), cwd=folder)
            binaries = [file for file in folder.rglob("*") if file.is_file() and file.read_bytes()[:4] == b"\x7fELF"]
            self.assertIn("libclusapi-net.so", [file.name for file in binaries])
            for file in binaries:
                may_need_more = file.name in ("libclusapi-net.so", "clusnode") and not pattern.endswith(".whl")
                self.assertLessEqual(unmet_needs(file, BASELINE), own | documented if may_need_more else own, file)

    def test_every_windows_package_has_what_clusctl_run_needs(self):
        places = [(pattern, f"{processor}/native" if pattern in NUGET else f"{processor}/bin")
                  for pattern in ("*.zip", "*win_amd64.whl", "*win32.whl", *NUGET) for processor in ("x64", "x86")]
        for pattern, folder in places + ([("*.zip", "powershell/FailoverClusters")] if NUGET else []):
            with zipfile.ZipFile(package(pattern)) as archive:
                listed = "\n".join(archive.namelist())
            self.assertEqual([name for name in RUNTIME if f"{folder}/{name}" not in listed], [], (pattern, folder))

    def test_the_zip_has_the_comparison_without_the_job_that_forms_a_cluster(self):
        def files(folder):
            return {file.relative_to(folder).as_posix() for file in folder.rglob("*") if file.is_file()}

        packed = files(self.unpack("*.zip") / "compare")
        self.assertIn("compare.cmd", packed)
        sources = files(ROOT / "tools/compare")
        self.assertEqual(packed, {name for name in sources if not name.startswith("new-cluster/")})

    def test_windows_binaries_have_a_version_resource_a_matching_pdb_and_a_manifest(self):
        binaries = [file for file in self.unpack("*.zip").glob("x*/bin/*") if file.suffix != ".pdb"]
        self.assertGreater(len(binaries), len(RUNTIME))
        for file in binaries:
            with self.subTest(file=file):
                image, pdb = file.read_bytes(), file.with_suffix(".pdb")
                text = image.replace(b"\0", b"").decode("latin-1")
                self.assertTrue("FileVersion" + self.version in text)
                self.assertTrue("OriginalFilename" + file.name in text)
                self.assertEqual('level="asInvoker"' in text, file.suffix == ".exe")
                guid = re.search(b"RSDS(.{16})...." + pdb.name.encode(), image, re.DOTALL)[1]
                self.assertTrue(guid in pdb.read_bytes())

    def check_versions(self, programs, *emulator):
        # Only clusctl starts cluspreload. console_caller is a sample that compiles alone, and has no --version.
        programs = [each for each in programs if each.stem not in ("cluspreload", "console_caller")]
        self.assertTrue(programs)
        commit = r" \([0-9a-f]{12}\)$" if (ROOT / ".git").exists() else ""
        for program in programs:
            self.assertRegex(self.call(*emulator, program, "--version"), f"^{program.stem} {self.version}{commit}")

    def test_linux_programs_print_version_and_commit(self):
        self.check_versions(list(self.unpack("*.tar.gz").glob("bin/*")))

    def test_windows_programs_print_version_and_commit(self):
        self.check_versions(self.unpack("*.zip").glob("x64/bin/*.exe"), WINE)


if __name__ == "__main__":
    main()
