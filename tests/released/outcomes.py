"""Reads which cases of a test program failed with which message, and which of them may."""
import re
from pathlib import Path
from typing import Callable, Iterator, NamedTuple

KINDS = "corrected", "wording", "option", "race"


class Failure(NamedTuple):
    case: str
    message: str


class Race(Failure):
    """An allowed failure that need not occur, because a race in the test itself causes it."""


class Outcome(NamedTuple):
    passed: int
    failures: list[Failure]
    skipped: int = 0


SKIPPED = Outcome(0, [], 1)
Reader = Callable[[str], Iterator[Failure]]


def below_headings(heading: str) -> Reader:
    def failures(output: str) -> Iterator[Failure]:
        found = list(re.finditer(heading, output, re.MULTILINE))
        for each, end in zip(found, [*(later.start() for later in found[1:]), len(output)]):
            yield Failure("".join(each.groups()), output[each.end():end])
    return failures


def of_googletest(output: str) -> Iterator[Failure]:
    """A case goes on after a failed expectation, so each is a failure of its own."""
    for case, text in re.findall(r"(?m)^\[ RUN +\] (.*)\n((?:(?!\[ RUN ).*\n)*?)\[  FAILED  \] \1\b", output):
        for message in re.split(r"(?m)^.*: Failure$", text)[1:] or [text]:
            yield Failure(case, message)


# For unittest, GoogleTest, xUnit and Pester: the summary, whose numbers add up to all cases, and the failures.
FRAMEWORKS: dict[str, Reader] = {
    r"^Ran (\d+) tests? in ": below_headings(r"^(?:FAIL|ERROR): (\w+) \(\S+\)(.*)"),
    r"^\[=+\] (\d+) tests? from .* ran\.": of_googletest,
    r" Total: (\d+), Errors: 0,": below_headings(r"^ +(\S.*) \[FAIL\]$"),
    r"^(\d+) passed, (\d+) failed(?:, \d+ skipped)?$": below_headings(r"^ *\[-\] (.*?)(?: [\d.]+m?s \(.*\))?$")}
SKIPS = r"(?:skipped=|\[  SKIPPED \] |Skipped: |Not Run: )(\d+)"  # after the summary, which includes them
SKIPS_OF_PESTER = r"Tests Passed: .*?Skipped: (\d+)"  # before the summary, which omits them


def read(program: str, status: int, output: str) -> Outcome:
    """A program without a summary is one case. So an allowed failure cannot hide a crash after it."""
    if status == 77:
        return SKIPPED
    for summary, failures_in in FRAMEWORKS.items():
        if ends := list(re.finditer(summary, output, re.MULTILINE)):
            failures = [Failure(f"{program}: {case}", text) for case, text in failures_in(output) if status]
            skipped = sum(map(int, re.findall(SKIPS, output[ends[-1].end():])))
            passed = sum(map(int, ends[-1].groups())) - len({each.case for each in failures}) - skipped
            skipped += sum(map(int, re.findall(SKIPS_OF_PESTER, output, re.DOTALL)[-1:]))
            is_explained = status == 0 or (status == 1 and failures)
            return Outcome(max(passed, 0), failures if is_explained else [*failures, Failure(program, output)], skipped)
    return Outcome(0, [Failure(program, output)]) if status else Outcome(1, [])


def excuses(allowed: Failure, failure: Failure) -> bool:
    return (allowed.case in (failure.case, failure.case.split(" [")[0])
            and allowed.message in " ".join(failure.message.split()))


def judge(failures: list[Failure], allowed: set[Failure]) -> tuple[list[Failure], list[Failure]]:
    """Returns the failures that no line excuses, and the lines that excuse no failure."""
    return ([each for each in failures if not any(excuses(line, each) for line in allowed)],
            [line for line in sorted(allowed)
             if not isinstance(line, Race) and not any(excuses(line, each) for each in failures)])


def expected(allowed: set[Failure], not_run: set[str], repeated: set[str]) -> set[Failure]:
    """Returns the lines that must excuse a failure in this run. A line for a program that the next release repeats is
    among them, and so counts as stale: no run would ever use it."""
    return {each for each in allowed if each.case.split(": ")[0] not in not_run - repeated}


def allowed_failures(commit: str, file: Path = Path(__file__).with_name("allowed-failures.tsv")) -> set[Failure]:
    allowed: set[Failure] = set()
    for number, line in enumerate(file.read_text(encoding="utf-8").splitlines(), 1):
        if not line or line.startswith("#"):
            continue
        row = line.split("\t")
        if len(row) != 5 or not all(map(str.strip, row)) or row[2] not in KINDS:
            raise ValueError(f"{file}:{number}: expected commits, a case, {' or '.join(KINDS)}, a reason and a message")
        if commit[:7] in (each[:7] for each in row[0].split()):
            allowed.add((Race if row[2] == "race" else Failure)(row[1], row[4]))
    return allowed
