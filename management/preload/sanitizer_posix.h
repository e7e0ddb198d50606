#pragma once
/* Lets a program with AddressSanitizer start after a script has replaced ASAN_OPTIONS.
 *
 * The sanitizer refuses to run after a preloaded library unless verify_asan_link_order=0 is set. Our
 * __asan_default_options() sets that option, but a program may override the function. So the exec hooks add the
 * option to ASAN_OPTIONS again. They run after vfork(), so the caller provides the memory, on its stack. */
#include <alloca.h>
#include <stddef.h>

/* Returns the size in bytes of a copy of `environment` with verify_asan_link_order=0 added to ASAN_OPTIONS, or 0 if
 * the environment is to be left unchanged. */
size_t size_with_link_option(char* const* environment);
char* const* with_link_option(char* const* environment, void* memory);

#define KEEP_LINK_OPTION(environment)                                           \
  do {                                                                          \
    const size_t size = size_with_link_option(environment);                     \
    if (size != 0) (environment) = with_link_option(environment, alloca(size)); \
  } while (0)
