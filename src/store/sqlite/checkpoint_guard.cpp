#include "store/sqlite/checkpoint_guard.hpp"

#include <type_traits>

namespace clus::store {

static_assert(std::is_standard_layout_v<CheckpointGuard> && std::is_trivial_v<CheckpointGuard>);

void CheckpointGuard::stand_before(sqlite3_file& database) noexcept {
  real_ = database.pMethods;
  has_write_lock_ = has_recovered_log_ = false;
  methods_ = *real_;
  methods_.xShmLock = &lock;
  database.pMethods = &methods_;
}

CheckpointGuard& CheckpointGuard::of(const sqlite3_file& database) noexcept {
  return *reinterpret_cast<CheckpointGuard*>(const_cast<sqlite3_io_methods*>(database.pMethods));
}

bool CheckpointGuard::has_recovered_log(const sqlite3_file& database) noexcept {
  const sqlite3_io_methods* const methods = database.pMethods;
  return methods != nullptr && methods->iVersion > 1 && methods->xShmLock == &lock && of(database).has_recovered_log_;
}

int CheckpointGuard::lock(sqlite3_file* database, int offset, int count, int flags) noexcept {
  constexpr int kWriteLock = 0, kRecoveryLock = 2, kFirstReadMark = 3;
  CheckpointGuard& self = of(*database);
  const bool takes = flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE);
  if (takes && offset == kFirstReadMark && !self.has_write_lock_) return SQLITE_BUSY;
  const int code = self.real_->xShmLock(database, offset, count, flags);
  if (offset == kWriteLock) self.has_write_lock_ = takes && code == SQLITE_OK;
  if (takes && code == SQLITE_OK && offset <= kRecoveryLock && kRecoveryLock < offset + count)
    self.has_recovered_log_ = true;
  return code;
}

}  // namespace clus::store
