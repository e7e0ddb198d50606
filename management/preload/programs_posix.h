#pragma once
/* Distinguishes the system's programs from a test's own stubs. These functions run after vfork(), so they neither
 * allocate nor lock. If `searches` is true, a `file` without a slash is looked up in PATH. */
#include <limits.h>
#include <stdbool.h>

/* Returns whether `word` is in the colon-separated `list`. An entry that ends with * matches as a prefix. */
bool is_among(const char* word, const char* list);
bool has_word(char* const* words, const char* list);

/* Stores the path of the first program in PATH that is called `name`, and returns whether there is one. */
bool find_in_path(const char* name, char path[PATH_MAX]);

bool is_of_system(const char* file, bool searches);

/* Stores the path of the program that execveat() would start, and returns whether the path fits. An open file has lost
 * the name of the link that led to it, as reboot leads to systemctl, so `called`, the first argument, supplies that name.
 * An open file without a path, such as one of memfd_create(), gets its name in /proc. */
bool find_program_at(int at, const char* file, const char* called, char path[PATH_MAX]);

typedef enum {
  kNotOfWindows,
  kPartOfWindows, /* a program in a system folder of a mounted Windows drive */
  kRunsOnWindows  /* any other program that WSL passes to Windows */
} WindowsProgram;

/* Determines whether `file` is a Windows program, and if so stores its location in `path`. */
WindowsProgram find_windows_program(const char* file, bool searches, char path[PATH_MAX]);
