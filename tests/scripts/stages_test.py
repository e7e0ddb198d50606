"""Which stages scripts/test chooses, and how it ends. It runs in a repository that has only the scripts."""
import collections
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

SCRIPTS = pathlib.Path(__file__).resolve().parents[2] / "scripts"
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith("GIT_")}


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class Stages(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        shutil.copytree(SCRIPTS, self.root / "scripts")
        self.fake("install-dependencies", 0)
        (self.root / ".gitignore").write_text("/build\n")
        git = ["git", "-c", "user.name=test", "-c", "user.email=test@clusapi.invalid", "-c", "commit.gpgsign=false"]
        for words in (["init"], ["add", "."], ["commit", "--message=scripts"]):
            subprocess.run(git + words, cwd=self.root, env=ENVIRONMENT, capture_output=True, check=True)

    def fake(self, script, status):
        (self.root / "scripts" / script).write_text(f"#!/bin/sh\nexit {status}\n")

    def run_script(self, *words):
        result = subprocess.run([self.root / "scripts/test", *words], env=ENVIRONMENT, capture_output=True, text=True)
        self.output = result.stdout
        return result.returncode, (result.stdout.splitlines() or [""])[-1]

    def stages(self, *words):
        return self.run_script("--list", *words)[1].split()

    def change(self, name):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        with open(self.root / name, "a") as file:
            file.write("more")

    def affected_by(self, name):
        self.change(name)
        stages = self.stages("changed", "HEAD")
        (self.root / name).unlink()
        return stages

    def test_change_runs_two_rings_and_what_its_folders_affect(self):
        rings = self.stages() + self.stages("wider")
        self.assertIn("more-browser", self.affected_by("tools/clusctl/ui/page/app.js"))
        self.assertLess({"wmi", "long-site", "site-docs"}, set(self.affected_by("management/tasks/roles.cpp")))
        self.assertEqual(self.affected_by("src/api/registry/key.cpp"), rings + ["analyzer", "asan", "released-api"])
        for name, stage in (("tests/sim/world.cpp", "simulators"), ("clusnode/runner/core/shift.cpp", "simulators"),
                            ("src/engine/engine.cpp", "long-site"), ("src/base/text.cpp", "release")):
            self.assertIn(stage, self.affected_by(name), name)
        self.assertEqual(self.affected_by("cmake/sqlite.cmake"), self.stages("all"))

    def has_rule(self, folder, files):
        """Returns whether one of the files selects other stages than it would in a new folder."""
        new = str(pathlib.PurePath(folder).with_name("new"))
        script = '''. scripts/test-stages.sh; . scripts/test-inputs.sh
            for file in "${@:3}"; do
              [[ $(stages_affected_by "$1/$file") == "$(stages_affected_by "$2/$file")" ]] || exit 0
            done; exit 1'''
        return subprocess.run(["bash", "-c", script, "-", folder, new, *files], cwd=self.root).returncode == 0

    def test_every_folder_has_a_rule(self):
        listed = subprocess.run(["git", "ls-files"], cwd=SCRIPTS.parent, env=ENVIRONMENT, capture_output=True,
                                text=True)
        if not listed.stdout:
            self.skipTest("this is not a git checkout")
        folders = collections.defaultdict(list)
        for folder, file in re.findall(r"(?m)^((?:src/)?[^/\n]+)/(.+)", listed.stdout):
            folders[folder].append(file)
        self.assertIn("src/api", folders)
        folders.update({"planted": ["a.cpp"], "src/planted": ["a.cpp", "a_windows.cpp", "CMakeLists.txt"]})
        self.assertEqual([name for name, files in folders.items() if not self.has_rule(name, files)],
                         ["planted", "src/planted"], "add the folder to scripts/test-inputs.sh")

    def test_help_describes_every_stage(self):
        stages = self.stages("all")
        self.assertEqual(self.run_script("--help")[0], 0)
        self.assertEqual(re.findall(r"(?m)^  ([a-z0-9-]+) +\S", self.output), stages)

    def test_change_of_docs_runs_only_their_tests(self):
        self.assertEqual(self.affected_by("docs/page.md"), ["docs"])
        self.assertEqual(self.affected_by("docs/operations/deploy.md"), ["docs", "site-docs"])

    def define_ring(self, **bodies):
        with open(self.root / "scripts/test-stages.sh", "a") as file:
            print(f"first_ring=({' '.join(bodies)}) second_ring=() third_ring=()", file=file)
            for name, body in bodies.items():
                print(f"stage_{name}() {{ {body}; }}", file=file)

    def test_interrupted_run_goes_on_where_it_stopped(self):
        self.define_ring(one="check true", two="check true; if mkdir build/once; then kill -KILL $$; fi",
                         three="check true")
        self.run_script("all")
        self.assertEqual(self.stages("all"), ["two", "three"])
        self.assertEqual(self.run_script("all"), (0, "2 passed, 0 failed, 0 skipped"))
        self.assertIn("one is not repeated", self.output)
        self.assertEqual(self.run_script("all"), (0, "0 passed, 0 failed, 0 skipped"))
        self.assertEqual(self.run_script("--again", "all"), (0, "3 passed, 0 failed, 0 skipped"))

    def test_failed_or_skipped_stage_has_not_passed(self):
        report = '<a><testcase name="t"><skipped message="SKIP_RETURN_CODE=77"/></testcase></a>'
        self.define_ring(good="check true", bad="check false; check true", skips="skip it; check true", ends="false",
                         lacks=f"ctest() {{ echo '{report}' >$4; }}; run_tests any")
        self.assertEqual(self.run_script("all"), (1, "3 passed, 2 failed, 2 skipped"))
        self.assertEqual(self.stages("all"), ["bad", "skips", "ends", "lacks"])

    def test_output_has_failures_and_reasons_but_no_test_that_passed(self):
        (self.root / "CTestTestfile.cmake").write_text(
            'add_test(good true)\nadd_test(bad sh -c "echo it broke && false")\n'
            'add_test(lacks sh -c "echo no etcd && exit 77")\n'
            'set_tests_properties(lacks PROPERTIES SKIP_RETURN_CODE 77)')
        self.define_ring(one='ctest() { command ctest --output-on-failure "${@:3}"; }; run_tests any')
        self.assertEqual(self.run_script("one"), (1, "1 passed, 1 failed, 1 skipped"))
        self.assertRegex(self.output, "(?s)it broke.*one: lacks\n  no etcd\n")
        self.assertNotIn("good", self.output)
        self.assertIn("good", (self.root / "build/logs/one-tests.log").read_text())

    def test_skips_that_nobody_can_help_are_only_counted(self):
        (self.root / "said").write_text("a ... skipped 'not applicable: odd'\nb ... skipped 'no git'\n"
                                        "Ran 3 tests in 1s\n\nOK (skipped=2)\n")
        (self.root / "CTestTestfile.cmake").write_text("add_test(some cat said)")
        self.define_ring(one='ctest() { command ctest "${@:3}"; }; run_tests any')
        self.assertEqual(self.run_script("one"), (0, "1 passed, 0 failed, 2 skipped"))
        self.assertRegex(self.output, "(?s)one: some\n  no git\n.*1 of the skipped cases do not apply")
        self.assertNotIn("odd", self.output)

    def test_named_stage_always_runs_and_its_last_result_counts(self):
        self.define_ring(one="check mkdir build/once")
        self.run_script("one")
        self.assertEqual(self.stages("all"), [])
        self.run_script("one")
        self.assertEqual(self.stages("all"), ["one"])

    def test_pass_lasts_until_a_file_of_its_stage_changes(self):
        self.define_ring(quick="check true", docs="check true")
        self.change("src/text.cpp")
        self.run_script("all")
        self.change("docs/page.md")
        self.assertEqual(self.stages("all"), ["docs"])
        self.change("src/text.cpp")
        self.assertEqual(self.stages("all"), ["quick", "docs"])

    def test_stage_whose_sources_change_meanwhile_has_not_passed(self):
        self.define_ring(one="check touch new.cpp")
        self.run_script("all")
        (self.root / "new.cpp").unlink()
        self.assertEqual(self.stages("all"), ["one"])

    def test_unknown_stage_or_commit_is_refused(self):
        self.assertEqual(self.run_script("quick", "nonsense"), (2, ""))
        self.assertEqual(self.run_script("changed", "nonsense"), (2, ""))

    def test_released_tests_are_skipped_without_their_history(self):
        self.assertEqual(self.run_script("released"), (0, "0 passed, 0 failed, 1 skipped"))
        self.assertIn("history lacks", self.output)

    def test_build_that_fails_is_a_failure(self):
        self.fake("build", 1)
        self.assertEqual(self.run_script("quick"), (1, "0 passed, 1 failed, 0 skipped"))

    def test_run_that_finds_no_test_is_a_failure(self):
        self.fake("build", 0)
        self.assertEqual(self.run_script("quick"), (1, "0 passed, 1 failed, 0 skipped"))

    def test_continued_run_keeps_earlier_failures_and_a_new_one_forgets_them(self):
        self.fake("lint", 1)
        self.run_script("lint")
        self.fake("lint", 0)
        self.assertEqual(self.run_script("--continue", "lint"), (1, "1 passed, 1 failed, 0 skipped"))
        self.assertEqual(self.run_script("lint"), (0, "1 passed, 0 failed, 0 skipped"))

    def define_stages(self, background, foreground, ring="third_ring"):
        with open(self.root / "scripts/test-stages.sh", "a") as file:
            print(f"first_ring=() second_ring=() third_ring=() background_stages=(back) {ring}=(back fore)", file=file)
            print(f"stage_back() {{ {background}; }}; stage_fore() {{ {foreground}; }}", file=file)
        os.mkfifo(self.root / "pipe")

    def test_background_stage_runs_beside_the_others_at_a_low_priority_and_counts(self):
        self.define_stages("timeout 60 sh -c 'nice >pipe'; sleep 0.2; check false", "check timeout 60 grep -x 19 pipe")
        self.assertEqual(self.run_script("all"), (1, "1 passed, 1 failed, 0 skipped"))

    def test_second_ring_has_a_background_too(self):
        self.define_stages("timeout 60 sh -c 'nice >pipe'", "check timeout 60 grep -x 19 pipe", ring="second_ring")
        self.assertEqual(self.run_script("wider"), (0, "1 passed, 0 failed, 0 skipped"))

    def test_background_stage_that_is_killed_is_a_failure(self):
        self.define_stages("kill -KILL $BASHPID", "check true")
        self.assertEqual(self.run_script("all"), (1, "1 passed, 1 failed, 0 skipped"))

    def test_background_stage_ends_with_the_run(self):
        self.define_stages("flock held sh -c 'echo >pipe; sleep 120'", "cat pipe; kill $$")
        self.run_script("all")
        self.assertEqual(subprocess.run(["flock", "--wait", "60", self.root / "held", "true"]).returncode, 0)


unittest.main(verbosity=2)
