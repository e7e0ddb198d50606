"""A stand-in for the watchdog of a machine: a FIFO. Any byte feeds it, and "V" disarms it."""
import contextlib
import os
import select
import threading
import time

DEVICE = "/etc/watchdog-stand-in"
TIMEOUT_S = 5


class Watchdog(threading.Thread):
    def __init__(self, test, machine):
        super().__init__(daemon=True)
        self.test, self.machine = test, machine
        self.deadline = self.fired = None  # the second is a time of day
        self.has_ended = self.was_closed_while_armed = False
        self.file = test.file(machine, DEVICE)
        os.mkfifo(self.file, 0o600)
        self.device = os.open(self.file, os.O_RDONLY | os.O_NONBLOCK)
        test.amend_permissions(machine, watchdog={"device": DEVICE, "timeout_seconds": TIMEOUT_S})
        self.start()

    def run(self):
        while not self.has_ended:
            is_ready = select.select([self.device], [], [], 0.05)[0]
            if food := self.read() if is_ready else b"":
                self.deadline = None if food.endswith(b"V") else time.monotonic() + TIMEOUT_S
            elif self.is_armed() and time.monotonic() > self.deadline:
                self.deadline, self.fired = None, time.time()
                self.test.harm(self.machine, "kill")

    def read(self):
        with contextlib.suppress(BlockingIOError):  # it was opened again
            if food := os.read(self.device, 4096):
                return food
            self.was_closed_while_armed |= self.is_armed()
            time.sleep(0.05)
        return b""

    def is_armed(self):
        return self.deadline is not None

    def close(self):
        self.has_ended = True
        self.join()
        os.close(self.device)
        self.file.unlink()
