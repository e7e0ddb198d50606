"""Which clusapi.dll Python for Windows loads when the package was copied beside a program. Wine has one in System32."""
import shutil

from consumer import WINE, Consumer, main, windows_path, windows_python

PROGRAM = """
import clusapi, ctypes
try:
    print("ours" if hasattr(clusapi.load(), "ClusapiGetErrorCause") else "system")
except OSError as error:
    print("still loaded" if ctypes.windll.kernel32.GetModuleHandleW("clusapi.dll") else error)
"""
SYSTEM_DLL = r"C:\windows\system32\clusapi.dll"


class Search(Consumer):
    def setUp(self):
        super().setUp()
        self.python = windows_python()
        self.unpacked = self.unpack("*.zip")
        shutil.copytree(self.unpacked / "python/clusapi", self.folder / "clusapi")

    def load(self, before="", **variables):
        (self.folder / "main.py").write_text(before + PROGRAM)
        return self.call(WINE, self.python, "-S", "main.py", **variables).strip()

    def binaries(self, processor):
        return windows_path(self.unpacked / processor / "bin")

    def test_missing_library_is_an_error(self):
        self.assertIn("clusapi.dll was not found", self.load())

    def test_program_in_system32_does_not_get_the_system_dll(self):
        self.assertIn("was not found", self.load(r"import sys; sys.argv[0] = 'C:/windows/system32/main.py'"))

    def test_path_is_searched_past_the_other_bitness(self):
        self.assertEqual(self.load(WINEPATH=self.binaries("x86") + ";" + self.binaries("x64")), "ours")

    def test_system_dll_that_is_already_loaded_is_passed_over(self):
        before = f"import ctypes; ctypes.WinDLL({SYSTEM_DLL!r})"
        self.assertEqual(self.load(before, WINEPATH=self.binaries("x64")), "ours")

    def test_added_dll_directory_is_searched(self):
        self.assertEqual(self.load(f"import os; os.add_dll_directory({self.binaries('x64')!r})"), "ours")

    def test_system_dll_is_loaded_on_request(self):
        self.assertEqual(self.load(CLUSAPI_LIBRARY=SYSTEM_DLL), "system")

    def test_installation_serves_x64_but_not_arm64(self):
        installed = f"import sys, sysconfig; sys.path[0] = {windows_path(self.unpacked / 'python')!r}\n"
        self.assertEqual(self.load(installed), "ours")
        self.assertIn("was not found", self.load(installed + "sysconfig.get_platform = lambda: 'win-arm64'"))


if __name__ == "__main__":
    main()
