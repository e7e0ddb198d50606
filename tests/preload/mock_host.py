"""Moves a test into namespaces of its own, where it does no harm even if the guard that it tests is broken.

The shutdown programs are recording stand-ins there, /run is empty, and there is no other process and no network.
"""
import ctypes
import fcntl
import os
import pathlib
import shutil
import socket
import struct
import subprocess
import sys

CALLS = pathlib.Path("/dev/shm/calls")  # a confined program can write there
SIOCSIFFLAGS, IFF_UP = 0x8914, 1
UNSHARE = ["unshare", "--map-root-user", "--mount-proc", "--pid", "--net", "--uts", "--ipc", "--kill-child"]
PROGRAMS = "shutdown", "reboot", "poweroff", "halt", "init", "telinit", "systemctl", "service"
SETUID = "sudo", "su", "doas", "pkexec"
CREATE_RULESET = 444  # the same number on every architecture
LANDLOCK_VERSION = ctypes.CDLL(None).syscall(CREATE_RULESET, None, 0, 1)


def require_landlock():
    if LANDLOCK_VERSION < 1:
        print("skipped: this kernel has no Landlock")
        sys.exit(77)


def or_skip(*command):
    done = subprocess.run(command, capture_output=True, text=True)
    if done.returncode != 0:
        print("skipped: this system gives the test no namespaces of its own:", done.stderr)
        sys.exit(77)


def empty(folder):
    or_skip("mount", "-t", "tmpfs", "none", folder)
    return pathlib.Path(folder)


def enter(programs):
    """Starts the script again in the namespaces, and returns only there. `programs` has the built stand-ins."""
    if os.environ.pop("CLUS_MOCK_HOST", None) is None:
        or_skip(*UNSHARE, "true")
        os.execvpe("unshare", [*UNSHARE, sys.executable, "-B", *sys.argv], {**os.environ, "CLUS_MOCK_HOST": "1"})
    assert os.getpid() == 1
    stand_ins = empty("/run") / "stand-ins"
    stand_ins.mkdir()
    for name in PROGRAMS + SETUID:  # a static program ignores LD_PRELOAD, as a setuid one does
        shutil.copy(pathlib.Path(programs, "static_stand_in" if name in SETUID else "stand_in"), stand_ins / name)
    (stand_ins / "halt").unlink()
    (stand_ins / "halt").symlink_to("systemctl")  # as systemd installs it
    os.environ["PATH"] = "/usr/bin:/bin:/usr/sbin:/sbin"
    for folder in {os.path.realpath(each) for each in os.get_exec_path()}:
        or_skip("mount", "-t", "overlay", "-o", f"lowerdir={stand_ins}:{folder}", "none", folder)
    empty(CALLS.parent)
    CALLS.touch()
    with socket.socket() as any_socket:
        fcntl.ioctl(any_socket, SIOCSIFFLAGS, struct.pack("16sH22x", b"lo", IFF_UP))


def take_calls():
    calls = CALLS.read_text().splitlines()
    CALLS.write_text("")
    return calls
