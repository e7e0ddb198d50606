#!/usr/bin/env python3
"""Judges the failures of a release's tests by allowed-failures.tsv.

  excuses.py LOGS    judges the logs of an earlier run again, such as build/logs/released-COMMIT
"""
import re
import sys
from pathlib import Path
from typing import NamedTuple

import outcomes
from outcomes import Failure, Outcome

FILE = Path(__file__).resolve().with_name("allowed-failures.tsv")
UPGRADE_PAGE = FILE.parents[2] / "docs/reference/upgrading.md"
SHORTEST_MESSAGE = 10  # a shorter quotation would also fit other failures


def matches(pattern: str, text: str) -> bool:
    """In the pattern, * stands for any text. No other character is special."""
    return re.fullmatch(".*".join(map(re.escape, pattern.split("*"))), text, re.DOTALL) is not None


class Excuse(NamedTuple):
    row: str
    most_cases: int
    cases: str
    message: str

    def is_for_program(self, program: str) -> bool:
        return matches(self.cases.split(": ")[0], program)

    def covers(self, failure: Failure) -> bool:
        if not matches(self.cases, failure.case) and not matches(self.cases, failure.case.split(" [")[0]):
            return False
        text, end = " ".join(failure.message.split()), 0
        for part in self.message.split(" ... "):
            if (start := text.find(part, end)) < 0:
                return False
            end = start + len(part)
        return True


def rows_of(page: Path) -> set[str]:
    """Returns the identifiers of the page's steps, which are the first cells of its tables."""
    return set(re.findall(r"(?m)^\| `([a-z0-9-]+)` \|", page.read_text(encoding="utf-8")))


def read(file: Path = FILE, page: Path = UPGRADE_PAGE) -> list[Excuse]:
    rows, found = rows_of(page), []
    for number, line in enumerate(file.read_text(encoding="utf-8").splitlines(), 1):
        if not line or line.startswith("#"):
            continue
        cells = line.split("\t")
        if len(cells) != 4 or not all(map(str.strip, cells)) or not cells[1].isdigit():
            raise ValueError(f"{file}:{number}: expected a row, a number, a pattern of cases and a message")
        if cells[0] not in rows:
            raise ValueError(f"{file}:{number}: {page.name} has no row `{cells[0]}`")
        if len(cells[3].replace(" ... ", "")) < SHORTEST_MESSAGE:
            raise ValueError(f"{file}:{number}: quote at least {SHORTEST_MESSAGE} characters of the message")
        found.append(Excuse(cells[0], int(cells[1]), cells[2], cells[3]))
    return found


def judge(failures: list[Failure], allowed: list[Excuse], not_run: set[str]) -> tuple[list[Failure], list[str]]:
    """Returns the failures that no line excuses, and complaints about lines that excuse no case or too many."""
    excused: set[Failure] = set()
    complaints = []
    for excuse in allowed:
        covered = set(filter(excuse.covers, failures))
        excused |= covered
        count = len({each.case for each in covered})
        if count > excuse.most_cases or (count == 0 and not any(map(excuse.is_for_program, not_run))):
            complaints.append(f"{FILE.name} expects {excuse.most_cases} of these cases to fail, not {count}: "
                              f"{excuse.cases}: {excuse.message}")
    return [each for each in failures if each not in excused], complaints


def report(results: dict[str, Outcome], allowed: list[Excuse], not_run: set[str]) -> int:
    """Prints the failures and the totals, and returns the exit status."""
    failures = [failure for each in results.values() for failure in each.failures]
    breaks, complaints = judge(failures, allowed, not_run)
    for name, outcome in results.items():
        if outcome.skipped:
            print(f"skipped: {name} ({outcome.skipped})")
    for case in sorted({each.case for each in failures} - {each.case for each in breaks}):
        print(f"allowed: {case}")
    for each in breaks:
        print(f"FAILED: {each.case}\n{each.message[-4000:]}")
    for complaint in complaints:
        print(f"FAILED: {complaint}")
    passed = sum(each.passed for each in results.values())
    failed = len({each.case for each in breaks}) + len(complaints)
    print(f"{passed} passed, {failed} failed, {sum(each.skipped for each in results.values())} skipped")
    return int(failed > 0 or passed == 0)


def judge_logs(folder: Path) -> int:
    results = {}
    for log in sorted(folder.glob("*.log")):
        output = log.read_text(errors="replace")
        if statuses := re.findall(r"(?m)^Status (-?\d+) after ", output):
            results[log.stem] = outcomes.read(log.stem, int(statuses[-1]), output)
    allowed = read()
    without_log = {each.cases.split(": ")[0] for each in allowed if not any(map(each.is_for_program, results))}
    return report(results, allowed, without_log)


if __name__ == "__main__":
    sys.exit(judge_logs(Path(sys.argv[1])) if len(sys.argv) == 2 else __doc__)
