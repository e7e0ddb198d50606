"""Compares one disturbed run of a short program with a plain `clusctl run`, and measures long output.

Prints rows as figure.hpp says.
"""
import json
import os
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile
import time

from growth import print_growth

BIN = pathlib.Path(os.environ.get("CLUSAPI_BIN", "build/linux/bin")).resolve()
OPTIONS = ["--node", "N1,N2,N3", "--keep", "never", "--", str(BIN / "cluster_info")]
PLAIN_RUNS = 20


def timed(*words: str) -> tuple[float, str]:
    """Returns the milliseconds and the output of a command of clusctl."""
    begin = time.monotonic()
    output = subprocess.run([str(BIN / "clusctl"), *words, *OPTIONS], capture_output=True, text=True, check=True).stdout
    return (time.monotonic() - begin) * 1000, output


def disturbed_run_ms() -> float:
    """Returns the mean over a whole exploration on one core, so that planning and reporting count too."""
    milliseconds, output = timed("explore", "--jobs", "1", "--json")
    return milliseconds / len(json.loads(output)["runs"])


def inventory(form: str, records: int, first_state: str) -> str:
    rows = [(f"role{i}", first_state if i == 0 else "Online") for i in range(records)]
    if form == "JSON":
        return json.dumps([{"name": name, "state": state} for name, state in rows]) + "\n"
    return "".join(("," if form == "CSV" else " is ").join(row) + "\n" for row in [("name", "state"), *rows])


def comparison_s(form: str, records: int) -> float:
    """Returns the processor time in which explore finds one wrong record, with its three runs of the program."""
    with tempfile.TemporaryDirectory() as folder:
        for state in "Online", "Offline":
            pathlib.Path(folder, state).write_text(inventory(form, records, state))
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        done = subprocess.run([BIN / "clusctl", "explore", "--node=N1", "--only=OpenCluster:1:ERROR_ACCESS_DENIED",
                               "--", "sh", "-c", '"$0" >/dev/null 2>&1 && cat Online || cat Offline',
                               BIN / "cluster_info"],
                              cwd=folder, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if "wrong-result" not in done.stdout:
        sys.exit("explore missed the wrong record: " + done.stderr)
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before


def spread(times: list[float]) -> str:
    return "%.3g ms (%.3g - %.3g)" % (statistics.median(times), min(times), max(times))


def main(rounds: int) -> None:
    disturbed, plain = [], []
    for _ in range(rounds):
        disturbed.append(disturbed_run_ms())
        plain.append(statistics.mean(timed("run")[0] for _ in range(PLAIN_RUNS)))
    print("figure", "clusctl explore: one run / clusctl run", spread(disturbed), spread(plain),
          "%.2f" % (statistics.median(disturbed) / statistics.median(plain)), sep="\t")
    for form in "text", "JSON", "CSV":
        print_growth(f"clusctl explore: processor time to compare N records of {form}",
                     {size: [comparison_s(form, size) for _ in range(rounds)] for size in (2_000, 20_000, 200_000)})


main(int(sys.argv[1]) if len(sys.argv) > 1 else 3)
