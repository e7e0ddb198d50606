#include "base/read_mostly_mutex.hpp"

#if defined(__linux__)
#include <linux/futex.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace clus {

// By a futex, because std::atomic::wait() of GCC 12 can miss its notification.
void ReadMostlyMutex::lock() noexcept {
  turn_.lock();
  for (std::uint32_t seen = state_.fetch_add(kWriter) + kWriter; seen != kWriter; seen = state_.load())
    ::syscall(SYS_futex, &state_, FUTEX_WAIT_PRIVATE, seen, nullptr);
}

void ReadMostlyMutex::unlock() noexcept {
  state_.fetch_sub(kWriter);
  turn_.unlock();
}

void ReadMostlyMutex::queue_behind_writer() noexcept {
  unlock_shared();
  const std::lock_guard no_writer(turn_);
  state_.fetch_add(1);
}

void ReadMostlyMutex::wake_writer() noexcept { ::syscall(SYS_futex, &state_, FUTEX_WAKE_PRIVATE, 1); }

}  // namespace clus
#endif
