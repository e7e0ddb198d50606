"""Allows only one open testing.Cluster per process, because the library can use only one folder of cluster state.

Creating a second Cluster raises RuntimeError. But a test that fails may never close its Cluster, so a new Cluster
first closes an abandoned one. A Cluster is abandoned when it is garbage-collected, when the unittest case that created
it ends, or when the pytest test or fixture that created it fails.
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
    """The exclusive right to be this process's open Cluster, held from construction until release().

    `end` is a bound method that closes that Cluster and calls release(). The next Turn calls it after abandon().
    """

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
        """Marks the owning Cluster as abandoned, so that the next new Cluster closes it instead of failing.

        Cluster.__del__ passes its closing method as `end`, because the weak reference to it may already be cleared.
        """
        if holder is self:
            self._end_if_abandoned = end or self._end_if_abandoned or self._weak_end()

    def release(self) -> None:
        global holder
        with _lock:
            holder = self._end_if_abandoned = None
