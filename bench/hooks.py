"""Compares reading a registry key of the system as a node and without clusctl. Prints a row as figure.hpp says.

  hooks.py [WINE...]    in the folder of the Windows programs
"""
import statistics
import subprocess
import sys

READER = "./bench_registry_reader.exe"
COMMANDS = {"node": ["./clusctl.exe", "run", "--node", "N1", "--as", "N1", "--", READER], "plain": [READER]}
ROUNDS = 11


def microseconds(kind: str) -> float:
    seen, time = subprocess.check_output([*sys.argv[1:], *COMMANDS[kind]], text=True).split()
    if seen != kind:
        raise SystemExit(f"The {kind} program ran as {seen}.")
    return float(time)


def spread(times: tuple[float, ...]) -> str:
    low, median, high = statistics.quantiles(times)
    return f"{median:.3g} us ({low:.3g} - {high:.3g})"


node, plain = zip(*((microseconds("node"), microseconds("plain")) for _ in range(ROUNDS)))
print("figure", "another registry key: as a node / without hooks", spread(node), spread(plain),
      f"{statistics.median(node) / statistics.median(plain):.2f}", sep="\t")
