#include "resutils/os/thread.hpp"

namespace clus::resutils::os {
namespace {

struct Start {
  PWORKER_START_ROUTINE routine = nullptr;
  PCLUS_WORKER worker = nullptr;
  void* parameter = nullptr;
};

DWORD WINAPI run_thread(void* given) {
  const Start start = *std::unique_ptr<Start>(static_cast<Start*>(given));
  return start.routine(start.worker, start.parameter);
}

}  // namespace

Result<HANDLE> start_thread(PWORKER_START_ROUTINE routine, PCLUS_WORKER worker, void* parameter) {
  auto start = std::make_unique<Start>(Start{routine, worker, parameter});
  const HANDLE thread = CreateThread(nullptr, 0, run_thread, start.get(), 0, nullptr);
  if (!thread) return last_error();
  (void)start.release();  // NOLINT(bugprone-unused-return-value): the new thread owns and frees `start`
  return thread;
}

Result<HANDLE> share_thread(HANDLE thread) {
  HANDLE copy = nullptr;
  const HANDLE process = GetCurrentProcess();
  if (!DuplicateHandle(process, thread, process, &copy, 0, FALSE, DUPLICATE_SAME_ACCESS)) return last_error();
  return copy;
}

void close_thread(HANDLE thread) { CloseHandle(thread); }

bool is_this_thread(HANDLE thread) { return GetThreadId(thread) == GetCurrentThreadId(); }

bool wait_for_thread(HANDLE thread, DWORD limit_ms) { return WaitForSingleObject(thread, limit_ms) == WAIT_OBJECT_0; }

}  // namespace clus::resutils::os
