"""Reads etcd itself, through the sockets of its members. Unlike a program, it applies nothing that is due."""
import base64
import bisect
import contextlib
import http.client
import json
import socket
import struct
import threading
import time

from machines import soon

FAILURES = (OSError, http.client.HTTPException, KeyError, ValueError)
ALL = {"key": "AA==", "range_end": "AA=="}


def decode(data):
    """Returns the values of a record, see src/model/catalog/record.cpp."""
    at = 5

    def take(size):
        nonlocal at
        at += size
        return data[at - size:at]

    def number():
        return struct.unpack("<I", take(4))[0]
    take(number() + 9)
    values = {}
    for _ in range(number()):
        name, kind, value = take(number()).decode(), number(), take(number())
        values[name] = value.decode("utf-16-le")[:-1] if kind == 1 else int.from_bytes(value, "little") if kind in (4, 11) else value
    return values


class Member(http.client.HTTPConnection):
    def __init__(self, path):
        super().__init__("localhost", timeout=1)
        self.path = str(path)

    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(self.path)

    def ask(self, target, request):
        self.request("POST", "/v3/" + target, json.dumps(request))
        return self.getresponse()

    def revision(self):
        return int(json.load(self.ask("kv/range", {"key": "AA=="}))["header"]["revision"])


class Observer:
    """etcd's history has no times. Threads ask each member for the newest revision, which bounds the time of every change."""

    def __init__(self, sockets):
        self.sockets = sockets
        self.changes = []  # (revision, {key: values, or None when it is deleted})
        self.rows = {}
        self.seen = {}  # revision: (first answer, last question)
        self.lock, self.ended = threading.Lock(), threading.Event()
        for path in sockets:
            threading.Thread(target=self.sample, args=(Member(path),), daemon=True).start()

    def close(self):
        self.ended.set()

    def sample(self, member):
        with contextlib.closing(member):
            while not self.ended.wait(0.015 * len(self.sockets)):
                try:
                    asked, revision, answered = time.monotonic(), member.revision(), time.monotonic()
                except FAILURES:
                    member.close()
                    continue
                with self.lock:
                    first, last = self.seen.get(revision, (answered, asked))
                    self.seen[revision] = (min(first, answered), max(last, asked))

    def time_of(self, revision):
        """Returns the earliest and the latest time at which it can have been committed."""
        with self.lock:
            known = sorted(self.seen)
            at = bisect.bisect_left(known, revision)
            return self.seen[known[at - 1]][1] if at else 0, self.seen[known[at]][0] if at < len(known) else time.monotonic()

    def revision(self):
        return self.changes[-1][0] if self.changes else 1

    def read_history(self, member):
        newest = member.revision()
        if newest <= self.revision():
            return
        member.sock.settimeout(5)
        stream = member.ask("watch", {"create_request": dict(ALL, start_revision=self.revision() + 1)})
        while self.revision() < newest:
            told = json.loads(stream.readline())["result"]
            assert "compact_revision" not in told, "etcd has dropped its history before revision " + told["compact_revision"]
            for event in told.get("events", []):
                key, revision = base64.b64decode(event["kv"]["key"]).decode("latin-1"), int(event["kv"]["mod_revision"])
                if revision > self.revision():
                    self.changes.append((revision, {}))
                if key.startswith("site/alive/") or "/run/" in key:
                    values = None if event.get("type") == "DELETE" else decode(base64.b64decode(event["kv"]["value"]))
                    self.changes[-1][1][key] = self.rows[key] = values

    def catch_up(self):
        def from_any():
            with contextlib.suppress(*FAILURES), contextlib.closing(Member(self.sockets[0])) as member:
                self.read_history(member)
                return True
            self.sockets = self.sockets[1:] + self.sockets[:1]
            return False
        soon(from_any)
        return self

    def running(self, kind):
        """Returns the run-time rows of the nodes, groups or resources, by number or id."""
        return {key.rsplit("/")[-1]: row for key, row in self.rows.items() if row and f"/run/{kind}/" in key}
