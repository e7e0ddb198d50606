"""Compares reading registry values as a node and without clusctl. Prints rows as figure.hpp says.

  hooks.py [WINE...]    in the folder of the Windows programs
"""
import statistics
import subprocess
import sys

READER = "./bench_registry_reader.exe"
COMMANDS = {"node": ["./clusctl.exe", "run", "--node", "N1", "--as", "N1", "--", READER], "plain": [READER]}
VALUES = {"a registry value of the host": [r"Software\Microsoft\Windows\CurrentVersion", "ProgramFilesDir"],
          "a simulated registry value": [r"Software\Microsoft\Windows NT\CurrentVersion", "ProductName"]}
ROUNDS = 11


def microseconds(kind: str, value: list[str]) -> float:
    seen, time = subprocess.check_output([*sys.argv[1:], *COMMANDS[kind], *value], text=True).split()
    if seen != kind:
        raise SystemExit(f"The {kind} program ran as {seen}.")
    return float(time)


def spread(times: tuple[float, ...]) -> str:
    low, median, high = statistics.quantiles(times)
    return f"{median:.3g} us ({low:.3g} - {high:.3g})"


for title, value in VALUES.items():
    node, plain = zip(*((microseconds("node", value), microseconds("plain", value)) for _ in range(ROUNDS)))
    print("figure", f"{title}: as a node / without hooks", spread(node), spread(plain),
          f"{statistics.median(node) / statistics.median(plain):.2f}", sep="\t")
