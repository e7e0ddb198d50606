// The ClusWorker functions: worker threads that a resource DLL can ask to exit. The DLL's Terminate can overlap its
// other entry points, so several threads may terminate one worker at once.
#include <algorithm>
#include <atomic>
#include <chrono>
#include <span>

#include "base/sync.hpp"
#include "resutils/os/thread.hpp"

using namespace clus;
using namespace clus::resutils;

namespace {

Mutex handles_mutex;  // guards hThread of every worker; never held while waiting for a thread

std::atomic_ref<BOOL> flag_of(PCLUS_WORKER worker) { return std::atomic_ref<BOOL>(worker->Terminate); }

// Returns a new handle to the worker's thread, or null if there is no thread or it is the calling thread. With
// `terminate`, sets the Terminate flag under the lock, because a concurrent ClusWorkerCreate clears the flag.
Result<HANDLE> share_thread_of(PCLUS_WORKER worker, bool terminate) {
  const std::lock_guard lock(handles_mutex);
  if (terminate) flag_of(worker) = TRUE;
  if (!worker->hThread || os::is_this_thread(worker->hThread)) return HANDLE{};
  return os::share_thread(worker->hThread);
}

Status wait_for_worker(PCLUS_WORKER worker, bool terminate, DWORD limit_ms) {
  const auto thread = share_thread_of(worker, terminate);
  if (!thread || !*thread) return thread.error();
  const bool has_ended = os::wait_for_thread(*thread, limit_ms);
  os::close_thread(*thread);
  if (!has_ended) return Error::WaitTimeout;
  // Close the worker's thread handle if that thread has ended. Check again under the lock, because another caller may
  // have closed or replaced hThread.
  const std::lock_guard lock(handles_mutex);
  if (worker->hThread && os::wait_for_thread(worker->hThread, 0))
    os::close_thread(std::exchange(worker->hThread, nullptr));
  return {};
}

DWORD left_of(DWORD limit_ms, std::chrono::steady_clock::time_point start) {
  if (limit_ms == INFINITE) return INFINITE;
  const auto passed = std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now() - start);
  return limit_ms - static_cast<DWORD>(std::min<std::int64_t>(passed.count(), limit_ms));
}

}  // namespace

DWORD WINAPI ClusWorkerCreate(PCLUS_WORKER lpWorker, PWORKER_START_ROUTINE lpStartAddress, PVOID lpParameter) {
  return guard([&]() -> Status {
    if (!lpWorker || !lpStartAddress) return Error::InvalidParameter;
    const std::lock_guard lock(handles_mutex);
    flag_of(lpWorker) = FALSE;
    const auto thread = os::start_thread(lpStartAddress, lpWorker, lpParameter);
    lpWorker->hThread = thread ? *thread : nullptr;
    return thread.error();
  });
}

BOOL WINAPI ClusWorkerCheckTerminate(PCLUS_WORKER lpWorker) { return !lpWorker || flag_of(lpWorker) != FALSE; }

VOID WINAPI ClusWorkerTerminate(PCLUS_WORKER lpWorker) { ClusWorkerTerminateEx(lpWorker, INFINITE, FALSE); }

DWORD WINAPI ClusWorkerTerminateEx(PCLUS_WORKER ClusWorker, DWORD TimeoutInMilliseconds, BOOL WaitOnly) {
  return ClusWorkersTerminate(&ClusWorker, 1, TimeoutInMilliseconds, WaitOnly);
}

DWORD ClusWorkersTerminate(PCLUS_WORKER* ClusWorkers, size_t ClusWorkersCount, DWORD TimeoutInMilliseconds,
                           BOOL WaitOnly) {
  return guard([&]() -> Status {
    if (!ClusWorkers && ClusWorkersCount != 0) return Error::InvalidParameter;
    const std::span workers(ClusWorkers, ClusWorkersCount);
    if (std::find(workers.begin(), workers.end(), nullptr) != workers.end()) return Error::InvalidParameter;
    for (PCLUS_WORKER worker : workers)
      if (!WaitOnly) flag_of(worker) = TRUE;  // signal all workers first, so that they exit in parallel
    const auto start = std::chrono::steady_clock::now();
    Status all;
    for (PCLUS_WORKER worker : workers)
      all = both(all, wait_for_worker(worker, !WaitOnly, left_of(TimeoutInMilliseconds, start)));
    return all;
  });
}
