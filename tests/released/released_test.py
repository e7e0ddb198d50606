"""Today's installation has all released names, and leaves released clusters alone. It runs under tests/installed."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import names
import outcomes
import repeats

ROOT = names.HERE.parents[1]


def still_binds(scope, name, present):
    """PowerShell ignores the case of a parameter, and accepts a letter with which only one begins."""
    begun = {each.lower() for its, each in present if its == scope and each.lower().startswith(name.lower())}
    return scope.startswith("PowerShell cmdlet") and (name.lower() in begun or (len(name) == 2 and len(begun) == 1))


class Case(unittest.TestCase):
    def expect_all(self, present, of_powershell):
        wanted = {each for each in names.released() if each[0].startswith("PowerShell") == of_powershell}
        self.assertTrue(wanted)
        if gone := sorted(each for each in wanted - present if not still_binds(*each, present)):
            self.fail("These released names are gone:\n" + "\n".join(map(": ".join, gone)))


class Names(Case):
    def test_no_name_is_gone(self):
        present = {*names.exports(Path(os.environ["CLUS_LIBRARIES"])), *names.clusctl(), *names.python(),
                   *names.gtest(ROOT), *names.literals(ROOT)}
        for file in names.DATA.glob("*/exported.db.xz"):
            present.update(names.json_members(file.parent))
        self.expect_all(present, of_powershell=False)

    def test_the_gtest_fixture_gains_no_member_that_could_hide_a_function(self):
        added = set(names.gtest(ROOT, with_private=True)) - names.released()
        self.assertEqual({name for scope, name in added if scope == "GoogleTest ClusterTest"}, {"cluster_test_state_"})


class PowerShell(Case):
    def test_no_name_is_gone(self):
        pwsh = names.output_of("bash", "-c", 'root=$0; . "$root/powershell/common.sh"; echo "$pwsh"', ROOT).strip()
        self.expect_all(set(names.powershell(pwsh)), of_powershell=True)


def clusctl(environment, *words, file=None):
    return subprocess.check_output(["clusctl", *words], env=environment, text=True, input=json.dumps(file))


class Files(unittest.TestCase):
    def test_the_export_of_a_release_changes_nothing_in_its_cluster(self):
        files = sorted(names.DATA.glob("*/exported.json"))
        self.assertTrue(files)
        for file in files:
            with self.subTest(file.parent.name), names.stored_cluster(file.parent) as state:
                before = clusctl(state, "dump")
                for options in [], ["--prune"]:
                    self.assertEqual(json.loads(clusctl(state, "apply", "--json", *options, file)), [])
                self.assertEqual(clusctl(state, "dump"), before)

    def test_later_members_are_kept_unless_the_file_resets_them(self):
        with names.stored_cluster(names.DATA / "8d835bab") as state:
            clusctl(state, "computer", "set", "N1", "--memory", "4096", "--features", "Hyper-V")
            file = json.loads(clusctl(state, "export"))
            node, computer = file["nodes"]["N1"]["properties"], file["computers"]["N1"]
            del node["FaultDomain"], computer["processors"], computer["memoryMb"], computer["features"]
            self.assertEqual(json.loads(clusctl(state, "apply", "--json", "-", file=file)), [])
            without = dict(computer)
            node.update(FaultDomain=[])
            computer.update(processors=0, memoryMb=0, features=[])
            clusctl(state, "apply", "-", file=file)
            file = json.loads(clusctl(state, "export"))
            self.assertNotIn("FaultDomain", str(file["nodes"]["N1"]))
            self.assertEqual(file["computers"]["N1"], without)


class Outcomes(unittest.TestCase):
    def test_a_failed_case_is_named_and_does_not_hide_a_crash(self):
        output = "[-] a node.is up 12ms (9ms|3ms)\n"
        for status, summary, cases in ((1, "4 passed, 1 failed\n", ["p: a node.is up"]), (1, "", ["p"]),
                                       (-11, "4 passed, 1 failed\n", ["p: a node.is up", "p"])):
            self.assertEqual([each.case for each in outcomes.read("p", status, output + summary).failures], cases)

    def test_a_skipped_case_has_not_passed(self):
        for output in ("Ran 5 tests in 1s\n\nOK (skipped=2)\n",
                       "[====] 5 tests from 1 test suite ran.\n[  PASSED  ] 3 tests.\n[  SKIPPED ] 2 tests, listed\n",
                       " Web Total: 5, Errors: 0, Failed: 0, Skipped: 1, Not Run: 1, Time: 1s\n"):
            self.assertEqual(outcomes.read("p", 0, output), (3, [], 2), output)

    def test_a_line_excuses_only_its_message_in_its_case_and_must_be_needed(self):
        failures = outcomes.read("p", 1, "[-] a\n got\n 108\n[-] b\n got 5\n0 passed, 2 failed\n").failures
        right, wrong = outcomes.Failure("p: a", "got 108"), outcomes.Failure("p: a", "got 5")
        self.assertEqual(outcomes.judge(failures, {right}), (failures[1:], []))
        self.assertEqual(outcomes.judge(failures, {wrong}), (failures, [wrong]))

    def test_an_allowed_expectation_does_not_hide_the_next_of_its_case(self):
        output = ("[ RUN      ] A.ok\n[       OK ] A.ok\n[ RUN      ] All/A.b/1\na.cpp:1: Failure\none\n"
                  "a.cpp:2: Failure\ntwo\n[  FAILED  ] All/A.b/1, where\n[ RUN      ] A.last\n[       OK ] A.last\n"
                  "[====] 3 tests from 1 test suite ran.\n[  FAILED  ] 1 test, listed\n[  FAILED  ] All/A.b/1\n")
        passed, failures, _ = outcomes.read("p", 1, output)
        self.assertEqual((passed, *outcomes.judge(failures, {outcomes.Failure("p: All/A.b/1", "one")})),
                         (2, [("p: All/A.b/1", "\ntwo\n")], []))

    def test_a_failure_is_allowed_for_its_releases_and_needs_a_reason_and_a_message(self):
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "allowed")
            file.write_text("a b\tone\twording\twhy\tsaid\na\ttwo\tcorrected\twhy\tsaid\n")
            self.assertEqual(outcomes.allowed_failures("b", file), {("one", "said")})
            for line in "a\tone\twording\t\tsaid", "a\tone\tflaky\twhy\tsaid", "a\tone\twording\twhy":
                file.write_text(line)
                self.assertRaises(ValueError, outcomes.allowed_failures, "a", file)

    def test_a_line_for_a_race_excuses_its_message_and_is_never_stale(self):
        with tempfile.TemporaryDirectory() as folder:
            file = Path(folder, "allowed")
            file.write_text("a\tone\trace\twhy\tmixed\n")
            allowed = outcomes.allowed_failures("a", file)
        mixed, other = outcomes.Failure("one", "mixed lines"), outcomes.Failure("one", "other")
        self.assertEqual(outcomes.judge([], allowed), ([], []))
        self.assertEqual(outcomes.judge([mixed, other], allowed), ([other], []))

    def test_a_line_for_a_program_that_the_next_release_repeats_is_stale(self):
        ran, unselected, repeated = (outcomes.Failure(case, "said") for case in ("a: one", "b: one", "c: one"))
        self.assertEqual(outcomes.expected({ran, unselected, repeated}, {"b", "c"}, {"c"}), {ran, repeated})

    def test_each_line_is_for_recorded_releases_because_no_stage_runs_others(self):
        lines = (names.HERE / "allowed-failures.tsv").read_text(encoding="utf-8").splitlines()
        commits = {each for line in lines if not line.startswith("#") for each in line.split("\t")[0].split()}
        self.assertLessEqual(commits, {file.parent.name for file in names.DATA.glob("*/names.txt")})


class Repeats(unittest.TestCase):
    FILES = {"t/a/helper.sh": '. "$here/../common.sh"', "t/common.sh": "", "t/lab.py": "", "t/a/rows.txt": "",
             "t/a/agent.c": "", "t/data/one.tsv": "", "samples/one.json": "", "docs/other.md": "", "python/api.py": ""}
    PYTHON = "ROOT = pathlib.Path(__file__).parents[2]\n"

    def release(self, files):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        tree = Path(folder.name)
        for name, text in files.items():
            (tree / name).parent.mkdir(parents=True, exist_ok=True)
            (tree / name).write_text(text)
        blobs = {name: str(hash(text)) for name, text in files.items()}
        return repeats.Release(tree, blobs, ("python",), {"built_agent": "t/a/agent.c"})

    def is_repeat(self, text, changed, later_commands={"one": "t/a/test one"}):
        files = {**self.FILES, "t/a/test": text}
        later = self.release({**files, changed: files.get(changed, "") + "\nmore"})
        return repeats.repeated(self.release(files), {"one": "t/a/test one"}, later, later_commands) == {"one"}

    def test_a_test_is_a_repeat_until_a_file_that_it_names_changes(self):
        for text, changed in (("", "t/a/test"),
                              ('here=$(cd "$(dirname "$0")" && pwd)\n. "$here/helper.sh"', "t/common.sh"),
                              ("Get-Content $PSScriptRoot/rows.txt", "t/a/rows.txt"),
                              ("Get-ChildItem $PSScriptRoot/../../samples/*.json", "samples/new.json"),
                              ("Get-ChildItem $PSScriptRoot/../data", "t/data/one.tsv"),
                              ('cat "$here/ro$rest.txt"', "t/a/rows.txt"),
                              ('cat "${1:-$here/rows.txt}"', "t/a/rows.txt"),
                              (self.PYTHON + """f"{ROOT / 't/lab.py'}" """, "t/lab.py"),
                              ("from lab import start", "t/lab.py"),
                              (self.PYTHON + 'open(ROOT / "t" / "data" / name)', "t/data/new.tsv"),
                              (self.PYTHON + '(ROOT / "samples").iterdir()', "samples/one.json"),
                              ('"$bin/built_agent"', "t/a/agent.c")):
            with self.subTest(text):
                self.assertTrue(self.is_repeat(text, "docs/other.md"))
                self.assertFalse(self.is_repeat(text, changed))

    def test_a_test_that_may_reach_unnamed_files_is_no_repeat(self):
        for text in ("Get-Content $PSScriptRoot/$name", "Join-Path $PSScriptRoot $name", 'cd "$here/../.."',
                     'cd "$(dirname "$0")"', "Path(__file__).parent", self.PYTHON + "open(ROOT / name)",
                     'os.environ["CLUS_PREFIX"]'):
            with self.subTest(text):
                self.assertFalse(self.is_repeat(text, "docs/other.md"))

    def test_the_later_release_must_run_the_same_command(self):
        for commands in {}, {"one": "t/a/test one --quick"}:
            self.assertFalse(self.is_repeat("", "docs/other.md", commands))

    def test_a_folder_that_the_product_replaces_does_not_count(self):
        self.assertTrue(self.is_repeat("import api", "python/api.py"))


if __name__ == "__main__":
    unittest.main()
