#pragma once
#include <stdbool.h>

/* Records, for a warning (src/launch/gaps.hpp), that a process on a simulated node starts a program of
 * linux_programs.h that changes the real computer. Runs after vfork(), so it neither allocates nor locks. */
void note_change_of_host(const char* file, bool searches, char* const* arguments, char* const* environment);
