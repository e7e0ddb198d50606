"""Tests a failover. Run: pip install pytest <the wheel or git URL of clusapi>, then pytest"""
import pytest
from clusapi import DWORD, TextBuffer, constants
from clusapi.testing import Cluster


@pytest.mark.cluster(fail_on_warnings=True)
def test_group_leaves_a_node_that_is_lost(cluster: Cluster) -> None:
    cluster.add_group("Web", owner="N1")

    cluster.node_down("N1")
    cluster.wait("group", "Web", "Online")

    group, owner = cluster.api.OpenClusterGroup(cluster.handle, "Web"), TextBuffer(256)
    assert cluster.api.GetClusterGroupState(group, owner, DWORD(256)) == constants.ClusterGroupOnline
    assert owner.value in ("N2", "N3")
    cluster.api.CloseClusterGroup(group)
