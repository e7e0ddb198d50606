#pragma once
/* Starts a program that is a private file (private_files_posix.h). The C library's search of PATH, and the kernel's
 * reading of a script's first line, would find only the host's files. Safe after vfork(). */
#include <stddef.h>

#include "private_files_posix.h"

enum { kFirstLineSize = 256 }; /* the kernel reads no more of a script */

typedef struct {
  const char* file;
  char* const* arguments;
  char located[PATH_MAX], first_line[kFirstLineSize];
  PathBuffer program, interpreter;
} PrivateProgram;

/* Returns the bytes that find_private_program() needs for the arguments of a script's interpreter. */
size_t size_of_interpreter_arguments(char* const* arguments);

/* Fills `found` with the file to execute and its arguments. If `searches`, a `file` without a slash is looked up in
 * PATH. `words` has the size that size_of_interpreter_arguments() returns. */
void find_private_program(const char* file, bool searches, char* const* arguments, char** words, PrivateProgram* found);

/* Calls note_if_unhooked() for a program that does not start through find_private_program(), and for the
 * program's interpreter. */
void note_started_program(const char* file);
