#pragma once
#include <windows.h>

namespace clus::preload {

// A mutex that needs no handle and no destructor, so that hooks can use it at any time.
class SlimLock {
 public:
  void lock() { AcquireSRWLockExclusive(&lock_); }
  void unlock() { ReleaseSRWLockExclusive(&lock_); }

 private:
  SRWLOCK lock_ = SRWLOCK_INIT;
};

}  // namespace clus::preload
