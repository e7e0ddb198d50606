/* Faults of a cluster's nodes, which the cluster API cannot cause. Names are UTF-8; a null cluster is the local one.
 * Each returns a Win32 code: those of OpenCluster and OpenClusterNode, and what is said beside it. */
#ifndef TOOLS_FAULTS_H
#define TOOLS_FAULTS_H

#include "clusapi.h"

#ifdef __cplusplus
extern "C" {
#endif

/* ERROR_CLUSTER_NODE_ALREADY_DOWN (5062) */
DWORD fault_lose_node(const char *cluster, const char *node);

/* ERROR_CLUSTER_NODE_ALREADY_UP (5061) */
DWORD fault_bring_node_back(const char *cluster, const char *node);

/* The node hands its vote over. ERROR_INVALID_STATE: the cluster would lose its quorum all the same. */
DWORD fault_stop_node(const char *cluster, const char *node);

/* The node is up, and the cluster runs even without a majority. */
DWORD fault_force_node_up(const char *cluster, const char *node);

/* As many nodes are lost in one moment as it takes. ERROR_CLUSTER_NODE_ALREADY_DOWN: there is no quorum already. */
DWORD fault_cut_quorum(const char *cluster);

/* Every node that is down is back. ERROR_CLUSTER_NODE_ALREADY_UP: none is. `force`: machines that are alive go on without the others. */
DWORD fault_restore_quorum(const char *cluster, BOOL force);

/* Deletes a cluster without quorum. ERROR_INVALID_STATE: it has one. */
DWORD fault_discard_cluster(const char *cluster);

/* Why the last of these has failed, until the next one is called; null: nothing is known beyond its code. */
const char *fault_cause(void);

#ifdef __cplusplus
}
#endif

#endif /* TOOLS_FAULTS_H */
