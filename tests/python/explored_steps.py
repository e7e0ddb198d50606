"""The program that explore_lab.py explores. It evaluates Python steps, and prints the value of each on a line.

    explored_steps.py LIBRARY STEP...

A name such as OpenCluster is that function of the library. Step n tells explore that it is line n of steps.txt.
The program imports little, and not the package clusapi, because the tests start it many times.
"""
import _signal
import ctypes
import os
import sys
import time

library = ctypes.CDLL(sys.argv[1])
session = ctypes.c_void_p()
handles = {}


def wide(text):
    return (text + "\0").encode("utf-16-le")


def dword(value=0):
    return (ctypes.c_uint32 * 1)(value)


def slot():
    """Returns room for a handle."""
    return (ctypes.c_size_t * 1)()


def call(name, *arguments):
    function = library[name]
    gives_handle = name.startswith(("Open", "CreateCluster", "AddClusterNode", "GetClusterFrom")) or (
        name.endswith(("OpenEnum", "Key")) and not name.startswith("ClusterReg"))
    function.restype = ctypes.c_size_t if gives_handle else ctypes.c_int32
    return function(*(wide(each) if isinstance(each, str) else ctypes.c_size_t(each) if isinstance(each, int) else each
                      for each in arguments))


def outcome(handle):
    """Returns 0 for a handle, or else the last error."""
    return 0 if handle else library.GetLastError()


def cause():
    text = (ctypes.c_uint16 * 1001)()
    library.ClusapiGetErrorCause(text, dword(len(text)))
    return bytes(text).decode("utf-16-le").rstrip("\0")


def encoded(arguments):
    return repr(arguments).replace("'", '"').replace("True", "true").replace("False", "false").encode()


def ask(operation, cluster="C1", **arguments):
    """Returns the reply of the test interface, or the error code."""
    reply = ctypes.c_char_p()
    if not session:
        library.ClusapiTestOpen(7, None, None, ctypes.byref(session))
    code = library.ClusapiTestRequest(session, cluster.encode(), operation.encode(), encoded(arguments),
                                      ctypes.byref(reply))
    return code or eval(reply.value, {"true": True, "false": False, "null": None})


def tell(operation, /, **arguments):
    return library.ClusapiTestRequest(None, None, operation.encode(), encoded(arguments), None)


def opened(kind, name):
    if (kind, name) not in handles:
        handles[kind, name] = call("OpenCluster" + kind, *([opened("", "C1")] if kind else []), name)
    return handles[kind, name]


def stored(kind, member):
    return {each["name"]: each[member] for each in ask("cluster show", **{"with": [kind]})[kind]}


def down(cluster="C1"):
    return [each["name"] for each in ask("cluster show", cluster)["nodes"] if each["state"] != 0]


def until(condition):
    while not condition():
        time.sleep(0.1)


def create(name, *nodes):
    """Calls CreateCluster with the address 10.0.0.50/24."""
    class Address(ctypes.Structure):
        _fields_ = [("text", ctypes.c_char_p), ("prefix", ctypes.c_uint32)]

    class Config(ctypes.Structure):
        _fields_ = [("version", ctypes.c_uint32), ("name", ctypes.c_char_p), ("cNodes", ctypes.c_uint32),
                    ("nodes", ctypes.POINTER(ctypes.c_char_p)), ("cAddresses", ctypes.c_uint32),
                    ("addresses", ctypes.POINTER(Address)), ("is_empty", ctypes.c_uint8)]
    names = (ctypes.c_char_p * len(nodes))(*map(wide, nodes))
    config = Config(0x600, wide(name), len(nodes), names, 1, ctypes.pointer(Address(wide("10.0.0.50"), 24)))
    return call("CreateCluster", ctypes.byref(config), None, None)


class Names(dict):
    def __missing__(self, name):
        if name[0].isupper():
            return lambda *arguments: call(name, *arguments)
        raise KeyError(name)


def main():
    names = Names(globals(), os=os, set_handler=_signal.signal, cluster=lambda: opened("", "C1"),
                  node=lambda name: opened("Node", name), group=lambda name: opened("Group", name),
                  resource=lambda name: opened("Resource", name))
    for line, step in enumerate(sys.argv[2:], 1):
        if not step.startswith("set_handler"):  # a handler may have to precede the first call of the library
            tell("calls from", caller="step", file="steps.txt", line=line)
        print(repr(eval(step, names)), flush=True)
    for (kind, _), handle in reversed(handles.items()):
        if handle:
            call("CloseCluster" + kind, handle)
    if session:
        library.ClusapiTestClose(session)


main()
