"""Runs the commands of the quickstart, as written, in a copy of an extracted package.

  quickstart_test.py linux|wine FOLDER
"""
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from blocks import find
from manual import ROOT
from transcripts import assert_shown

PAGE = "docs/start/quickstart.md"
# The results that the page describes, in order.
EXPECTED = (r"^Cluster DEMO is formed", r"NODE3 .*Up", r"FILES +Online +FS1", r"FILES +Online +FS2",
            r"FILES +Online +FS1", r"FS1 .*Up", r"FS1 .*Down", r"^Passed\.$")


def read_steps(page: Path, language: str) -> tuple[list[str], dict[str, str]]:
    """Returns the commands to type and the files to save. Blocks marked `shell` apply to both systems."""
    blocks = re.findall(rf"(?s)(?:save this as `([\w.]+)`:\s+)?```(?:{language}|shell)\n(.*?)```",
                        page.read_text(encoding="utf-8"))
    commands = [line for name, text in blocks if not name for line in text.splitlines()]
    return commands, {name: text for name, text in blocks if name}


def prepare_linux(package: Path) -> list[str]:
    commands, files = read_steps(package / "share/doc/clusapi" / PAGE, "sh")
    for name, text in files.items():
        (package / name).write_text(text)
    return ["sh", "-exc", "\n".join(commands)]


def prepare_wine(package: Path) -> list[str]:
    commands, files = read_steps(package / PAGE, "bat")
    files["quickstart.cmd"] = "".join(f"{command}\nif errorlevel 1 exit 1\n" for command in commands)
    for name, text in files.items():
        (package / name).write_bytes(text.replace("\n", "\r\n").encode())
    return [str(ROOT / "scripts/wine"), "cmd", "/c", "quickstart.cmd"]


def main() -> None:
    systems = {"linux": prepare_linux, "wine": prepare_wine}
    if len(sys.argv) != 3 or sys.argv[1] not in systems:
        sys.exit(__doc__)
    for name in ("CLUSAPI_CONFIG", "CLUSAPI_STATE_DIR"):
        os.environ.pop(name, None)
    with tempfile.TemporaryDirectory(prefix="clusapi quickstart.") as temp:
        package = shutil.copytree(sys.argv[2], Path(temp, "package"), symlinks=True)
        done = subprocess.run(systems[sys.argv[1]](package), cwd=package, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, errors="replace", check=False)
    print(done.stdout)
    if done.returncode != 0:
        sys.exit(f"FAILED: a command exited with {done.returncode}")
    for excerpt in "NODE3", "Available Storage":
        assert_shown(find("quickstart", excerpt).text.splitlines(), done.stdout)
    lines = iter(done.stdout.splitlines())
    for pattern in EXPECTED:
        if not any(re.search(pattern, line) for line in lines):
            sys.exit(f"FAILED: expected output is missing: {pattern}")


if __name__ == "__main__":
    main()
