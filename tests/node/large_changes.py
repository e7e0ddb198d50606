"""Fills a registry key of the cluster C1, and deletes it. bench/stall.cpp has the largest sizes that a site takes.

large_changes.py BATCHES VALUES_OF_A_BATCH BYTES_OF_A_VALUE
"""
import ctypes
import itertools
import sys

import clusapi

KEY_ALL_ACCESS, CLUSREG_SET_VALUE, REG_BINARY = 0xF003F, 1, 3

api = clusapi.load()
root = api.GetClusterKey(api.OpenCluster("C1"), KEY_ALL_ACCESS)
names = map(str, itertools.count())


def check(status):
    if status != 0:
        raise api.error(status)


def add(key, values, size):
    batch, data = clusapi.HANDLE(), ctypes.create_string_buffer(b"v" * size)
    check(api.ClusterRegCreateBatch(key, ctypes.byref(batch)))
    for _ in range(values):
        check(api.ClusterRegBatchAddCommand(batch, CLUSREG_SET_VALUE, next(names), REG_BINARY, data, size))
    check(api.ClusterRegCloseBatch(batch, True, None))


batches, values, size = map(int, sys.argv[1:])
key = clusapi.HKEY()
check(api.ClusterRegCreateKey(root, "Data", 0, KEY_ALL_ACCESS, None, ctypes.byref(key), None))
for _ in range(batches):
    add(key, values, size)
check(api.ClusterRegDeleteKey(root, "Data"))
