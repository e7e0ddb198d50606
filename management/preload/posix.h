#pragma once
/* Helpers for the C library functions that libclusapi-preload.so overrides. */
#include <dlfcn.h>
#include <stddef.h>
#include <string.h>

#define EXPORTED __attribute__((visibility("default")))
#define FIND(library, function) (__extension__(__typeof__(&(function))) dlsym(library, #function))
#define ORIGINAL(function) FIND(RTLD_NEXT, function)

/* Returns the value of an environment variable, or NULL. getenv() is avoided because shells override it. */
static inline char* variable_in(char* const* environment, const char* name) {
  const size_t length = strlen(name);
  for (char* const* entry = environment; entry && *entry; ++entry)
    if (strncmp(*entry, name, length) == 0 && (*entry)[length] == '=') return *entry + length + 1;
  return NULL;
}
