#pragma once
// A thread of a library that its host may let go of at any time: it holds a reference on the library, so that its code stays
// where it is, and leaves by the system's means for that.
#include <cstdint>
#include <functional>

#include "base/result.hpp"

namespace clus::notify {

class GuestThread {
 public:
  GuestThread() = default;
  GuestThread(const GuestThread&) = delete;
  GuestThread& operator=(const GuestThread&) = delete;

  // NotEnoughMemory: the system has no thread to give. `body` does not throw; it is destroyed on the thread.
  Status start(std::function<void()> body);

  // Once `body` has been told to return. Waits until nothing of the thread is left; on Windows not for ever, because a call
  // from within DllMain keeps every thread from ending.
  void join();

 private:
  std::uintptr_t thread_ = 0;
  void* library_ = nullptr;
};

}  // namespace clus::notify
