"""The build backend (PEP 517) for `pip install` of a checkout or a git URL.

It uses only the standard library, so the build needs no package index.
The environment variable CMAKE_ARGS adds arguments for CMake. The config setting build-dir names the build folder.
"""
import os
import shlex
import shutil
import subprocess
import sysconfig
import tempfile
from pathlib import Path
from typing import Optional, Union

from installation import Installation
from project import ROOT
from wheel_package import INFO_FOLDER, NAME, metadata, write_wheel

Settings = Optional[dict[str, str]]


def _run(program: str, *arguments: Union[str, Path]) -> None:
    advice = "Install a wheel, or what docs/contributing/building.md lists for a build from source."
    if not shutil.which(program):
        raise SystemExit(f"Building clusapi needs {program}, which is not in PATH. {advice}")
    if subprocess.run([program, *arguments], cwd=ROOT, check=False).returncode != 0:
        raise SystemExit(f"{program} failed; see its output above. {advice}")


def _cmake_arguments() -> list[str]:
    arguments = ["-DCLUSAPI_TESTS=OFF", "-DCLUSAPI_SAMPLES=ON", "-DCLUSAPI_TLS=OFF"]
    if os.name != "nt":
        # Use -Og, like the CMake preset `linux`, because it compiles in a third of the time of a release build.
        os.environ.setdefault("CMAKE_BUILD_TYPE", "Debug")
        arguments += [f"-DCMAKE_{language}_FLAGS_DEBUG=-Og -DNDEBUG" for language in ("C", "CXX")]
    elif "VCPKG_ROOT" in os.environ:
        processor = {"win32": "x86", "win-arm64": "arm64"}.get(sysconfig.get_platform(), "x64")
        arguments += ["--toolchain", os.environ["VCPKG_ROOT"] + "/scripts/buildsystems/vcpkg.cmake",
                      f"-DVCPKG_TARGET_TRIPLET={processor}-windows-static",
                      "-DCMAKE_MSVC_RUNTIME_LIBRARY=MultiThreaded"]
        if "CMAKE_GENERATOR" not in os.environ:
            arguments += ["-A", "Win32" if processor == "x86" else processor]
    return arguments + shlex.split(os.environ.get("CMAKE_ARGS", "").replace(os.sep, "/"))


def _configuration(build: Path) -> list[str]:
    """Returns `--config Release` if the build uses a multi-configuration CMake generator, or else no arguments."""
    return ["--config", "Release"] if b"CMAKE_CONFIGURATION_TYPES:" in (build / "CMakeCache.txt").read_bytes() else []


def prepare_metadata_for_build_wheel(metadata_directory: str, config_settings: Settings = None) -> str:
    folder = Path(metadata_directory, INFO_FOLDER)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "METADATA").write_bytes(metadata())
    return INFO_FOLDER


def build_wheel(wheel_directory: str, config_settings: Settings = None,
                metadata_directory: Optional[str] = None) -> str:
    build = ROOT / (config_settings or {}).get("build-dir", "build/wheel")
    jobs = os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL") or str(os.cpu_count() or 1)
    _run("cmake", "-S", ROOT, "-B", build, *_cmake_arguments())
    _run("cmake", "--build", build, *_configuration(build), "--parallel", jobs, "--target", "installed")
    with tempfile.TemporaryDirectory() as prefix:
        _run("cmake", "--install", build, *_configuration(build), "--strip", "--prefix", prefix)
        return write_wheel(Path(wheel_directory), Installation(Path(prefix))).name


def build_sdist(sdist_directory: str, config_settings: Settings = None) -> str:
    """Writes a source distribution of git's HEAD, without uncommitted changes, and returns its file name."""
    archive = Path(sdist_directory, NAME + ".tar.gz").resolve()
    with tempfile.TemporaryDirectory() as folder:
        information = Path(folder, "PKG-INFO")
        information.write_bytes(metadata())
        _run("git", "archive", f"--prefix={NAME}/", "--add-file", information, "--output", archive, "HEAD")
    return archive.name
