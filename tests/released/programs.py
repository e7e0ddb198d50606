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

import excuses
import outcomes

ROOT = Path(__file__).resolve().parents[2]
PREFIX, LIBRARIES = Path(os.environ["CLUS_PREFIX"]), Path(os.environ["CLUS_LIBRARIES"])
# preload.posix needs a clusctl that was installed without the PowerShell module.
FRONT_ENDS = (r"^(python_test|clusctl\.|programs\.|preload\.(agents|node|power|resolver)$|sandbox$"
              r"|docs\.(commands|c_programs)$)")
API = r"^((api|create_contract|real_cluster|resutils|state_folder)_tests|c_caller_test)$"
HELPER_FOLDERS = "tests/preload/programs", "tests/tools/clusctl/file/microsoft_names"
REPLACED_FOLDERS = {"python": "share/clusapi/python", "include": "include"}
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
    for name, installed in REPLACED_FOLDERS.items():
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
    replace_libraries(tree)
    link_missing(ROOT / "build/linux/bin", build / "bin")


def replace_libraries(tree: Path) -> None:
    build = tree / "build/linux"
    for name in "clusapi", "resutils":
        for file in build.glob(f"bin/lib{name}.so*"):
            file.unlink()
    link_missing(LIBRARIES, build / "bin")
    version = re.findall(r"project\(clusapi VERSION (\S+)", (tree / "CMakeLists.txt").read_text())[0]
    for name in "clusapi", "resutils":
        if not (library := build / f"bin/lib{name}.so.{version}").exists():
            library.symlink_to(f"lib{name}.so.1")


def build_against_own_headers(tree: Path, programs: list[Program]) -> None:
    """The tests inject faults with the release's own engine, so its library is built too, and then replaced."""
    subprocess.run([tree / "scripts/build", "linux", *(each.name for each in programs)], check=True)
    replace_libraries(tree)


def listed_programs(tree: Path, pattern: str) -> Iterator[Program]:
    listed = subprocess.check_output(["ctest", "--preset=quick", "--show-only=json-v1", "-R", pattern,
                                      "-FA", ".", "-LE", "^(long|site|install|mixed|packages)$"], cwd=tree)
    for test in json.loads(listed)["tests"]:
        properties = {each["name"]: each["value"] for each in test["properties"]}
        variables = dict(each.split("=", 1) for each in properties.get("ENVIRONMENT", []))
        unbuilt = [str(tree / "build/linux/bin" / test["name"])]  # CTest lists no command for it
        yield Program(test["name"], test.get("command", unbuilt), variables)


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
                                 stdout=output, stderr=output,
                                 env={**os.environ, "NO_COLOR": "1", "GTEST_BRIEF": "0", **program.variables})
        print(f"\nStatus {status} after {time.monotonic() - start:.0f} s", file=output)
    return outcomes.read(program.name, status, log.read_text(errors="replace"))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit")
    parser.add_argument("tree", type=Path)
    for option in "--only", "--pwsh", "--pester":
        parser.add_argument(option, default="")
    parser.add_argument("--api", action="store_true")
    options = parser.parse_args()
    allowed = excuses.read()
    logs = ROOT / f"build/logs/released-{options.commit}"
    logs.mkdir(parents=True, exist_ok=True)
    of_api = list(listed_programs(options.tree, API))
    if options.api:
        build_against_own_headers(options.tree, of_api)
    else:
        replace_product(options.tree)
    of_dotnet = list(dotnet_programs(options.pwsh, options.pester))
    others = [*compiled_programs(), *listed_programs(options.tree, FRONT_ENDS)]
    programs = of_api if options.api else of_dotnet + others if options.pwsh else others
    programs = [each for each in programs if re.search(options.only, each.name)]
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        results = {program.name: outcome for program, outcome in
                   zip(programs, pool.map(lambda each: run(each, options.tree, logs), programs))}
    not_run = {each.name for each in of_api + of_dotnet + others
               if results.get(each.name, outcomes.SKIPPED) is outcomes.SKIPPED}
    print(f"The output of each program is in {logs}.")
    return excuses.report(results, allowed, not_run)


if __name__ == "__main__":
    sys.exit(main())
