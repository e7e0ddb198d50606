"""The error codes and setup phases of the manual against those of the sources and the public header."""
import re
import runpy
import unittest

from manual import ROOT, Page, files_in, pages

# The name of a Win32 code
NAME = r"\b(?:ERROR|RPC_[SX]|EPT_S|DNS_ERROR|CO_E)_[A-Z0-9_]+\b|\bWAIT_TIMEOUT\b"
NUMBER = r"0x[0-9A-F]+|\d+"
PRODUCT = "src management clusnode"


def read(folders, *patterns):
    paths = [path for folder in folders.split() for each in patterns for path in files_in(folder, each)]
    return "\n".join(path.read_text(encoding="utf-8") for path in paths)


HEADER = read("include", "*.h")
SOURCES = re.sub(r"//.*", "", read(PRODUCT, "*.cpp", "*.hpp") + read("src/api", "*.inc"))
REFUSALS = read("src", "refusals.hpp")
STANDBY = (ROOT / "src/failover/subnets.hpp").read_text(encoding="utf-8")
ERRORS_PAGE = Page.read(ROOT / "docs/reference/errors.md")
PHASES = {name: int(number) for name, number in re.findall(r"\bClusterSetupPhase(\w+) *= *(\d+)", HEADER)}

# The table of texts names the codes that only real resources give.
NUMBERS = {name: int(number, 0)
           for name, number in re.findall(rf"#define ({NAME}) +(?:\(\(HRESULT\))?({NUMBER})",
                                          HEADER + read("src", "further_codes.h"))}
# The header does not name every code of a refusal. The comment beside the refusal does.
for number, name in re.findall(rf"from_win32\((\d+)\); +// ({NAME})", REFUSALS):
    NUMBERS.setdefault(name, int(number))
NUMBERS["ERROR_INVALID_LEVEL"] = 124  # of the service manager, whose hooks take it from windows.h


def errors_in_use():
    """Returns the Win32 code of each `Error` that a source names outside its definition."""
    enumeration = re.search(r"enum class Error\b.*?\{(.*?)\};", SOURCES, re.DOTALL)[1]
    named = set(re.findall(r"\bError::(\w+)", SOURCES)) - {"None"}
    # Callers see only the low word of an error that has the customer bit: see to_win32().
    values = {name: int(number, 0) for name, number in re.findall(rf"(\w+) = ({NUMBER})", enumeration) if name in named}
    errors = {name: value & 0xFFFF if value & 0x20000000 else value for name, value in values.items()}
    for name, number in re.findall(r"Error (k\w+) = from_win32\((\d+)\)", REFUSALS + STANDBY):
        if SOURCES.count(name) > 1:
            errors[name] = int(number)
    return errors


def codes_of_runners():
    """Returns the codes that the drivers give, and no function of the library."""
    given = re.findall(r"from_win32\((\d+)\)", read("clusnode/runner", "*.cpp", "*.hpp"))
    return set(map(int, given)) - set(errors_in_use().values())


def listed_errors(page):
    """Returns the number and the Win32 name of each code in the first table."""
    return [(int(code, 0), name) for code, name, _ in page.table("code", "name", "when")]


def faults_of_table(page):
    in_use, listed = errors_in_use(), listed_errors(page)
    for number, name in listed:
        if NUMBERS.get(name) != number:
            yield f"{name} is not {number} in the header"
        if number not in in_use.values():
            yield f"no source uses {number}"
    for error, number in sorted(in_use.items()):
        if number not in dict(listed):
            yield f"{error} ({number}) has no row"


def wrong_codes(page):
    for pair in re.finditer(rf"({NAME})`?(?:\s+\(({NUMBER})\b)?", page.text):
        if pair[1] not in NUMBERS:
            yield f"{page.place(pair)}: the header has no {pair[1]}"
        elif pair[2] and NUMBERS[pair[1]] != int(pair[2], 0):
            yield f"{page.place(pair)}: {pair[1]} is {NUMBERS[pair[1]]}, not {pair[2]}"
    # A bare number from 5001 to 5999 is a code of clusters: figures of this size are written with a comma.
    listed = {number for number, _ in listed_errors(ERRORS_PAGE)}
    for code in re.finditer(rf"(?:{NAME})`?\s+\(\d+|(?<![\w.-])(?!5000)(5\d\d\d)(?![\w-])", page.prose()):
        if code[1] and int(code[1]) not in listed:
            yield f"{page.place(code)}: the library never returns {code[1]}"


def wrong_phases(page):
    for pair in re.finditer(r"`((?:[A-Z]+[a-z]+){2,})`\s+\((10\d|20\d|30\d|40\d|999)\)", page.prose()):
        if PHASES.get(pair[1]) != int(pair[2]):
            yield f"{page.place(pair)}: phase {pair[2]} is not {pair[1]}"


def faults_planted_by(right, wrong):
    planted = Page(ERRORS_PAGE.name, ERRORS_PAGE.text.replace(right, wrong))
    return set(faults_of_table(planted)) - set(faults_of_table(ERRORS_PAGE))


class Codes(unittest.TestCase):
    def assert_no(self, faults):
        if found := list(faults):
            self.fail("\n" + "\n".join(found))

    def test_the_table_of_errors_has_those_of_the_sources_and_no_others(self):
        self.assert_no(faults_of_table(ERRORS_PAGE))

    def test_the_table_of_real_resources_has_the_codes_of_the_runners_by_their_names(self):
        rows = Page("", ERRORS_PAGE.text.split("## Real resource errors")[1]).table("code", "name", "when")
        self.assertEqual([(int(code), NUMBERS.get(name)) for code, name, _ in rows],
                         [(code, code) for code in sorted(codes_of_runners())])

    def test_the_table_of_errors_is_in_order(self):
        numbers = [number for number, _ in listed_errors(ERRORS_PAGE)]
        self.assertEqual(numbers, sorted(numbers))

    def test_codes_in_the_pages_are_those_of_the_header(self):
        self.assert_no(fault for page in pages() for fault in wrong_codes(page))

    def test_phases_in_the_pages_are_those_of_the_header(self):
        self.assert_no(fault for page in pages() for fault in wrong_phases(page))

    def test_the_phases_of_a_scenario_are_those_that_the_configuration_takes(self):
        sentence = Page.read(ROOT / "docs/reference/configuration.md").text.split("phases) is one of")[1].split(".")[0]
        reader = (ROOT / "src/config/scenario_reader.cpp").read_text(encoding="utf-8")
        listed = reader.split("kNodePhases{")[1].split("}")[0]
        taken = re.findall(r"Phase::(\w+)", listed)
        self.assertEqual([int(number) for number in re.findall(r"\d+", sentence)], [PHASES[name] for name in taken])

    def test_a_planted_wrong_number_is_found_in_the_table(self):
        self.assertEqual(faults_planted_by("| 5007 |", "| 5008 |"),
                         {"ERROR_RESOURCE_NOT_FOUND is not 5008 in the header", "no source uses 5008",
                          "ResourceNotFound (5007) has no row"})

    def test_a_planted_unknown_error_and_a_missing_row_are_found(self):
        self.assertEqual(faults_planted_by("5012 | `ERROR_GROUP_NOT_AVAILABLE`", "0 | `ERROR_SUCCESS`"),
                         {"no source uses 0", "kGroupGone (5012) has no row"})

    def test_planted_wrong_codes_and_phases_are_found_in_prose(self):
        page = Page("planted.md", "`ERROR_BUSY` (170), 5023, `NodeUp` (302)\n`ERROR_BUSY`\n(171)\n"
                                  "ERROR_NONE\ngives 5999.\n`NodeUp` (301)")
        self.assertEqual([*wrong_codes(page), *wrong_phases(page)], [
            "planted.md:2: ERROR_BUSY is 170, not 171", "planted.md:4: the header has no ERROR_NONE",
            "planted.md:5: the library never returns 5999", "planted.md:6: phase 301 is not NodeUp"])


class WmiClasses(unittest.TestCase):
    def test_the_page_is_that_of_the_tables(self):
        written = runpy.run_path(str(ROOT / "tools/write-wmi-classes"))["page"]()
        self.assertEqual(Page.read(ROOT / "docs/reference/wmi-classes.md").text, written, "run tools/write-wmi-classes")


if __name__ == "__main__":
    unittest.main()
