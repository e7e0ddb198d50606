#pragma once
// A SharedMutex for what every call of the API reads. A reader enters and leaves by one atomic operation each, without
// a call. A writer that waits goes before new readers, so a reader must not enter twice.
#include "base/sync.hpp"

#if defined(__linux__)
#include <atomic>
#endif

namespace clus {

#if defined(__linux__)
class ReadMostlyMutex {  // for std::unique_lock, std::shared_lock and std::lock_guard
 public:
  void lock() noexcept;
  void unlock() noexcept;

  void lock_shared() noexcept {
    if (state_.fetch_add(1, std::memory_order_acquire) >= kWriter) queue_behind_writer();
  }
  void unlock_shared() noexcept {
    if (state_.fetch_sub(1, std::memory_order_release) == kWriter + 1) wake_writer();
  }

 private:
  static constexpr std::uint32_t kWriter = 1U << 31U;

  void queue_behind_writer() noexcept;
  void wake_writer() noexcept;

  std::atomic<std::uint32_t> state_{0};  // the number of readers, and kWriter
  std::mutex turn_;                      // kWriter is set only by the thread that holds it
};
#else
using ReadMostlyMutex = SharedMutex;  // that of Windows is one word already
#endif

}  // namespace clus
