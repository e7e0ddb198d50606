"""Reads data/strict-warnings.tsv: the client that provokes each refusal of strict mode, and its warning."""
import csv
from pathlib import Path

ROWS = list(csv.DictReader((Path(__file__).parent / "data/strict-warnings.tsv").read_text().splitlines(),
                           delimiter="\t", quoting=csv.QUOTE_NONE))


def unseen(client, output):
    """Returns the rules of a client whose warnings are not in the output of `clusctl run`."""
    rows = [row for row in ROWS if row["client"] == client]
    assert rows, f"no rule has the client {client}"
    warnings = [line for line in output.splitlines() if line.startswith("Warning: Windows ")]
    return [row["rule"] for row in rows if not any(row["words"] in line for line in warnings)]
