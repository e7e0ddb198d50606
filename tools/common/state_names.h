/* Names of object states, as in the SDK but without the enumeration's prefix: "Up" for ClusterNodeUp. */
#ifndef TOOLS_STATE_NAMES_H
#define TOOLS_STATE_NAMES_H

#include <stddef.h>

#include "clusapi.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* Returns the name of a state, or "Unknown" if objects of this type have no such state. */
const char* name_of_state(CLUSTER_OBJECT_TYPE type, int state);

/* Enumerates the state names of an object type, by an index from 0. Returns NULL after the last name. */
const char* state_name_at(CLUSTER_OBJECT_TYPE type, size_t index);

#if defined(__cplusplus)
}
#endif

#endif /* TOOLS_STATE_NAMES_H */
