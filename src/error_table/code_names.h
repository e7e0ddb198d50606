/* The Windows SDK names of error codes and setup phases. Phase names omit the prefix ClusterSetupPhase. */
#ifndef CLUS_CODE_NAMES_H
#define CLUS_CODE_NAMES_H

#include <stddef.h>
#include <stdint.h>

#if defined(__cplusplus)
extern "C" {
#endif

/* These return the name of an error code or a setup phase, or null if the number has none. */
const char* error_name(uint32_t code);
const char* name_of_phase(uint32_t phase);

/* These enumerate all names with their numbers, by an index from 0. They return null past the end. */
const char* error_name_at(size_t index, uint32_t* code);
const char* phase_name_at(size_t index, uint32_t* phase);

#if defined(__cplusplus)
}
#endif

#endif /* CLUS_CODE_NAMES_H */
