"""Reads which cases of a test program failed, and which of them may fail."""
import re
from pathlib import Path
from typing import NamedTuple

# For unittest, GoogleTest, xUnit and Pester: the summary, whose numbers add up to the cases that ran, and a failure.
FRAMEWORKS = {r"^Ran (\d+) tests? in ": r"^(?:FAIL|ERROR): (\w+) \(\S+\)(.*)",
              r"^\[=+\] (\d+) tests? from .* ran\.": r"^\[  FAILED  \] (\w+\.\w+)",
              r" Total: (\d+), Errors: 0,": r"^ +(\S.*) \[FAIL\]$",
              r"^(\d+) passed, (\d+) failed$": r"^ *\[-\] (.*?)(?: [\d.]+m?s \(.*\))?$"}
KINDS = "corrected", "wording", "option"


class Outcome(NamedTuple):
    passed: int
    failures: list[str]


SKIPPED = Outcome(0, [])


def read(program: str, status: int, output: str) -> Outcome:
    """A program without a summary is one case. So an allowed failure cannot hide a crash after it."""
    if status == 77:
        return SKIPPED
    for summary, failure in FRAMEWORKS.items():
        if ends := list(re.finditer(summary, output, re.MULTILINE)):
            cases = {"".join(each) for each in re.findall(failure, output, re.MULTILINE)} if status else set()
            failures = [f"{program}: {each}" for each in sorted(cases)]
            is_explained = status == 0 or (status == 1 and cases)
            return Outcome(max(sum(map(int, ends[-1].groups())) - len(cases), 0),
                           failures if is_explained else [*failures, program])
    return Outcome(0, [program]) if status else Outcome(1, [])


def allowed_failures(commit: str, file: Path = Path(__file__).with_name("allowed-failures.tsv")) -> set[str]:
    cases = set()
    for number, line in enumerate(file.read_text(encoding="utf-8").splitlines(), 1):
        if not line or line.startswith("#"):
            continue
        row = line.split("\t")
        if len(row) != 4 or not all(row) or row[2] not in KINDS:
            raise ValueError(f"{file}:{number}: expected commits, a case, {' or '.join(KINDS)}, and a reason")
        if commit[:7] in (each[:7] for each in row[0].split()):
            cases.add(row[1])
    return cases
