#pragma once
/* Tells the system's programs from a test's own stubs. These functions are called after vfork(), and so neither allocate
 * nor lock. With `searches`, a `file` without a slash is looked up in PATH. */
#include <limits.h>
#include <stdbool.h>

/* A list has the form of PATH. An entry that ends with * stands for all words that begin so. */
bool is_among(const char* word, const char* list);
bool has_word(char* const* words, const char* list);

bool is_of_system(const char* file, bool searches);

typedef enum {
  kNotOfWindows,
  kPartOfWindows, /* it is in a system folder of a mounted Windows drive */
  kRunsOnWindows  /* any other program that WSL passes to Windows */
} WindowsProgram;

/* Stores the path of such a program. */
WindowsProgram find_windows_program(const char* file, bool searches, char path[PATH_MAX]);
