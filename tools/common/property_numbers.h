/* Numbers among the common properties of a cluster and its nodes. */
#ifndef SAMPLES_PROPERTY_NUMBERS_H
#define SAMPLES_PROPERTY_NUMBERS_H

#include "clusapi.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* ERROR_SUCCESS; ERROR_NOT_FOUND: there is no such number; or what the library says. */
DWORD read_node_number(HNODE node, const char *property, DWORD *number);       /* a read-only property */
DWORD read_cluster_number(HCLUSTER cluster, const char *property, DWORD *number);   /* a read-only property */

#if defined(__cplusplus)
}
#endif

#endif /* SAMPLES_PROPERTY_NUMBERS_H */
