"""A disk that several machines see, each over a path of its own that can hang or lose power.

Each path is a loop device, so each machine has its own cache, and one that loses power loses what it has not flushed.
Behind the devices, this file runs as a FUSE server that shows one image under the name of each machine.
"""
import ctypes
import errno
import fcntl
import os
import pathlib
import select
import struct
import subprocess
import sys
import tempfile

SIZE = 512 << 20
LARGEST_WRITE = 128 << 10
LOOKUP, FORGET, GETATTR, OPEN, READ, WRITE, STATFS, RELEASE, FSYNC, FLUSH = 1, 2, 3, 14, 15, 16, 17, 18, 20, 25
INIT, INTERRUPT, BATCH_FORGET = 26, 36, 42
ROOT, HEADER_BYTES, DIRECT_IO = 1, 40, 1


def is_mounted(device):
    """The kernel lists it, in whichever namespace that is."""
    return os.path.exists("/sys/fs/ext4/" + os.path.basename(device))


class SharedDisk:
    """It lasts until close(), after which the machines can be killed."""

    def __init__(self, machines):
        self.server = subprocess.Popen(["unshare", "--mount", sys.executable, "-B", __file__, *machines], text=True,
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True)
        folder = pathlib.Path(f"/proc/{self.server.pid}/root{self.server.stdout.readline().strip()}")
        self.devices = {}
        for machine in machines:
            with open(folder / machine, "r+b") as image:
                self.devices[machine] = self.attach(image)
            self.set(machine, "well")

    @staticmethod
    def attach(image):
        loop_set_fd, loop_ctl_get_free = 0x4C00, 0x4C82
        with open("/dev/loop-control") as control:
            device = f"/dev/loop{fcntl.ioctl(control, loop_ctl_get_free)}"
        with open(device, "r+b") as loop:
            fcntl.ioctl(loop, loop_set_fd, image.fileno())
        return device

    def set(self, machine, state):
        """The state of its path is "well", "hung" or "off". Returns the number of writes during a double mount."""
        print(machine, state, self.devices[machine], file=self.server.stdin, flush=True)
        return int(self.server.stdout.readline())

    def close(self):
        self.server.communicate()  # which fails what hangs
        for device in self.devices.values():
            subprocess.run(["losetup", "--detach", device], check=True)


class Server:
    def __init__(self, machines):
        self.nodes = {machine: ROOT + 1 + at for at, machine in enumerate(machines)}
        self.states, self.devices, self.held, self.doubles = {}, {}, [], 0
        self.image = os.memfd_create("disk")
        os.ftruncate(self.image, SIZE)
        self.kernel = os.open("/dev/fuse", os.O_RDWR)

    def serve(self, folder):
        options = f"fd={self.kernel},rootmode=40000,user_id=0,group_id=0,allow_other"
        assert ctypes.CDLL(None).mount(b"disk", folder.encode(), b"fuse", 0, options.encode()) == 0
        print(folder, flush=True)
        while True:
            if sys.stdin not in select.select([sys.stdin, self.kernel], [], [])[0]:
                self.take(os.read(self.kernel, 2 * LARGEST_WRITE))
            elif line := sys.stdin.readline():
                self.obey(*line.split())
            else:
                return

    def obey(self, machine, state, device):
        self.states[self.nodes[machine]], self.devices[self.nodes[machine]] = state, device
        held, self.held = self.held, []
        for request in held:
            self.take(request)
        print(self.doubles, flush=True)

    def take(self, request):
        _, code, unique, node = struct.unpack_from("IIQQ", request)
        state = self.states.get(node) if code in (READ, WRITE, FSYNC) else "well"
        if state == "hung":
            self.held.append(request)
        elif code not in (FORGET, BATCH_FORGET, INTERRUPT):
            answer = errno.EIO if state == "off" else self.answer(code, node, request[HEADER_BYTES:])
            error, body = (answer, b"") if isinstance(answer, int) else (0, answer)
            os.write(self.kernel, struct.pack("IiQ", 16 + len(body), -error, unique) + body)

    @staticmethod
    def attributes(node):
        return struct.pack("QQ44xII20x", node, SIZE, 0o40700 if node == ROOT else 0o100600, 1)

    def answer(self, code, node, body):
        """Returns the bytes of the reply, as in <linux/fuse.h> for version 7.22, or an error number."""
        if code in (READ, WRITE):
            _, offset, size = struct.unpack_from("QQI", body)
            if code == READ:
                return os.pread(self.image, size, offset)
            self.doubles += sum(state != "off" and is_mounted(self.devices[each])
                                for each, state in self.states.items()) > 1
            return struct.pack("I4x", os.pwrite(self.image, body[-size:], offset))
        if code == LOOKUP:
            found = self.nodes.get(body.rstrip(b"\0").decode())
            return struct.pack("Q32x", found) + self.attributes(found) if found else errno.ENOENT
        return {INIT: struct.pack("II12xI", 7, 22, LARGEST_WRITE), GETATTR: bytes(16) + self.attributes(node),
                OPEN: struct.pack("8xI4x", DIRECT_IO), STATFS: struct.pack("40xI36x", 4096),
                RELEASE: b"", FSYNC: b"", FLUSH: b""}.get(code, errno.ENOSYS)


if __name__ == "__main__":
    Server(sys.argv[1:]).serve(tempfile.gettempdir())  # in its own mount namespace
