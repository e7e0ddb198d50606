#!/usr/bin/env python3
"""Stores a state folder and a site as a release writes them, with what that release shows of them.

  make_states.py SOURCES OUTPUT

SOURCES is a checkout of the release, built with the preset linux. It takes root and etcd: all runs in namespaces of its
own, so that no name, id or address of this computer gets into the files. README.md describes them.
"""
import base64
import contextlib
import ctypes
import http.client
import importlib
import json
import os
import pathlib
import shlex
import shutil
import socket
import sqlite3
import subprocess
import sys
import tempfile
import time
import urllib.parse

HOST = "maker"
MACHINES = {"n1": "127.0.0.11", "n2": "127.0.0.12", "n3": "127.0.0.13", "n4": "127.0.0.14"}  # the last has no vote

CONTENT = """
group create Web --owner N2,N1
resource create 'Web Disk' --group Web --type 'Physical Disk'
resource create 'Web Cache' --group Web --type 'Generic Service'
resource create 'Web Log' --group Web --type 'Generic Application'
resource create 'Web App' --group Web --type 'Generic Application'
resource dependencies 'Web App' --set '[Web Disk] and ([Web Cache] or [Web Log])'
resource owners 'Web App' --set N1,N2
resource set 'Web App' RestartThreshold=7 Description='Größe 状態'
resource set 'Web App' --private CommandLine='app.exe --port 80'
group set Web Priority=3000 FailoverThreshold=5 AntiAffinityClassNames='["front","public"]'
group online Web N2 --wait
group create Batch --owner N1
resource create Job --group Batch --type 'Generic Application'
resource create Idle --group Batch --type 'Generic Script'
resource set Job RestartAction=0 RetryPeriodOnFailure=0xffffffff
resource online Job --wait
resource fail Job --wait
resource create Share --group 'Cluster Group' --type 'File Share Witness'
resource online Share --wait
quorum witness Share
cluster set Description='A stored cluster' SameSubnetThreshold=20
node set N1 Description='The first node'
type set 'Generic Service' Description='A changed type'
network set 'Cluster Network 1' Description='The only network'
node pause N3 --drain --wait
"""


def clusctl(line):
    return subprocess.run([BIN / "clusctl", *shlex.split(line)], check=True, text=True, stdout=subprocess.PIPE).stdout


def fill_through_api():
    """Adds what clusctl cannot make."""
    sys.path.insert(0, str(SOURCES / "python"))
    clusapi = importlib.import_module("clusapi")
    api = clusapi.load(BIN / "libclusapi.so")
    cluster, key, all_access = api.OpenCluster("C1"), clusapi.HKEY(), 0xF003F
    web, batch = api.OpenClusterGroup(cluster, "Web"), api.OpenClusterGroup(cluster, "Batch")
    assert api.ClusterAddGroupToGroupSet(api.CreateClusterGroupSet(cluster, "Front"), web) == 0
    assert api.AddClusterGroupDependency(batch, web) == 0
    values = {
        r"Example\Types": [("Text", 1, "Größe\0".encode("utf-16-le")), ("Path", 2, "%TEMP%\0".encode("utf-16-le")),
                           ("Bytes", 3, bytes(range(16))), ("Number", 4, (7).to_bytes(4, "little")),
                           ("Texts", 7, "a\0b\0\0".encode("utf-16-le")), ("Big", 11, (1 << 40).to_bytes(8, "little"))],
        r"Example\Many": [("Value%d" % each, 4, each.to_bytes(4, "little")) for each in range(40)],  # beyond a record
    }
    root = api.GetClusterKey(cluster, all_access)
    for path in values:
        assert api.ClusterRegCreateKey(root, path, 0, all_access, None, ctypes.byref(key), None) == 0
        for name, kind, data in values[path]:
            assert api.ClusterRegSetValue(key, name, kind, (ctypes.c_uint8 * len(data))(*data), len(data)) == 0


def fill(nodes):
    clusctl("cluster create C1 --node %s --ip 10.0.0.10/24" % nodes)
    for line in CONTENT.strip().splitlines():
        clusctl(line)
    child = os.fork()  # the library keeps its first configuration, and its files open
    if child == 0:
        fill_through_api()
        os._exit(0)
    assert os.waitpid(child, 0)[1] == 0


def write_answers(kind):
    """Writes commands that show all of the cluster, each with its output."""
    shown = json.loads(clusctl("show --json"))
    lines = ["show", "cluster get", "cluster get --private", "type get 'Generic Service'"]
    for kind, member in (("node", "nodes"), ("group", "groups"), ("resource", "resources"), ("network", "networks")):
        for name in (shlex.quote(each["name"]) for each in shown[member]):
            lines += [f"{kind} show {name}", f"{kind} get {name}"]
            if kind == "resource":
                lines.append(f"resource get {name} --private")
    rows = [json.dumps([line + " --json", json.loads(clusctl(line + " --json"))], ensure_ascii=False) for line in lines]
    (OUTPUT / f"{kind}-shown.jsonl").write_text("\n".join(rows) + "\n", encoding="utf-8")
    (OUTPUT / f"{kind}-registry.txt").write_text(clusctl("dump"), encoding="utf-8")


def make_folder(temp):
    os.environ["CLUSAPI_STATE_DIR"] = str(temp / "state")
    fill("N1,N2,N3,N4,N5")
    clusctl("node evict N4")
    clusctl("node down N5 --wait")
    with contextlib.closing(sqlite3.connect(temp / "state/cluster.db")) as database:
        database.execute("VACUUM INTO ?", [str(OUTPUT / "cluster.db")])  # without free pages and a file of changes
    write_answers("folder")


def start_machine(stack, temp, name):
    clusnode = [BIN / "clusnode", "--root", temp / name]
    if name != "n1":
        (temp / name / "etc/clusapi").mkdir(parents=True)
        shutil.copy(temp / "n1/etc/clusapi/site.key", temp / name / "etc/clusapi")
    verb = ["init"] if name == "n1" else ["join", MACHINES["n1"]]
    daemon = stack.enter_context(subprocess.Popen(
        [*clusnode, *verb, "--foreground", "--name", name, "--address", MACHINES[name], "--listen", MACHINES[name]],
        stdout=subprocess.DEVNULL))
    stack.callback(daemon.kill)
    while True:
        assert daemon.poll() is None, name + " has ended"
        status = subprocess.run([*clusnode, "status"], capture_output=True, text=True, check=False)
        if status.returncode == 0 and "waiting" not in status.stdout and "down" not in status.stdout:
            return daemon
        time.sleep(0.2)


def write_keys(member_socket, file):
    """Writes all keys of etcd that have no lease."""
    connection = http.client.HTTPConnection("localhost")
    connection.sock = socket.socket(socket.AF_UNIX)
    connection.sock.connect(str(member_socket))
    connection.request("POST", "/v3/kv/range", json.dumps({"key": "AA==", "range_end": "AA=="}))
    with file.open("w") as output:
        for each in json.load(connection.getresponse())["kvs"]:
            key, value = (base64.b64decode(each.get(part, "")) for part in ("key", "value"))
            assert b"/due/" not in key, "this state would change with time"
            if "lease" not in each:
                print(each["create_revision"], each["mod_revision"], urllib.parse.quote(key), value.hex(), file=output)


def make_site(temp):
    with contextlib.ExitStack() as stack:
        daemons = {name: start_machine(stack, temp, name) for name in MACHINES}
        configuration = {"engine": "clusnode", "clusnode": {"folder": str(temp / "n1/run/clusapi")}}
        (temp / "site.json").write_text(json.dumps(configuration))
        os.environ.update(CLUSAPI_CONFIG=str(temp / "site.json"), CLUSAPI_STATE_DIR=str(temp / "log"))
        fill(",".join(MACHINES))
        daemons["n4"].kill()
        while json.loads(clusctl("node show n4 --json"))["state"] != "Down":
            time.sleep(0.5)
        time.sleep(3)  # for the groups that n4 had
        write_answers("site")
        write_keys(temp / "n1/var/lib/clusapi/etcd:0", OUTPUT / "site-keys.txt")
        shutil.copyfile(temp / "n2/var/lib/clusapi/machine.json", OUTPUT / "machine.json")


if len(sys.argv) != 3:
    sys.exit(__doc__)
if os.getpid() != 1:  # when the first process of the namespaces ends, all others do
    os.execvp("unshare", ["unshare", "--net", "--uts", "--pid", "--mount-proc", "--kill-child", sys.executable, "-B",
                          *sys.argv])
SOURCES, OUTPUT = (pathlib.Path(each).resolve() for each in sys.argv[1:])
BIN = SOURCES / "build/linux/bin"
socket.sethostname(HOST)
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
os.environ.pop("CLUSAPI_CONFIG", None)
OUTPUT.mkdir(parents=True)
with tempfile.TemporaryDirectory() as folder:
    boot_id = pathlib.Path(folder, "boot_id")  # which the daemons store
    boot_id.write_text("00000000-0000-4000-8000-000000000001\n")
    subprocess.run(["mount", "--bind", boot_id, "/proc/sys/kernel/random/boot_id"], check=True)
    make_folder(pathlib.Path(folder))
    make_site(pathlib.Path(folder))
