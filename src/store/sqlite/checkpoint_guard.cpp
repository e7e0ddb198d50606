#include "store/sqlite/checkpoint_guard.hpp"

#include <type_traits>

namespace clus::store {

static_assert(std::is_standard_layout_v<CheckpointGuard> && std::is_trivial_v<CheckpointGuard>);

void CheckpointGuard::stand_before(sqlite3_file& database) noexcept {
  real_ = database.pMethods;
  has_write_lock_ = false;
  methods_ = *real_;
  methods_.xShmLock = &lock;
  database.pMethods = &methods_;
}

int CheckpointGuard::lock(sqlite3_file* database, int offset, int count, int flags) noexcept {
  constexpr int kWriteLock = 0, kFirstReadMark = 3;
  auto& self = *reinterpret_cast<CheckpointGuard*>(const_cast<sqlite3_io_methods*>(database->pMethods));
  const bool takes = flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE);
  if (takes && offset == kFirstReadMark && !self.has_write_lock_) return SQLITE_BUSY;
  const int code = self.real_->xShmLock(database, offset, count, flags);
  if (offset == kWriteLock) self.has_write_lock_ = takes && code == SQLITE_OK;
  return code;
}

}  // namespace clus::store
