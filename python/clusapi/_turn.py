"""The right to the one state folder of the process.

A second Cluster is refused while the first is in use. But the setup of a test can fail after it has created its
Cluster, and then nothing closes that. So the next Cluster closes one that is abandoned: it is unreachable, or the test
or fixture that created it is over.
"""
from __future__ import annotations

import gc
import sys
import threading
import traceback
import weakref
from typing import Any, Callable, Optional

_lock = threading.RLock()
holder: Optional[Turn] = None


def _running_test_case() -> Any:
    unittest = sys.modules.get("unittest")
    for frame, _ in traceback.walk_stack(None):
        if unittest and frame.f_code is getattr(unittest.TestCase.run, "__code__", None):
            return frame.f_locals["self"]
    return None


class Turn:
    """`end` is the method that closes its Cluster, and that calls release()."""

    def __init__(self, end: Callable[[], object]) -> None:
        global holder
        self._weak_end = weakref.WeakMethod(end)
        self._end_if_abandoned: Optional[Callable[[], object]] = None
        with _lock:
            if holder:
                gc.collect()
            if holder and holder._end_if_abandoned:
                holder._end_if_abandoned()
            if holder:
                raise RuntimeError("a process has one state folder at a time; close the other Cluster first")
            holder = self
        if case := _running_test_case():
            case.addCleanup(self.abandon)

    def abandon(self, end: Optional[Callable[[], object]] = None) -> None:
        """A finalizer passes the method again, because weak references are gone by then."""
        if holder is self:
            self._end_if_abandoned = end or self._end_if_abandoned or self._weak_end()

    def release(self) -> None:
        global holder
        with _lock:
            holder = self._end_if_abandoned = None
