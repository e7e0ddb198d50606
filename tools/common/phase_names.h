/* The phases of setup calls as the SDK names them, without the prefix ClusterSetupPhase. */
#ifndef TOOLS_PHASE_NAMES_H
#define TOOLS_PHASE_NAMES_H

#include <stddef.h>

#include "clusapi.h"

#if defined(__cplusplus)
extern "C" {
#endif

/* Returns null for a phase that is not known. */
const char* name_of_phase(DWORD phase);

/* Lists all phases, by an index from 0. Returns null after the last. */
const char* phase_name_at(size_t index, DWORD* phase);

#if defined(__cplusplus)
}
#endif

#endif /* TOOLS_PHASE_NAMES_H */
