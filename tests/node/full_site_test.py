"""Sites that run out of room: /run, the quota of etcd, and its memory."""
import re
import textwrap

from machines import BIN, PROJECT, UNAVAILABLE, MachinesTest, main, soon

VOTERS = ("n1", "n2", "n3")
DISK_FULL, NO_RESOURCES = 112, 1450
CHANGES_FAIL = 4

PROLOGUE = """
import clusapi, ctypes, os
api = clusapi.load()
root = api.GetClusterKey(api.OpenCluster("C1"), 0xF003F)
key = clusapi.HKEY()
assert api.ClusterRegCreateKey(root, "Data", 0, 0xF003F, None, ctypes.byref(key), None) == 0

def put(name, size):
    return api.ClusterRegSetValue(key, name, 3, os.urandom(size), size)

def cause():
    return str(api.error(0))
"""


class Site(MachinesTest):
    @classmethod
    def python(cls, machine, lines):
        variables = f"PYTHONPATH={PROJECT}/python CLUSAPI_LIBRARY={BIN}/libclusapi.so"
        process = cls.begin(machine, f"env {variables} python3 -B -")
        process.stdin.write(PROLOGUE + textwrap.dedent(lines))
        return cls.finish(process)

    @classmethod
    def form(cls):
        cls.await_health()
        cls.on("n1", "clusctl cluster create C1 --node n1,n2,n3 --ip 10.0.0.10/24")


class SmallSite(Site):
    """n3 has the smallest /run. The quota would permit a little more."""

    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.environment["ETCD_QUOTA_BACKEND_BYTES"] = str(20 << 20)
        cls.machines("start", *VOTERS)
        for machine, size in zip(VOTERS, (24, 24, 16)):
            cls.on(machine, f"mount -o remount,size={size}m /run")
        cls.machines("up")
        cls.form()

    def fill(self, size):
        printed = self.python("n1", f"""
            number = 0
            while (status := put(f"v{{number}}", {size})) == 0:
                number += 1
            print(status, cause())
        """)
        self.assertRegex(printed, f"^{DISK_FULL} .*The site is full.* 2 MiB.*/run on n3")

    def test_a_change_that_is_too_large_for_it_is_refused_by_name(self):
        printed = self.python("n1", 'print(put("large", 1 << 20), cause())')
        self.assertRegex(printed, f"^{NO_RESOURCES} .*512 KiB at once")

    def test_a_value_can_be_rewritten_without_end(self):
        self.python("n2", """
            for _ in range(150):
                assert put("same", 400_000) == 0, cause()
            assert api.ClusterRegDeleteValue(key, "same") == 0
        """)
        for machine in VOTERS:
            self.assertNotIn("quota", self.file(machine, "/var/log/clusapi/clusnode.log").read_text())
            self.on(machine, "clusnode status")

    def test_when_it_is_full_groups_move_and_data_can_be_deleted_and_written_again(self):
        for number in range(5):
            self.on("n1", f"clusctl group create G{number}")
            self.on("n1", f"clusctl resource create R{number} --group G{number} --type 'Generic Application'")
            self.on("n1", f"clusctl group move G{number} n2 --wait")
        self.fill(1_100)  # such rows waste most
        self.assertIn("The site is full", self.on("n3", "clusnode status", CHANGES_FAIL))
        self.assertIn("The site is full", self.on("n3", "clusctl group create More", 1))
        for number in range(5):
            self.on("n1", f"clusctl group online G{number} --wait")

        self.machines("kill", "n2")
        soon(lambda: all(self.listed("n1", "group", "state", "owner").get(f"G{number}") in ("Online n1", "Online n3")
                         for number in range(5)))
        self.on("n1", "clusctl node pause n3 --drain --wait")
        self.on("n1", "clusctl node resume n3")
        self.machines("start", "n2")
        self.await_nodes("n1", n1="Up", n2="Up", n3="Up")

        delete = 'assert api.ClusterRegDeleteKey(root, "Data") == 0, cause()'
        self.python("n3", delete)
        self.on("n3", "clusnode status")
        self.fill(500_000)
        self.python("n3", delete)
        self.on("n3", "clusctl group create More")

    def test_when_other_files_fill_run_its_programs_are_told_so_and_the_others_go_on(self):
        self.on("n1", "sh -c 'cat /dev/zero >/run/filler'", None)
        self.addCleanup(self.await_health)
        self.addCleanup(self.on, "n1", "rm /run/filler")
        program = self.program("n1", "C1")

        def failure():
            self.python("n2", 'assert put("same", 300_000) == 0, cause()')
            return (call := program.call("open", "C1")).status != 0 and call
        self.expect(soon(failure), UNAVAILABLE, "its file system is full")
        self.assertRegex(self.on("n1", "clusnode status", CHANGES_FAIL), "n1: The local replica.*is full")
        self.assertRegex(self.on("n2", "clusnode status"), "n1: The local replica.*is full")
        self.python("n2", 'assert api.ClusterRegDeleteValue(key, "same") == 0')


class AtTheQuota(Site):
    def test_a_quota_below_the_state_is_shown_and_a_larger_one_ends_the_alarm(self):
        self.machines("up", "1")
        self.on("n1", "clusctl cluster create C1 --node n1")
        self.python("n1", 'assert put("large", 3 << 20) == 0')
        self.on("n1", "clusnode stop")
        self.on("n1", "env ETCD_QUOTA_BACKEND_BYTES=2000000 clusnode start")
        soon(lambda: "ETCD_QUOTA_BACKEND_BYTES" in self.on("n1", "clusnode status", None))
        self.on("n1", "clusnode status", CHANGES_FAIL)
        self.on("n1", "clusnode stop")
        self.on("n1", "clusnode start")
        soon(lambda: "CHANGES FAIL" not in self.on("n1", "clusnode status", None))
        self.python("n1", 'assert put("more", 1 << 20) == 0, cause()')


class LargeChanges(Site):
    def test_the_memory_of_etcd_does_not_follow_the_bytes_that_were_written(self):
        self.machines("up", "1")
        self.on("n1", "clusctl cluster create C1 --node n1")
        for _ in range(12):
            self.python("n1", """
                for _ in range(25):
                    assert put("same", 1 << 20) == 0, cause()
            """)
        status = self.on("n1", "sh -c 'cat /proc/$(pgrep -x etcd)/status'")
        kibibytes = int(re.search(r"RssAnon:\s+(\d+)", status).group(1))
        print("etcd has", kibibytes >> 10, "MiB", flush=True)
        self.assertLess(kibibytes, 300 << 10)  # what was written; etcd would take twice that


main()
