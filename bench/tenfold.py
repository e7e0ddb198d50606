"""Measures the CPU time of everyday jobs at a usual size and at ten times that. Prints rows as figure.hpp says.

It uses the build in CLUSAPI_BIN, and keeps its state folders below the current folder.
"""
import argparse
import os
import pathlib
import re
import statistics
import tempfile

from growth import print_growth
from tenfold_jobs import JOBS, Job, Scene


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--rows", default="", metavar="REGEX", help="only these jobs: " + "; ".join(job.title for job in JOBS))
    add("--rounds", type=int, default=3, help="the runs of each job at each size")
    add("--pwsh", help="the PowerShell that runs the jobs of the cmdlets, with the module in PSModulePath")
    return parser.parse_args()


def measure(job: Job, size: int, pwsh: str) -> float:
    with tempfile.TemporaryDirectory(dir=".") as folder, Scene(pathlib.Path(folder), size, pwsh) as scene:
        job.run(scene)
    return scene.seconds


def main(options: argparse.Namespace) -> None:
    programs = pathlib.Path(os.environ.get("CLUSAPI_BIN", "build/release/bin")).resolve()
    os.environ["CLUSAPI_LIBRARY"] = str(programs / "libclusapi.so")
    for job in JOBS:
        if not re.search(options.rows, job.title) or (job.title.startswith("cmdlets") and not options.pwsh):
            continue
        sizes = job.size, 10 * job.size
        runs = [[measure(job, size, options.pwsh) for size in sizes] for _ in range(options.rounds)]
        usual, large = (statistics.median(times) for times in zip(*runs))
        print_growth(f"CPU time: {job.title}", dict(zip(sizes, ([usual], [large]))))
        print("figure", f"{job.title}, N = {sizes[1]:,} / N = {sizes[0]:,}", f"{large:.3g} s", f"{usual:.3g} s",
              f"{large / usual:.1f}", sep="\t", flush=True)


if __name__ == "__main__":
    main(parse_options())
