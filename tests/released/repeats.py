"""Finds the tests of a release that the next release repeats, with the same command and the same files.

The files of a test are those that its command names, those that these name, and so on. A word counts as a name
whenever it could be one. A test that may reach files without naming them is never a repeat.
"""
import fnmatch
import itertools
import posixpath
import re
import subprocess
from pathlib import Path
from typing import Collection, Iterator, Optional

# The variables in which the released tests keep a folder of their tree, and the statements that set or import them.
FOLDER_VARIABLE = r"\$\{?(?:(?i:PSScriptRoot)|here)\b\}?|\b(?:ROOT|PROJECT)\b"
DEFINITION = (r"(?m)^(?:(?:ROOT|PROJECT) = pathlib\.Path\(__file__\)(?:\.resolve\(\)|\.parent|\.parents\[\d\])+"
              r'|here=\$\(cd "\$\(dirname "\$0"\)" && pwd\)|from \w+ import [\w, ]+)$')
# Any other way to the tree, and any use of those variables that a literal name does not follow.
UNNAMED_ACCESS = re.compile(rf"""(?:{FOLDER_VARIABLE})(?!(?:/\.\.)*/\w)|/\.\.(?![/\w])|(?:dirname|path|readlink).*\$0
                                 |\$\{{0|BASH_SOURCE|__file__|["']CLUS_PREFIX|(?i:\$PSCommandPath|\$MyInvocation)""",
                            re.VERBOSE)


def as_paths(text: str) -> str:
    """Removes the lines of comments, and writes Python's `a / "b" / "c"` as `a/b/c`."""
    return re.sub(r"""["']? / f?["']""", "/", re.sub(r"(?m)^\s*# .*", "", text))


def blobs_of(commit: str) -> dict[str, str]:
    """Returns git's mode and hash of each file."""
    listed = subprocess.check_output(["git", "ls-tree", "-rz", "--full-tree", commit], text=True)
    return {path: blob for blob, path in (each.split("\t", 1) for each in listed.split("\0") if each)}


class Release:
    def __init__(self, tree: Path, blobs: dict[str, str], replaced: Collection[str], sources: dict[str, str]) -> None:
        """`tree` is the unpacked release, whose folders `replaced` will be today's.
        `sources` has the source file of each program that is compiled from that tree."""
        self.tree, self.sources = tree, sources
        self.blobs = {path: blob for path, blob in blobs.items() if path.split("/")[0] not in replaced}
        self.files_by_name: dict[str, set[str]] = {}  # a name is any run of parts of a path, and "/" marks the root
        for path in self.blobs:
            parts = ["", *path.split("/")]
            for start, end in itertools.combinations(range(len(parts) + 1), 2):
                self.files_by_name.setdefault("/".join(parts[start:end]), set()).add(path)
        self.named_by_file: dict[str, Optional[set[str]]] = {}

    def matches(self, pattern: str) -> set[str]:
        names = fnmatch.filter(self.files_by_name, pattern) if "*" in pattern else [pattern]
        return {file for name in names for file in self.files_by_name.get(name, ())}

    def meanings(self, word: str, folder: str) -> Iterator[set[str]]:
        """Yields the files that the word may stand for in that folder: first as a whole path, then by its ends."""
        parts = [each for each in word.split("/") if each.strip(".")]
        for start, first in enumerate(parts):
            end = "/".join(parts[start:])
            if not re.search(r"\w", first):
                continue
            if "/" in end or re.fullmatch(r"[^*]+\.\w+", end):
                yield self.matches(end)
            elif "/" in word or re.search(r"\.\w+$", end):
                above = posixpath.normpath(folder + "/.." * word.split("/").count(".."))
                yield self.matches(posixpath.join(above, end)) | self.matches("/" + end)
            elif folder == "/" and "*" not in end:
                yield self.matches("/" + end)

    def named_in(self, text: str, folder: str) -> Optional[set[str]]:
        """Returns None if the text may reach further files."""
        if UNNAMED_ACCESS.search(as_paths(re.sub(DEFINITION, "", text))):
            return None
        imports = re.findall(r"(?m)^\s*(?:import|from) .*", text)
        words = {name + ".py" for line in imports for name in re.findall(r"\w+", line)}
        words.update(re.findall(r"[\w.*/-]+", re.sub(r"\$\w+|\$?\{[^{}\s]*\}", "*", as_paths(text))))
        for inside in re.findall(r"\{([^{}\s]*/[^{}\s]*)\}", as_paths(text)):  # a path in an f-string or a default
            words.update(re.findall(r"[\w.*/-]+", inside))
        named = {source for program, source in self.sources.items() if program in text and source in self.blobs}
        return named.union(*(next(filter(None, self.meanings(each, folder)), set()) for each in words))

    def inputs(self, command: str) -> Optional[dict[str, str]]:
        """Returns the blob of each file that the command may read, or None if these files are not known."""
        left, found = self.named_in(command, "/"), {}
        while left:
            file = left.pop()
            found[file] = self.blobs[file]
            if file not in self.named_by_file:
                text = (self.tree / file).read_text(encoding="utf-8", errors="replace")
                self.named_by_file[file] = self.named_in(text, posixpath.dirname("/" + file))
            if (named := self.named_by_file[file]) is None:
                return None
            left |= named - found.keys()
        return found or None


def repeated(release: Release, commands: dict[str, str], later: Release, later_commands: dict[str, str]) -> set[str]:
    """Returns the names of the release's tests that the later one repeats. Commands are relative to their trees."""
    return {name for name, command in commands.items() if later_commands.get(name) == command
            and (inputs := release.inputs(command)) and inputs == later.inputs(command)}
