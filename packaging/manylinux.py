"""Determines which manylinux tag (PEP 600) binaries qualify for, from the libraries and symbol versions they need."""
import os
import re
import subprocess
from pathlib import Path
from typing import Optional, Sequence

Version = tuple[int, ...]

BASELINE = "manylinux_2_34"  # RHEL 9, the oldest supported system
# The newest symbol versions that each manylinux tag allows, from auditwheel's policy. The oldest tag comes first.
_POLICIES: dict[str, dict[str, Version]] = {
    BASELINE: {"GLIBC": (2, 34), "GLIBCXX": (3, 4, 29), "CXXABI": (1, 3, 13), "GCC": (7, 0, 0), "ZLIB": (1, 2, 9)},
    "manylinux_2_39": {"GLIBC": (2, 39), "GLIBCXX": (3, 4, 33), "CXXABI": (1, 3, 15), "GCC": (14, 0, 0),
                       "ZLIB": (1, 2, 12)},
}
_SYSTEM_LIBRARY = re.compile(r"lib(c|m|stdc\+\+)\.so\.6|lib(gcc_s|z)\.so\.1|ld-linux.*")


def _needs(binary: Path) -> dict[str, list[str]]:
    """Maps each shared library that a binary needs to the symbol versions, such as GLIBC_2.34, required from it."""
    headers = subprocess.check_output(["objdump", "-p", binary], env={**os.environ, "LC_ALL": "C"}, errors="replace")
    needs: dict[str, list[str]] = {name: [] for name in re.findall(r"(?m)^ +NEEDED +(\S+)", headers)}
    for name, lines in re.findall(r"required from (\S+):\n((?: +0x.*\n)+)", headers):
        needs[name] = [line.split()[-1] for line in lines.splitlines()]
    return needs


def _has(tag: str, version: str) -> bool:
    parts = re.fullmatch(r"([A-Z]+)_([\d.]+)", version)
    return parts is not None and tuple(map(int, parts[2].split("."))) <= _POLICIES[tag].get(parts[1], ())


def unmet_needs(binary: Path, tag: str) -> set[str]:
    """Returns the libraries and symbol versions that a binary needs, but that the manylinux tag does not guarantee."""
    unmet: set[str] = set()
    for library, versions in _needs(binary).items():
        if not _SYSTEM_LIBRARY.fullmatch(library):
            unmet.add(library)
        unmet.update(version for version in versions if not _has(tag, version))
    return unmet


def oldest_tag(binaries: Sequence[Path]) -> Optional[str]:
    """Returns the oldest known manylinux tag that all the binaries satisfy, without an architecture suffix, or None.

    The binaries may depend on each other, because they are installed together.
    """
    own = {binary.name for binary in binaries}
    return next((tag for tag in _POLICIES if all(unmet_needs(binary, tag) <= own for binary in binaries)), None)
