"""Makes the workers of multiprocessing's start method "forkserver" follow this process's environment."""
from __future__ import annotations

import contextlib
import os
import sys
import threading
from typing import Any


def retire_fork_server() -> None:
    """Makes multiprocessing start a new fork server for its next worker.

    Every worker gets the environment with which the server was started, so a worker from an older server would use
    another test's clusters, or the user's own. The older server exits when its last worker has. multiprocessing has no
    public way to do this, and its private _stop() would wait for those workers.
    """
    server: Any = getattr(sys.modules.get("multiprocessing.forkserver"), "_forkserver", None)
    if server is None:
        return
    with server._lock:
        process, server._forkserver_pid = server._forkserver_pid, None
        if process is not None:
            os.close(server._forkserver_alive_fd)
            server._forkserver_address = server._forkserver_alive_fd = None
            threading.Thread(target=_reap, args=(process,), daemon=True).start()


def _reap(process: int) -> None:
    with contextlib.suppress(ChildProcessError):
        os.waitpid(process, 0)
