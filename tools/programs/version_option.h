/* The option --version, which all programs in this folder share. */
#ifndef CLUS_VERSION_OPTION_H
#define CLUS_VERSION_OPTION_H

#include <stdbool.h>
#include <stdio.h>
#include <string.h>

#include "program_version.h"

/* Prints the version if --version is the only argument. Returns whether it was. */
/* NOLINTNEXTLINE(clang-diagnostic-unused-function): unused when this header is linted by itself */
static inline bool print_version_if_asked(const char* program, int argc, char** argv) {
  if (argc != 2 || strcmp(argv[1], "--version") != 0) return false;
  printf("%s %s\n", program, clus_version_text());
  return true;
}

#endif
