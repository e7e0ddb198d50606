"""What a resource DLL sees of a cluster in a state folder, and what the cluster makes of it. Arguments: test names."""
import ctypes
import json
import os
import pathlib
import shlex
import signal
import subprocess
import tempfile
import time
import unittest
import unittest.mock
from concurrent.futures import ThreadPoolExecutor

BIN = pathlib.Path(os.environ["CLUSAPI_BIN"])
MAPPING = f"Diary={BIN / 'diary_resource.so'}"
ECHO, CRASH, HANG, PROCESS = (0x200000 | number for number in (4, 8, 12, 16))
CODES = {"500006": "DELETE", "50000A": "INSTALL_NODE", "50000E": "EVICT_NODE", "500012": "ADD_DEPENDENCY",
         "500016": "REMOVE_DEPENDENCY", "50001A": "ADD_OWNER", "50001E": "REMOVE_OWNER", "500026": "SET_NAME",
         "500036": "PHASE1", "50003A": "PHASE2", "50004A": "INITIALIZE", "50004E": "REASON",
         "500056": "LEAVING_GROUP", "50005A": "JOINING_GROUP"}
api = ctypes.CDLL(str(BIN / "libclusapi.so"))
api.OpenCluster.restype = api.OpenClusterResource.restype = api.OpenClusterNode.restype = ctypes.c_void_p


def wide(text):
    return (text + "\0").encode("utf-16-le")


def soon(condition):
    end = time.monotonic() + 60
    while not condition():
        if time.monotonic() > end:
            raise AssertionError("it does not come")
        time.sleep(0.02)


class Folder(unittest.TestCase):
    def setUp(self):
        # The hosts of a supervisor that was killed may still write their diary.
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(ignore_cleanup_errors=True)))
        os.environ.update(CLUSAPI_STATE_DIR=str(self.folder / "state"), DIARY=str(self.folder / "diary"),
                          TOKEN=str(self.folder / "token"))
        (self.folder / "diary").touch()
        self.ctl("cluster create C1 --node N1,N2,N3", "group create G")
        self.cluster = ctypes.c_void_p(api.OpenCluster(None))
        self.addCleanup(api.CloseCluster, self.cluster)

    def ctl(self, *commands, status=0):
        for command in commands:
            done = subprocess.run([BIN / "clusctl", *shlex.split(command)], capture_output=True, text=True, timeout=120)
            self.assertIn(status, (None, done.returncode), f"{command}\n{done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def host(self):
        process = self.enterContext(subprocess.Popen([BIN / "clusctl", "dll", "host", MAPPING], stdout=subprocess.PIPE,
                                                     stderr=subprocess.DEVNULL))
        self.addCleanup(process.terminate)
        self.assertIn(b"Hosting", process.stdout.readline())
        return process

    def add(self, name, settings="", deed=""):
        self.ctl(f"resource create {name} --group G --type Diary", f"resource set {name} RestartDelay=0 {settings}")
        if deed:
            self.ctl(f"resource set {name} --private Deed={deed}")

    def shown(self, name):
        return json.loads(self.ctl(f"resource show {name} --json"))

    def diary(self, who):
        lines = (line.split() for line in (self.folder / "diary").read_text().splitlines())
        return [" ".join([node, *map(CODES.get, rest, rest)]) for node, name, *rest in lines if name == who]

    def control(self, name, code, given=b"", room=64, node=None):
        """Returns status, size and output. Without a name the code is for the type."""
        output, size = ctypes.create_string_buffer(room) if room else None, ctypes.c_uint32()
        buffers = (given or None, len(given), output, room, ctypes.byref(size))
        if name:
            resource = ctypes.c_void_p(api.OpenClusterResource(self.cluster, wide(name)))
            status = api.ClusterResourceControl(resource, None, 1 << 24 | code, *buffers)
            api.CloseClusterResource(resource)
        else:
            host = node and ctypes.c_void_p(api.OpenClusterNode(self.cluster, wide(node)))
            status = api.ClusterResourceTypeControl(self.cluster, wide("Diary"), host, 2 << 24 | code, *buffers)
            api.CloseClusterNode(host)
        return status, size.value, output.raw[:size.value] if output and status == 0 else b""

    def process_of(self, name, node=None):
        status, _, number = self.control(name, PROCESS, node=node)
        self.assertEqual(status, 0)
        return int.from_bytes(number, "little")

    def create_type(self):
        return api.CreateClusterResourceType(self.cluster, wide("Diary"), wide("Diary"), wide(MAPPING[6:]), 5000, 60000)


class Hosted(Folder):
    def setUp(self):
        super().setUp()
        self.host()

    def test_a_resource_is_closed_on_its_node_before_the_next_one_opens_it(self):
        self.add("R", deed="rest")
        self.ctl("group online G --wait", "group move G N2 --wait", "resource offline R --wait", "resource delete R")
        soon(lambda: self.diary("R")[-1] == "N2 Close")
        self.assertEqual(self.diary("R"), ["N1 Open", "N1 INITIALIZE", "N1 Online", "N1 Offline", "N1 Close", "N2 Open",
                                           "N2 Online", "N2 Offline", "N2 still reads rest", "N2 DELETE", "N2 Close"])

    def test_a_node_that_goes_down_loses_its_host_without_a_word(self):
        self.add("R")
        self.ctl("group online G --wait")
        process = self.process_of("R")
        self.ctl("node down N1", "node up N1")
        soon(lambda: "N2 Online" in self.diary("R"))
        self.assertFalse(os.path.exists(f"/proc/{process}"))
        self.assertEqual(self.diary("R")[2:], ["N1 Online", "N2 Open", "N2 Online"])
        soon(lambda: self.diary("type").count("N1 PHASE2") == 2)

    def test_what_a_dll_took_on_a_lost_node_does_not_block_the_next(self):
        soon(lambda: sum(line.endswith("PHASE2") for line in self.diary("type")) == 3)
        self.add("Single", "RestartAction=0")
        self.ctl("group online G --wait", "node down N1")
        soon(lambda: "N2 Online" in self.diary("Single"))

    def test_what_a_dll_took_before_a_crash_does_not_block_its_restart(self):
        soon(lambda: sum(line.endswith("PHASE2") for line in self.diary("type")) == 3)
        self.add("Single")
        self.ctl("group online G --wait")
        self.assertEqual(self.control("Single", CRASH)[0], 5930)
        soon(lambda: self.diary("Single").count("N1 Online") == 2)

    def test_the_dll_hears_of_each_change_also_if_it_is_undone_at_once(self):
        self.add("R")
        self.process_of("R")
        self.ctl("resource create P --group G --type 'Generic Application'", "resource dependencies R --add P",
                 "resource dependencies R --remove P", "resource owners R --remove N3", "resource owners R --add N3",
                 "group create H", "resource move R H", "node add N4", "node evict N4", "resource rename R S")
        self.process_of("S")
        self.assertEqual([line[3:] for line in self.diary("R")[2:]],
                         ["ADD_DEPENDENCY P", "REMOVE_DEPENDENCY P", "REMOVE_OWNER N3", "ADD_OWNER N3",
                          "LEAVING_GROUP G", "JOINING_GROUP H", "INSTALL_NODE N4", "EVICT_NODE N4", "SET_NAME S"])
        soon(lambda: "N2 EVICT_NODE N4" in self.diary("type"))

    def test_only_a_dll_that_asks_is_told_why_it_goes_offline(self):
        self.add("Curious")
        self.ctl("group online G --wait", "group move G N2 --wait")
        self.assertEqual(self.diary("Curious")[3:5], ["N1 REASON 1", "N1 Offline"])

    def test_a_deletion_that_is_refused_is_not_told_and_a_destroyed_group_is_terminated_first(self):
        self.add("R")
        self.ctl("group online G --wait")
        self.ctl("resource delete R", "group delete G", status=1)
        self.assertEqual(self.diary("R")[2:], ["N1 Online"])
        group = ctypes.c_void_p(ctypes.CFUNCTYPE(ctypes.c_void_p, ctypes.c_void_p, ctypes.c_char_p)(
            ("OpenClusterGroup", api))(self.cluster, wide("G")))
        self.addCleanup(api.CloseClusterGroup, group)
        self.assertEqual(api.DestroyClusterGroup(group), 0)
        self.assertEqual(self.diary("R")[3:5], ["N1 Terminate", "N1 DELETE"])

    def test_codes_reach_the_dll_with_their_buffers(self):
        self.add("R")
        for name in ("R", None):
            self.assertEqual(self.control(name, ECHO, b"a\0b"), (0, 3, b"a\0b"))
            self.assertEqual(self.control(name, ECHO, b"abcdef", room=2), (234, 6, b""))
            self.assertEqual(self.control(name, ECHO, b"abcdef", room=0), (0, 6, b""))
            self.assertEqual(self.control(name, ECHO + 400)[0], 1)
        self.assertNotIn("Control code", pathlib.Path(os.environ["CLUSAPI_STATE_DIR"], "cluster.log").read_text())
        self.assertEqual(self.control("R", ECHO, bytes(4 << 20), room=5 << 20)[:2], (0, 4 << 20))
        self.assertEqual(self.control("R", ECHO, bytes((4 << 20) + 1))[0], 1450)
        self.assertEqual(self.control("R", 0x500006)[0], 1)
        self.assertNotIn("N1 DELETE", self.diary("R"))
        self.assertEqual(self.process_of(None, "N1"), self.process_of("R"))
        self.assertNotEqual(self.process_of(None, "N2"), self.process_of("R"))

    def test_a_crash_fails_the_resources_of_its_host_alone_and_they_restart(self):
        for name, settings in (("A", ""), ("B", ""), ("Apart", "SeparateMonitor=1")):
            self.add(name, settings)
        self.ctl("group online G --wait")
        apart = self.process_of("Apart")
        self.assertEqual(self.control("A", CRASH)[0], 5930)
        self.assertEqual(self.control("A", ECHO)[0], 0)
        soon(lambda: [self.diary(name).count("N1 Online") for name in ("A", "B", "Apart")] == [2, 2, 1])
        self.assertEqual(self.process_of("Apart"), apart)

    def test_a_caller_does_not_wait_for_a_node_that_is_lost(self):
        self.add("R")
        with ThreadPoolExecutor() as pool:
            call = pool.submit(self.control, "R", HANG)
            soon(lambda: "N1 hangs" in self.diary("R"))
            self.ctl("resource set R Description=meanwhile", "node down N1")
            self.assertIn(call.result()[0], (1067, 5005))

    def test_a_start_that_fails_or_stays_pending_is_terminated(self):
        for deed, words in (("fail", "1234"), ("pend", "1460")):
            self.add(deed, "RestartAction=0 PendingTimeout=100", deed)
            self.assertIn(words, self.ctl(f"resource online {deed} --wait", status=1))
            self.assertEqual(self.diary(deed)[2:4], ["N1 Online", "N1 Terminate"])

    def test_faults_come_before_the_dll(self):
        self.add("R", "RestartThreshold=5")
        self.ctl("fault add --resource R --error 1067 --times 1", "resource online R", status=None)
        soon(lambda: self.shown("R")["state"] == "Online")
        self.assertEqual(self.diary("R").count("N1 Online"), 1)
        self.assertIn("Fault 1", self.shown("R")["lastFailure"]["text"])
        self.ctl("fault add --resource R --at stop --delay 300 --times 1")
        began = time.time()
        self.ctl("resource offline R --wait")
        self.assertEqual(self.diary("R")[-1], "N1 Offline")
        self.assertGreater((self.folder / "diary").stat().st_mtime - began, 0.28)

    def test_a_program_may_register_the_type_once_and_in_any_cluster(self):
        self.assertEqual([self.create_type(), self.create_type()], [0, 5010])
        self.ctl("cluster create C2 --node M1")
        self.cluster = ctypes.c_void_p(api.OpenCluster(wide("C2")))
        self.addCleanup(api.CloseCluster, self.cluster)
        self.assertEqual(self.create_type(), 0)
        self.ctl("--cluster C2 resource create R --group 'Cluster Group' --type Diary",
                 "--cluster C2 resource online R --wait")
        self.assertIn("M1 Online", self.diary("R"))


class Unhosted(Folder):
    def test_the_stored_file_is_never_loaded_and_a_named_one_takes_over(self):
        self.assertEqual(self.create_type(), 0)
        self.add("R")
        self.ctl("group online G --wait")
        self.assertEqual(self.diary("R"), [])
        self.host()
        soon(lambda: self.diary("R") == ["N1 Open", "N1 INITIALIZE", "N1 Online"])

    def test_nothing_is_online_once_the_supervisor_is_gone(self):
        for name, end in (("A", signal.SIGKILL), ("B", signal.SIGTERM)):
            supervisor = self.host()
            self.add(name, "RestartAction=0", "rest")
            self.ctl("group online G --wait")
            supervisor.send_signal(end)
            supervisor.wait()
            self.assertEqual(self.shown(name)["state"], "Failed")
            self.assertIn("clusctl dll host", self.ctl(f"resource online {name} --wait", status=1))
            self.assertEqual([self.control(each, ECHO)[0] for each in (name, None)], [5079, 5079])
            self.assertIn("rest", self.ctl(f"resource get {name} --private"))
            self.assertIn("5079", self.ctl(f"resource set {name} --private Deed=x", status=1))
            soon(lambda: self.diary(name)[-2:] == ["N1 Terminate", "N1 Close"])
        self.assertEqual(self.diary("A").count("N1 INITIALIZE"), 1)

    def test_a_type_is_forgotten_only_while_nobody_hosts_it(self):
        supervisor = self.host()
        self.add("R")
        self.assertIn("Another clusctl", self.ctl(shlex.join(["dll", "host", MAPPING]), status=1))
        self.assertIn("being hosted", self.ctl("dll forget Diary", status=1))
        supervisor.kill()
        supervisor.wait()
        self.ctl("dll forget Diary", "resource online R --wait")
        self.assertNotIn("N1 Online", self.diary("R"))

    def test_a_run_hosts_its_dlls_until_they_have_heard_all(self):
        steps = "C resource create R --group 'Cluster Group' --type Diary && C resource online R --wait"
        self.ctl(shlex.join(["run", "--resource-dll", MAPPING, "--node", "A,B", "--", "sh", "-c",
                             steps.replace("C ", shlex.quote(str(BIN / "clusctl")) + " ")]))
        self.assertEqual(self.diary("R"), ["A Open", "A INITIALIZE", "A Online", "A Terminate", "A Close"])

    def test_the_cluster_of_a_file_is_online_by_its_dll_alone(self):
        (self.folder / "my.so").symlink_to(MAPPING[6:])
        self.enterContext(unittest.mock.patch.dict(os.environ, HOME=str(self.folder)))
        resources = {name: {"type": "Diary", "private": {"Deed": name}, "properties": {"RestartAction": 0}}
                     for name in ("rest", "fail")}
        (self.folder / "cluster.json").write_text(json.dumps(
            {"name": "F", "nodes": {"A": {}}, "types": {"Diary": {}}, "groups": {"G": {"resources": resources}}}))
        for options in ([], ["--instant"]):
            (self.folder / "diary").write_text("")
            self.assertRegex(self.ctl(shlex.join(["run", *options, "--from", str(self.folder / "cluster.json"),
                                                  "--resource-dll", "Diary=~/my.so", "--", str(BIN / "clusctl"),
                                                  "resource", "list"])), r"fail +Failed.*\n *rest +Online")
            self.assertEqual(self.diary("rest")[:3], ["A Open", "A INITIALIZE", "A Online"])

    def test_a_program_in_another_folder_finds_the_host_beside_the_library(self):
        session = ctypes.c_void_p()
        self.assertEqual(api.ClusapiTestOpen(1, None, None, ctypes.byref(session)), 0)
        self.addCleanup(api.ClusapiTestClose, session)
        types = json.dumps({"types": [{"type": "Diary", "file": MAPPING[6:]}]}).encode()
        self.assertEqual(api.ClusapiTestRequest(session, None, b"dll host", types, None), 0)
        self.assertEqual(api.ClusapiTestRequest(session, None, b"dll register", None, None), 0)
        self.add("R")
        self.ctl("resource online R --wait")
        self.assertIn("N1 Online", self.diary("R"))

    def test_a_wrong_mapping_is_refused_before_the_command_runs(self):
        for mappings, status, words in ((["Diary"], 64, "TYPE=FILE"), (["Diary=nowhere.so"], 1, "nowhere.so"),
                                        ([f"Diary={__file__}"], 1, "not a shared library"),
                                        ([MAPPING] * 2, 64, "twice"),
                                        (["IP Address" + MAPPING[5:]], 1, "built into"),
                                        (["a\\" + MAPPING], 1, "backslash")):
            options = [word for mapping in mappings for word in ("--resource-dll", mapping)]
            self.assertIn(words, self.ctl(shlex.join(["run", *options, "--", "true"]), status=status))


class Slow(Folder):
    def test_checkpoints_keep_a_start_alive_beyond_its_stored_deadline(self):
        self.host()
        self.add("R", "RestartAction=0 PendingTimeout=3000", "plod")
        self.ctl("resource online R --wait")

    def test_a_code_that_hangs_ends_with_its_host(self):
        self.host()
        self.add("R", "DeadlockTimeout=30000")
        self.assertEqual(self.control("R", HANG)[0], 5910)  # ERROR_RESOURCE_CALL_TIMED_OUT
        self.assertEqual(self.control("R", ECHO)[0], 0)


if __name__ == "__main__":
    unittest.main()
