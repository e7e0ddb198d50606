"""The source tree, and the version and description that its CMakeLists.txt declares."""
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent

VERSION, DESCRIPTION = re.findall(r'project\(clusapi VERSION (\S+) DESCRIPTION "([^"]+)"',
                                  (ROOT / "CMakeLists.txt").read_text(encoding="utf-8"))[0]

Files = dict[str, Path]  # the source of each file, by its name in a package


def tree(folder: Path, prefix: str) -> Files:
    """Returns the files below a folder that are not hidden, with `prefix` before their relative names."""
    return {prefix + file.relative_to(folder).as_posix(): file for file in sorted(folder.rglob("*"))
            if file.is_file() and "__pycache__" not in file.parts and not file.name.startswith(".")}
