"""The form of the manual: its links lead somewhere, and its prose is wrapped."""
import re
import subprocess
import sys
import unittest

from manual import ROOT, Page, files_in, pages

WIDTH = 120


def source_files():
    folders = ("bench", "clusnode", "cmake", "examples", "include", "management", "powershell", "python", "samples",
               "scripts", "src", "tests", "tools")
    return [path for folder in folders for path in files_in(folder, "*")
            if path.is_file() and not {"bin", "obj", "node_modules"} & set(path.relative_to(ROOT).parts)]


def links(page):
    """Yields the place, the file and the anchor of each link within the project."""
    prose = re.sub(r"`[^`\n]*`", "code", page.prose())
    for link in re.finditer(r'(?:\]\(|\b(?:href|src|srcset)=")([^)"#]*)(?:#([^)"]*))?[)"]', prose):
        if not re.match(r"[a-z]+:", link[1]):
            own = ROOT / page.name
            yield page.place(link), (own.parent / link[1]).resolve() if link[1] else own, link[2]


def broken_links(page):
    for place, target, anchor in links(page):
        if not target.exists():
            yield f"{place}: there is no {target.name}"
        elif anchor is not None and (target.suffix != ".md" or anchor not in Page.read(target).anchors()):
            yield f"{place}: {target.name} has no heading #{anchor}"


def long_lines(page):
    for line in re.finditer(r"(?m)^(?! *\|).{%d,}$" % (WIDTH + 1), page.prose()):
        yield f"{page.place(line)}: {len(line[0])} columns"


class Pages(unittest.TestCase):
    def assert_no(self, faults):
        if found := list(faults):
            self.fail("\n" + "\n".join(found))

    def test_every_link_has_its_file_and_heading(self):
        others = [Page.read(path) for path in source_files() if path.suffix == ".md"]
        self.assert_no(fault for page in pages() + others for fault in broken_links(page))

    def test_pages_named_in_the_sources_exist(self):
        for path in source_files():
            if path.parent != ROOT / "tests/docs":
                named = re.findall(rb"(?<![\w/])docs/\w+/[\w-]+\.md(?:#[\w-]+)?", path.read_bytes())
                self.assert_no(broken_links(Page(path.name, " ".join(f"[]({name.decode()})" for name in named))))

    def test_a_link_leads_to_every_page(self):
        targets = {ROOT / page.name: {target for _, target, _ in links(page)} for page in pages()}
        reached = [ROOT / "README.md"]
        for path in reached:
            reached += targets.get(path, set()) - set(reached)
        self.assert_no(f"no links lead from the README to {path}" for path in targets if path not in reached)

    def test_the_page_of_the_test_interface_is_that_of_its_sources(self):
        written = subprocess.check_output([sys.executable, ROOT / "tools/write-test-interface", "--print"], text=True)
        self.assertEqual((ROOT / "docs/reference/test-interface.md").read_text(), written, "run that script")

    def test_prose_is_wrapped(self):
        self.assert_no(fault for page in pages() for fault in long_lines(page))

    def test_planted_broken_links_are_found(self):
        text = "[a](errors.md#codes) `[b](none.md)` [c](https://example.org)\n[d](none.md)\n[`e`](errors.md#none)"
        self.assertEqual(
            list(broken_links(Page("docs/reference/planted.md", text))),
            ["docs/reference/planted.md:2: there is no none.md",
             "docs/reference/planted.md:3: errors.md has no heading #none"])

    def test_a_planted_missing_image_is_found(self):
        self.assertEqual(list(broken_links(Page("planted.md", '<img src="none.png">'))),
                         ["planted.md:1: there is no none.png"])

    def test_a_planted_long_line_is_found_outside_tables_and_code(self):
        full = "x" * WIDTH
        text = f"{full}\n| {full} |\n```sh\n{full} x\n```\n{full}x\n"
        self.assertEqual(list(long_lines(Page("planted.md", text))), ["planted.md:6: 121 columns"])


if __name__ == "__main__":
    unittest.main()
