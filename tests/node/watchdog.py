"""A stand-in for the watchdog of a machine: a FIFO. Any byte feeds it, and "V" disarms it."""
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
        self.has_ended = False
        self.file = test.file(machine, DEVICE)
        os.mkfifo(self.file, 0o600)
        self.device = os.open(self.file, os.O_RDWR)  # so that it reads no end when the runner dies
        test.amend_permissions(machine, watchdog={"device": DEVICE, "timeout_seconds": TIMEOUT_S})
        self.start()

    def run(self):
        while not self.has_ended:
            if select.select([self.device], [], [], 0.05)[0]:
                self.deadline = None if os.read(self.device, 4096).endswith(b"V") else time.monotonic() + TIMEOUT_S
            elif self.is_armed() and time.monotonic() > self.deadline:
                self.deadline, self.fired = None, time.time()
                self.test.harm(self.machine, "kill")

    def is_armed(self):
        return self.deadline is not None

    def close(self):
        self.has_ended = True
        self.join()
        os.close(self.device)
        self.file.unlink()
