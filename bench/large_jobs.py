"""The jobs of large.py. Each runs in a process of its own, with the build and the state that its environment names.

  large_jobs.py JOB NODES GUESTS wall|processor    prints what the job has measured: seconds, or bytes

A guest is a group of two resources, of which one depends on the other. Every job leaves the cluster as it found it.
"""
import contextlib
import ctypes
import json
import os
import pathlib
import resource
import subprocess
import sys
import time
import uuid
from typing import Any, Callable, Iterator, NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "python"))
import clusapi  # noqa: E402
from clusapi import constants, errors, properties  # noqa: E402

CLUSTER, NODE = "Large", 1  # the node that the jobs about one node use
WRITES_A_SECOND = 20
EXPORTED = pathlib.Path("exported.json")


class Heap(ctypes.Structure):
    """struct mallinfo2"""
    _fields_ = [(name, ctypes.c_size_t) for name in
                "arena ordblks smblks hblks hblkhd usmblks fsmblks uordblks fordblks keepcost".split()]


def heap_bytes() -> int:
    mallinfo2 = ctypes.CDLL(None).mallinfo2
    mallinfo2.restype = Heap
    heap = mallinfo2()
    return int(heap.uordblks + heap.hblkhd)


def processor_seconds() -> float:
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return time.process_time() + children.ru_utime + children.ru_stime


class Scene:
    """The cluster, and a stopwatch."""

    def __init__(self, nodes: int, guests: int, clock: Callable[[], float]) -> None:
        self.nodes, self.guests, self.clock = nodes, guests, clock
        self.programs = pathlib.Path(os.environ["CLUSAPI_BIN"])
        self.api = clusapi.load(self.programs / "libclusapi.so")
        self.measured = 0.0

    @contextlib.contextmanager
    def timed(self) -> Iterator[None]:
        begin = self.clock()
        yield
        self.measured += self.clock() - begin

    def opened(self, handle: Any) -> Any:
        if not handle:
            raise self.api.error()
        return handle

    def check(self, code: int) -> None:
        if code not in (errors.ERROR_SUCCESS, errors.ERROR_IO_PENDING):
            raise self.api.error(code)

    def cluster(self) -> Any:
        return self.opened(self.api.OpenCluster(CLUSTER))

    def node(self, number: int = NODE) -> Any:
        return self.opened(self.api.OpenClusterNode(self.cluster(), f"N{number}"))

    def group(self, number: int = NODE) -> Any:
        return self.opened(self.api.OpenClusterGroup(self.cluster(), f"Guest {number}"))

    def clusctl(self, *words: str) -> None:
        subprocess.run([self.programs / "clusctl", "--cluster", CLUSTER, *words], stdout=subprocess.DEVNULL, check=True)

    def send_groups_home(self) -> None:
        homes = [self.node(number) for number in range(self.nodes)]
        cluster, owner = self.cluster(), clusapi.TextBuffer()
        for number in range(self.guests):
            group = self.opened(self.api.OpenClusterGroup(cluster, f"Guest {number}"))
            self.api.GetClusterGroupState(group, owner, clusapi.DWORD(len(owner)))
            if owner.value != f"N{number % self.nodes}":
                self.check(self.api.MoveClusterGroup(group, homes[number % self.nodes]))
            self.api.CloseClusterGroup(group)


def set_up(scene: Scene) -> None:
    api = scene.api
    config = clusapi.CREATE_CLUSTER_CONFIG.of(CLUSTER, [f"N{number}" for number in range(scene.nodes)])
    cluster = scene.opened(api.CreateCluster(config, None, None))
    nodes = [scene.node(number) for number in range(scene.nodes)]
    for number in range(scene.guests):
        group = scene.opened(api.CreateClusterGroup(cluster, f"Guest {number}"))
        settings, machine = (scene.opened(api.CreateClusterResource(group, f"{kind} {number}", kind, 0))
                             for kind in ("Virtual Machine Configuration", "Virtual Machine"))
        for each in settings, machine:
            properties.write(api, each, {"VmID": str(uuid.UUID(int=number))}, private=True)
        scene.check(api.AddClusterResourceDependency(machine, settings))
        scene.check(api.OnlineClusterGroup(group, nodes[number % scene.nodes]))


def write_steadily(scene: Scene) -> None:
    key = scene.opened(scene.api.GetClusterGroupKey(scene.group(), constants.KEY_ALL_ACCESS))
    begin = time.monotonic()
    for beat in range(60 * WRITES_A_SECOND):
        scene.check(scene.api.ClusterRegSetValue(key, "Beat", constants.REG_DWORD, beat.to_bytes(4, "little"), 4))
        print(flush=True)
        time.sleep(max(0, begin + (beat + 1) / WRITES_A_SECOND - time.monotonic()))


# ---- reading ---------------------------------------------------------------------------------------------------------

def read_one_state(scene: Scene) -> None:
    with scene.timed():
        scene.api.GetClusterGroupState(scene.group(), None, None)


def list_objects(scene: Scene, kind: str, names: str = "") -> None:
    api, cluster = scene.api, scene.cluster()
    wanted = (names + "\0", 2 * len(names) + 4) if names else (None, 0)
    item, read_item = ctypes.create_string_buffer(16_384), api[f"Cluster{kind}EnumEx"]
    with scene.timed():
        listed = scene.opened(api[f"Cluster{kind}OpenEnumEx"](cluster, *wanted, *wanted, 0))
        for index in range(api[f"Cluster{kind}GetEnumCountEx"](listed)):
            scene.check(read_item(listed, index, item, clusapi.DWORD(len(item))))
        api[f"Cluster{kind}CloseEnumEx"](listed)


def list_beside_a_writer(scene: Scene) -> None:
    with subprocess.Popen([sys.executable, "-B", __file__, "write steadily", *sys.argv[2:]],
                          stdout=subprocess.PIPE) as writer:
        try:
            assert writer.stdout and writer.stdout.readline(), "the writer has failed"
            list_objects(scene, "Group", "*")
        finally:
            writer.kill()


def open_everything(scene: Scene) -> None:
    api, cluster = scene.api, scene.cluster()
    with scene.timed():
        for number in range(scene.guests):
            api.GetClusterGroupState(scene.opened(api.OpenClusterGroup(cluster, f"Guest {number}")), None, None)
            for kind in ("Virtual Machine Configuration", "Virtual Machine"):
                api.GetClusterResourceState(scene.opened(api.OpenClusterResource(cluster, f"{kind} {number}")),
                                            None, None, None, None)


def list_groups_of_node(scene: Scene) -> None:
    node = scene.node()
    with scene.timed():
        scene.opened(scene.api.ClusterNodeOpenEnum(node, constants.CLUSTER_NODE_ENUM_GROUPS))


def read_properties(scene: Scene, handle: Any, code: int) -> None:
    with scene.timed():
        properties.control(scene.api, handle, code)


def open_port(scene: Scene, in_bytes: bool) -> None:
    node, none = scene.node(), ctypes.c_void_p(-1).value
    before = heap_bytes()
    with scene.timed():
        port = scene.opened(scene.api.CreateClusterNotifyPort(none, none, 0, 0))
        scene.check(scene.api.RegisterClusterNotify(port, constants.CLUSTER_CHANGE_NODE_STATE, node, 0))
    if in_bytes:
        scene.measured = heap_bytes() - before


# ---- changing --------------------------------------------------------------------------------------------------------

def move_one_group(scene: Scene) -> None:
    group, home = scene.group(), scene.node()
    with scene.timed():
        scene.check(scene.api.MoveClusterGroup(group, None))
    scene.check(scene.api.MoveClusterGroup(group, home))


def drain(scene: Scene, hears: bool) -> None:
    api, node = scene.api, scene.node()
    port = hears and scene.opened(api.CreateClusterNotifyPort(ctypes.c_void_p(-1).value, scene.cluster(),
                                                              constants.CLUSTER_CHANGE_GROUP_STATE, 0))
    with contextlib.nullcontext() if hears else scene.timed():
        scene.check(api.PauseClusterNodeEx(node, True, 0, None))
    with scene.timed():
        while port and api.GetClusterNotify(port, clusapi.DWORD_PTR(), clusapi.DWORD(), None, None, 0) == 0:
            pass
    scene.check(api.ResumeClusterNodeEx(node, constants.FailbackGroupsImmediately, 0))
    scene.clusctl("wait", "settled")


def lose_node(scene: Scene, waits: bool) -> None:
    with contextlib.nullcontext() if waits else scene.timed():
        scene.clusctl("node", "down", f"N{NODE}")
    with scene.timed() if waits else contextlib.nullcontext():
        scene.clusctl("wait", "settled")
    scene.clusctl("node", "up", f"N{NODE}", "--wait", "--clear-quarantine")
    scene.send_groups_home()


def lose_quorum(scene: Scene) -> None:
    with scene.timed():
        scene.clusctl("quorum", "cut")
        scene.clusctl("quorum", "restore", "--wait")
    scene.send_groups_home()


def export(scene: Scene) -> None:
    with scene.timed():
        scene.clusctl("export", "--output", str(EXPORTED))


def apply(scene: Scene, changes: bool) -> None:
    if not EXPORTED.exists():
        scene.clusctl("export", "--output", str(EXPORTED))
    description = json.loads(EXPORTED.read_text())
    if changes:
        description["groups"][f"Guest {NODE}"].setdefault("properties", {})["Description"] = "changed"
    pathlib.Path("applied.json").write_text(json.dumps(description))
    with scene.timed():
        scene.clusctl("apply", "applied.json")
    properties.write(scene.api, scene.group(), {"Description": ""})


def time_command(scene: Scene, *words: str, undo: tuple[str, ...] = ()) -> None:
    with scene.timed():
        scene.clusctl(*words)
    if undo:
        scene.clusctl(*undo)


class Job(NamedTuple):
    run: Callable[[Scene], None]
    unit: str = "s"


ALONE, BESIDE_A_WRITER = "list groups with all properties", f"the same list beside {WRITES_A_SECOND} writes a second"
JOBS = {
    "open, and read one state": Job(read_one_state),
    "list groups": Job(lambda scene: list_objects(scene, "Group")),
    ALONE: Job(lambda scene: list_objects(scene, "Group", "*")),
    BESIDE_A_WRITER: Job(list_beside_a_writer),
    "list resources with all properties": Job(lambda scene: list_objects(scene, "Resource", "*")),
    "open everything, and read its state": Job(open_everything),
    "list one node's groups": Job(list_groups_of_node),
    "read one node's properties": Job(lambda scene: read_properties(
        scene, scene.node(), constants.CLUSCTL_NODE_GET_RO_COMMON_PROPERTIES)),
    "read one group's properties": Job(lambda scene: read_properties(
        scene, scene.group(), constants.CLUSCTL_GROUP_GET_RO_COMMON_PROPERTIES)),
    "open a port for one node": Job(lambda scene: open_port(scene, in_bytes=False)),
    "memory of a port for one node": Job(lambda scene: open_port(scene, in_bytes=True), "B"),
    "export": Job(export),
    "apply no change": Job(lambda scene: apply(scene, changes=False)),
    "apply one property": Job(lambda scene: apply(scene, changes=True)),
    "move one group": Job(move_one_group),
    "clusctl group move": Job(lambda scene: time_command(
        scene, "group", "move", f"Guest {NODE}", undo=("group", "move", f"Guest {NODE}", f"N{NODE}"))),
    "clusctl rule define": Job(lambda scene: time_command(
        scene, "rule", "define", "Apart", "--type", "DifferentNode", "--group", "Guest 0,Guest 1",
        undo=("rule", "delete", "Apart"))),
    "clusctl rule list": Job(lambda scene: time_command(scene, "rule", "list")),
    "drain one node": Job(lambda scene: drain(scene, hears=False)),
    "hear the events of that drain": Job(lambda scene: drain(scene, hears=True)),
    "take one node down": Job(lambda scene: lose_node(scene, waits=False)),
    "wait until all groups have settled": Job(lambda scene: lose_node(scene, waits=True)),
    "cut and restore quorum": Job(lose_quorum),
}


def main(name: str, nodes: str, guests: str, clock: str) -> None:
    scene = Scene(int(nodes), int(guests), processor_seconds if clock == "processor" else time.perf_counter)
    run = {"set up": set_up, "write steadily": write_steadily}.get(name) or JOBS[name].run
    run(scene)
    print(scene.measured)


if __name__ == "__main__":
    main(*sys.argv[1:])
