#pragma once
// Threads that are identified by a HANDLE, as CLUS_WORKER requires, implemented for POSIX and Windows.
#include "resutils/edge.hpp"

namespace clus::resutils::os {

Result<HANDLE> start_thread(PWORKER_START_ROUTINE routine, PCLUS_WORKER worker, void* parameter);

// Duplicates a thread handle. Each handle must be closed separately.
Result<HANDLE> share_thread(HANDLE thread);
void close_thread(HANDLE thread);

bool is_this_thread(HANDLE thread);

// Waits up to `limit_ms`, which may be INFINITE, for the thread's routine to return. Returns false on timeout.
bool wait_for_thread(HANDLE thread, DWORD limit_ms);

}  // namespace clus::resutils::os
