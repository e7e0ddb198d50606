"""The manual stays short. Words are counted as `wc -w` counts them."""
import unittest

from manual import pages

WORDS = {page.name: len(page.text.split()) for page in pages()}
FIRST_PAGES = ("README.md", "docs/start/quickstart.md", "docs/start/install.md", "docs/guides/testing.md",
               "docs/guides/fault-injection.md")


class Length(unittest.TestCase):
    def test_the_path_from_the_readme_to_fault_injection_is_short(self):
        self.assertLessEqual(sum(WORDS[name] for name in FIRST_PAGES), 7_000)

    def test_the_whole_manual_is_short(self):
        self.assertLessEqual(sum(WORDS.values()), 71_600)


if __name__ == "__main__":
    unittest.main()
