"""Compares `clusctl explore --rerun` of the example installer with as many plain runs by `clusctl run`.

A run of the exploration starts the installer twice, and counts as one. Prints rows as figure.hpp says.
"""
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parent.parent
BIN = pathlib.Path(os.environ.get("CLUSAPI_BIN", "build/linux/bin")).resolve()
EXAMPLE = ROOT / "examples/installer"


def timed(*words: str) -> tuple[float, str]:
    """Returns the seconds and the output of a command of clusctl."""
    begin = time.monotonic()
    done = subprocess.run([BIN / "clusctl", *words], stdin=subprocess.DEVNULL, capture_output=True, text=True,
                          check=True)
    return time.monotonic() - begin, done.stdout


def spread(times: list[float]) -> str:
    return "%.3g s (%.3g - %.3g)" % (statistics.median(times), min(times), max(times))


def compare(label: str, options: list[str], rounds: int) -> None:
    explored, plain = [], []
    for _ in range(rounds):
        seconds, output = timed("explore", "--rerun", "--jobs=1", "--json", *options)
        explored.append(seconds)
        plain.append(sum(timed("run", *options)[0] for _ in json.loads(output)["runs"]))
    print("figure", f"clusctl explore --rerun{label}, one job / as many times clusctl run", spread(explored),
          spread(plain), "%.2f" % (statistics.median(explored) / statistics.median(plain)), sep="\t", flush=True)


def main(rounds: int) -> None:
    with tempfile.TemporaryDirectory() as folder:
        program = f"{folder}/installer"
        subprocess.run(["c++", "-std=c++17", "-O2", f"-I{ROOT}/include", EXAMPLE / "installer.cpp", "-ldl",
                        "-o", program], check=True)
        options = [f"--from={EXAMPLE}/servers.json", "--", program]
        compare("", options, rounds)
        compare(" --instant", ["--instant", *options], rounds)


main(int(sys.argv[1]) if len(sys.argv) > 1 else 3)
