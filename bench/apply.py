"""Applies large cluster files. Prints rows as figure.hpp says."""
import json
import os
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from typing import NamedTuple

CLUSCTL = pathlib.Path(os.environ.get("CLUSAPI_BIN", "build/linux/bin"), "clusctl").resolve()
STEPS = {"apply": ["apply", "c.json"], "apply again": ["apply", "c.json"], "export": ["export"],
         "run --from": ["run", "--from", "c.json", "--", str(CLUSCTL), "node", "list"]}


class Shape(NamedTuple):
    groups: int
    in_group: int


SMALL, LARGE, SMALL_GROUP, LARGE_GROUP = Shape(100, 10), Shape(1_000, 10), Shape(1, 200), Shape(1, 2_000)


def cluster(shape: Shape) -> str:
    def application(group: int, number: int) -> dict[str, object]:
        return {"type": "Generic Application", "needs": [f"R{group}-{number - 1}"] if number % 2 else [],
                "private": {"CommandLine": f"app.exe {number}", "CurrentDirectory": "C:\\"}}
    groups = {f"G{group}": {"preferredOwners": [f"N{group % 4}"],
                            "resources": {f"R{group}-{each}": application(group, each)
                                          for each in range(shape.in_group)}}
              for group in range(shape.groups)}
    return json.dumps({"name": "C1", "nodes": {f"N{number}": {} for number in range(4)}, "groups": groups})


def clocks() -> dict[str, float]:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return {"elapsed": time.monotonic(), "CPU": usage.ru_utime + usage.ru_stime}


def measure(shape: Shape) -> dict[tuple[str, str], float]:
    """Returns the seconds by step and clock. The state folder already has another cluster."""
    with tempfile.TemporaryDirectory(dir=".") as folder:
        def clusctl(*words: str) -> None:
            subprocess.run([str(CLUSCTL), *words], cwd=folder, env={**os.environ, "CLUSAPI_STATE_DIR": "state"},
                           stdout=subprocess.DEVNULL, check=True)
        pathlib.Path(folder, "c.json").write_text(json.dumps({"name": "C0", "nodes": {"M1": {}}}))
        clusctl("apply", "c.json")
        pathlib.Path(folder, "c.json").write_text(cluster(shape))
        seconds = {}
        for step, words in STEPS.items():
            begin = clocks()
            clusctl("--cluster", "C1", *words)
            seconds.update({(step, clock): now - begin[clock] for clock, now in clocks().items()})
        return seconds


def spread(times: list[float]) -> str:
    return "%.3g s (%.3g - %.3g)" % (statistics.median(times), min(times), max(times))


def print_figure(text: str, measured: list[float], peer: list[float], aim: int) -> None:
    print("figure", f"cluster file: {text}", spread(measured), spread(peer),
          "%.2f" % (statistics.median(measured) / statistics.median(peer)), f"<= {aim}", sep="\t")


def main(rounds: int) -> None:
    runs = [{shape: measure(shape) for shape in (SMALL, LARGE, SMALL_GROUP, LARGE_GROUP)} for _ in range(rounds)]

    def times(shape: Shape, step: str, clock: str) -> list[float]:
        return [run[shape][step, clock] for run in runs]
    for step in "apply", "apply again", "export":
        print_figure(f"{step}, 10,000 resources / 1,000",
                     times(LARGE, step, "elapsed"), times(SMALL, step, "elapsed"), 12)
    print_figure("CPU time of 10,000 resources, apply / run --from",
                 times(LARGE, "apply", "CPU"), times(LARGE, "run --from", "CPU"), 2)
    print_figure("CPU time of apply, one group of 2,000 resources / 200",
                 times(LARGE_GROUP, "apply", "CPU"), times(SMALL_GROUP, "apply", "CPU"), 13)


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 3)
