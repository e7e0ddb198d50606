"""A correct installer for `clusctl explore --rerun`. With the argument "skips", it takes a cluster for finished."""
import sys

import clusapi
from clusapi import errors

api = clusapi.load()
cluster = api.OpenCluster("N1")
if cluster and sys.argv[1:] == ["skips"]:
    sys.exit()
config = clusapi.CREATE_CLUSTER_CONFIG.of("C1", ["N1", "N2", "N3"], {"10.0.0.30": 24})
cluster = cluster or api.CreateCluster(config, None, None)  # place: create
role = api.OpenClusterGroup(cluster, "Shop") or api.CreateClusterGroup(cluster, "Shop")
if api.CreateClusterResourceType(cluster, "Till", "Till", "till.dll", 5000, 60000) not in (
        0, errors.ERROR_OBJECT_ALREADY_EXISTS):
    sys.exit("cannot register the type")
till = api.OpenClusterResource(cluster, "Till") or api.CreateClusterResource(role, "Till", "Till", 0)
if not till or api.OnlineClusterResource(till) not in (0, errors.ERROR_IO_PENDING):
    sys.exit("cannot start the role")
