"""Notes the handles that functions give out, so that a test can close those that it has left open.

The library keeps its state folder while any handle is open. So one forgotten handle would spoil all later tests.
"""
from __future__ import annotations

import ctypes
import re
from typing import Any, Dict, Iterable, List, Optional, Tuple

# While handles are noted: each with the name of its type.
noted: Optional[List[Tuple[str, int]]] = None


def watch(function: Any, result: str, parameters: List[str]) -> None:
    """Lets a function note the handles that it returns, or stores through a pointer."""
    pointers = (re.match(r"P(HKEY) |(HREG\w+|HCLUSTEST) \*", each) for each in parameters)
    stored = [(index, found[1] or found[2]) for index, found in enumerate(pointers) if found]

    def note(returned: Any, _: Any, arguments: Tuple[Any, ...]) -> Any:
        if noted is not None and not stored and returned:
            noted.append((result, returned.value))
        elif noted is not None and stored and returned == 0:
            for index, kind in stored:
                if arguments[index] is not None:
                    noted.append((kind, ctypes.cast(arguments[index], ctypes.POINTER(ctypes.c_size_t))[0]))
        return returned

    if stored or result.startswith("H"):
        function.errcheck = note


def close_noted(library: Any, prototypes: Iterable[str]) -> None:
    """Closes the handles, and notes no more. The library refuses those that are closed already."""
    global noted
    closers: Dict[str, str] = {}
    for prototype in prototypes:
        if found := re.search(r"(\w*Close\w*)\((\w+)", prototype):
            closers.setdefault(found[2], found[1])
    while noted:  # closing a read batch gives a reply, which is noted in turn
        kind, value = noted.pop()
        function = getattr(library, closers[kind])
        first, *others = function.argtypes
        function(first(value), *(ctypes.byref(ctypes.c_size_t()) if each is ctypes.c_void_p else 0 for each in others))
    noted = None
