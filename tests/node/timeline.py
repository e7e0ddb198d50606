"""What client.py has seen of an address. A kind of answer is "arp", "ping" or "page"."""
import itertools
import json
import time

from machines import PROJECT, soon


class Timeline:
    def __init__(self, begin, spans, lost, doubles, end, settled):
        self.begin, self.end = begin, end
        self.settled = settled  # all requests before that time are answered or lost
        self.spans, self.lost, self.doubles = spans, lost, doubles

    def owners(self, kind="arp"):
        """Returns the machines that have answered, one after the other."""
        return [machine for machine, _ in itertools.groupby(span[0] for span in self.spans[kind])]

    def gap(self, kind):
        """Returns the longest time without an answer. One machine's silence of less than 0.1 s is none."""
        longest, heard = 0, self.begin
        for _, first, last in self.spans[kind]:
            longest, heard = max(longest, first - heard), max(heard, last)
        return max(longest, self.end - heard)

    def __str__(self):
        rows = [(first, last, f"{kind} from {machine}") for kind, spans in self.spans.items()
                for machine, first, last in spans]
        rows += [(first, last, "TWO OWNERS: " + how) for first, last, how in self.doubles]
        for (kind, why), group in itertools.groupby(sorted(self.lost, key=lambda each: each[::2]),
                                                    lambda each: each[::2]):
            times = [each[1] for each in group]
            rows.append((min(times), max(times), f"{len(times)} lost: {kind}, {why}"))
        begin = time.time() - time.monotonic() + self.begin
        head = time.strftime("%H:%M:%S", time.gmtime(begin)) + ".%03d" % (begin % 1 * 1000)
        return "\n".join([f"The client, in the {self.end - self.begin:.3f} seconds since {head} UTC:"] + [
            f"{max(0, first - self.begin):9.3f} to {last - self.begin:9.3f}  {text}"
            for first, last, text in sorted(rows)[-80:]])


class Client:
    """A client.py on a machine of a MachinesTest."""

    def __init__(self, test, machine, address, port=""):
        self.process = test.begin(machine, f"python3 -B '{PROJECT}/tests/node/client.py' {address} {port}")
        self.kinds = ("arp", "ping", "page") if port else ("arp", "ping")
        self.since(time.monotonic())

    def close(self):
        self.process.communicate()

    def since(self, begin):
        print(begin, file=self.process.stdin, flush=True)
        line = self.process.stdout.readline()
        assert line, "the client has ended: " + self.process.stderr.read()
        return Timeline(begin, **json.loads(line))

    def await_owner(self, accepts=lambda machine: True):
        """Returns a machine as soon as it gives the newest answers of all kinds."""
        begin = time.monotonic()

        def owner():
            seen = self.since(begin)
            first, *others = ((seen.owners(kind) or [None])[-1] for kind in self.kinds)
            return first and all(first == other for other in others) and accepts(first) and first
        return soon(owner)

    def await_silence(self):
        """Returns when nobody has answered for a second."""
        soon(lambda: not any(self.since(time.monotonic() - 1).spans.values()))

    def settled_since(self, begin):
        """Returns the timeline once all requests up to now are answered or lost."""
        end = time.monotonic()
        soon(lambda: self.since(end).settled > end)
        return self.since(begin)
