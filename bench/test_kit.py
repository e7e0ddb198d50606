"""Compares two waits of a tester with an earlier commit. Prints rows as figure.hpp says.

Both projects need clusctl in the same build folder, and the PowerShell module built from it.
"""
import argparse
import os
import pathlib
import statistics
import subprocess
import tempfile

from apply import Shape, cluster

ROOT = pathlib.Path(__file__).resolve().parents[1]
SCRIPT = """$ErrorActionPreference = 'Stop'
Suspend-ClusterNode N1 -Drain -Wait
if (Get-ClusterGroup | Where-Object OwnerNode -eq N1) { throw 'N1 still has roles.' }
Resume-ClusterNode N1 -Failback Immediate
"""


def seconds(project: pathlib.Path, build: str, words: list[str], folder: str) -> tuple[float, float]:
    """Returns the elapsed time and the processor time."""
    environment = {**os.environ, "PSModulePath": str(project / "build/powershell")}
    begin = os.times()
    done = subprocess.run([str(project / build / "bin/clusctl"), *words], cwd=folder, env=environment,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
    end = os.times()
    print(done.stdout, end="", flush=True)
    if "Findings: " not in done.stdout:  # an exploration with findings is complete, too
        done.check_returncode()
    return end.elapsed - begin.elapsed, sum(end[:4]) - sum(begin[:4])


def spread(times: list[float]) -> str:
    return "%.3g s (%.3g - %.3g)" % (statistics.median(times), min(times), max(times))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("before", type=pathlib.Path, help="the project at the earlier commit")
    parser.add_argument("--build", default="build/linux")
    parser.add_argument("--pwsh", default="pwsh")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--only", choices=["explore", "run"])
    options = parser.parse_args()
    jobs = {"explore a script that drains and resumes a node":
            ["explore", "--from", str(ROOT / "examples/suite/web.json"), "--", options.pwsh, "-NoProfile", "drain.ps1"],
            "run --from a file of 10,000 resources": ["run", "--from", "large.json", "--", "true"]}
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, "drain.ps1").write_text(SCRIPT)
        pathlib.Path(folder, "large.json").write_text(cluster(Shape(1_000, 10)))
        for name, words in jobs.items():
            if options.only not in (None, words[0]):
                continue
            runs = [[seconds(project, options.build, words, folder) for project in (ROOT, options.before.resolve())]
                    for _ in range(options.rounds)]
            for index, kind in enumerate(["elapsed", "CPU"]):
                now, before = ([run[side][index] for run in runs] for side in (0, 1))
                print("figure", f"{name} / before, {kind}", spread(now), spread(before),
                      "%.2f" % (statistics.median(now) / statistics.median(before)), sep="\t")


if __name__ == "__main__":
    main()
