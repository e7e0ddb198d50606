"""Breaks each rule of strict mode that the API has on Linux. setup_test.py starts it under `clusctl run`."""
import os
import shlex
import subprocess

import clusapi
from clusapi import constants

DLL = os.environ["CLUS_HELPERS"] + "/diary_resource.so"
CRASH = 0x1200008  # a control code of diary_resource.c
api = clusapi.load()


def ctl(cluster, *commands):
    for command in commands:
        subprocess.run(["clusctl", "--cluster", cluster, *shlex.split(command)], check=False)


def create(name, nodes, addresses=None, access_point=constants.CLUSTER_MGMT_POINT_TYPE_CNO):
    config = clusapi.CREATE_CLUSTER_CONFIG.of(name, nodes, addresses or {})
    config.dwVersion, config.managementPointType = constants.CLUSAPI_VERSION_RS3, access_point
    return api.CreateCluster(config, None, None)


def set_up_and_destroy():
    create("LARGE", [f"L{number}" for number in range(65)])
    for number in 1, 2:
        create(f"SQLCLUSTER-PROD-{number}.corp.example", [f"S{number}"], {f"10.9.{number}.9": 24})
    create("CN=UNIT,DC=other,DC=example", ["U1.corp.example"], {"10.9.3.9": 24})
    ctl("A", "computer set A1 --adapter 10.1.0.0/24,gateway=10.1.0.1")
    cluster = create("A", ["A1"], {"10.1.0.1": 24}, constants.CLUSTER_MGMT_POINT_TYPE_NONE)
    ctl("A", "node evict A1", "node set A1 NodeWeight=0", "group create G", "resource offline 'Cluster Name' --wait")
    api.OpenCluster("A")
    ctl("A", "cluster domain corp.example", "role create www --ip 10.1.0.80 --name www", "role online www --wait")
    api.OpenCluster("www.other.example")
    for name in "A2", "A3":
        node = api.AddClusterNode(cluster, name, None, None)
    ctl("A", "node down A3")
    api.DestroyCluster(cluster, None, None, True)
    api.CloseCluster(cluster)
    api.GetClusterNodeState(node)


def upgrade():
    ctl("B", "computer set B1 B2 --release 2019")
    cluster = create("B", ["B1", "B2"])
    ctl("B", "node version B1 10.0.20348", "node version B2 10.0.20348", "cluster set DynamicQuorum=0", "node down B2",
        "computer off B1", "node up B1 --force")
    api.ClusterUpgradeFunctionalLevel(cluster, True, None, None)


def manage_roles(cluster):
    ctl("C", "group create G", "resource create Q1 --group G --type MSMQ", "resource create Q2 --group G --type MSMQ",
        "resource create IP --group G --type 'IP Address'",
        "resource set IP --private Address=10.9.0.1 SubnetMask=255.255.255.0",
        "resource create Name --group G --type 'Network Name'", "resource set Name --private ADAware=7",
        "group create Slow", "resource create Service --group Slow --type 'Generic Service'",
        "fault add --resource Service --delay 170s", "group online Slow")
    api.AddClusterResourceDependency(api.OpenClusterResource(cluster, "Name"),
                                     api.OpenClusterResourceEx(cluster, "IP", constants.GENERIC_READ, None))
    group = api.OpenClusterGroup(cluster, "Slow")
    api.MoveClusterGroupEx(group, None, constants.CLUSAPI_GROUP_MOVE_QUEUE_ENABLED, None, 0)
    api.MoveClusterGroup(group, None)
    ctl("C", "group create Bound", "resource create Only --group Bound --type 'Generic Service'", "group move Bound C3",
        "resource owners Only --set C3", "node down C3", "group online Bound")


def use_a_dll(cluster):
    with subprocess.Popen(["clusctl", "--cluster", "C", "dll", "host", f"Diary={DLL}"],
                          env={**os.environ, "DIARY": os.environ["CLUSAPI_STATE_DIR"] + "/diary"},
                          stdout=subprocess.PIPE) as host:
        try:
            host.stdout.readline()
            ctl("C", "resource create Everywhere --group G --type Diary", "resource delete Everywhere",
                "resource create R --group G --type Diary")
            api.ClusterResourceControl(api.OpenClusterResource(cluster, "R"), None, CRASH, None, 0, None, 0,
                                       clusapi.DWORD())
        finally:
            host.terminate()


set_up_and_destroy()
upgrade()
three_nodes = create("C", ["C1", "C2", "C3"], {"10.0.0.10": 24})
manage_roles(three_nodes)
use_a_dll(three_nodes)
