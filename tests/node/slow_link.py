"""Delays the frames of a machine until its input ends. It runs in the switch, because not every kernel has netem.

    slow_link.py PORT SECONDS_EACH_WAY SECONDS_UNTIL_THEN
"""
import collections
import select
import socket
import subprocess
import sys
import time

SOL_PACKET, PACKET_VNET_HDR, PACKET_IGNORE_OUTGOING, ETH_P_ALL = 263, 15, 23, 3


def link(command):
    subprocess.run(["ip", "link", *command.split()], check=True)


def open_port(name):
    end = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)
    for option in (PACKET_VNET_HDR, PACKET_IGNORE_OUTGOING):
        end.setsockopt(SOL_PACKET, option, 1)
    end.bind((name, ETH_P_ALL))
    return end


def relay(one, other, delay, ramp):
    queue, began = collections.deque(), time.monotonic()
    while True:
        now = time.monotonic()
        while queue and queue[0][0] <= now:
            _, to, frame = queue.popleft()
            to.send(frame)
        for end in select.select([one, other, sys.stdin], [], [], queue[0][0] - now if queue else None)[0]:
            if end is sys.stdin:
                return
            due = time.monotonic() + delay * min(1, (now - began) / ramp)
            queue.append((due, other if end is one else one, end.recv(70000)))


port = sys.argv[1]
link(f"add {port}-near up type veth peer name {port}-far")
try:
    link(f"set {port}-far master hub up")
    ends = open_port(port), open_port(port + "-near")
    link(f"set {port} nomaster")
    relay(*ends, float(sys.argv[2]), float(sys.argv[3]))
finally:
    link(f"delete {port}-near")
    link(f"set {port} master hub")
