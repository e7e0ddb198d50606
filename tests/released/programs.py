"""Puts today's installation into the tree of a release, and runs its test programs. The script `run` starts this."""
import argparse
import concurrent.futures
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path
from typing import Iterator, NamedTuple

import outcomes

ROOT = Path(__file__).resolve().parents[2]
PREFIX, LIBRARIES = Path(os.environ["CLUS_PREFIX"]), Path(os.environ["CLUS_LIBRARIES"])
# preload.posix needs a clusctl that was installed without the PowerShell module.
FRONT_ENDS = r"^(python_test|clusctl\.|programs\.|preload\.(agents|node|power|resolver)$|sandbox$)"
HELPER_FOLDERS = "tests/preload/programs", "tests/tools/clusctl/file/microsoft_names"
LINK = '-I"$CLUS_PREFIX/include" -L"$CLUS_LIBRARIES" -Wl,-rpath,"$CLUS_LIBRARIES" -lclusapi'
# The tests observe these programs, so they are compiled from the release's source.
CALLERS = {"bin/explored_agent": "tests/tools/clusctl/explored_agent.c",
           "bin/explored_tools": "tests/tools/clusctl/explored_tools.c",
           "tests/preload/programs/example_agent": "examples/agents/agent.c"}


class Program(NamedTuple):
    name: str
    command: list[str]
    variables: dict[str, str] = {}


def script(name: str, text: str, *arguments: object) -> Program:
    return Program(name, ["bash", "-O", "nullglob", "-ec", text, name, *map(str, arguments)])


def link_missing(source: Path, folder: Path) -> None:
    folder.mkdir(parents=True, exist_ok=True)
    for file in source.iterdir():
        if not (folder / file.name).exists():
            (folder / file.name).symlink_to(file)


def replace_product(tree: Path) -> None:
    """Leaves a link wherever the tests expect a part of the product, or a helper of its build."""
    for name, installed in ("python", "share/clusapi/python"), ("include", "include"):
        shutil.rmtree(tree / name)
        (tree / name).symlink_to(PREFIX / installed)
    build = tree / "build/linux"
    for folder in HELPER_FOLDERS:
        shutil.copytree(ROOT / "build/linux" / folder, build / folder, symlinks=True, dirs_exist_ok=True)
    for program, source in CALLERS.items():
        (build / program).parent.mkdir(parents=True, exist_ok=True)
        subprocess.run(script("cc", f'cc -gdwarf-4 "$1" -o "$2" {LINK}', tree / source, build / program).command,
                       check=True)
    link_missing(PREFIX / "bin", build / "bin")
    link_missing(LIBRARIES, build / "bin")
    link_missing(ROOT / "build/linux/bin", build / "bin")
    version = re.findall(r"project\(clusapi VERSION (\S+)", (tree / "CMakeLists.txt").read_text())[0]
    if not (library := build / f"bin/libclusapi.so.{version}").exists():
        library.symlink_to("libclusapi.so.1")


def listed_programs(tree: Path) -> Iterator[Program]:
    listed = subprocess.check_output(["ctest", "--preset=quick", "--show-only=json-v1", "-R", FRONT_ENDS,
                                      "-LE", "^(long|site|install|mixed|packages)$"], cwd=tree)
    for test in json.loads(listed)["tests"]:
        properties = {each["name"]: each["value"] for each in test["properties"]}
        variables = dict(each.split("=", 1) for each in properties.get("ENVIRONMENT", []))
        yield Program(test["name"], test["command"], variables)


def compiled_programs() -> Iterator[Program]:
    yield script("gtest", f"""
        printf '#include "%s"\\n' tests/api/testing/gtest_*.cpp tests/fixtures/*.cpp examples/suite/*.cpp >gtest.cpp
        c++ -std=c++20 gtest.cpp -o gtest {LINK} -lgtest_main -lgtest
        cd examples/suite && ../../gtest""")
    yield script("test_interface", f"cc tests/api/testing/testing_test.c -o interface {LINK} && ./interface")
    yield script("examples.ctest", """
        cmake -S examples/ctest -B build/example -DCMAKE_PREFIX_PATH="$CLUS_PREFIX"
        cmake --build build/example
        ctest --test-dir build/example --output-on-failure --no-tests=error""")
    yield script("examples.pytest", "cd examples/pytest && pytest-3")


def dotnet_programs(pwsh: str, pester: str) -> Iterator[Program]:
    yield script("pester", '"$1" -NoProfile -NonInteractive -File powershell/tests/Invoke-Tests.ps1 -Pester "$2" '
                           '-Module "$PSModulePath/FailoverClusters"', pwsh, pester)
    # Our package never enters the cache, because each build has the same version.
    yield script("xunit", """
        PYTHONPATH=$1/packaging python3 -B -c "$2" "$PWD/build/packages" "$CLUS_PREFIX"
        export NUGET_FALLBACK_PACKAGES=$NUGET_PACKAGES NUGET_PACKAGES=$PWD/build/restored NuGetAudit=false
        mkdir xunit
        cp examples/suite/*.{cs,csproj,json} examples/xunit/*.cs tests/{packages/dotnet,fixtures}/*.cs xunit
        cd xunit
        dotnet add package clusapi --source ../build/packages
        dotnet build --no-restore --disable-build-servers --output out
        dotnet out/Web.dll -noColor""", ROOT,
                 "import sys, pathlib, nuget_package as n; to, prefix = map(pathlib.Path, sys.argv[1:]); "
                 "n.write_nuget_package(to, [n.Installation(prefix)])")


def run(program: Program, tree: Path, logs: Path) -> outcomes.Outcome:
    log, start = logs / f"{program.name}.log", time.monotonic()
    with log.open("w") as output:
        status = subprocess.call(["timeout", "3000", *program.command], cwd=tree, stdin=subprocess.DEVNULL,
                                 stdout=output, stderr=output, env={**os.environ, "NO_COLOR": "1", **program.variables})
        print(f"\nStatus {status} after {time.monotonic() - start:.0f} s", file=output)
    return outcomes.read(program.name, status, log.read_text(errors="replace"))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit")
    parser.add_argument("tree", type=Path)
    for option in "--only", "--pwsh", "--pester":
        parser.add_argument(option, default="")
    options = parser.parse_args()
    logs = ROOT / f"build/logs/released-{options.commit}"
    logs.mkdir(parents=True, exist_ok=True)
    replace_product(options.tree)
    longest = dotnet_programs(options.pwsh, options.pester) if options.pwsh else iter(())
    programs = [each for each in (*longest, *compiled_programs(), *listed_programs(options.tree))
                if re.search(options.only, each.name)]
    allowed = outcomes.allowed_failures(options.commit)
    unused = set(allowed)
    passed = failed = 0
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        for program, outcome in zip(programs, pool.map(lambda each: run(each, options.tree, logs), programs)):
            breaks = [case for case in outcome.failures if allowed.isdisjoint((case, case.split(" [")[0]))]
            passed, failed = passed + outcome.passed, failed + len(breaks)
            if breaks:
                print((logs / f"{program.name}.log").read_text(errors="replace")[-8000:])
            if outcome == outcomes.SKIPPED:
                print("skipped:", program.name)
            for case in outcome.failures:
                print("FAILED:" if case in breaks else "allowed:", case, flush=True)
                unused -= {case, case.split(" [")[0]}
            if outcome != outcomes.SKIPPED:
                for case in sorted(each for each in unused if each.split(": ")[0] == program.name):
                    print("listed in allowed-failures.tsv, but did not fail:", case)
    print(f"The output of each program is in {logs}.\n{passed} passed, {failed} failed")
    return int(failed > 0 or passed == 0)


if __name__ == "__main__":
    sys.exit(main())
