#include "store/sqlite/range_locks.hpp"

#include <fcntl.h>

#include <cerrno>

namespace clus::store {
namespace {

struct flock range(short type, std::int64_t start, std::int64_t length) {
  struct flock lock = {};  // OFD locks require l_pid to be 0
  lock.l_type = type;
  lock.l_whence = SEEK_SET;
  lock.l_start = start;
  lock.l_len = length;
  return lock;
}

}  // namespace

int RangeLocks::set(Kind kind, std::int64_t start, std::int64_t length) const noexcept {
  const short type = kind == Kind::Shared ? F_RDLCK : kind == Kind::Exclusive ? F_WRLCK : F_UNLCK;
  struct flock lock = range(type, start, length);
  if (::fcntl(file_, F_OFD_SETLK, &lock) == 0) return SQLITE_OK;
  if (errno == EAGAIN || errno == EACCES) return SQLITE_BUSY;
  return kind == Kind::None ? SQLITE_IOERR_UNLOCK : SQLITE_IOERR_LOCK;
}

int RangeLocks::in_the_way(std::int64_t start, std::int64_t length, Kind& found) const noexcept {
  struct flock lock = range(F_WRLCK, start, length);
  if (::fcntl(file_, F_OFD_GETLK, &lock) != 0) return SQLITE_IOERR_LOCK;
  found = lock.l_type == F_UNLCK ? Kind::None : lock.l_type == F_RDLCK ? Kind::Shared : Kind::Exclusive;
  return SQLITE_OK;
}

}  // namespace clus::store
