#pragma once
/* Helpers for the C library functions that libclusapi-preload.so overrides. */
#include <dlfcn.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <strings.h>

#include "portable/allow_list.h"

#define EXPORTED __attribute__((visibility("default")))
#define FIND(library, function) (__extension__(__typeof__(&(function))) dlsym(library, #function))
#define ORIGINAL(function) FIND(RTLD_NEXT, function)

/* As ORIGINAL(), but look_up_next_functions() has looked the function up, because dlsym() takes a lock and is not safe
 * after vfork(). Only a call before that constructor makes the lookup itself. NEXT_AS() gives the function the type of
 * `like`. */
typedef struct {
  const char* name;
  void* _Atomic address;
} NextFunction;
#define NEXT_AS(function, like)                                                                              \
  (__extension__({                                                                                           \
    static NextFunction next_function                                                                        \
        __attribute__((section("next_functions"), used, aligned(sizeof(NextFunction)))) = {#function, NULL}; \
    if (!next_function.address) next_function.address = dlsym(RTLD_NEXT, #function);                         \
    (__typeof__(&(like)))next_function.address;                                                              \
  }))
#define NEXT(function) NEXT_AS(function, function)

/* HOOK() begins the definition of hook_NAME, and exports it as NAME. So the hook needs neither the C library's exact
 * prototype, nor its promise that a pointer is not null. The aliases export one function under further names. */
#define HOOK(type, name, parameters)                   \
  EXPORTED type hook_##name parameters __asm__(#name); \
  type hook_##name parameters
#define ALIAS(name, function) EXPORTED __typeof__(function) hook_##name __asm__(#name) __attribute__((alias(#function)))
#define ALIAS_OF_HOOK(name, hook) \
  EXPORTED __typeof__(hook_##hook) hook_##name __asm__(#name) __attribute__((alias(#hook)))

/* The first letters of those lines of CLUSCTL_WRITABLE_PATHS that are special: see src/launch/confinement.hpp. */
enum { kLayerLine = 'o', kLogLine = 'l', kSharedLine = 's' };

/* Returns false if dlopen() has loaded this library, as in the launcher or in a fixture's own process. */
bool is_preloaded(void);

/* Writes a number, and returns the new end of the text. sprintf() is not safe after vfork(). */
static inline char* append_number(char* end, uint64_t number, unsigned base) {
  if (number >= base) end = append_number(end, number / base, base);
  *end++ = "0123456789abcdef"[number % base];
  *end = 0;
  return end;
}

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

static inline bool is_allowed_in(char* const* environment, const char* word) {
  return is_in_allow_list(variable_in(environment, "CLUSAPI_ALLOW_ON_HOST"), word);
}
