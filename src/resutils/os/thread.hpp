#pragma once
// Threads behind a HANDLE, as a CLUS_WORKER has them.
#include "resutils/edge.hpp"

namespace clus::resutils::os {

Result<HANDLE> start_thread(PWORKER_START_ROUTINE routine, PCLUS_WORKER worker, void* parameter);

// Returns another handle of the thread. Each is closed by itself.
Result<HANDLE> share_thread(HANDLE thread);
void close_thread(HANDLE thread);

bool is_this_thread(HANDLE thread);

// Returns whether the routine has ended. INFINITE waits until it has.
bool wait_for_thread(HANDLE thread, DWORD limit_ms);

}  // namespace clus::resutils::os
