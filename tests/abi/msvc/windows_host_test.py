"""What a checkout and a build on Windows need, as far as Linux can check it. Nothing here runs cl.exe."""
import json
import pathlib
import re
import shlex
import shutil
import tempfile
import unittest

from toolchain import BUILD, IS_X86, LLVM, ROOT, SCRATCH, tool

PROCESSOR = "i686" if IS_X86 else "x86_64"


class WindowsHost(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=SCRATCH))

    def configure(self, *options):
        """Configures as on a Windows host, and returns the compiler's commands."""
        (self.folder / "host.cmake").write_text("set(CMAKE_HOST_WIN32 ON)\n")
        tree = self.folder / "build"
        tool("cmake", "-G", "Ninja", "-S", ROOT, "-B", tree, f"-DCMAKE_PROJECT_INCLUDE={self.folder}/host.cmake",
             f"-DCLUSAPI_HEADERS={BUILD}/CMakeFiles/header-links", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON", *options)
        self.assertEqual([path for path in tree.rglob("*") if path.is_symlink()], [])
        return json.loads((tree / "compile_commands.json").read_text())

    def test_build_for_visual_cpp_has_the_trace_and_no_option_of_gcc(self):
        (self.folder / "clang-cl").symlink_to(LLVM / "clang")
        options = [f"-DCMAKE_{language}_{name}" for language in ("C", "CXX")
                   for name in (f"COMPILER={self.folder}/clang-cl", f"COMPILER_TARGET={PROCESSOR}-pc-windows-msvc")]
        commands = self.configure(
            *options, "-DCMAKE_SYSTEM_NAME=Windows", f"-DCMAKE_SYSTEM_PROCESSOR={PROCESSOR}", "-DCLUSAPI_TESTS=ON",
            "-DCMAKE_TRY_COMPILE_TARGET_TYPE=STATIC_LIBRARY", f"-DCMAKE_AR={shutil.which('llvm-lib')}",
            f"-DCMAKE_RC_COMPILER={shutil.which('llvm-rc')}", "-DCMAKE_LINKER=link.exe", "-DCLUSAPI_TLS=ON",
            f"-DCLUSAPI_ZLIB={self.folder}/zlib.lib", f"-DZLIB_INCLUDE_DIR=/usr/{PROCESSOR}-w64-mingw32/include",
            f"-DCLUSAPI_CROSS_TRIPLET={PROCESSOR}-w64-mingw32")  # whose GoogleTest and OpenSSL are never built
        for part in ("trace/entries.cpp", "api_tests.dir", "resutils_tests.dir"):
            self.assertTrue(any(part in each["command"] for each in commands), part)
        for each in commands:
            self.assertNotRegex(each["command"], r" -(W[a-z]|f[a-z]|O[0g]|g1|m[a-z]|include )")
            if each["file"].endswith(".cxx"):
                self.assertIn("/bigobj", each["command"])
        rules = (self.folder / "build/build.ninja").read_text()
        self.assertEqual(re.findall(r"(?m)^  LINK_.* -(?:Wl,|static|municode|nostdlib).*", rules), [])

    if not IS_X86:
        def test_library_finds_its_headers_without_symbolic_links(self):
            commands = self.configure(f"--toolchain={ROOT}/cmake/toolchains/x86_64-w64-mingw32.cmake",
                                      "-DCLUSAPI_TESTS=OFF")
            layers = r"/clus_(api|resutils|model\w*|engine|catalog|supervisor|host)\.dir/"
            batches = [each for each in commands if re.search(layers, each["file"])]
            self.assertGreater(len(batches), 10)
            for each in batches:
                words = shlex.split(each["command"])
                tool(*words[:words.index("-o")], "-M", each["file"], cwd=each["directory"])

        def test_checkout_with_autocrlf_changes_no_file(self):
            names = ["scripts/test", "scripts/versions", "exports.def", "samples/resource_dll/failover.cmd"]
            tool("cp", "--parents", ".gitattributes", *names, self.folder, cwd=ROOT)
            for command in (["init"], ["add", "."], ["checkout-index", "--all", "--prefix=copy/"]):
                tool("git", "--git-dir=.git", "--work-tree=.", "-c", "core.autocrlf=true", *command, cwd=self.folder)
            for name in names:
                self.assertEqual((self.folder / "copy" / name).read_bytes(), (ROOT / name).read_bytes(), name)


unittest.main()
