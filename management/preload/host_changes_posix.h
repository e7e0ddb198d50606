#pragma once
#include <stdbool.h>

/* Records a gap of src/launch/gaps.hpp if a process on a node starts one of linux_programs.h to change the host.
 * It is called after vfork(), and so neither allocates nor locks. */
void note_change_of_host(const char* file, bool searches, char* const* arguments, char* const* environment);
