"""Today's installation has the last release's names, and leaves stored clusters alone. Runs under tests/installed."""
import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

import excuses
import names
import outcomes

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
                before, lasting = clusctl(state, "dump"), json.loads(file.read_text())
                for node in lasting["nodes"].values():
                    node.pop("failures", None)  # a failure expires after an hour, and the stored cluster keeps aging
                for options in [], ["--prune"]:
                    self.assertEqual(json.loads(clusctl(state, "apply", "--json", *options, "-", file=lasting)), [])
                self.assertEqual(clusctl(state, "dump"), before)

    def test_an_export_restores_the_failures_that_have_expired_since(self):
        file = names.DATA / "b3bcd58c/exported.json"
        with names.stored_cluster(file.parent) as state:
            clusctl(state, "clock", "advance", "1h")
            changes = json.loads(clusctl(state, "apply", "--json", file))
            self.assertEqual([(each["name"], each["detail"]) for each in changes], [("N4", "failures: default -> 1")])
            self.assertEqual(json.loads(clusctl(state, "export"))["nodes"]["N4"]["failures"], 1)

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


class Excuses(unittest.TestCase):
    FAILURES = outcomes.read("p", 1, "[-] a one\n got\n 108\n[-] a two\n so got 108\n[-] a three\n got 5\n"
                                     "[-] b\n got 108\n0 passed, 4 failed\n").failures

    def judge(self, most, cases, message, not_run=()):
        """Returns the cases that still fail, and whether the line itself is refused."""
        breaks, complaints = excuses.judge(self.FAILURES, [excuses.Excuse("row", most, cases, message)], set(not_run))
        return [each.case.removeprefix("p: ") for each in breaks], bool(complaints)

    def test_a_line_excuses_only_its_message_in_its_cases(self):
        self.assertEqual(self.judge(1, "p: a one", "got 108"), (["a two", "a three", "b"], False))
        self.assertEqual(self.judge(2, "p: a *", "got 108"), (["a three", "b"], False))
        self.assertEqual(self.judge(1, "*", "so ... 108"), (["a one", "a three", "b"], False))

    def test_a_line_excuses_no_more_cases_than_it_says(self):
        self.assertTrue(self.judge(2, "p: *", "got 108")[1])

    def test_a_line_must_be_needed_unless_its_program_has_not_run(self):
        self.assertTrue(self.judge(1, "p: *", "108 ... so")[1])
        self.assertTrue(self.judge(1, "q.*: *", "got 108", ["r"])[1])
        self.assertFalse(self.judge(1, "q.*: *", "got 108", ["q.one"])[1])

    def test_an_allowed_expectation_does_not_hide_the_next_of_its_case(self):
        output = ("[ RUN      ] A.ok\n[       OK ] A.ok\n[ RUN      ] All/A.b/1\na.cpp:1: Failure\none\n"
                  "a.cpp:2: Failure\ntwo\n[  FAILED  ] All/A.b/1, where\n[ RUN      ] A.last\n[       OK ] A.last\n"
                  "[====] 3 tests from 1 test suite ran.\n[  FAILED  ] 1 test, listed\n[  FAILED  ] All/A.b/1\n")
        passed, failures, _ = outcomes.read("p", 1, output)
        self.assertEqual((passed, *excuses.judge(failures, [excuses.Excuse("row", 1, "p: All/*", "one")], set())),
                         (2, [("p: All/A.b/1", "\ntwo\n")], []))

    def test_a_line_needs_a_row_of_the_upgrade_page_and_a_telling_message(self):
        with tempfile.TemporaryDirectory() as folder:
            file, page = Path(folder, "allowed"), Path(folder, "page")
            page.write_text("| Step | Change |\n| --- | --- |\n| `first` | `second` | is gone |\n")
            file.write_text("# Comment\n\nfirst\t2\tp: *\twhat it printed\n")
            self.assertEqual(excuses.read(file, page), [("first", 2, "p: *", "what it printed")])
            for line in ("second\t2\tp\twhat it printed", "first\tsome\tp\twhat it printed", "first\t2\tp",
                         "first\t2\tp\tis ... not"):
                file.write_text(line)
                self.assertRaises(ValueError, excuses.read, file, page)

    def test_each_line_of_the_list_has_its_row(self):
        self.assertTrue(excuses.rows_of(excuses.UPGRADE_PAGE))
        excuses.read()


if __name__ == "__main__":
    unittest.main()
