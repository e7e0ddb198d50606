#pragma once
/* What the files of libclusapi-preload.so share. */
#include <dlfcn.h>
#include <stddef.h>
#include <string.h>

#define EXPORTED __attribute__((visibility("default")))
#define FIND(library, function) (__extension__(__typeof__(&(function))) dlsym(library, #function))
#define ORIGINAL(function) FIND(RTLD_NEXT, function)

/* Returns the value of a variable, or NULL. Shells have a getenv() of their own. */
static inline char* variable_in(char* const* environment, const char* name) {
  const size_t length = strlen(name);
  for (char* const* entry = environment; entry && *entry; ++entry)
    if (strncmp(*entry, name, length) == 0 && (*entry)[length] == '=') return *entry + length + 1;
  return NULL;
}
