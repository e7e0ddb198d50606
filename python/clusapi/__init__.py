"""Calls clusapi from Python with the same source on Windows and Linux.

    import clusapi

    api = clusapi.load()
    cluster = api.OpenCluster("C1")
    if not cluster:
        raise api.error()

Every function with a public prototype has its types. The types here have the sizes of Windows on every system: `DWORD` has
4 bytes, and text is UTF-16. `ctypes.wintypes` has neither on Linux.
"""
from __future__ import annotations

import ctypes
import functools
import itertools
import os
import pathlib
import re
import sys
from typing import Any, Dict, Mapping, Optional, Sequence, Union

from . import _installation, _meanings, _places, _process_copy, _windows_search, constants, errors

__all__ = ["load", "Library", "ClusterError", "TextBuffer", "errors", "CREATE_CLUSTER_CONFIG", "CLUSTER_IP_ENTRY",
           "NOTIFY_FILTER_AND_TYPE", "GUID", "PCLUSTER_SETUP_PROGRESS_CALLBACK", "PCLUSTER_UPGRADE_PROGRESS_CALLBACK",
           "BOOL", "BOOLEAN", "LONG", "DWORD", "LONGLONG", "ULONGLONG", "DWORD_PTR", "PVOID", "LPDWORD", "LPCWSTR", "LPWSTR",
           "HANDLE", "HCLUSTER", "HNODE", "HGROUP", "HRESOURCE", "HNETWORK", "HNETINTERFACE", "HGROUPSET", "HCHANGE", "HKEY"]

# ---- what differs between the systems ------------------------------------------------------------------------------------

if sys.platform == "win32":
    from ctypes import WINFUNCTYPE as _callback, WinDLL as _Loader
    _FILES = ("clusapi.dll",)

    def _last_error(_: Library) -> int:
        return ctypes.c_uint32(ctypes.get_last_error()).value

    def _text_of(code: int) -> str:
        return ctypes.FormatError(ctypes.c_int32(code).value).strip()
else:
    from ctypes import CDLL as _Loader, CFUNCTYPE as _callback
    _FILES = ("libclusapi.so.1", "libclusapi.so")

    def _last_error(library: Library) -> int:
        return int(library.GetLastError())

    def _text_of(code: int) -> str:
        return _meanings.MEANINGS.get(code, _meanings.OTHER) if code else ""

# ---- numbers and handles -------------------------------------------------------------------------------------------------

BOOL = ctypes.c_int32
BOOLEAN = ctypes.c_uint8
LONG = ctypes.c_int32
DWORD = ctypes.c_uint32
LONGLONG = ctypes.c_int64
ULONGLONG = ctypes.c_uint64
DWORD_PTR = ctypes.c_size_t
PVOID = LPVOID = ctypes.c_void_p
LPDWORD = ctypes.POINTER(DWORD)


class HANDLE(ctypes.c_void_p):
    """A handle; false if it is null. Each kind of object has its own type, which no function takes for another."""


class HCLUSTER(HANDLE): ...
class HNODE(HANDLE): ...
class HGROUP(HANDLE): ...
class HRESOURCE(HANDLE): ...
class HNETWORK(HANDLE): ...
class HNETINTERFACE(HANDLE): ...
class HGROUPSET(HANDLE): ...
class HCHANGE(HANDLE): ...
class HKEY(HANDLE): ...


# ---- text ----------------------------------------------------------------------------------------------------------------

class LPCWSTR(ctypes.c_char_p):
    """A pointer to UTF-16 text. Functions also take a `str`; members of structures and items of arrays take `LPCWSTR("N1")`."""

    def __init__(self, text: Optional[str] = None) -> None:
        # The terminator has two bytes, and `bytes` adds the second.
        super().__init__(None if text is None else text.encode("utf-16-le", "surrogatepass") + b"\0")

    @classmethod
    def from_param(cls, value: Any) -> Any:
        if isinstance(value, str):
            value = cls(value)
        elif isinstance(value, TextBuffer):
            value = ctypes.cast(value.units, cls)
        return super().from_param(value)

    @property
    def value(self) -> Optional[str]:  # type: ignore[override]
        """The text; None for a null pointer."""
        if not self:
            return None
        units = ctypes.cast(self, ctypes.POINTER(ctypes.c_uint16))
        text = itertools.takewhile(bool, (units[index] for index in itertools.count()))
        return b"".join(unit.to_bytes(2, "little") for unit in text).decode("utf-16-le", "surrogatepass")

    def __str__(self) -> str:
        return self.value or ""


LPWSTR = PCWSTR = PWSTR = LPCWSTR


class TextBuffer:
    """Room for text that a function writes: so many characters, with the terminator."""

    def __init__(self, characters: int = 261) -> None:
        self.units = self._as_parameter_ = (ctypes.c_uint16 * characters)()

    def __len__(self) -> int:
        return len(self.units)

    @property
    def value(self) -> str:
        """The text up to its terminator."""
        return ctypes.cast(self.units, LPCWSTR).value or ""

    def __str__(self) -> str:
        return self.value


# ---- structures and callbacks --------------------------------------------------------------------------------------------

class CLUSTER_IP_ENTRY(ctypes.Structure):
    _fields_ = [("lpszIpAddress", LPCWSTR), ("dwPrefixLength", DWORD)]


class CREATE_CLUSTER_CONFIG(ctypes.Structure):
    """The newest form. `dwVersion` says up to which member it is read; 0x600 stands for the members up to `fEmptyCluster`."""
    _fields_ = [("dwVersion", DWORD), ("lpszClusterName", LPCWSTR),
                ("cNodes", DWORD), ("ppszNodeNames", ctypes.POINTER(LPCWSTR)),
                ("cIpEntries", DWORD), ("pIpEntries", ctypes.POINTER(CLUSTER_IP_ENTRY)),
                ("fEmptyCluster", BOOLEAN), ("managementPointType", ctypes.c_int), ("managementPointResType", ctypes.c_int),
                ("pszUserName", LPCWSTR), ("pszPassword", LPCWSTR), ("pszDomain", LPCWSTR)]

    @classmethod
    def of(cls, name: str, nodes: Sequence[str], addresses: Optional[Mapping[str, int]] = None) -> CREATE_CLUSTER_CONFIG:
        """A cluster with a name and an account, one or more nodes, and IP addresses with the length of their network prefix."""
        nodes = [nodes] if isinstance(nodes, str) else nodes
        entries = [CLUSTER_IP_ENTRY(LPCWSTR(address), prefix) for address, prefix in (addresses or {}).items()]
        return cls(dwVersion=constants.CLUSAPI_VERSION, lpszClusterName=LPCWSTR(name),
                   managementPointType=constants.CLUSTER_MGMT_POINT_TYPE_CNO,
                   cNodes=len(nodes), ppszNodeNames=(LPCWSTR * len(nodes))(*map(LPCWSTR, nodes)),
                   cIpEntries=len(entries), pIpEntries=(CLUSTER_IP_ENTRY * len(entries))(*entries))


class NOTIFY_FILTER_AND_TYPE(ctypes.Structure):
    _fields_ = [("dwObjectType", DWORD), ("FilterFlags", LONGLONG)]


class GUID(ctypes.Structure):
    _fields_ = [("Data1", ctypes.c_uint32), ("Data2", ctypes.c_uint16), ("Data3", ctypes.c_uint16), ("Data4", ctypes.c_uint8 * 8)]


PCREATE_CLUSTER_CONFIG = ctypes.POINTER(CREATE_CLUSTER_CONFIG)

# (argument, phase, phase type, severity, percent, object name, status) -> True
PCLUSTER_SETUP_PROGRESS_CALLBACK = _callback(BOOL, PVOID, ctypes.c_int, ctypes.c_int, ctypes.c_int, DWORD, LPCWSTR, DWORD)
PCLUSTER_UPGRADE_PROGRESS_CALLBACK = _callback(BOOL, PVOID, ctypes.c_int)

# ---- errors --------------------------------------------------------------------------------------------------------------


class ClusterError(OSError):
    """A failed call. `winerror` is its Win32 code on every system, and `cause` says what was wrong where the library knows."""

    def __init__(self, code: int, cause: str = "") -> None:
        code &= 0xFFFFFFFF  # a function that returns a LONG gives some with a sign
        text = cause or _text_of(code)
        super().__init__("%s (%d)%s" % (errors.name_of(code) or "Win32 error", code, text and ": " + text))
        self.winerror = code
        self.cause = cause

    def __reduce__(self) -> Any:
        """Lets pickle and copy call the constructor with the code; OSError would pass the message."""
        return type(self), (self.winerror, self.cause), self.__dict__


# ---- the library ---------------------------------------------------------------------------------------------------------

@functools.lru_cache(maxsize=None)
def _prototypes() -> Dict[str, str]:
    """The C prototype of each function, by its name."""
    lines = pathlib.Path(__file__).with_name("functions.txt").read_text(encoding="ascii").splitlines()
    return {re.search(r"(\w+)\(", line).group(1): line for line in lines}  # type: ignore[union-attr]


class _OrNull:
    """A callback type that also takes None as a parameter."""

    def __init__(self, callback: Any) -> None:
        self.callback = callback

    def from_param(self, value: Any) -> Any:
        return None if value is None else self.callback.from_param(value)


def _type_of(declaration: str) -> Any:
    """The type in a declaration such as `LPCWSTR lpszName` or `DWORD *GrantedAccess`."""
    name = re.match(r"(?:const )?(\w+)", declaration).group(1)  # type: ignore[union-attr]
    known = globals().get(name)
    if re.search(r"[*\[]", declaration):
        return ctypes.POINTER(known) if known else PVOID
    if known:
        return _OrNull(known) if name.endswith("_CALLBACK") else known
    if name.startswith(("P", "LP")):
        return PVOID  # which takes a byref() of anything
    return HANDLE if name.startswith("H") else ctypes.c_int  # what is left are enumerations


class Library(_Loader):
    """The library. Its functions are attributes with the names and types of the C header."""

    def __init__(self, path: str) -> None:
        super().__init__(path, use_last_error=True)
        _places.report_to(self, _callback)

    def __getitem__(self, name: str) -> Any:
        function = super().__getitem__(name)
        prototype = _prototypes().get(name)
        if prototype:
            result, parameters = re.match(r"(.*?)\w+\((.*)\)", prototype).groups()  # type: ignore[union-attr]
            function.restype = _type_of(result)
            function.argtypes = [_type_of(parameter) for parameter in parameters.split(", ") if parameter]
        return function

    def last_error(self) -> int:
        """The Win32 code of the last call on this thread that failed and does not return its code."""
        return _last_error(self)

    def error(self, code: Optional[int] = None) -> ClusterError:
        """An exception to raise: for the code that a function returned, or without one for the last error."""
        return ClusterError(self.last_error() if code is None else code, self._cause())

    def _cause(self) -> str:
        """Returns why the last call failed. Empty with Microsoft's clusapi.dll, which gives no cause."""
        try:
            explain = self.ClusapiGetErrorCause
        except AttributeError:
            return ""
        text = TextBuffer(1001)
        return text.value if explain(text, DWORD(len(text))) == errors.ERROR_SUCCESS else ""


def load(path: Union[str, os.PathLike[str], None] = None) -> Library:
    """Loads the library: from `path`, or else from the environment variable CLUSAPI_LIBRARY. Without these it takes the
    copy that the process already uses, or one from the folder of the program or of this module, from the installation of this
    module, or from where the system finds it. The clusapi.dll of Windows is loaded only if `path` or CLUSAPI_LIBRARY
    names it."""
    given = path or os.environ.get("CLUSAPI_LIBRARY")
    if given:
        return Library(os.path.abspath(os.path.expanduser(given)))
    if in_use := _process_copy.path(_FILES[0]):
        return Library(in_use)
    for folder in (pathlib.Path(sys.argv[0]).resolve().parent, pathlib.Path(__file__).resolve().parent, *_installation.folders()):
        for name in _FILES:
            if (folder / name).is_file() and not _windows_search.is_system_folder(folder):
                return Library(str(folder / name))
    try:
        return _windows_search.search(_FILES[0], Library) if sys.platform == "win32" else Library(_FILES[0])
    except OSError as error:
        raise OSError("%s was not found: copy it to the program's folder, or set CLUSAPI_LIBRARY (%s)" % (
            _FILES[0], error)) from None
