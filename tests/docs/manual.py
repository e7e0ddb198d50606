"""Reads the pages of the manual."""
from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


@dataclass(frozen=True)
class Page:
    """A Markdown file. `name` is its path from the root of the project."""

    name: str
    text: str

    @staticmethod
    def read(path: Path) -> Page:
        return Page(path.relative_to(ROOT).as_posix(), path.read_text(encoding="utf-8"))

    def prose(self) -> str:
        """Returns the text with its blocks of code blanked, so that every line keeps its number."""
        return re.sub(r"(?ms)^ *```.*?^ *```$", lambda block: "\n" * block[0].count("\n"), self.text)

    def place(self, match: re.Match[str]) -> str:
        """Returns the file and line of a match in `text` or in `prose()`."""
        line = match.string.count("\n", 0, match.start()) + 1
        return f"{self.name}:{line}"

    def table(self, *titles: str) -> list[list[str]]:
        """Returns the cells of the table that has these titles, without backquotes around whole cells."""
        lines = self.prose().split(f"| {' | '.join(titles)} |\n")[1].split("\n\n")[0].splitlines()[1:]
        return [[re.sub(r"^`(\w+)`$", r"\1", cell.strip()) for cell in line.split("|")[1:-1]] for line in lines]

    def anchors(self) -> set[str]:
        """Returns the anchors of the headings, as GitHub makes them."""
        found: set[str] = set()
        for heading in re.findall(r"(?m)^#+ (.*)", self.prose()):
            words = re.sub(r"\[(.*?)\]\(.*?\)", r"\1", heading)
            anchor = first = re.sub(r"[^\w\- ]", "", words.strip().lower()).replace(" ", "-")
            repeats = 0
            while anchor in found:
                repeats += 1
                anchor = f"{first}-{repeats}"
            found.add(anchor)
        return found


def files_in(folder: str, pattern: str) -> list[Path]:
    """Returns the matches below a folder of the project. Fails if there are none, as after a move."""
    found = sorted((ROOT / folder).rglob(pattern))
    assert found, f"{folder} has no {pattern}"
    return found


def pages() -> list[Page]:
    paths = [ROOT / "README.md", ROOT / "CONTRIBUTING.md", *files_in("docs", "*.md")]
    return [Page.read(path) for path in paths]
