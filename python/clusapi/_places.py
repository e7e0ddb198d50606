"""Reports the Python source line of each API call to `clusctl explore`, the tool that injects faults into calls.

The native stack trace cannot identify the caller, because it shows only ctypes and the interpreter.
"""
import atexit
import ctypes
import json
import os
import sys
from typing import Any, List

_PACKAGE = os.path.dirname(__file__)
_observers: List[Any] = []  # keeps the ctypes callback from being garbage-collected while the library can call it


def report_to(library: Any, callback_type: Any) -> None:
    if _observers or not os.environ.get("CLUSAPI_EXPLORE_FOLDER") or not hasattr(library, "ClusapiTestRequest"):
        return

    def observe(_: bytes) -> None:
        frame = sys._getframe()
        while frame.f_back and os.path.dirname(frame.f_code.co_filename) == _PACKAGE:
            frame = frame.f_back
        place = {"caller": frame.f_code.co_name, "file": frame.f_code.co_filename, "line": frame.f_lineno}
        library.ClusapiTestRequest(None, None, b"calls from", json.dumps(place).encode(), None)

    _observers.append(callback_type(None, ctypes.c_char_p)(observe))
    library.ClusapiObserveCalls(_observers[0])
    atexit.register(library.ClusapiObserveCalls, None)
