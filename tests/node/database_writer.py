"""Inserts numbered rows into PostgreSQL until its input ends: `database_writer.py URL FILE`.

Each acknowledged row adds a line with its number and the monotonic time to the file.
"""
import ctypes
import itertools
import select
import sys
import time

COMMAND_OK = 1
TIMEOUTS = "?connect_timeout=2&tcp_user_timeout=3000&keepalives_idle=1&keepalives_interval=1"


def write(url, log):
    libpq = ctypes.CDLL("libpq.so.5")
    libpq.PQconnectdb.restype = libpq.PQexec.restype = ctypes.c_void_p
    connection = ctypes.c_void_p(libpq.PQconnectdb((url + TIMEOUTS).encode()))
    for number in itertools.count():
        result = ctypes.c_void_p(libpq.PQexec(connection, b"insert into written values (%d)" % number))
        if libpq.PQresultStatus(result) == COMMAND_OK:
            print(number, time.monotonic(), file=log, flush=True)
        else:
            libpq.PQreset(connection)
        libpq.PQclear(result)
        if select.select([sys.stdin], [], [], 0.05)[0]:
            return


with open(sys.argv[2], "w") as file:
    write(sys.argv[1], file)
