/* The option --help, which all programs in this folder share. */
#ifndef CLUS_HELP_OPTION_H
#define CLUS_HELP_OPTION_H

#include <stdbool.h>
#include <string.h>

/* NOLINTNEXTLINE(clang-diagnostic-unused-function): unused when this header is linted by itself */
static inline bool is_help_option(const char* argument) {
  return strcmp(argument, "--help") == 0 || strcmp(argument, "/?") == 0;
}

#endif
