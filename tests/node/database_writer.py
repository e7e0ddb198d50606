"""Inserts numbered rows into PostgreSQL, or keys into Redis, until its input ends: `database_writer.py URL FILE`.

Each acknowledged row adds a line with its number and the monotonic time to the file.
"""
import ctypes
import itertools
import select
import socket
import sys
import time
import urllib.parse

COMMAND_OK = 1
TIMEOUTS = "?connect_timeout=2&tcp_user_timeout=3000&keepalives_idle=1&keepalives_interval=1"


def postgresql(url):
    libpq = ctypes.CDLL("libpq.so.5")
    libpq.PQconnectdb.restype = libpq.PQexec.restype = ctypes.c_void_p
    connection = ctypes.c_void_p(libpq.PQconnectdb((url + TIMEOUTS).encode()))

    def insert(number):
        result = ctypes.c_void_p(libpq.PQexec(connection, b"insert into written values (%d)" % number))
        is_acknowledged = libpq.PQresultStatus(result) == COMMAND_OK
        if not is_acknowledged:
            libpq.PQreset(connection)
        libpq.PQclear(result)
        return is_acknowledged
    return insert


def redis(url):
    def insert(number):
        try:
            with socket.create_connection((urllib.parse.urlsplit(url).hostname, 6379), 2) as connection:
                connection.sendall(b"SET %d x\r\n" % number)
                return connection.recv(5) == b"+OK\r\n"
        except OSError:
            return False
    return insert


def write(url, log):
    insert = redis(url) if url.startswith("redis:") else postgresql(url)
    for number in itertools.count():
        if insert(number):
            print(number, time.monotonic(), file=log, flush=True)
        if select.select([sys.stdin], [], [], 0.05)[0]:
            return


with open(sys.argv[2], "w") as file:
    write(sys.argv[1], file)
