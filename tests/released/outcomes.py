"""Reads which cases of a test program failed with which message."""
import re
from typing import Callable, Iterator, NamedTuple


class Failure(NamedTuple):
    case: str
    message: str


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
