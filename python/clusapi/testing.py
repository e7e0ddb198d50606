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
import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import warnings
from typing import Any, Dict, Iterator, List, Mapping, Optional, Sequence, Union

from . import HANDLE, HCLUSTER, ClusterError, Library, _installation, _open_handles, _prototypes, errors, load
from ._messages import error_of, warnings_in

Path = Union[str, "os.PathLike[str]"]
Names = Union[str, Sequence[str]]

_TEST_VERSION = 1  # CLUSAPI_TEST_VERSION
_OTHER_FOLDER = "the library keeps its previous state folder while a handle is open; close it first"

# What clusctl says becomes an exception, and a trace is to show the code under test.
_QUIET = {"CLUSAPI_LOG": "", "CLUSAPI_TRACE": "", "CLUSCTL_MESSAGES": "json"}
_SETTING_UP = {"CLUSCTL_BYPASS_FAULTS": "1"}


class ClusterWarning(UserWarning):
    """A warning of clusctl, or about a name in the scenario that has matched nothing."""


def _find_clusctl(api: Library) -> str:
    library = pathlib.Path(api._name).parent
    folders = [library, library.parent / "bin"] if library.is_absolute() else []
    path = os.pathsep.join(map(str, [*folders, *_installation.folders(), *os.get_exec_path()]))
    found = shutil.which("clusctl", path=path)
    if not found:
        raise FileNotFoundError("clusctl is neither in the library's folder nor in PATH; add its folder to PATH")
    return found


def _options(**values: Any) -> List[str]:
    """Returns the options of clusctl: True is a flag, a list repeats its option, and None or False leaves it out."""
    words = []
    for name, value in values.items():
        for each in value if isinstance(value, (list, tuple)) else [value]:
            option = "--" + name.replace("_", "-")
            if each is not None and each is not False:
                words += [option] if each is True else [option, str(int(each) if isinstance(each, int) else each)]
    return words


class Fault:
    """A stored fault. At the end of a `with`, it is cleared."""

    def __init__(self, cluster: Cluster, number: int) -> None:
        self.cluster, self.number = cluster, number

    def is_stored(self) -> bool:
        """Returns False once it is cleared or used up."""
        return any(fault["number"] == self.number for fault in self.cluster.faults())

    def clear(self) -> None:
        if self.is_stored():
            self.cluster._request_or_ctl("fault clear", str(self.number), numbers=[self.number])

    def __enter__(self) -> Fault:
        return self

    def __exit__(self, *_: object) -> None:
        self.clear()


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
    name              of the cluster; the default is that of the file, or C1
    instant           nothing takes time, so nothing is pending
    config            the keys of a configuration file, in place of CLUSAPI_CONFIG
    folder            an empty folder, which stays; without it a temporary one is made and deleted
    """

    def __init__(self, nodes: Names = ("N1", "N2", "N3"), *, addresses: Names = (), file: Optional[Path] = None,
                 name: Optional[str] = None, instant: bool = False, config: Optional[Mapping[str, Any]] = None,
                 folder: Optional[Path] = None, computers: Optional[Mapping[str, Mapping[str, Any]]] = None) -> None:
        if _open_handles.noted is not None:
            raise RuntimeError("a process has one state folder at a time; close the other Cluster first")
        self.api = load()
        self.handle = HCLUSTER()
        self.name = name or ("" if file else "C1")
        self._clusctl = _find_clusctl(self.api)
        self._is_temporary = folder is None
        self.folder = pathlib.Path(folder or tempfile.mkdtemp(prefix="clusapi-")).expanduser().resolve()
        self._environment: Dict[str, Optional[str]] = {}
        self._is_open = True
        self._is_made = False
        _open_handles.noted = []
        try:
            self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
            self._configure(instant, config)
            if computers:
                self._require_own_folder()
                for each, description in computers.items():
                    self.computer(each).set(**description)
            if file:
                self.ctl("apply", "--", os.fspath(file))
            elif nodes:
                self._set_up("cluster", "create", *_options(node=nodes, ip=addresses), "--", self.name)
            self._require_own_folder()
            if self.json("cluster", "list") if file else nodes:  # a file may have only computers
                with self._bypassing_faults():
                    self._open()
            self._is_made = True
        except BaseException:
            self.close()
            raise

    def _configure(self, instant: bool, config: Optional[Mapping[str, Any]]) -> None:
        variables = {"CLUSAPI_STATE_DIR": str(self.folder)}
        if instant:
            variables["CLUSAPI_INSTANT"] = "1"
        if config is not None:
            (self.folder / "config.json").write_text(json.dumps(config, indent=2), encoding="ascii")
            variables["CLUSAPI_CONFIG"] = str(self.folder / "config.json")
        self._environment = {name: os.environ.get(name) for name in variables}
        os.environ.update(variables)
        try:  # `run` refuses a site, whose clusters belong to others
            self._run(["run", "--no-preload", "--", self._clusctl, "--version"], {})
        except ValueError:  # clusctl 0.1.0 lacks the option
            self._run(["run", "--", self._clusctl, "--version"], {})

    def _require_own_folder(self) -> None:
        """Libraries up to 0.1.0 cannot tell their folder; `_open` notices a wrong one by the ID of a group."""
        if hasattr(self.api, "ClusapiTestOpen"):
            used = self.request("store folder")["folder"]
            if not (os.path.exists(used) and self.folder.samefile(used)):
                raise RuntimeError(_OTHER_FOLDER)

    @contextlib.contextmanager
    def _bypassing_faults(self) -> Iterator[None]:
        def bypass(calls: str) -> None:
            if hasattr(self.api, "ClusapiTestRequest"):
                self.api.ClusapiTestRequest(None, None, b"fault bypass", json.dumps({"calls": calls}).encode(), None)

        bypass("all")
        try:
            yield
        finally:
            bypass("none")

    def _unmatched_names(self) -> List[str]:
        if not (self._is_made and hasattr(self.api, "ClusapiTestOpen")):
            return []
        try:
            return list(self.request("scenario check"))
        except (ClusterError, ValueError):  # the test has damaged its state folder or its configuration
            return []

    def _open(self) -> None:
        shown = self.json("show")
        self.name = shown["cluster"]["name"]
        # Those variables are for the program under test.
        caller = {name: os.environ.pop(name) for name in ("CLUSAPI_ACCOUNT", "CLUSAPI_DOMAIN") if name in os.environ}
        try:
            self.handle = self.api.OpenCluster(self.name)
        finally:
            os.environ.update(caller)
        group = self.handle and self.api.OpenClusterGroup(self.handle, shown["groups"][0]["id"])
        if not group:
            raise RuntimeError(_OTHER_FOLDER) from self.api.error()
        self.api.CloseClusterGroup(group)

    def close(self) -> None:
        """Closes all handles that were opened through this package meanwhile, and restores the environment."""
        if not self._is_open:
            return
        unmatched = self._unmatched_names()
        self._is_open = False
        _open_handles.close_noted(self.api, _prototypes().values())
        for name, value in self._environment.items():
            if value is None:
                os.environ.pop(name, None)
            else:
                os.environ[name] = value
        if self._is_temporary:
            shutil.rmtree(self.folder, ignore_errors=True)
        for text in unmatched:
            warnings.warn(text, ClusterWarning, stacklevel=2)

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    # ---- any command -------------------------------------------------------------------------------------------------

    def ctl(self, *words: str) -> str:
        """Runs a command of clusctl on this cluster, and returns what it prints.

        Raises ClusterError for a Win32 code, TimeoutError for a wait, ValueError for wrong usage, or RuntimeError.
        Its warnings become a ClusterWarning each.
        """
        return self._run_and_warn(words, {})

    def _set_up(self, *words: str) -> str:
        """The same for a command that is to trigger no fault of a function."""
        return self._run_and_warn(words, _SETTING_UP)

    def _run_and_warn(self, words: Sequence[str], variables: Mapping[str, str]) -> str:
        done = self._run(words, variables)
        for text in warnings_in(done.stderr):
            warnings.warn(text, ClusterWarning, stacklevel=3)
        return done.stdout

    def _run(self, words: Sequence[str], variables: Mapping[str, str]) -> subprocess.CompletedProcess[str]:
        if not self._is_open:
            raise RuntimeError("the Cluster is closed")
        done = subprocess.run([self._clusctl, *_options(cluster=self.name or None), *words], stdin=subprocess.DEVNULL,
                              capture_output=True, encoding="utf-8", errors="replace", check=False,
                              env={**os.environ, "CLUSAPI_STATE_DIR": str(self.folder), **_QUIET, **variables})
        if done.returncode != 0:
            raise error_of(done.returncode, done.stderr)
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
        session, reply = HANDLE(), ctypes.c_char_p()
        texts = [text.encode() for text in (self.name, operation, json.dumps(dict(arguments or {})))]
        try:
            code = self.api.ClusapiTestOpen(_TEST_VERSION, None, None, ctypes.byref(session))
            code = code or self.api.ClusapiTestRequest(session, *texts, ctypes.byref(reply))
            if code == errors.ERROR_SUCCESS:
                return json.loads(reply.value or b"null")
            error = self.api.error(code)
        finally:
            if session:
                self.api.ClusapiTestClose(session)
        raise ValueError(error.cause) if code == errors.ERROR_INVALID_PARAMETER else error

    def _request_or_ctl(self, operation: str, *words: str, **arguments: Any) -> Any:
        """Libraries up to 0.1.0 lack the test interface, and their clusctl has a command of the same name."""
        if hasattr(self.api, "ClusapiTestOpen"):
            return self.request(operation, arguments)
        if operation.endswith("list"):
            return self.json(*operation.split())
        return self.ctl(*operation.split(), "--", *words)

    def log(self) -> str:
        """Returns the log in the state folder."""
        file = self.folder / "cluster.log"
        return file.read_text(encoding="utf-8", errors="replace") if file.exists() else ""

    # ---- groups and states -------------------------------------------------------------------------------------------

    def add_group(self, name: str, resources: Optional[Mapping[str, str]] = None, owner: Optional[str] = None) -> None:
        """Makes a group and brings it online. `resources` maps names to types; the default is a service of its name."""
        self._set_up("group", "create", "--", name)
        for resource, kind in ({name: "Generic Service"} if resources is None else resources).items():
            self._set_up("resource", "create", *_options(group=name, type=kind), "--", resource)
        self._set_up("group", "online", "--wait", "--", name, *([owner] if owner else []))

    def owner(self, group: str) -> str:
        return str(self.json("group", "show", "--", group)["owner"])

    def state(self, kind: str, name: str) -> str:
        """Returns the state of a node, group, resource, network or interface, such as "Online"."""
        return str(self.json(kind, "show", "--", name)["state"])

    def wait(self, kind: str, name: str, state: Optional[str] = None, *, on: Names = (), not_on: Names = (),
             appear: bool = False, timeout_ms: Optional[int] = None) -> None:
        """Waits until such an object has a state, as `clusctl wait` does. The default is Online or Up."""
        options = _options(on=on, not_on=not_on, appear=appear, timeout=timeout_ms)
        self.ctl("wait", kind, *options, "--", name, *([state] if state else []))

    def settle(self, timeout_ms: Optional[int] = None) -> None:
        """Waits until no group is pending, moving or about to be restarted."""
        self.ctl("wait", "settled", *_options(timeout=timeout_ms))

    # ---- computers ---------------------------------------------------------------------------------------------------

    def computer(self, name: str) -> Computer:
        return Computer(self, name)

    def computer_account(self, name: str, *, delete: bool = False) -> None:
        """Leaves an enabled computer account behind, which blocks a new cluster of that name, or deletes it."""
        self.request("computer account", {"name": name, "delete": delete})

    # ---- faults: each returns at once, and what follows from it takes its time ---------------------------------------

    def node_down(self, node: str) -> None:
        self._request_or_ctl("node down", node, node=node)

    def node_up(self, node: str, *, clear_quarantine: bool = False) -> None:
        if clear_quarantine:
            self.request("node up", {"node": node, "clearQuarantine": True})
        else:
            self._request_or_ctl("node up", node, node=node)

    def split(self, *nodes: str) -> None:
        """Cuts these nodes off from the others. The side without quorum stops."""
        self.request("cluster split", {"nodes": nodes})

    def heal(self) -> None:
        self.request("cluster heal")

    def fail_resource(self, resource: str) -> None:
        self._set_up("resource", "fail", "--", resource)

    def cut_quorum(self) -> None:
        self._request_or_ctl("quorum cut")

    def restore_quorum(self) -> None:
        self._request_or_ctl("quorum restore")

    def fault(self, **options: Any) -> Fault:
        """Stores a fault. The keywords are the options of `clusctl fault add`: resource="App", error=1067, times=2."""
        return Fault(self, int(self.ctl("fault", "add", *_options(**options))))

    def faults(self) -> List[Dict[str, Any]]:
        """Returns the faults that are not used up."""
        return list(self._request_or_ctl("fault list"))
