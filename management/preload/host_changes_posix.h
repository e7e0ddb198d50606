#pragma once
#include <stdbool.h>

/* Returns "changes" if a process on a simulated computer, or under `clusctl explore`, must not start this command
 * because the command changes the real computer, as mount does. Returns "answers" if a PowerShell session must not
 * start the command because it reports on the real computer. Otherwise returns NULL. `environment` is the new
 * process's. Runs after vfork(), so it neither allocates nor locks. */
char* refusal_of_program(const char* file, bool searches, char* const* arguments, char* const* environment);
