#pragma once
/* Recognizes the programs whose calls the preloaded library cannot see. Safe after vfork(). */
#include <stdbool.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Returns whether the file `program` makes its system calls without the shared C library: a statically linked or Go
 * program. */
bool bypasses_c_library(const char* program);

#ifdef __cplusplus
}
#endif
