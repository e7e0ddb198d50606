"""Searches for the library on Windows without ever returning the system's clusapi.dll, which manages real clusters."""
import ctypes
import os
import pathlib
import sys
from typing import Callable, TypeVar

AnyLibrary = TypeVar("AnyLibrary", bound=ctypes.CDLL)


def is_system_folder(folder: pathlib.Path) -> bool:
    """Returns whether `folder` is a Windows system folder, such as System32, whose clusapi.dll must not be used."""
    return sys.platform == "win32" and (folder / "kernel32.dll").exists()


def search(name: str, load: Callable[[str], AnyLibrary]) -> AnyLibrary:
    """Loads this project's DLL by Python's DLL search order, or else from PATH. Raises OSError if neither has it."""
    folders = [folder for folder in map(pathlib.Path, os.get_exec_path())
               if folder.is_absolute() and os.path.isfile(folder / name) and not is_system_folder(folder)]
    problems = []
    for candidate in [name, *(str(folder / name) for folder in folders)]:
        try:
            library = load(candidate)
        except OSError as error:
            problems.append(f"{candidate}: {error}")
            continue
        if hasattr(library, "ClusapiGetErrorCause"):
            return library
        problems.append(f"{candidate} is the system's library, which is used only if you give its path")
        # Unload Windows' own DLL, or modules that later import a DLL of this name would bind to it.
        if sys.platform == "win32":
            ctypes.WinDLL("kernel32").FreeLibrary(ctypes.c_void_p(library._handle))
    raise OSError("; ".join(problems))
