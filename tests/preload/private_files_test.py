"""What a confined program changes outside its kept folders is private.  private_files_test.py CLUSCTL PROGRAMS

Every file that a test attacks is its own. CLUS_SEEDS sets the number of random scripts.
"""
import os
import pathlib
import random
import re
import shlex
import subprocess
import sys
import tempfile
import time
import unittest
import warnings
from unittest import mock

import mock_host
from clusapi.testing import Cluster, ClusterAdvisory

CLUSCTL, PROGRAMS = sys.argv[1:3]
mock_host.enter(PROGRAMS)
mock_host.require_landlock()

AS_NODE = ["run", "--keep=never", "--node=N1,N2", "--as=N2"]
EXPLORE = ["explore", "--keep=never", "--node=N1,N2", "--instant"]
ONCE = [*EXPLORE, "--only=none"]
WAYS = [[], ["--no-preload"]]  # private files, and a copy of the current folder
CHANGE_CLUSTER = (f"{sys.executable} -Sc \"import ctypes as t; a = t.CDLL('{os.environ['CLUSAPI_LIBRARY']}'); "
                  "a.OpenCluster.restype = a.CreateClusterGroup.restype = t.c_void_p; "
                  "a.CreateClusterGroup(t.c_void_p(a.OpenCluster(None)), 'G\\0'.encode('utf-16-le'))\"")

# Performs random calls on a few names, and prints each result and the final tree.
RANDOM_CALLS = """
import os, random, sys
r = random.Random(int(sys.argv[1]))
def name(): return "/".join(r.choice(["a", "b", "c", "d"]) for _ in range(r.choice([1, 1, 2, 2, 3])))
def write(mode): return lambda: open(name(), mode).write(str(r.random()))
calls = [write("w"), write("a"), write("x"), write("r+"), lambda: open(name()).read(), lambda: os.mkdir(name()),
         lambda: os.rmdir(name()), lambda: os.unlink(name()), lambda: os.rename(name(), name()),
         lambda: os.symlink(name(), name()), lambda: os.link(name(), name()), lambda: os.truncate(name(), 1),
         lambda: sorted(os.listdir(name())), lambda: os.readlink(name()), lambda: os.stat(name()).st_mode >> 12]
for _ in range(300):
    call = r.randrange(len(calls))
    try: print(call, calls[call]())
    except OSError: print(call, "fails")
for folder, _, files in sorted(os.walk(".")):
    paths = [f"{folder}/{each}" for each in sorted(files)]
    print(folder, [(each, os.path.isfile(each) and open(each).read()) for each in paths])
"""


def contents(folder):
    return {each: (each.lstat().st_mode, each.lstat().st_mtime_ns, each.is_file() and each.read_bytes())
            for each in folder.rglob("*")}


class PrivateFiles(unittest.TestCase):
    maxDiff = 2000

    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.home, self.work = self.root / "home", self.root / "work"
        for name in "home/.bashrc", "home/.cache/a/b", "home/documents/letter", "work/file", "work/folder/file":
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(name)
        self.enterContext(mock.patch.dict(os.environ, HOME=str(self.home)))
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(self.work)

    def clusctl(self, *words, **more):
        return subprocess.run([CLUSCTL, *words], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
                              **more)

    def shell(self, options, line, **more):
        return self.clusctl(*options, "--", "sh", "-c", line, **more)

    def test_explored_program_that_destroys_all_files_changes_none(self):
        before = contents(self.root)
        line = (f"{CHANGE_CLUSTER}; set -e; test -s file; "
                f"find . ~ -type f -exec sh -c 'echo lost >$0; chmod 0 $0' {{}} \\; ; "
                'find . ~ -mindepth 1 -delete; test -z "$(find . ~ -mindepth 1)"')
        for folder, command in (self.work, line), (self.root, "cd work; " + line):
            done = self.shell([*EXPLORE, "--ignore=leak,invalid-handle,wrong-result", "--fail-on-error"], command,
                              cwd=folder)
            self.assertEqual(done.returncode, 0, done)
            self.assertEqual(contents(self.root), before)

    def test_only_the_second_run_and_the_check_see_the_changes_of_a_run(self):
        log = self.root / "log"
        log.touch()
        for way in WAYS:
            log.write_text("")
            self.shell([*EXPLORE, *way, "--rerun", "--writable", log, f"--check=wc -l <starts >>{log}"],
                       f"echo start >>starts; {CHANGE_CLUSTER}")
            counts = log.read_text().split()
            self.assertEqual((counts[0], set(counts)), ("1", {"1", "2"}), way)
            self.assertFalse((self.work / "starts").exists())

    def test_writable_keeps_a_change_under_explore(self):
        for way in WAYS:
            self.shell([*ONCE, *way, "--writable=folder"], "mv folder/file folder/new; echo new >new")
            self.assertEqual(sorted(each.name for each in self.work.iterdir()), ["file", "folder"])
            self.assertFalse((self.work / "folder/file").exists())
            (self.work / "folder/new").rename(self.work / "folder/file")

    def test_static_program_gets_a_copy_of_the_current_folder(self):
        code = '#include <stdio.h>\nint main(void) { return rename("file", "moved") || !fopen("moved", "w"); }'
        subprocess.run(["cc", "-static", "-xc", "-", "-o", self.root / "static"], input=code, text=True, check=True)
        before = contents(self.root)
        self.assertIn("No findings. The command exits with 0", self.clusctl(*ONCE, "../static").stdout)
        self.assertEqual(contents(self.root), before)

    def test_folder_that_is_too_large_to_copy_is_refused(self):
        with open("large", "wb") as file:
            file.truncate(9 << 30)
        done = self.shell([*EXPLORE, "--no-preload"], "echo ran")
        self.assertEqual((done.returncode, done.stdout), (1, ""))
        self.assertRegex(done.stderr, r"(?s)at most 8 GiB.*--writable \.")
        for options in [], ["--no-preload", "--writable=."]:
            self.assertIn("ran", self.shell([*ONCE, *options], "echo ran").stdout)

    def test_node_keeps_the_current_folder_unless_that_holds_the_home_folder(self):
        self.shell(AS_NODE, "rm file")
        self.assertFalse((self.work / "file").exists())
        before = contents(self.root)
        for folder in self.home, self.root:
            done = self.shell(AS_NODE, "echo new >~/.bashrc && echo new >report && cat report", cwd=folder)
            self.assertEqual(done.stdout, "new\n")
            self.assertRegex(done.stderr, f"changes to {folder}/report were discarded.*--writable")
        self.assertEqual(contents(self.root), before)

    def test_file_of_the_user_is_not_moved_where_it_would_vanish(self):
        time.sleep(0.05)  # the times of files are coarse
        python = f"{sys.executable} -Sc \"import shutil; shutil.move('file', '{self.home}/documents')\""
        for line in ("mv file ~/documents", python, "cp file ~/.cache && rm file", "cp file /tmp && rm file",
                     python.replace("documents", ".cache/other"), "mkdir ~/old && tar cf ~/old/all.tar . && rm -r *",
                     "text=$(cat <file) && echo $text >~/new && rm file", "cat <>file >~/new && rm file",
                     "cp file ~/new && mv file old && rm old || { mv old file; exit 1; }",
                     "ln file ~/new && rm file", "cp /proc/self/cwd/file ~/new && rm file"):
            with self.subTest(line):
                done = self.shell(AS_NODE, line)
                self.assertRegex(done.stderr, "One of your files (would be lost|cannot be deleted).* /.*--writable")
                self.assertTrue(done.returncode and (self.work / "file").exists())
        self.shell([*AS_NODE, "--writable", self.home / "documents"], python)
        self.assertEqual((self.home / "documents/file").read_text(), "work/file")

    def test_empty_file_is_not_moved_where_it_would_vanish(self):
        (self.work / "flag").touch()
        time.sleep(0.05)
        self.assertIn("cannot be deleted", self.shell(AS_NODE, "cp flag ~/flag && rm flag").stderr)
        self.assertTrue((self.work / "flag").exists())

    def test_file_that_is_read_past_the_hooks_is_not_deleted(self):
        code = """#include <stdio.h>
                  #include <stdlib.h>
                  #include <unistd.h>
                  int main(int count, char** words) {
                    putchar(getc(fopen("file", "r")));
                    if (count > 2 && words[count - 2][0] == 'b') execlp("sh", "sh", "-c", words[count - 1], NULL);
                    return count > 2 && system(words[2]);
                  }"""
        static, script = self.root / "static", self.root / "script"
        subprocess.run(["cc", "-static", "-xc", "-", "-o", static], input=code, text=True, check=True)
        script.write_text(f"#!{static}\n")
        script.chmod(0o755)
        from_memory = ("import os; copy = os.memfd_create('a'); os.write(copy, open('../static', 'rb').read()); "
                       "os.execve(copy, ['a', 'runs', 'echo w >~/new && rm file'], os.environ)")
        self.enterContext(mock.patch.dict(os.environ, PATH=os.environ["PATH"] + ":", CLUSAPI_ALLOW_ON_HOST="system"))
        (self.work / "here").symlink_to(static)
        for words in (["sh", "-c", "../static >~/new && rm file"], ["sh", "-c", "../script >~/new && rm file"],
                      [sys.executable, "-Sc", from_memory], ["here", "runs", "echo w >~/new && rm file"],
                      ["sh", "-c", "env -u PATH doas true >~/new && rm file"],  # a static stand-in
                      [static, "runs", "echo w >~/new && rm file"], [static, "becomes", "echo w >~/new && rm file"],
                      [script, "becomes", "echo w >~/new && rm file"]):
            with self.subTest(words):
                self.assertIn("cannot be deleted", self.clusctl(*AS_NODE, "--", *words).stderr)
        with open("file") as file:
            done = subprocess.run([CLUSCTL, *AS_NODE, "sh", "-c", "cat >~/new && rm file"], stdin=file,
                                  capture_output=True, text=True, check=False)
        self.assertIn("cannot be deleted", done.stderr)
        self.assertTrue((self.work / "file").exists())

    def test_caches_and_temporary_files_do_not_keep_a_program_from_deleting(self):
        time.sleep(0.05)
        done = self.shell(AS_NODE, "set -e; touch ~/.cache/new $(mktemp -d /tmp/XXXXXX)/a ~/a.gcda; mkdir ~/logs; "
                                   "rm file; touch ~/report own; rm own")
        self.assertEqual((done.returncode, [each.name for each in self.work.iterdir()]), (0, ["folder"]), done)

    def test_discarded_log_does_not_keep_a_program_from_deleting_files_that_it_has_not_opened(self):
        time.sleep(0.05)
        done = self.shell(AS_NODE, "set -e; cat file >~/log; ls -lR >>~/log; rm -r folder")
        self.assertEqual((done.returncode, [each.name for each in self.work.iterdir()]), (0, ["file"]), done)

    def test_file_in_a_new_folder_is_named_or_kept(self):
        done = self.shell(AS_NODE, "mkdir ../reports && touch ../reports/junit.xml ../reports/a.profraw")
        self.assertIn(f"changes to {self.root}/reports/junit.xml were discarded", done.stderr)
        self.assertEqual([each.name for each in (self.root / "reports").iterdir()], ["a.profraw"])

    def test_example_of_the_guide(self):
        page = (pathlib.Path(__file__).resolve().parents[2] / "docs/guides/nodes.md").read_text()
        command, shown = re.search(r"(?m)^\$ clusctl (.*profile.*)\n(.*\n)", page).groups()
        self.assertEqual(self.clusctl(*shlex.split(command)).stdout, shown)
        self.assertFalse((self.home / ".profile").exists())

    def test_current_folder_is_kept_through_a_link(self):
        (self.home / "link").symlink_to(self.work)
        self.shell(AS_NODE, "echo new >~/link/report")
        self.assertEqual((self.work / "report").read_text(), "new\n")

    def test_user_is_denied_what_a_plain_run_denies(self):
        (self.home / "documents/letter").chmod(0o444)
        (self.home / "documents").chmod(0o555)
        line = "cd ~/documents; for way in 'touch new' 'rm -f letter' 'truncate -s0 letter'; do $way; echo $?; done"
        done = subprocess.run(["unshare", "--map-user=1000", CLUSCTL, *AS_NODE, "sh", "-c", line], capture_output=True,
                              text=True, check=False)
        self.assertEqual(done.stdout.split(), ["1"] * 3)
        self.assertEqual(self.shell(AS_NODE, line).stdout.split(), ["0"] * 3)  # root

    def test_programs_of_a_test_share_their_changes_and_keep_coverage_data(self):
        counters = [self.home / "a.gcda", self.home / "App_0f8fad5b-d9cb-469f-a165-70867728950e"]
        line = f"echo 1 | tee -a ~/documents/letter {counters[0]} {counters[1]}"
        with warnings.catch_warnings(record=True) as said:
            warnings.simplefilter("always")
            with Cluster(computer_name="N1", fail_on_warnings=True) as cluster:
                cluster.start("N2", "sh", "-c", line).wait()
                subprocess.getoutput(line)
                self.assertEqual(subprocess.getoutput("cat ~/documents/letter"), "home/documents/letter1\n1")
        self.assertEqual([(each.category, "letter were discarded" in str(each.message)) for each in said],
                         [(ClusterAdvisory, True)])
        self.shell(AS_NODE, line)
        self.shell(ONCE, line)
        self.assertEqual([each.read_text() for each in counters], ["1\n1\n1\n"] * 2)
        self.assertEqual((self.home / "documents/letter").read_text(), "home/documents/letter")

    def test_session_is_denied_and_told_why(self):
        done = self.shell(AS_NODE, "touch new || chmod 0 file || echo denied",
                          env={**os.environ, "CLUSAPI_REMOTE_SESSION": "1"})
        self.assertEqual(done.stdout, "denied\n")
        self.assertRegex(done.stderr, f"A session may not change {self.work}/new.*--writable")

    def test_random_calls_give_the_results_of_the_kernel(self):
        for seed in range(int(os.environ.get("CLUS_SEEDS", "12"))):
            folder, choice = self.root / str(seed), random.Random(seed)
            for first in "abc":
                (folder / first / choice.choice("abcd")).mkdir(parents=True)
                for second in "abc":
                    if not (path := folder / first / second).exists():
                        path.write_text(second) if choice.random() < 0.8 else path.symlink_to("../a")
            program, before = [sys.executable, "-Sc", RANDOM_CALLS, str(seed)], contents(folder)
            private = self.clusctl(*ONCE, *program, cwd=folder).stdout.splitlines()[:-1]
            self.assertEqual(contents(folder), before, f"seed {seed}")
            plain = subprocess.run(program, cwd=folder, capture_output=True, text=True, check=True).stdout.splitlines()
            self.assertEqual(private, plain, f"seed {seed}")


unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
