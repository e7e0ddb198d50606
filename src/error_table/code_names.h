/* The names that the SDK gives error codes and the phases of setup calls, the latter without ClusterSetupPhase. */
#ifndef CLUS_CODE_NAMES_H
#define CLUS_CODE_NAMES_H

#include <stddef.h>
#include <stdint.h>

#if defined(__cplusplus)
extern "C" {
#endif

/* These return null for a number without a name. */
const char* error_name(uint32_t code);
const char* name_of_phase(uint32_t phase);

/* These list all names, by an index from 0, and return null after the last. */
const char* error_name_at(size_t index, uint32_t* code);
const char* phase_name_at(size_t index, uint32_t* phase);

#if defined(__cplusplus)
}
#endif

#endif /* CLUS_CODE_NAMES_H */
