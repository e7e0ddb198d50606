"""Measures clusters of 800 to 8,000 virtual machines, and the largest beside an earlier build.

It uses existing builds, and keeps its state folders below the current folder. Rows are as figure.hpp says.
"""
import argparse
import collections
import concurrent.futures
import contextlib
import os
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
from typing import Iterator, NamedTuple, Optional

from growth import print_growth
from large_jobs import ALONE, BESIDE_A_WRITER, JOBS

HERE = pathlib.Path(__file__).resolve().parent
GUESTS_OF_A_NODE = 125
MOST_GUESTS_OF_A_SITE = 7_000  # a site takes 150,000 rows, and a guest needs about 20


class Subject(NamedTuple):
    """A cluster, and the build that works on it."""
    engine: str
    guests: int
    is_before: bool = False

    def __str__(self) -> str:
        return f"{self.engine}, {self.guests:,} guests" + (", before" if self.is_before else "")


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--bin", type=pathlib.Path, default=os.environ.get("CLUSAPI_BIN", "build/release/bin"),
        help="the folder with libclusapi.so and clusctl; for a site also clusnode and libclusapi_net.so")
    add("--before", type=pathlib.Path, help="the same of an earlier build, measured in a state folder at the last size")
    add("--guests", type=int, nargs="+", default=[800, 2_500, 8_000],
        help=f"the sizes, in ascending order; on a site at most {MOST_GUESTS_OF_A_SITE:,}")
    add("--engines", nargs="+", choices=["folder", "site"], default=["folder", "site"])
    add("--rows", default="", metavar="REGEX", help="only these jobs: " + "; ".join(JOBS))
    add("--rows-before", default="", metavar="REGEX", help="of those, only these for the earlier build")
    add("--rounds", type=int, default=3, help="the runs of each job; five times as many of one that takes below 50 ms")
    add("--clock", choices=["wall", "processor"], default="wall", help="processor time suits a busy machine")
    add("--keep", type=pathlib.Path, metavar="FOLDER", help="keep the state folders there, and use them again")
    return parser.parse_args()


@contextlib.contextmanager
def site(programs: pathlib.Path) -> Iterator[str]:
    """Runs three daemons on loopback addresses, and gives their configuration file."""
    command = [sys.executable, "-B", str(HERE.parent / "tests/node/loopback_site.py"),
               "sh", "-c", 'echo "$CLUS_SITE/simulated.json" && cat']
    with subprocess.Popen(command, env={**os.environ, "CLUSAPI_BIN": str(programs)}, text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as daemons:
        configuration = daemons.stdout.readline().strip() if daemons.stdout else ""
        if not os.path.exists(configuration):
            sys.exit("The site does not start. " + configuration)
        yield configuration


class Runner:
    """Runs jobs on one subject."""

    def __init__(self, subject: Subject, options: argparse.Namespace, root: pathlib.Path, stack: contextlib.ExitStack):
        self.subject, self.clock = subject, options.clock
        self.folder = root / re.sub(r"\W+", "-", str(subject).replace(",", ""))
        self.folder.mkdir(parents=True, exist_ok=True)
        programs = (options.before if subject.is_before else options.bin).resolve()
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("CLUSAPI_")}
        self.environment.update(CLUSAPI_BIN=str(programs), CLUSAPI_INSTANT="1")
        if subject.engine == "site":
            self.environment["CLUSAPI_CONFIG"] = stack.enter_context(site(programs))
        else:
            self.environment["CLUSAPI_STATE_DIR"] = str(self.folder / "state")

    def set_up(self) -> bool:
        return (self.folder / "state").exists() or self.run("set up") is not None

    def run(self, job: str) -> Optional[float]:
        """Returns what the job has measured, or None after printing why it has failed."""
        nodes = max(3, round(self.subject.guests / GUESTS_OF_A_NODE))
        command = [sys.executable, "-B", str(HERE / "large_jobs.py"), job, str(nodes), str(self.subject.guests)]
        done = subprocess.run([*command, self.clock], cwd=self.folder, env=self.environment, capture_output=True,
                              text=True, check=False)
        if done.returncode == 0:
            return float(done.stdout)
        reasons = [line for line in done.stderr.splitlines() if not line.startswith((" ", "Traceback"))]
        print(f"{self.subject}: {job}: failed: {' '.join(reasons)}", flush=True)
        return None


def scaled(value: float, unit: str) -> str:
    steps = [(1e6, "MB"), (1e3, "kB")] if unit == "B" else [(1, "s"), (1e-3, "ms"), (1e-6, "us")]
    size, name = next((step for step in steps if value >= step[0]), steps[-1])
    return f"{value / size:.3g} {name}"


def print_figure(text: str, measured: list[float], peer: list[float], unit: str) -> None:
    def spread(values: list[float]) -> str:
        return f"{scaled(statistics.median(values), unit)} ({scaled(min(values), unit)} - {scaled(max(values), unit)})"
    if measured:
        ratio = f"{statistics.median(measured) / statistics.median(peer):.2f}" if any(peer) else "-"
        print("figure", text, spread(measured), spread(peer) if peer else "-", ratio, sep="\t", flush=True)


def measure(job: str, runners: list[Runner], rounds: int) -> dict[Subject, list[float]]:
    """The subjects take turns, so that a disturbance hits all alike."""
    values: dict[Subject, list[float]] = collections.defaultdict(list)
    for turn in range(5 * rounds):
        if turn == rounds and any(max(each) > 0.05 for each in values.values()):
            break
        for runner in list(runners):
            value = runner.run(job)
            if value is None:
                runners.remove(runner)
            else:
                values[runner.subject].append(value)
    return values


def sizes_of(engine: str, options: argparse.Namespace) -> list[int]:
    return sorted({min(each, MOST_GUESTS_OF_A_SITE) if engine == "site" else each for each in options.guests})


def report(job: str, results: dict[str, dict[Subject, list[float]]], options: argparse.Namespace) -> None:
    values, unit = results[job], JOBS[job].unit
    for engine in options.engines:
        sizes = sizes_of(engine, options)
        large = sizes[-1]
        title, measured = f"{engine}: {job}, {large:,} guests", values[Subject(engine, large)]
        print_growth(f"{engine}, N guests: {job}", {n: values[Subject(engine, n)] for n in sizes}, unit)
        if before := values[Subject(engine, large, is_before=True)]:
            print_figure(f"{title} / before", measured, before, unit)
        if job == BESIDE_A_WRITER and ALONE in results:
            print_figure(f"{title} / alone", measured, results[ALONE][Subject(engine, large)], unit)


def main(options: argparse.Namespace) -> int:
    subjects = [Subject(engine, guests) for engine in options.engines for guests in sizes_of(engine, options)]
    if options.before and "folder" in options.engines:
        subjects.append(Subject("folder", options.guests[-1], is_before=True))
    with contextlib.ExitStack() as stack:
        root = pathlib.Path(options.keep or stack.enter_context(tempfile.TemporaryDirectory(dir="."))).resolve()
        runners = [Runner(subject, options, root, stack) for subject in subjects]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            runners = [runner for runner, is_ready in zip(runners, pool.map(Runner.set_up, runners)) if is_ready]
        results = {}
        for job in (each for each in JOBS if re.search(options.rows, each)):
            # Beside a writer, the list of an earlier build may never end.
            has_before = job != BESIDE_A_WRITER and re.search(options.rows_before, job)
            results[job] = measure(job, [each for each in runners if has_before or not each.subject.is_before],
                                   options.rounds)
            report(job, results, options)
    is_complete = all(values[each] for values in results.values() for each in subjects if not each.is_before)
    return 0 if is_complete else 1


if __name__ == "__main__":
    sys.exit(main(parse_options()))
