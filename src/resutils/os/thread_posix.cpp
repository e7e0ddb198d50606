#include <pthread.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <mutex>

#include "resutils/os/thread.hpp"

namespace clus::resutils::os {
namespace {

// The state behind a thread HANDLE. The pthread is detached, so that a worker that nobody waits for does not leak its
// stack.
struct Thread {
  PWORKER_START_ROUTINE routine = nullptr;
  PCLUS_WORKER worker = nullptr;
  void* parameter = nullptr;
  pthread_t id{};
  std::atomic<int> handles{2};  // reference count: initially the creator's handle and the thread itself
  std::mutex mutex{};
  std::condition_variable changed{};
  bool ended = false;  // whether the routine has finished; guarded by `mutex`
};

Thread& thread_of(HANDLE handle) { return *static_cast<Thread*>(handle); }

void end_thread(Thread* thread) {
  {
    const std::lock_guard lock(thread->mutex);
    thread->ended = true;
  }
  thread->changed.notify_all();
  close_thread(thread);
}

void* run_thread(void* handle) {
  // Mark the thread as ended when this scope exits, even if the routine calls pthread_exit.
  const std::unique_ptr<Thread, decltype(&end_thread)> thread(&thread_of(handle), end_thread);
  thread->routine(thread->worker, thread->parameter);
  return nullptr;
}

}  // namespace

Result<HANDLE> start_thread(PWORKER_START_ROUTINE routine, PCLUS_WORKER worker, void* parameter) {
  std::unique_ptr<Thread> thread(new Thread{routine, worker, parameter});
  if (pthread_create(&thread->id, nullptr, run_thread, thread.get()) != 0) return Error::NoSystemResources;
  pthread_detach(thread->id);
  return HANDLE{thread.release()};
}

Result<HANDLE> share_thread(HANDLE thread) {
  ++thread_of(thread).handles;
  return thread;
}

void close_thread(HANDLE thread) {
  if (--thread_of(thread).handles == 0) delete &thread_of(thread);
}

// Returns whether `thread` is the calling thread. Checks that the thread still runs, because pthread IDs are reused.
bool is_this_thread(HANDLE thread) {
  return pthread_equal(thread_of(thread).id, pthread_self()) && !wait_for_thread(thread, 0);
}

bool wait_for_thread(HANDLE handle, DWORD limit_ms) {
  Thread& thread = thread_of(handle);
  std::unique_lock lock(thread.mutex);
  const auto has_ended = [&] { return thread.ended; };
  if (limit_ms == INFINITE) thread.changed.wait(lock, has_ended);
  return thread.changed.wait_for(lock, std::chrono::milliseconds(limit_ms), has_ended);
}

}  // namespace clus::resutils::os
