#pragma once
// A lock on a whole state folder, across processes. Creating the database, and creating or removing the lock files in
// owners/, take it exclusively. Opening an existing database takes it shared. A process that wants the exclusive lock
// first locks a second byte, the gate, so that later shared lockers cannot starve it.
#include <optional>

#include "store/sqlite/queue.hpp"
#include "store/sqlite/state_folder.hpp"

namespace clus::store {

// Holds the state folder's lock for its lifetime. The constructor throws Busy if another process keeps the lock for
// longer than `limit_ms`.
class FolderLock {
 public:
  using Kind = File::Lock;
  FolderLock(const StateFolder& folder, int limit_ms, Kind kind = Kind::Exclusive);
  FolderLock(const FolderLock&) = delete;
  FolderLock& operator=(const FolderLock&) = delete;
  ~FolderLock();

 private:
  bool try_lock();
  void leave_gate() noexcept;
  bool wait(const StateFolder& folder, int limit_ms);

  File file_;
  const Kind kind_;
  bool gate_ = false;
  std::optional<PageView> page_;  // the wait queue's page, mapped only after a wait; used to wake the next waiter
};

}  // namespace clus::store
