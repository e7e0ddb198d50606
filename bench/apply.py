"""Applies large cluster files. Prints rows as figure.hpp says."""
import json
import os
import pathlib
import resource
import subprocess
import sys
import tempfile
from typing import NamedTuple

from growth import print_growth

CLUSCTL = pathlib.Path(os.environ.get("CLUSAPI_BIN", "build/linux/bin"), "clusctl").resolve()
STEPS = {"apply": ["apply", "c.json"], "apply again": ["apply", "c.json"], "export": ["export"],
         "run --from": ["run", "--from", "c.json", "--", str(CLUSCTL), "node", "list"]}


class Shape(NamedTuple):
    groups: int
    in_group: int


SERIES = {"groups of ten": [Shape(groups, 10) for groups in (100, 300, 1_000)],
          "one group": [Shape(1, resources) for resources in (500, 2_000, 8_000)]}


def cluster(shape: Shape) -> str:
    def application(group: int, number: int) -> dict[str, object]:
        return {"type": "Generic Application", "needs": [f"R{group}-{number - 1}"] if number % 2 else [],
                "private": {"CommandLine": f"app.exe {number}", "CurrentDirectory": "C:\\"}}
    groups = {f"G{group}": {"preferredOwners": [f"N{group % 4}"],
                            "resources": {f"R{group}-{each}": application(group, each)
                                          for each in range(shape.in_group)}}
              for group in range(shape.groups)}
    return json.dumps({"name": "C1", "nodes": {f"N{number}": {} for number in range(4)}, "groups": groups})


def processor_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def measure(shape: Shape) -> dict[str, float]:
    """Returns the processor time of each step. The state folder already has another cluster."""
    with tempfile.TemporaryDirectory(dir=".") as folder:
        def clusctl(*words: str) -> None:
            subprocess.run([str(CLUSCTL), *words], cwd=folder, env={**os.environ, "CLUSAPI_STATE_DIR": "state"},
                           stdout=subprocess.DEVNULL, check=True)
        pathlib.Path(folder, "c.json").write_text(json.dumps({"name": "C0", "nodes": {"M1": {}}}))
        clusctl("apply", "c.json")
        pathlib.Path(folder, "c.json").write_text(cluster(shape))
        seconds = {}
        for step, words in STEPS.items():
            begin = processor_seconds()
            clusctl("--cluster", "C1", *words)
            seconds[step] = processor_seconds() - begin
        return seconds


def main(rounds: int) -> None:
    for title, shapes in SERIES.items():
        runs = [{shape: measure(shape) for shape in shapes} for _ in range(rounds)]
        for step in STEPS:
            print_growth(f"cluster file, CPU time: {step} of N resources in {title}",
                         {shape.groups * shape.in_group: [run[shape][step] for run in runs] for shape in shapes})


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else 3)
