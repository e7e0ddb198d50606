"""Watches a floating address from a machine of scripts/machines: `client.py ADDRESS [PORT]`.

Every 10 ms it pings the address, and asks all machines by ARP who has it. With a port, it also fetches a page every
50 ms, which has to be the name of a machine. For each line of its input, a time of the monotonic clock, it prints
what has happened since then. timeline.py reads that.
"""
import contextlib
import errno
import itertools
import json
import select
import socket
import struct
import sys
import time

TICK_S, TICKS_PER_FETCH = 0.01, 5
PATIENCE_S = 5  # after which a request is lost
SILENCE_S = 0.1  # that ends a span
NO_MOVE_S = 0.05  # too short for an address to leave a machine and to come back
SOL_PACKET, PACKET_IGNORE_OUTGOING, SO_TIMESTAMPNS, SO_RCVBUFFORCE, ETH_P_ALL = 263, 23, 35, 33, 3
ARP, IP = b"\x08\x06", b"\x08\x00"

# The questions come from a hardware address that this machine does not have. So their answers do not refresh its ARP
# cache, and pings reach a new owner only if that announces itself. The sender's address tells the questions apart.
ASKER = bytes([2, 0, 0, 1, 0, 0])
ASKER_HOSTS = (251, 252, 253, 254)

now = time.monotonic


class Notes:
    def __init__(self):
        self.spans = {"arp": [], "ping": [], "page": []}  # [machine, first answer, last answer]
        self.lost = []  # [kind, time of the request, why]
        self.doubles = []  # [first time, last time, how it showed]
        self.heard, self.speaker = {}, None

    def answer(self, kind, machine, at):
        spans = self.spans[kind]
        for span in spans[-2:]:
            if span[0] == machine and at - span[2] < SILENCE_S:
                span[2] = max(span[2], at)
                return
        spans.append([machine, at, at])

    def claim(self, machine, at):
        """Takes a frame that only an owner sends."""
        if machine != self.speaker and at - self.heard.get(machine, -NO_MOVE_S) < NO_MOVE_S:
            self.double(at, {machine, self.speaker}, "take turns")
        self.heard[machine], self.speaker = at, machine

    def double(self, at, machines, how):
        text = " and ".join(sorted(machines)) + " " + how
        for known in self.doubles[-2:]:
            if known[2] == text and at - known[1] < SILENCE_S:
                known[1] = at
                return
        self.doubles.append([at, at, text])

    def since(self, begin):
        return {"spans": {kind: [span for span in spans if span[2] >= begin] for kind, spans in self.spans.items()},
                "lost": [each for each in self.lost if each[1] >= begin],
                "doubles": [each for each in self.doubles if each[1] >= begin]}


class Link:
    """Pings and questions. One socket gets all answers in their order, with the kernel's time."""

    def __init__(self, address, notes):
        self.text, self.address, self.notes = address, socket.inet_aton(address), notes
        self.frames = socket.socket(socket.AF_PACKET, socket.SOCK_RAW | socket.SOCK_NONBLOCK)
        self.frames.setsockopt(SOL_PACKET, PACKET_IGNORE_OUTGOING, 1)
        self.frames.setsockopt(socket.SOL_SOCKET, SO_TIMESTAMPNS, 1)
        self.frames.setsockopt(socket.SOL_SOCKET, SO_RCVBUFFORCE, 8 << 20)
        self.frames.bind(("eth1" if address.startswith("10.33.44.") else "eth0", ETH_P_ALL))
        self.icmp = socket.socket(socket.AF_INET, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.IPPROTO_ICMP)
        self.pings = {}  # without an answer so far: the time by the number
        self.answered = {}  # the machines by the question

    def ask(self, tick):
        host = ASKER_HOSTS[tick % len(ASKER_HOSTS)]
        self.answered[host] = set()
        self.frames.send(b"\xff" * 6 + ASKER + ARP + struct.pack("!H2sBBH", 1, IP, 6, 4, 1)
                         + ASKER + self.address[:3] + bytes([host]) + bytes(6) + self.address)
        number = tick % 0x8000
        self.pings[number] = now()
        with contextlib.suppress(OSError):  # then it is lost
            self.icmp.sendto(struct.pack("!HHHH", 0x0800, 0xf7ff - number, 0, number), (self.text, 0))

    def listen(self):
        offset = now() - time.time()
        with contextlib.suppress(BlockingIOError):
            while True:
                frame, ((_, _, stamp),), _, _ = self.frames.recvmsg(64, 64)
                seconds, nanoseconds = struct.unpack("ll", stamp)
                self.take(frame, "n%d" % frame[11], min(now(), seconds + nanoseconds / 1e9 + offset))
        for number, at in list(itertools.takewhile(lambda each: each[1] < now() - PATIENCE_S, self.pings.items())):
            self.notes.lost.append(["ping", at, "no answer"])
            del self.pings[number]

    def take(self, frame, machine, at):
        if frame[12:14] == ARP and frame[28:32] == self.address:
            self.notes.claim(machine, at)
            if frame[:6] == ASKER and frame[21] == 2 and frame[41] in self.answered:
                self.notes.answer("arp", machine, at)
                self.answered[frame[41]].add(machine)
                if len(self.answered[frame[41]]) > 1:
                    self.notes.double(at, self.answered[frame[41]], "answer one question")
        elif frame[12:14] == IP and frame[26:30] == self.address and frame[23] == 1 and frame[34] == 0:
            self.notes.claim(machine, at)
            self.notes.answer("ping", machine, at)
            self.pings.pop(int.from_bytes(frame[40:42], "big"), None)


class Fetch:
    """One request. It waits for nothing, so that the next ones begin on time."""

    def __init__(self, target):
        self.socket = socket.socket(socket.AF_INET, socket.SOCK_STREAM | socket.SOCK_NONBLOCK)
        self.begun, self.request, self.answer = now(), b"GET / HTTP/1.0\r\n\r\n", b""
        self.error = self.socket.connect_ex(target)

    def advance(self):
        """Returns the page once it is whole. Raises OSError if it is lost."""
        if self.error not in (0, errno.EINPROGRESS):
            raise OSError(errno.errorcode[self.error])
        try:
            if self.request:
                self.request = self.request[self.socket.send(self.request):]
            while part := self.socket.recv(4096):
                self.answer += part
        except BlockingIOError:
            if now() - self.begun > PATIENCE_S:
                raise TimeoutError("no answer") from None
            return None
        head, _, page = self.answer.partition(b"\r\n\r\n")
        if b" 200 " not in head[:13] or not page.strip():
            raise OSError("the answer is %r" % self.answer[:40])
        return page.decode().strip()

    def ends(self, notes):
        try:
            if not (page := self.advance()):
                return False
            notes.answer("page", page, now())
        except OSError as error:
            notes.lost.append(["page", self.begun, str(error)])
        self.socket.close()
        return True


def watch(address, port=None):
    notes, fetches = Notes(), []
    link = Link(address, notes)
    for tick in itertools.count():
        link.ask(tick)
        if port and tick % TICKS_PER_FETCH == 0:
            fetches.append(Fetch((address, int(port))))
        is_asked = select.select([sys.stdin], [], [], TICK_S)[0]
        link.listen()
        fetches = [fetch for fetch in fetches if not fetch.ends(notes)]
        if is_asked:
            if not (line := sys.stdin.readline()):
                return
            waiting = [*link.pings.values(), *(fetch.begun for fetch in fetches), now()]
            print(json.dumps(notes.since(float(line)) | {"end": now(), "settled": min(waiting)}), flush=True)


if __name__ == "__main__":
    watch(*sys.argv[1:])
