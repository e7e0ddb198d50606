"""Records what a release's clusctl shows of a state, and compares today's answers with that. See README.md."""
import json
import lzma
import os
import re
import shlex
import subprocess
from pathlib import Path
from typing import Any, Callable, Iterator

DATA = Path(__file__).resolve().parents[1] / "data"
Ask = Callable[[str], str]
GUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)


def clusctl_in(clusctl: Path, state: Path, **variables: str) -> Ask:
    """Returns a function that runs a command line in the state folder, and returns its output."""
    others = {name: value for name, value in os.environ.items() if not name.startswith("CLUSAPI_")}

    def ask(line: str) -> str:
        result = subprocess.run([clusctl, *shlex.split(line)], capture_output=True, encoding="utf-8", check=False,
                                env={**others, "CLUSAPI_STATE_DIR": str(state), **variables})
        assert result.returncode == 0, f"clusctl {line[:200]}: {result.stderr}"
        return result.stdout
    return ask


def unpack(packed: Path, file: Path) -> None:
    file.touch(0o600)
    file.write_bytes(lzma.decompress(packed.read_bytes()))


def parse_dump(text: str) -> dict[str, dict[str, list[str]]]:
    """Returns the keys that `clusctl dump` has printed, each with the type and data of its values."""
    keys: dict[str, dict[str, list[str]]] = {}
    for line in text.splitlines():
        if line.startswith(" "):
            name, *rest = re.split(r" {2,}", line.strip(), maxsplit=2)
            keys[next(reversed(keys))][name] = rest
        else:
            keys[line] = {}
    return keys


def answer_to(ask: Ask, line: str) -> Any:
    return parse_dump(ask(line)) if line.endswith(" dump") else json.loads(ask(line + " --json"))


def questions(ask: Ask, cluster: str, has_ids: bool = True) -> Iterator[str]:
    """Yields commands that show a whole cluster. The keys of its registry are named by IDs."""
    of_cluster = f"--cluster {cluster} "
    yield from (of_cluster + each for each in ("show", "cluster get", *["dump"] * has_ids))
    shown = answer_to(ask, of_cluster + "show")
    for kind in "group", "resource":
        for name in (shlex.quote(each["name"]) for each in shown[kind + "s"]):
            yield f"{of_cluster}{kind} get {name}"
            if kind == "resource":
                yield f"{of_cluster}resource get {name} --private"


def without_ids(answer: Any) -> Any:
    """Masks what differs between two clusters of one file: IDs, and the time of creation."""
    return json.loads(re.sub(r'(?<="RecentEventsResetTime": )\d+', "0", GUID.sub("ID", json.dumps(answer))))


def write(file: Path, answers: Any) -> None:
    file.write_bytes(lzma.compress(json.dumps(answers, indent=1).encode()))


def read(file: Path) -> Any:
    return json.loads(lzma.decompress(file.read_bytes()))


def corrected(line: str, then: Any) -> Any:
    """Returns a release's answer to a command line, without what was wrong in it."""
    if re.search(r"\b(cluster|resource) get\b(?!.* --private)", line):  # Windows Server 2022 does not list these
        return {name: value for name, value in then.items() if name not in (
            "DynamicQuorum", "UseNetftForSharedVolumes", "ClusSvcRegroupOpeningTimeout", "ClusSvcRegroupPruningTimeout",
            "DumpServices")}
    return then


def known_part(now: Any, then: Any) -> Any:
    """Returns `now` without the members that `then` lacks: a later version may show more."""
    if isinstance(now, dict) and isinstance(then, dict):
        return {name: known_part(now[name], then[name]) for name in then if name in now}
    if isinstance(now, list) and isinstance(then, list) and len(now) == len(then):
        return [known_part(*pair) for pair in zip(now, then)]
    return now
