"""A cluster for one test, with its faults. It needs no test framework; pytest_plugin makes a fixture of it.

    with clusapi.testing.Cluster() as cluster:
        cluster.add_group("Web", owner="N1")
        cluster.node_down("N1")
        assert cluster.owner("Web") != "N1"

It uses the library's test interface, and the program clusctl for what takes that program's options.
"""
from __future__ import annotations

import contextlib
import ctypes
import dataclasses
import datetime
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import warnings
from typing import Any, Dict, List, Mapping, Optional, Sequence, Union

from . import HANDLE, HCLUSTER, ClusterError, Library, _installation, errors, load
from ._messages import error_of, warnings_in
from ._trees import remove_tree
from ._turn import Turn

Path = Union[str, "os.PathLike[str]"]
Names = Union[str, Sequence[str]]

_TEST_VERSION = 3  # of library 0.4.0, which lacks only changes() and the following of a cluster
_DEFAULT_NODES = ("N1", "N2", "N3")
_LASTING = ("connect ", "dll host", "agent start")  # operations that need their session until the test ends
_SHOWN_LINES = 40

# What clusctl says becomes an exception, and a trace is to show the code under test.
_QUIET = {"CLUSAPI_LOG": "", "CLUSAPI_TRACE": "", "CLUSCTL_MESSAGES": "json"}
_SETTING_UP = {"CLUSCTL_BYPASS_FAULTS": "1"}


class ClusterWarning(UserWarning):
    """A warning of clusctl, or one at the end of a test, such as a fault that was never triggered."""


class ClusterAdvisory(UserWarning):
    """A call that Windows may fail. It is shown, but never fails a test."""


def _find_clusctl(api: Library) -> str:
    library = pathlib.Path(api._name).parent
    folders = [library, library.parent / "bin"] if library.is_absolute() else []
    path = os.pathsep.join(map(str, [*folders, *_installation.folders(), *os.get_exec_path()]))
    found = shutil.which("clusctl", path=path)
    if not found:
        raise FileNotFoundError("clusctl is neither in the library's folder nor in PATH; add its folder to PATH")
    return found


def _options(**values: Any) -> List[str]:
    """Returns the options of clusctl: True is a flag, a list repeats its option, and None or False leaves it out.

    An empty list becomes an empty value, which clusctl refuses where it would mean all.
    """
    words = []
    for name, value in values.items():
        for each in (value or [""]) if isinstance(value, (list, tuple)) else [value]:
            option = "--" + name.replace("_", "-")
            if each is not None and each is not False:
                words += [option] if each is True else [option, str(int(each) if isinstance(each, int) else each)]
    return words


@dataclasses.dataclass(frozen=True)
class Call:
    """A call of the API, with the values of the JSON trace. `error` is its Win32 code, or 0."""
    function: str
    arguments: Dict[str, Any]
    result: Any
    error: int
    outputs: Dict[str, Any]
    process: int
    computer: str = ""
    time: Optional[datetime.datetime] = None  # by the clock of the cluster, in UTC
    cause: str = ""  # of the error


class Fault:
    """A stored fault. At the end of a `with`, it is cleared."""

    def __init__(self, cluster: Cluster, number: int) -> None:
        self.cluster, self.number = cluster, number

    def is_stored(self) -> bool:
        """Returns False once it is cleared or used up."""
        return any(fault["number"] == self.number for fault in self.cluster.faults())

    @property
    def hits(self) -> int:
        """How often it was triggered, also after it is cleared or used up."""
        return int(self.cluster.request("fault hits", {"number": self.number})["hits"])

    def clear(self) -> None:
        self.cluster.request("fault end", {"number": self.number})

    def __enter__(self) -> Fault:
        return self

    def __exit__(self, *_: object) -> None:
        self.clear()


class Agent:
    """A program in the background on a simulated computer. It is stopped at the end of a `with`, or of the test."""

    def __init__(self, cluster: Cluster, number: int) -> None:
        self.cluster, self.number = cluster, number

    def _request(self, verb: str) -> Any:
        return self.cluster.request("agent " + verb, {"number": self.number})

    @property
    def exit_code(self) -> Optional[int]:
        """None while it runs. It is 137 after stop(), or after its computer was switched off."""
        code: Optional[int] = self._request("status")["exitCode"]
        return code

    @property
    def output(self) -> str:
        """What it has written to standard output and standard error so far."""
        return str(self._request("output")["output"])

    def wait(self, timeout_ms: int = 60_000) -> int:
        """Waits for its end, and returns its exit code. Raises TimeoutError."""
        deadline = time.monotonic() + timeout_ms / 1000
        while (code := self.exit_code) is None:
            if time.monotonic() >= deadline:
                raise TimeoutError(f"the agent still runs after {timeout_ms} ms")
            time.sleep(0.01)
        return code

    def stop(self) -> None:
        """Kills it and its child processes, and waits for their end."""
        if self.cluster._is_open:
            self._request("stop")

    def __enter__(self) -> Agent:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()


class Computer:
    """A simulated computer, whether or not it is a node."""

    def __init__(self, cluster: Cluster, name: str) -> None:
        self.cluster, self.name = cluster, name

    def _request(self, verb: str, **arguments: Any) -> Any:
        return self.cluster.request("computer " + verb, {**arguments, "name": self.name})

    def show(self) -> Dict[str, Any]:
        """Returns what `clusctl computer show --json` prints."""
        return dict(self._request("show"))

    def set(self, **description: Any) -> None:
        """The keywords are those of a cluster file: domain, release, feature, power, adapters and disks."""
        self._request("set", **description)

    def off(self) -> None:
        self._request("off")

    def on(self) -> None:
        self._request("on")

    def reboot(self) -> None:
        self._request("reboot")

    def reinstall(self, **description: Any) -> None:
        """The computer forgets its cluster, which still lists the node. The keywords are those of set()."""
        self._request("reinstall", **description)

    def clear(self) -> None:
        """Deletes its cluster configuration, as Clear-ClusterNode does."""
        self._request("clear")


class Cluster:
    """A new cluster in a state folder of its own, which this process and its children use until close().

    nodes, addresses  those of the cluster; without nodes there is no cluster yet, and `handle` is null
    file              a cluster file, in place of nodes and addresses
    computers         descriptions by name, as in a cluster file; they exist before the cluster is created
    name              of the cluster; the default is that of the file, or C1. Without nodes and a name, the
                      fixture follows the cluster that the program creates
    instant           nothing takes time, so nothing is pending; CLUSAPI_INSTANT also turns it on
    strict            whether calls fail as on Windows instead of warning; the default is that of the environment
    release           of Windows Server, such as 2019
    computer_name     the node on which this process and its children run
    config            the keys of a configuration file, in place of CLUSAPI_CONFIG
    folder            an empty folder, which stays; the default is a temporary one, which stays only after a failure
    fail_on_warnings  close() raises AssertionError if there was a warning
    windows_defaults  the cluster gets its disks, a witness and sites, as with New-Cluster
    """

    def __init__(self, nodes: Names = _DEFAULT_NODES, *, addresses: Names = (), file: Optional[Path] = None,
                 name: Optional[str] = None, instant: Optional[bool] = None, config: Optional[Mapping[str, Any]] = None,
                 folder: Optional[Path] = None, computers: Optional[Mapping[str, Mapping[str, Any]]] = None,
                 strict: Optional[bool] = None, release: Union[int, str, None] = None,
                 computer_name: Optional[str] = None, fail_on_warnings: bool = False,
                 windows_defaults: bool = False) -> None:
        self.warnings: List[str] = []
        self._fails_on_warnings = fail_on_warnings
        if file and (addresses or (nodes and nodes is not _DEFAULT_NODES)):
            self._warn(["nodes and addresses have no effect with a file"])
        elif addresses and not nodes:
            self._warn(["addresses have no effect without nodes"])
        self.api = load()
        self.handle = HCLUSTER()
        self._name: str = name or ("" if file else "C1")
        self._follows: bool = False
        self._ids: Dict[str, str] = {}  # by the names that the clusters had at the start
        self._has_file: bool = bool(file)
        self._clusctl = _find_clusctl(self.api)
        self._is_temporary = folder is None
        temporary = pathlib.Path(tempfile.gettempdir(), "clusapi-" + os.urandom(8).hex())
        self.folder = pathlib.Path(folder or temporary).expanduser().resolve()
        self._environment: Dict[str, Optional[str]] = {}
        self._session, self._keeps_session, self._requesting = HANDLE(), False, threading.RLock()
        self._is_open: bool = True
        self._has_begun = False
        self._turn = Turn(self._discard)
        try:
            self.folder.mkdir(mode=0o700, parents=True, exist_ok=not self._is_temporary)
            self._begin(config, INSTANT=1 if instant else None, STRICT=None if strict is None else int(strict),
                        RELEASE=release, COMPUTER_NAME=computer_name)
            if instant is False and os.environ.get("CLUSAPI_INSTANT", "") not in ("", "0"):
                self.request("warning unused", {"setting": "instant=False", "why": "CLUSAPI_INSTANT is set"})
            for each, description in (computers or {}).items():
                self.computer(each).set(**description)
            defaults = ["--windows-defaults"] if windows_defaults else []
            if file:
                self.ctl("apply", *defaults, "--", os.fspath(file))
            elif nodes:
                members = _options(node=nodes, ip=addresses or None)
                self._set_up("cluster", "create", *defaults, *members, "--", self.name)
            if (file or nodes) and (created := self.request("cluster list")):  # a file may have only computers
                opened = self.request("test open")
                self.name, self.handle = opened["name"], HCLUSTER(opened["handle"])
                self._ids = {each["name"]: each["id"] for each in created}
            elif not name:
                self._name, self._follows = "C1", True
            if windows_defaults and not self.handle:
                self.request("warning unused", {"setting": "windows_defaults", "why": "the fixture creates no cluster"})
            children = self.request("test environment", {"clusctl": self._clusctl})
            self._set_variables({each["name"]: each["value"] or None for each in children["variables"]})
            self._warn(children["warnings"])
        except BaseException:
            self._discard()
            raise

    @property
    def name(self) -> str:
        """The name of the cluster that the methods act on."""
        if self._follows and self._is_open:
            with contextlib.suppress(ClusterError, ValueError):  # the request that needs the name tells why
                self._name = self._request("C1", "test follow", None)["name"]
        return self._name

    @name.setter
    def name(self, name: str) -> None:
        self._name, self._follows = name, False

    def __del__(self) -> None:
        if hasattr(self, "_turn"):
            self._turn.abandon(self._discard)

    def _warn(self, texts: Sequence[str], stacklevel: int = 2) -> None:
        self.warnings += texts
        for text in texts:
            warnings.warn(text, ClusterWarning, stacklevel=stacklevel + 1)

    def _begin(self, config: Optional[Mapping[str, Any]], **settings: object) -> None:
        variables = {"CLUSAPI_" + name: str(value) for name, value in settings.items() if value is not None}
        variables["CLUSAPI_STATE_DIR"] = str(self.folder)
        if config is not None:
            (self.folder / "config.json").write_text(json.dumps(config, indent=2), encoding="ascii")
            variables["CLUSAPI_CONFIG"] = str(self.folder / "config.json")
        self._set_variables(variables)
        if code := self.api.ClusapiTestRequest(None, None, b"test begin", None, None):
            error = self.api.error(code)
            is_refusal = code in (errors.ERROR_NOT_SUPPORTED, errors.ERROR_INVALID_STATE)
            raise RuntimeError(error.cause) if is_refusal else error
        self._has_begun = True

    def _set_variables(self, variables: Mapping[str, Optional[str]]) -> None:
        for name, value in variables.items():
            self._environment.setdefault(name, os.environ.get(name))
            if value is None:
                os.environ.pop(name, None)
            else:
                os.environ[name] = value

    def close(self, *, failed: bool = False) -> None:
        """Closes all handles of the process, restores the environment, and warns of what the test has left.

        If the test has `failed`, it prints failure_report() and keeps the folder.
        """
        if not self._is_open:
            return
        found = self._end()
        fails_now = self._fails_on_warnings and not failed and bool(self.warnings or found)
        if (failed or fails_now) and not os.environ.get("CLUSAPI_EXPLORE_FOLDER"):  # explore fails tests on purpose
            print("Cluster log:", self.failure_report(), sep="\n", file=sys.stderr)
        else:
            self._delete_folder()
        if fails_now:
            self.warnings += found
            raise AssertionError("\n".join(["The test has warnings:", *self.warnings]))
        self._warn(found)

    def _discard(self) -> None:
        self._end()
        self._delete_folder()

    def _end(self) -> List[str]:
        self._keeps_session = False
        try:
            if not self._has_begun:
                return []
            self._show_advisories()
            return list(self.request("test end"))
        except (ClusterError, ValueError):  # the test has damaged its state folder or its configuration
            return []
        finally:
            self._restore()

    def _show_advisories(self) -> None:
        for each in self.request("warning list").get("advisories", []):
            try:
                warnings.warn(each["text"], ClusterAdvisory, stacklevel=4)
            except ClusterAdvisory:  # a filter turns warnings into errors
                print("Warning:", each["text"], file=sys.stderr)

    def _restore(self) -> None:
        self._is_open = False
        self._set_variables(self._environment)
        self._turn.release()

    def _delete_folder(self) -> None:
        if self._is_temporary:
            remove_tree(str(self.folder))

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, kind: Optional[type] = None, *_: object) -> None:
        if kind is not None and kind.__name__ in ("SkipTest", "Skipped", "XFailed", "KeyboardInterrupt"):
            self._fails_on_warnings = False
            kind = None
        # What pytest.fail() raises is no Exception.
        self.close(failed=kind is not None and (issubclass(kind, Exception) or kind.__name__ == "Failed"))

    # ---- any command -------------------------------------------------------------------------------------------------

    def ctl(self, *words: str) -> str:
        """Runs a command of clusctl on this cluster, and returns what it prints.

        Raises ClusterError for a Win32 code, TimeoutError for a wait, ValueError for wrong usage, or RuntimeError.
        If the output is a negative result, as that of `health` can be, the RuntimeError contains it.
        Its warnings become a ClusterWarning each.
        """
        return self._run_and_warn(words, {})

    def _set_up(self, *words: str) -> str:
        """The same for a command that is to trigger no fault of a function."""
        return self._run_and_warn(words, _SETTING_UP)

    def _run_and_warn(self, words: Sequence[str], variables: Mapping[str, str]) -> str:
        done = self._run(words, variables)
        self._warn(warnings_in(done.stderr), stacklevel=3)
        return done.stdout

    def _run(self, words: Sequence[str], variables: Mapping[str, str]) -> subprocess.CompletedProcess[str]:
        if not self._is_open:
            raise RuntimeError("the Cluster is closed")
        # After a file with only computers, an applied file keeps its own name, which --cluster would replace.
        name = "" if self._follows and self._has_file and "apply" in words else self.name
        done = subprocess.run([self._clusctl, *_options(cluster=name or None), *words], stdin=subprocess.DEVNULL,
                              capture_output=True, encoding="utf-8", errors="replace", check=False,
                              env={**os.environ, "CLUSAPI_STATE_DIR": str(self.folder), **_QUIET, **variables})
        if done.returncode != 0:
            raise error_of(done.returncode, done.stderr, done.stdout)
        return done

    def json(self, *words: str) -> Any:
        """Returns the data that a command prints with --json."""
        return json.loads(self.ctl("--json", *words))

    def request(self, operation: str, arguments: Optional[Mapping[str, Any]] = None) -> Any:
        """Performs an operation of the test interface on this cluster, and returns its reply.

        Raises ValueError for a wrong argument, and ClusterError for any other Win32 code.
        """
        if not self._is_open:
            raise RuntimeError("the Cluster is closed")
        return self._request(self.name, operation, arguments)

    def _request(self, cluster: str, operation: str, arguments: Optional[Mapping[str, Any]]) -> Any:
        reply = ctypes.c_char_p()
        texts = [text.encode() for text in (cluster, operation, json.dumps(dict(arguments or {})))]
        with self._requesting:
            session = self._session
            try:
                code = 0 if session else self.api.ClusapiTestOpen(_TEST_VERSION, None, None, ctypes.byref(session))
                code = code or self.api.ClusapiTestRequest(session, *texts, ctypes.byref(reply))
                if code == errors.ERROR_SUCCESS:
                    self._keeps_session |= operation.startswith(_LASTING)
                    return json.loads(reply.value or b"null")
                error = self.api.error(code)
            finally:
                if session and not self._keeps_session:
                    self.api.ClusapiTestClose(session)
                    self._session = HANDLE()
        raise ValueError(error.cause) if code == errors.ERROR_INVALID_PARAMETER else error

    def log(self) -> str:
        """Returns the log in the state folder."""
        file = self.folder / "cluster.log"
        return file.read_text(encoding="utf-8", errors="replace") if file.exists() else ""

    def failure_report(self) -> str:
        """Returns the end of the log, and the command that shows the cluster."""
        folder = str(self.folder)
        setting = ("$env:CLUSAPI_STATE_DIR = '%s';" % folder.replace("'", "''") if os.name == "nt" else
                   "CLUSAPI_STATE_DIR=" + shlex.quote(folder))
        lines = self.log().splitlines()[-_SHOWN_LINES:]
        return "\n".join([*lines, f"Inspect the cluster with: {setting} clusctl show"])

    # ---- groups and states -------------------------------------------------------------------------------------------

    def add_group(self, name: str, resources: Optional[Mapping[str, str]] = None, owner: Optional[str] = None) -> None:
        """Makes a group and brings it online. `resources` maps names to types; the default is a service of its name."""
        self._set_up("group", "create", "--", name)
        for resource, kind in ({name: "Generic Service"} if resources is None else resources).items():
            self._set_up("resource", "create", "--placeholders", *_options(group=name, type=kind), "--", resource)
        self._set_up("group", "online", "--wait", "--", name, *([owner] if owner else []))

    def _show(self, kind: str, name: str) -> Any:
        return self.request("test state", {"kind": kind, "name": name}) or self.json(kind, "show", "--", name)

    def owner(self, group: str) -> str:
        return str(self._show("group", group)["owner"])

    def state(self, kind: str, name: str) -> str:
        """Returns the state of a node, group, resource, network or interface, such as "Online"."""
        return str(self._show(kind, name)["state"])

    def get_property(self, kind: str, name: str, property_name: str, *, private: bool = False) -> Any:
        """Returns a property of such an object, of a "type", or of the "cluster", for which `name` is ignored."""
        names = [property_name] if kind == "cluster" else [name, property_name]
        value, = self.json(kind, "get", *_options(private=private), "--", *names).values()
        return value

    def wait(self, kind: str, name: str, state: Optional[str] = None, *, on: Names = (), not_on: Names = (),
             appear: bool = False, timeout_ms: Optional[int] = None) -> None:
        """Waits until such an object has a state, as `clusctl wait` does. The default is Online or Up."""
        if on == []:
            self._warn(["on names no node, so the wait accepts any owner"])
        options = _options(on=None if on in ((), []) else on, not_on=None if not_on in ((), []) else not_on,
                           appear=appear, timeout=timeout_ms)
        self.ctl("wait", kind, *options, "--", name, *([state] if state else []))

    def settle(self, timeout_ms: Optional[int] = None) -> None:
        """Waits until no group is pending, moving or about to be restarted."""
        self.ctl("wait", "settled", *_options(timeout=timeout_ms))

    # ---- time and calls ----------------------------------------------------------------------------------------------

    def advance(self, duration: Optional[datetime.timedelta] = None, *, until: Optional[str] = None,
                **parts: float) -> None:
        """Advances the clock by a timedelta or its keywords (hours=6), or until a local time ("02:00")."""
        if duration is not None and not isinstance(duration, datetime.timedelta):
            raise TypeError("give a timedelta, or name the unit: advance(seconds=30)")
        total = (duration or datetime.timedelta()) + datetime.timedelta(**parts)
        has_duration = duration is not None or bool(parts)
        self.request("clock advance", {"ms": round(total.total_seconds() * 1000) if has_duration else None,
                                       "until": until})

    def now(self) -> datetime.datetime:
        """Returns the local time of the cluster."""
        return datetime.datetime.fromisoformat(self.request("clock show")["localTime"])

    def hold(self, resource: str, at: str = "start") -> None:
        """Keeps the next start or stop of a resource pending, until release() or its PendingTimeout."""
        self.request("resource hold", {"resource": resource, "at": at})

    def release(self, resource: str, error: Union[int, str, None] = None) -> None:
        """Completes the pending operation of a resource, with success or with an error."""
        self.request("resource release", {"resource": resource, "error": error})

    def mark(self) -> int:
        """Returns the present position among the calls."""
        return int(self.request("calls mark")["mark"])

    def calls(self, function: Optional[str] = None, *, since: int = 0) -> List[Call]:
        """Returns the calls of all processes since a mark. The name of a function includes its Ex forms."""
        return self._calls(function=function, since=since)

    def changes(self, *, since: int = 0) -> List[Call]:
        """Returns those of calls() that changed something."""
        return self._calls(changes=True, since=since)

    def _calls(self, **selection: Any) -> List[Call]:
        return [Call(each["function"], each["arguments"], each["result"], each.get("error", {}).get("value", 0),
                     each.get("outputs", {}), each["process"], each.get("computer", ""),
                     datetime.datetime.fromisoformat(each["time"].replace("Z", "+00:00")), each.get("cause", ""))
                for each in self.request("calls list", selection)]

    # ---- computers ---------------------------------------------------------------------------------------------------

    def computer(self, name: str) -> Computer:
        return Computer(self, name)

    def start(self, computer: str, *command: Path) -> Agent:
        """Starts a program in the background on a simulated computer, as `clusctl exec` does.

        Raises ValueError if the program cannot start, or the computer is unknown or off.
        """
        started = self.request("agent start", {"computer": computer, "command": [os.fspath(each) for each in command]})
        return Agent(self, started["number"])

    def computer_account(self, name: str, *, delete: bool = False) -> None:
        """Leaves an enabled computer account behind, which blocks a new cluster of that name, or deletes it."""
        self.request("computer account", {"name": name, "delete": delete})

    # ---- faults: each returns at once, and what follows from it takes its time ---------------------------------------

    def node_down(self, node: str) -> None:
        self.request("node down", {"node": node})

    def node_up(self, node: str, *, clear_quarantine: bool = False) -> None:
        self.request("node up", {"node": node, "clearQuarantine": clear_quarantine})

    def split(self, *nodes: str) -> None:
        """Cuts these nodes off from the others. The side without quorum stops."""
        self.request("cluster split", {"nodes": nodes})

    def heal(self) -> None:
        self.request("cluster heal")

    def fail_resource(self, resource: str) -> None:
        self._set_up("resource", "fail", "--", resource)

    def cut_quorum(self) -> None:
        self.request("quorum cut")

    def restore_quorum(self) -> None:
        self.request("quorum restore")

    def fault(self, **options: Any) -> Fault:
        """Stores a fault. The keywords are the options of `clusctl fault add`: resource="App", error=1067, times=2."""
        words = _options(lost_reply=options.pop("lostReply", None)) + _options(**options)  # as in a cluster file
        return Fault(self, int(self.ctl("fault", "add", *words)))

    def faults(self) -> List[Dict[str, Any]]:
        """Returns the faults that are not used up, also after the cluster was renamed."""
        try:
            return list(self.request("fault list"))
        except ClusterError as error:
            if error.winerror != errors.RPC_S_SERVER_UNAVAILABLE:  # no cluster has that name
                raise
        renamed = [each["name"] for each in self.request("cluster list") if each["id"] == self._ids.get(self.name)]
        return list(self._request(renamed[0], "fault list", None)) if renamed else []
