#include "sanitizer_posix.h"

#include "posix.h"

static const char kName[] = "ASAN_OPTIONS", kStart[] = "ASAN_OPTIONS=verify_asan_link_order=0:";

static size_t size_of_list(char* const* environment) {
  size_t count = 0;
  while (environment[count]) ++count;
  return (count + 1) * sizeof *environment;
}

size_t size_with_link_option(char* const* environment) {
  enum { kMostOfStack = 16384 };
  const char* const options = variable_in(environment, kName);
  if (!options || strstr(options, "verify_asan_link_order") || !variable_in(environment, "LD_PRELOAD")) return 0;
  const size_t size = size_of_list(environment) + sizeof kStart + strlen(options);
  return size <= kMostOfStack ? size : 0;
}

char* const* with_link_option(char* const* environment, void* memory) {
  const char* const options = variable_in(environment, kName);
  if (!options) return environment;
  char** const list = (char**)memory;
  char* const extended = mempcpy(memory, (const void*)environment, size_of_list(environment));
  stpcpy(stpcpy(extended, kStart), options);
  for (char** entry = list; *entry; ++entry)
    if (*entry == options - sizeof kName) *entry = extended;
  return list;
}
