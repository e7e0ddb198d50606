/* States as the SDK names them, without the prefix of their enumeration. */
#ifndef TOOLS_STATE_NAMES_H
#define TOOLS_STATE_NAMES_H

#include <stddef.h>

#include "clusapi.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* Returns "Unknown" for a state that objects of that type do not have. */
const char* name_of_state(CLUSTER_OBJECT_TYPE type, int state);

/* Lists the states of a type, by an index from 0. Returns null after the last. */
const char* state_name_at(CLUSTER_OBJECT_TYPE type, size_t index);

#if defined(__cplusplus)
}
#endif

#endif /* TOOLS_STATE_NAMES_H */
