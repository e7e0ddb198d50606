"""Collects the public names of a version. Each is a pair of its scope and itself.

Programs are asked where that is possible: clusctl is in PATH, and the package in PYTHONPATH. What needs a site or a
rare state is read from the sources.
"""
import contextlib
import dataclasses
import importlib
import inspect
import itertools
import json
import lzma
import os
import re
import subprocess
import tempfile
import textwrap
from pathlib import Path
from typing import Any, Iterable, Iterator

Name = tuple[str, str]
Names = Iterator[Name]
HERE = Path(__file__).resolve().parent
DATA, LIST = HERE.parent / "data", HERE / "names.txt"
OBJECTS = {"NODE": "N1", "NAME": "N1", "GROUP": "Web", "RESOURCE": "App", "TYPE": "Generic Service",
           "NETWORK": "Cluster Network 1", "INTERFACE": "N1 - Ethernet"}
MORE_COMMANDS = {"cluster validate": ["--node", "V1,V2"], "apply": ["--dry-run", "-"],
                 "explore": ["--node", "N1", "--keep", "never", "--check", "false", "--", "sh", "-c",
                             "cluster_info >/dev/null"]}
# Scopes of quoted strings: the folders, and the pattern.
LITERALS = {"configuration keys": ("src/config", r'\{"([a-z_]+)",'),
            "clusnode": ("clusnode", r'"((?:--|/v1/)?[a-z][\w/-]*)"'),
            "JSON members": ("tools/clusctl management src/api src/faults", r'(?:\{|\[)"([a-z]\w*)"[,\]]'),
            "test interface": ("src/api/testing", r'\{"([a-z]+ [a-z]+)",'),
            "variables": ("src management tools clusnode powershell/src", r'"(CLUS(?:API|CTL|NODE)_[A-Z_]+)"')}


def output_of(*command: Any) -> str:
    return subprocess.check_output(command, encoding="utf-8")


def text_of(files: Iterable[Path]) -> str:
    return "\n".join(each.read_text(encoding="utf-8") for each in files)


@contextlib.contextmanager
def stored_cluster(release: Path) -> Iterator[dict[str, str]]:
    """Yields the environment for a copy of the release's cluster."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "cluster.db").touch(0o600)
        Path(folder, "cluster.db").write_bytes(lzma.decompress((release / "exported.db.xz").read_bytes()))
        others = {name: value for name, value in os.environ.items() if not name.startswith("CLUSAPI_")}
        yield {**others, "CLUSAPI_STATE_DIR": folder}


def exports(libraries: Path) -> Names:
    for file in libraries / "libclusapi.so", libraries / "libresutils.so":
        for name in re.findall(r" [TW] (\w+)", output_of("nm", "--dynamic", file)):
            yield f"exports of {file.stem}", name


def commands() -> Iterator[tuple[str, list[str], list[str]]]:
    """Yields each command of clusctl, its required arguments and its options."""
    page = output_of("clusctl", "help", "--man").replace("\\-", "-")
    for section in re.split(r"(?m)^\.S[SH] ", page):
        usage = re.match(r'"clusctl ([a-z ]+)(.*)"', section)
        options = re.findall(r"(?<= )--?[a-z][\w-]*", " ".join(re.findall(r"(?m)^\.B -.*", section)))
        yield usage[1].strip() if usage else "", re.sub(r"\[.*?\]", "", usage[2]).split() if usage else [], options


def paths_in(value: Any, path: str = "") -> Iterator[str]:
    if isinstance(value, list):
        for item in value:
            yield from paths_in(item, path)
    elif isinstance(value, dict):
        for name, member in value.items():
            yield f"{path}.{name}"
            yield from paths_in(member, f"{path}.{name}")


def json_members(release: Path) -> Names:
    lines = {name: [OBJECTS[each] for each in arguments] for name, arguments, _ in commands()
             if name.endswith(("list", "show", "get", "history", "health"))}
    with stored_cluster(release) as environment:
        for name, arguments in {**lines, **MORE_COMMANDS}.items():
            printed = subprocess.run(["clusctl", *name.split(), "--json", *arguments], env=environment, text=True,
                                     input='{"name": "C2", "nodes": {"M1": {}}}', capture_output=True).stdout
            for path in paths_in(json.loads(printed or "null")):
                yield f"JSON of clusctl {name}", path


def clusctl() -> Names:
    for command, _, options in commands():
        for option in ".", *options:
            yield f"clusctl {command}".strip(), option
        if command == "schema":
            for path in paths_in(json.loads(output_of("clusctl", "schema"))):
                if key := re.search(r"([\w$]*)\.properties\.([\w$]+)$", path.replace(".items", "")):
                    yield "keys of cluster files", f"{key[1]}.{key[2]}"


def python_members(scope: str, owner: Any) -> Names:
    if dataclasses.is_dataclass(owner):
        yield from ((scope, each.name) for each in dataclasses.fields(owner))
    for name, member in inspect.getmembers(owner):
        is_ours = str(getattr(member, "__module__", "")).startswith("clusapi")
        if name.startswith("_") and not (name == "__init__" and is_ours):
            continue
        if is_ours or isinstance(member, property) or (name.isupper() and inspect.ismodule(owner)):
            yield scope, name
        if is_ours and inspect.isfunction(member):
            yield from ((scope, f"{name}({each})") for each in inspect.signature(member).parameters if each != "self")
        elif inspect.isclass(member) and member.__module__ == owner.__name__:
            yield from python_members(f"{scope}.{name}", member)


def python() -> Names:
    for module in "clusapi", "clusapi.constants", "clusapi.errors", "clusapi.properties", "clusapi.testing":
        yield from python_members("Python " + module, importlib.import_module(module))


def gtest(source: Path, with_private: bool = False) -> Names:
    header = re.sub(r"(?s)namespace detail \{.*?// namespace detail|//[^\n]*", "",
                    text_of(source.glob("include/clusapi/gtest.hpp")))
    for name, body in re.findall(r"(?ms)^(?:class|struct) (?:Basic)?(\w+)(.*?)^\};", header):
        for line in re.findall(r"(?m)^  (?!friend)\w[^(=;\n]*.", body if with_private else body.split(" private:")[0]):
            for member in re.findall(r"(\w+)(?:\{\w*\})? ?[(=;,]", re.sub("<.*>", "", line)):
                yield "GoogleTest " + name, member


def literals(source: Path) -> Names:
    for scope, (folders, pattern) in LITERALS.items():
        files = (file for each in folders.split() for file in (source / each).rglob("*.[ch]*") if file.is_file())
        yield from ((scope, name) for name in re.findall(pattern, text_of(files)))


def powershell(pwsh: str) -> Names:
    for line in output_of(pwsh, "-NoProfile", "-NonInteractive", "-File", HERE / "Get-Names.ps1").splitlines():
        scope, name = line.split("\t")
        yield "PowerShell " + scope, name


def read_list(file: Path) -> set[Name]:
    found, scope = set(), ""
    for line in file.read_text(encoding="utf-8").splitlines():
        if line.startswith(" "):
            found |= {(scope, name.replace("%20", " ")) for name in line.split()}
        else:
            scope = line
    return found


def write_list(file: Path, found: set[Name]) -> None:
    with file.open("w", encoding="utf-8") as output:
        for scope, group in itertools.groupby(sorted(found), lambda each: each[0]):
            words = " ".join(name.replace(" ", "%20") for _, name in group)
            lines = textwrap.wrap(words, 118, break_long_words=False, break_on_hyphens=False)
            print(scope, *lines, sep="\n  ", file=output)


def released() -> set[Name]:
    return read_list(LIST)
