#pragma once
/* Helpers for the C library functions that libclusapi-preload.so overrides. */
#include <dlfcn.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <strings.h>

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

static inline bool is_set_in(char* const* environment, const char* name) {
  const char* const value = variable_in(environment, name);
  return value && *value;
}

/* Returns whether CLUSAPI_ALLOW_ON_HOST lists `word`. The only wildcard is a * at the end of an entry. */
static inline bool is_allowed_in(char* const* environment, const char* word) {
  for (const char* list = variable_in(environment, "CLUSAPI_ALLOW_ON_HOST"); list && *list;) {
    const size_t length = strcspn(list, ", ");
    const bool is_prefix = length > 0 && list[length - 1] == '*';
    if (strncasecmp(list, word, length - is_prefix) == 0 && (is_prefix || !word[length])) return true;
    list += length + strspn(list + length, ", ");
  }
  return false;
}
