"""Finds the code blocks of the README, the start pages and the guides, and hands them to tests."""
from __future__ import annotations

import re
from pathlib import Path
from typing import Callable, NamedTuple

from manual import Page, pages

NOT_SHELLS = {"c", "cmake", "cpp", "csharp", "json", "python", "text"}


class Block(NamedTuple):
    page: str
    place: str
    language: str
    text: str

    def has_commands(self) -> bool:
        return self.language not in NOT_SHELLS or bool(re.search(r"(?m)^ *\$ ", self.text))


def blocks_of(page: Page) -> list[Block]:
    return [Block(Path(page.name).stem, page.place(found), found[1], found[2])
            for found in re.finditer(r"(?ms)^ *```(\w*)[^\n]*\n(.*?)^ *```$", page.text)]


WITH_STEPS = "README", "docs/start/", "docs/guides/", "docs/contributing/building"
BLOCKS = [block for page in pages() if page.name.startswith(WITH_STEPS) for block in blocks_of(page)]
TESTED: set[Block] = set()


def find(page: str, excerpt: str) -> Block:
    found = [block for block in BLOCKS if block.page == page and excerpt in block.text]
    assert len(found) == 1, f"{len(found)} blocks of {page}.md contain {excerpt!r}, instead of one"
    return found[0]


def runs(page: str, *excerpts: str) -> Callable:
    """Decorates a test, which gets the text of each block that an excerpt identifies."""
    found = [find(page, excerpt) for excerpt in excerpts]
    TESTED.update(found)
    return lambda test: lambda self, *earlier: test(self, *earlier, *(block.text for block in found))
