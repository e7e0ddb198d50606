#!/usr/bin/env python3
"""Writes what later versions are compared with, to tests/data/COMMIT and names.txt. See README.md."""
import argparse
import contextlib
import lzma
import os
import re
import shlex
import sqlite3
import subprocess
import sys
import tempfile
from pathlib import Path

import names

COMPUTERS = "computer set N1 N2 N3 N4 --domain corp.example --adapter 10.0.0.0/24,gateway=10.0.0.1"
CLUSTER = "New-Cluster -Name C1 -Node N1, N2, N3, N4 -StaticAddress 10.0.0.5 -ErrorAction Stop"
CONTENTS = """group create Web
group create Batch
resource create App --group Web --type 'Generic Service'
resource create Site --group Web --type 'Generic Service' --needs App
resource set App --private ServiceName=App
resource set Site --private ServiceName=Site
group set Web Description=Shop
group online Web N1 --wait
group move Web N2 --wait
volume add 'Cluster Disk 2'
groupset define Front --group Web
rule define Apart --type DifferentNode --group Web --group Batch
registry set Vendor Answer=42
computer set N1 --processors 8
node pause N3
node down N4 --wait
fault add --resource App --at stop --times 2
fault add --function ClusterGroupControl --program agent --object Web --nth 2 --code CLUSCTL_GROUP_GET_ID
wait settled"""


def store_cluster(release: Path, pwsh: str, state: Path) -> None:
    (state / "disks.json").write_text('{"disks": [{"signature": 11}, {"signature": 22}]}')
    environment = {**os.environ, "CLUSAPI_STATE_DIR": str(state), "CLUSAPI_CONFIG": str(state / "disks.json")}

    def change(line: str) -> None:
        subprocess.run(["clusctl", *shlex.split(line)], env=environment, check=True)

    change(COMPUTERS)
    subprocess.run([pwsh, "-NoProfile", "-Command", CLUSTER], env=environment, check=True)
    for line in CONTENTS.splitlines():
        change(line)
    (release / "exported.json").write_bytes(subprocess.check_output(["clusctl", "export"], env=environment))
    with contextlib.closing(sqlite3.connect(state / "cluster.db")) as database:
        database.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    (release / "exported.db.xz").write_bytes(lzma.compress((state / "cluster.db").read_bytes()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit")
    parser.add_argument("tree", type=Path, help="its checkout, after scripts/build linux and powershell/build")
    parser.add_argument("pwsh")
    options = parser.parse_args()
    tree, release = options.tree.resolve(), names.DATA / options.commit
    if (release / "exported.json").exists():
        sys.exit(f"{release} is already recorded.")
    release.mkdir(exist_ok=True)
    binaries = tree / "build/linux/bin"
    os.environ.update(PATH=f"{binaries}:{os.environ['PATH']}", PSModulePath=str(tree / "build/powershell"))
    sys.path.insert(0, str(tree / "python"))
    manual = names.text_of((tree / "docs").rglob("*.md"))
    documented = {*re.findall(r"`([^`\n]+)`", manual), *re.findall(r'"(\w+)":', manual),
                  *re.findall(r"--[\w-]+|/v1/[\w/]+|CLUS\w+", manual)}
    found = {*names.exports(binaries), *names.python(), *names.gtest(tree),
             *(each for each in names.literals(tree) if each[1] in documented or each[0] == "configuration keys")}
    with tempfile.TemporaryDirectory() as state:
        store_cluster(release, options.pwsh, Path(state))
    found |= {*names.clusctl(), *names.json_members(release), *names.powershell(options.pwsh)}
    names.write_list(names.LIST, found)


if __name__ == "__main__":
    main()
