#pragma once
/* Lets a program with AddressSanitizer start after a script has replaced ASAN_OPTIONS.
 *
 * The sanitizer refuses to run behind a preloaded library, unless an option allows that. Our __asan_default_options()
 * has the option, but a program may define its own. So each start of a program puts the option back into the variable.
 * This runs after vfork(), so the caller provides the memory, on its stack. */
#include <alloca.h>
#include <stddef.h>

/* Returns the bytes that with_link_option() needs; 0 if the environment can stay as it is. */
size_t size_with_link_option(char* const* environment);
char* const* with_link_option(char* const* environment, void* memory);

#define KEEP_LINK_OPTION(environment)                                           \
  do {                                                                          \
    const size_t size = size_with_link_option(environment);                     \
    if (size != 0) (environment) = with_link_option(environment, alloca(size)); \
  } while (0)
