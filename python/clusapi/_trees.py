"""Deletes a folder without following links."""
import ctypes
import os
import shutil
import sys


def _has_link_of_linux(path: str) -> bool:
    """Returns whether Python runs under Wine and `path` is, or contains, a Linux symbolic link.

    Wine hides these links from shutil.rmtree, which would then delete their targets.
    """
    if sys.platform != "win32" or not hasattr(ctypes.windll.ntdll, "wine_get_version") or os.lstat(path).st_reparse_tag:
        return False
    folder, name = os.path.split(os.path.abspath(path))
    if os.path.normcase(os.path.realpath(path)) != os.path.normcase(os.path.join(os.path.realpath(folder), name)):
        return True
    return os.path.isdir(path) and any(_has_link_of_linux(os.path.join(path, each)) for each in os.listdir(path))


def remove_tree(folder: str) -> None:
    """Deletes a folder tree, ignoring errors. Under Wine, deletes nothing if the tree has a Linux symbolic link."""
    try:
        if not _has_link_of_linux(folder):
            shutil.rmtree(folder, ignore_errors=True)
    except OSError:  # the folder is missing or cannot be scanned for links, so leave it alone
        pass
