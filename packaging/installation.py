"""Selects the files for the wheels and the NuGet package from what `cmake --install` has written."""
import re
import struct
from pathlib import Path

from project import ROOT, Files, tree

# Map the machine type in a library's PE or ELF header to its .NET runtime identifier and its wheel platform tag.
_WINDOWS = {0x8664: ("win-x64", "win_amd64"), 0x14C: ("win-x86", "win32"), 0xAA64: ("win-arm64", "win_arm64")}
_LINUX = {62: ("linux-x64", "linux_x86_64"), 183: ("linux-arm64", "linux_aarch64"), 3: ("linux-x86", "linux_i686")}


def _platform_of(library: Path) -> tuple[str, str]:
    image = library.read_bytes()
    try:
        if image.startswith(b"MZ"):
            header, = struct.unpack_from("<I", image, 60)
            return _WINDOWS[struct.unpack_from("<H", image, header + 4)[0]]
        return _LINUX[struct.unpack_from("<H", image, 18)[0]]
    except (KeyError, struct.error):
        raise SystemExit(f"{library} is not a library for x64, x86 or ARM64") from None


class Installation:
    """The files that `cmake --install` has written under one prefix, and the platform that they were built for."""

    def __init__(self, prefix: Path) -> None:
        libraries = [*prefix.glob("bin/clusapi.dll"), *sorted(prefix.glob("lib*/**/libclusapi.so.1"),
                                                              key=lambda path: len(path.parts))]
        if not libraries or not any(prefix.glob("bin/clusctl*")):
            raise SystemExit(f"{prefix} lacks the library or clusctl: run cmake --install BUILD --prefix {prefix}")
        self.prefix = prefix.resolve()
        self.runtime, self.wheel_platform = _platform_of(libraries[0])
        self.is_windows = self.runtime.startswith("win-")
        self.processor = self.runtime.partition("-")[2]
        self._library_folder = libraries[0].parent

    def binaries(self) -> list[Path]:
        """Returns the libraries, tools and PDB files, without the daemon and the example programs."""
        omitted = {"clusnode", "console_caller", "sample_resource",
                   *(source.stem for source in ROOT.glob("tools/programs/*.c"))}
        found = [file for file in (self.prefix / "bin").iterdir() if file.is_file() and file.stem not in omitted]
        # Wheels and NuGet packages cannot hold symbolic links, so take each shared library once, under its SONAME.
        found += [file for file in self._library_folder.glob("*.so*")
                  if re.search(r"\.so\.\d+$", file.name) or (file.suffix == ".so" and not file.is_symlink())]
        return sorted(found)

    def manual(self, prefix: str) -> Files:
        """Returns the documentation and license files, to pack under `prefix`."""
        folder = self.prefix if self.is_windows else self.prefix / "share/doc/clusapi"
        pages = sorted([*folder.glob("*.md"), *folder.glob("LICENSE"), *folder.glob("THIRD-PARTY-NOTICES.txt")])
        return {**{prefix + page.name: page for page in pages}, **tree(folder / "docs", prefix + "docs/")}

    def samples(self, prefix: str) -> Files:
        """Returns the sample cluster descriptions, their JSON schema and the example tests, to pack under `prefix`."""
        folder = self.prefix if self.is_windows else self.prefix / "share/clusapi"
        return {**{prefix + schema.name: schema for schema in folder.glob("*.schema.json")},
                **tree(folder / "clusters", prefix + "clusters/"), **tree(folder / "examples", prefix + "examples/")}
