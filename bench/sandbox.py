"""Compares `clusctl run --sandbox` with `clusctl run`, for a short program. Prints a row as figure.hpp says."""
import os
import pathlib
import statistics
import subprocess
import time

BIN = pathlib.Path(os.environ.get("CLUSAPI_BIN", "build/linux/bin")).resolve()
ROUNDS = 41


def milliseconds(*options: str) -> float:
    begin = time.monotonic()
    subprocess.run([BIN / "clusctl", "run", *options, "--node", "N1,N2,N3", "--as", "N2", "--", BIN / "cluster_info"],
                   stdout=subprocess.DEVNULL, check=True)
    return (time.monotonic() - begin) * 1000


def spread(times: tuple[float, ...]) -> str:
    low, median, high = statistics.quantiles(times)
    return f"{median:.3g} ms ({low:.3g} - {high:.3g})"


contained, plain = zip(*((milliseconds("--sandbox"), milliseconds()) for _ in range(ROUNDS)))
print("figure", "clusctl run: with / without --sandbox", spread(contained), spread(plain),
      f"{statistics.median(contained) / statistics.median(plain):.2f}", sep="\t")
