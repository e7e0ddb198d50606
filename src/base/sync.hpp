#pragma once
// Locks that own nothing: no allocation, no kernel handle and no destructor, so that a library that is unloaded
// leaves none behind. (The mutex of the mingw runtime allocates on first use and is never freed for statics.)
#if defined(_WIN32)
#include <windows.h>
#else
#include <pthread.h>

#include <condition_variable>
#include <shared_mutex>
#endif
#include <chrono>
#include <cstdint>
#include <mutex>

namespace clus {

#if defined(_WIN32)
class SharedMutex {  // for std::unique_lock, std::shared_lock and std::lock_guard
 public:
  void lock() noexcept { AcquireSRWLockExclusive(&lock_); }
  bool try_lock() noexcept { return TryAcquireSRWLockExclusive(&lock_) != 0; }
  void unlock() noexcept { ReleaseSRWLockExclusive(&lock_); }
  void lock_shared() noexcept { AcquireSRWLockShared(&lock_); }
  bool try_lock_shared() noexcept { return TryAcquireSRWLockShared(&lock_) != 0; }
  void unlock_shared() noexcept { ReleaseSRWLockShared(&lock_); }

 private:
  friend class Condition;
  SRWLOCK lock_ = SRWLOCK_INIT;
};
#elif defined(__GLIBC__)
// A waiting writer goes before new readers, which starve it under std::shared_mutex. So a reader must not enter twice.
class SharedMutex {
 public:
  void lock() noexcept { pthread_rwlock_wrlock(&lock_); }
  bool try_lock() noexcept { return pthread_rwlock_trywrlock(&lock_) == 0; }
  void unlock() noexcept { pthread_rwlock_unlock(&lock_); }
  void lock_shared() noexcept { pthread_rwlock_rdlock(&lock_); }
  bool try_lock_shared() noexcept { return pthread_rwlock_tryrdlock(&lock_) == 0; }
  void unlock_shared() noexcept { pthread_rwlock_unlock(&lock_); }

 private:
  pthread_rwlock_t lock_ = PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;
};
#else
using SharedMutex = std::shared_mutex;
#endif

using Mutex = SharedMutex;

// What those who wait for something guarded by a Mutex are told. They look again themselves: a wait may end for nothing.
class Condition {
 public:
#if defined(_WIN32)
  void notify_all() noexcept { WakeAllConditionVariable(&condition_); }
  void wait(std::unique_lock<Mutex>& lock) noexcept { sleep(lock, INFINITE); }
  void wait_for(std::unique_lock<Mutex>& lock, std::int64_t limit_ms) noexcept { sleep(lock, static_cast<DWORD>(limit_ms)); }

 private:
  void sleep(std::unique_lock<Mutex>& lock, DWORD limit_ms) noexcept {
    SleepConditionVariableSRW(&condition_, &lock.mutex()->lock_, limit_ms, 0);
  }
  CONDITION_VARIABLE condition_ = CONDITION_VARIABLE_INIT;
#else
  void notify_all() noexcept { condition_.notify_all(); }
  void wait(std::unique_lock<Mutex>& lock) { condition_.wait(lock); }
  void wait_for(std::unique_lock<Mutex>& lock, std::int64_t limit_ms) {
    condition_.wait_until(lock, std::chrono::steady_clock::now() + std::chrono::milliseconds(limit_ms));
  }

 private:
  std::condition_variable_any condition_;
#endif
};

}  // namespace clus
