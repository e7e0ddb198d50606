#pragma once
#include <stdbool.h>

/* Records that a process on a simulated node is starting a command, such as mount, that changes the real computer.
 * The test run then warns about it (src/launch/gaps.hpp). Runs after vfork(), so it neither allocates nor locks. */
void note_change_of_host(const char* file, bool searches, char* const* arguments, char* const* environment);
