/* A cluster as tables: its quorum, its nodes, groups and resources with their states and votes, and what else it has. */
#ifndef SAMPLES_CLUSTER_TABLE_H
#define SAMPLES_CLUSTER_TABLE_H

#include "clusapi.h"

/* Prints all of it; what has gone meanwhile says so in its row. ERROR_SUCCESS, or why it ends early. */
DWORD show_cluster(HCLUSTER cluster);

#endif /* SAMPLES_CLUSTER_TABLE_H */
