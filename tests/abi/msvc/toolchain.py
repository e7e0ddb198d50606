"""Builds programs with Microsoft's ABI and SDK by clang-cl, and runs them under Wine with a MinGW build.

CLUS_BUILD names the build folder, and CLUS_BITS is 64 or 32.
"""
import functools
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
PROGRAMS = HERE / "programs"
BUILD = pathlib.Path(os.environ["CLUS_BUILD"]).resolve()
IS_X86 = os.environ["CLUS_BITS"] == "32"
OUR_HEADERS = f"-I{ROOT / 'include'}"
OUR_LIBRARIES = [BUILD / "lib/clusapi.lib", BUILD / "lib/resutils.lib"]

_scratch = tempfile.TemporaryDirectory(prefix="clusapi-msvc.")
SCRATCH = pathlib.Path(_scratch.name)


def tool(*command, **options):
    result = subprocess.run(command, capture_output=True, text=True, **options)
    if result.returncode != 0:
        raise AssertionError(f"{command[0]} failed:\n{result.stdout}{result.stderr}")
    return result.stdout


def setting(name):
    return tool("bash", "-c", f'. scripts/versions && echo "${name}"', cwd=ROOT).strip()


SDK = pathlib.Path(tool(ROOT / "scripts/windows-sdk").strip())
LLVM = pathlib.Path(f"/usr/lib/llvm-{setting('clang_cl_version')}/bin")


@functools.cache
def compiler():
    """Returns the command. The SDK's headers include each other in any case, so the compiler gets an overlay."""
    folders = sorted((SDK / "include").iterdir())
    roots = [{"name": str(folder), "type": "directory",
              "contents": [{"name": file.name, "type": "file", "external-contents": str(file)}
                           for file in folder.iterdir() if file.is_file()]} for folder in folders]
    overlay = SCRATCH / "overlay.json"
    overlay.write_text(json.dumps({"version": 0, "case-sensitive": "false", "roots": roots}))
    return [LLVM / "clang", "--driver-mode=cl", f"--target={'i686' if IS_X86 else 'x86_64'}-pc-windows-msvc",
            "/c", "/MD", "/Zl", "/GS-", "/Gs1000000", "/W4", "/WX", "-vfsoverlay", overlay,
            *(f"-imsvc{folder}" for folder in [HERE / "runtime", *folders])]


@functools.cache
def compiled(source, *options):
    result = pathlib.Path(tempfile.mkdtemp(dir=SCRATCH), source.stem + ".obj")
    tool(*compiler(), *options, f"/Fo{result}", "--", source)
    return result


@functools.cache
def runtime():
    """Returns the linker's inputs for the C runtime and the system. The x86 import libraries are those of MinGW."""
    vcruntime = SCRATCH / "vcruntime.lib"
    machine = ["i386", "-k"] if IS_X86 else ["i386:x86-64"]
    tool("llvm-dlltool", "-m", *machine, "-d", HERE / "runtime/vcruntime140.def", "-l", vcruntime)
    if IS_X86:
        system = ["/safeseh:no",
                  *(f"/usr/i686-w64-mingw32/lib/lib{name}.a" for name in ("ucrtbase", "kernel32", "ole32"))]
    else:
        system = [SDK / f"lib/{name}.lib" for name in ("ucrt", "kernel32", "ole32")]
    return [compiled(HERE / "runtime/support.c", "/DWIN32_LEAN_AND_MEAN"), vcruntime, *system]


class WineTest(unittest.TestCase):
    """Each case has a folder with the libraries, the tools and a new state folder."""

    def setUp(self):
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=SCRATCH))
        for pattern in ("clus*.dll", "mi.dll", "resutils.dll", "clusctl.exe", "clushost.exe"):
            for file in (BUILD / "bin").glob(pattern):
                (self.folder / file.name).symlink_to(file)

    def link(self, name, *inputs):
        start = "/dll" if name.endswith(".dll") else compiled(HERE / "runtime/program_start.c")
        tool(LLVM / "lld-link", "/nodefaultlib", "/WX", f"/out:{self.folder / name}", start, *inputs, *runtime())
        return self.folder / name

    def run_program(self, program, *arguments, status=0, **variables):
        """Returns what the program wrote to both streams, which are a pipe."""
        environment = dict(os.environ, CLUSAPI_STATE_DIR=f"Z:{self.folder}/state".replace("/", "\\"), **variables)
        result = subprocess.run([ROOT / "scripts/wine", self.folder / program, *arguments], cwd=self.folder,
                                env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True, errors="replace")
        self.assertEqual(result.returncode, status, result.stdout)
        return result.stdout
