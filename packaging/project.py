"""Shared by the packaging scripts: the source tree's root, and the version and description from CMakeLists.txt."""
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent

VERSION, DESCRIPTION = re.findall(r'project\(clusapi VERSION (\S+) DESCRIPTION "([^"]+)"',
                                  (ROOT / "CMakeLists.txt").read_text(encoding="utf-8"))[0]

Files = dict[str, Path]  # path inside a package -> the file on disk to put there


def tree(folder: Path, prefix: str) -> Files:
    """Returns the files under `folder`, except dotfiles and __pycache__, keyed by `prefix` + their relative path."""
    return {prefix + file.relative_to(folder).as_posix(): file for file in sorted(folder.rglob("*"))
            if file.is_file() and "__pycache__" not in file.parts and not file.name.startswith(".")}
