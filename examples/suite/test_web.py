"""Tests a nightly failback and a retry, without sleeping. Run: pytest"""
import pytest
from clusapi import HCLUSTER, Library, errors
from clusapi.testing import Cluster

pytestmark = pytest.mark.cluster(file="web.json", instant=True, fail_on_warnings=True)


def move_web(api: Library, cluster: HCLUSTER) -> bool:  # the code under test
    group = api.OpenClusterGroup(cluster, "Web")
    if not group:
        return False
    moved = any(api.MoveClusterGroup(group, None) in (0, errors.ERROR_IO_PENDING) for _ in range(5))
    api.CloseClusterGroup(group)
    return moved


def test_fails_back_only_at_night(cluster: Cluster) -> None:
    cluster.advance(until="12:00")
    cluster.node_down("N1")
    cluster.node_up("N1")
    cluster.advance(hours=13)
    assert cluster.owner("Web") == "N2"
    cluster.advance(until="02:01")
    assert cluster.owner("Web") == "N1"


def test_retries_exactly_twice(cluster: Cluster) -> None:
    fault = cluster.fault(function="MoveClusterGroup", error=errors.ERROR_INVALID_STATE, times=2)
    assert move_web(cluster.api, cluster.handle)
    assert fault.hits == 2
    assert [call.error for call in cluster.calls("MoveClusterGroup")] == [errors.ERROR_INVALID_STATE] * 2 + [0]
