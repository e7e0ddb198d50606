#include "store/sqlite/wal_index.hpp"

#include <fcntl.h>
#include <linux/fs.h>
#include <linux/magic.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>

namespace clus::store {
namespace {

using Kind = RangeLocks::Kind;

constexpr int kFirstLock = 120, kLocks = 8;
constexpr int kUsers = kFirstLock + kLocks;  // each connection with the index open holds a shared lock on this byte

bool lacks_room(int code) { return code == ENOSPC || code == EDQUOT; }

// Disables copy-on-write for a file on btrfs. On a full disk, a write to a mapped page would otherwise find no new
// block, which kills the process.
void write_in_place(int file) noexcept {
  struct statfs system = {};
  if (::fstatfs(file, &system) != 0 || system.f_type != BTRFS_SUPER_MAGIC) return;
  int flags = 0;
  if (::ioctl(file, FS_IOC_GETFLAGS, &flags) != 0) return;
  flags |= FS_NOCOW_FL;
  ::ioctl(file, FS_IOC_SETFLAGS, &flags);
}

}  // namespace

int WalIndex::open(int mode) {
  file_ = ::open(path_.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, mode);
  if (file_ < 0) return lacks_room(errno) ? SQLITE_FULL : SQLITE_CANTOPEN;
  const int code = join();
  if (code != SQLITE_OK) close();
  return code;
}

// Takes the shared lock that marks this connection as a user of the index. The first user truncates the stale file, so
// that SQLite rebuilds it.
int WalIndex::join() const noexcept {
  const RangeLocks locks(file_);
  Kind others = Kind::None;
  int code = locks.in_the_way(kUsers, 1, others);
  if (code != SQLITE_OK) return code;
  if (others == Kind::Exclusive) return SQLITE_BUSY;
  if (others == Kind::None) {
    code = locks.set(Kind::Exclusive, kUsers, 1);
    if (code != SQLITE_OK) return code;
    if (::ftruncate(file_, 0) != 0) return SQLITE_IOERR_SHMOPEN;
    write_in_place(file_);
  }
  return locks.set(Kind::Shared, kUsers, 1);
}

int WalIndex::map(int region, int size, bool extend, void volatile** mapped) {
  *mapped = nullptr;
  const auto bytes = static_cast<std::size_t>(size), start = static_cast<std::size_t>(region) * bytes;
  if (step_ == 0) step_ = std::max(bytes, static_cast<std::size_t>(::sysconf(_SC_PAGESIZE)));
  while (mappings_.size() * step_ < start + bytes) {
    const std::size_t begin = mappings_.size() * step_;
    struct stat status = {};
    if (::fstat(file_, &status) != 0) return SQLITE_IOERR_SHMSIZE;
    if (static_cast<std::size_t>(status.st_size) < begin + step_) {
      if (!extend) return SQLITE_OK;
      const int code = this->extend(begin + step_);
      if (code != SQLITE_OK) return code;
    }
    mappings_.reserve(mappings_.size() + 1);
    void* const view = ::mmap(nullptr, step_, PROT_READ | PROT_WRITE, MAP_SHARED, file_, static_cast<off_t>(begin));
    if (view == MAP_FAILED) return SQLITE_IOERR_SHMMAP;
    mappings_.push_back(static_cast<char*>(view));
  }
  *mapped = mappings_[start / step_] + start % step_;
  return SQLITE_OK;
}

// Grows the file to `size` by writing zeros. A sparse file would not do: on a full disk, a write to a mapped hole kills
// the process. The caller holds the database's write lock.
int WalIndex::extend(std::size_t size) const noexcept {
  static constexpr std::array<char, 4096> kZeros{};
  struct stat status = {};
  if (::fstat(file_, &status) != 0) return SQLITE_IOERR_SHMSIZE;
  for (auto at = static_cast<std::size_t>(status.st_size); at < size;) {
    const auto written =
        ::pwrite(file_, kZeros.data(), std::min(kZeros.size() - at % kZeros.size(), size - at), static_cast<off_t>(at));
    if (written > 0)
      at += static_cast<std::size_t>(written);
    else if (written < 0 && errno != EINTR)
      return lacks_room(errno) ? SQLITE_FULL : SQLITE_IOERR_SHMSIZE;
  }
  return SQLITE_OK;
}

int WalIndex::lock(int offset, int count, int flags) const noexcept {
  const Kind kind = flags & SQLITE_SHM_UNLOCK ? Kind::None : flags & SQLITE_SHM_SHARED ? Kind::Shared : Kind::Exclusive;
  return RangeLocks(file_).set(kind, kFirstLock + offset, count);
}

void WalIndex::remove() noexcept { ::unlink(path_.c_str()); }

void WalIndex::close() noexcept {
  for (char* const mapping : mappings_) ::munmap(mapping, step_);
  mappings_.clear();
  if (file_ < 0) return;
  // Unlock explicitly, because a child that is being spawned may still share the descriptor.
  (void)RangeLocks(file_).set(Kind::None, kFirstLock, kLocks + 1);
  ::close(file_);
  file_ = -1;
}

}  // namespace clus::store
