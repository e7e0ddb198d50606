"""Locates the native library and the clusctl program that were installed together with this Python package."""
import pathlib
import sys
import sysconfig
from typing import List


def _windows_processor() -> str:
    """Returns the interpreter's architecture: arm64, x64 or x86. Under emulation, it differs from the hardware's."""
    platform = sysconfig.get_platform()
    if "arm64" in platform or "aarch64" in platform:
        return "arm64"
    return "x64" if sys.maxsize > 2 ** 32 else "x86"


def wheel_folder() -> pathlib.Path:
    """Returns the folder that holds the native binaries if this package was installed from a wheel."""
    native = pathlib.Path(__file__).resolve().with_name("_native")
    return native / _windows_processor() / "bin" if sys.platform == "win32" else native


def folders() -> List[pathlib.Path]:
    """Returns the folders to search for the native libraries and programs that were installed with this package.

    The list is empty if the package is neither from a wheel nor in its usual place in an installation.
    """
    if wheel_folder().is_dir():
        return [wheel_folder()]
    above = pathlib.Path(__file__).resolve().parent.parent
    if sys.platform == "win32":
        processor = _windows_processor()
        return [above.parent / processor / "bin", above.parent / "bin"] if above.name == "python" else []
    if above.parts[-3:] != ("share", "clusapi", "python"):
        return []
    prefix = above.parents[2]
    of_processor = sysconfig.get_config_var("MULTIARCH") or ""
    return [prefix / "lib" / of_processor, prefix / "lib64", prefix / "lib", prefix / "bin"]
