#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstdio>
#include <new>
#include <string>

#include "store/sqlite/checkpoint_guard.hpp"
#include "store/sqlite/vfs.hpp"
#include "store/sqlite/wal_index.hpp"

namespace clus::store {
namespace {

using Kind = RangeLocks::Kind;

// The byte offsets at which SQLite locks a database: https://sqlite.org/fileformat2.html#the_lock_byte_page.
constexpr std::int64_t kPending = 0x4000'0000, kReserved = kPending + 1, kShared = kPending + 2, kSharedSize = 510;

struct OurVfs : sqlite3_vfs {
  char name[40];
  sqlite3_vfs* real;
};
OurVfs g_vfs;

// The sqlite3_file of a main database; WAL and journal files are never locked, and need no wrapper. The underlying
// VFS's file object follows it in memory.
struct DatabaseFile {
  sqlite3_file base;
  int locked;  // a second descriptor of the database, which holds the locks
  int level;   // the current lock level, one of SQLITE_LOCK_*
  WalIndex* index;
  const char* path;  // owned by SQLite, and valid while the file is open
  CheckpointGuard guard;
};
constexpr std::size_t kFileFront = (sizeof(DatabaseFile) + 15) / 16 * 16;

DatabaseFile& database(sqlite3_file* file) { return *reinterpret_cast<DatabaseFile*>(file); }
sqlite3_file* real_of(sqlite3_file* file) {
  return reinterpret_cast<sqlite3_file*>(reinterpret_cast<char*>(file) + kFileFront);
}
const sqlite3_io_methods& methods_of(sqlite3_file* file) { return *real_of(file)->pMethods; }

int lock_shared(const RangeLocks& locks) noexcept {
  int code = locks.set(Kind::Shared, kPending, 1);  // fails while a writer waits for the readers to finish
  if (code != SQLITE_OK) return code;
  code = locks.set(Kind::Shared, kShared, kSharedSize);
  const int unlocked = locks.set(Kind::None, kPending, 1);
  if (code == SQLITE_OK && unlocked != SQLITE_OK) (void)locks.set(Kind::None, kShared, kSharedSize);
  return code != SQLITE_OK ? code : unlocked;
}

int lock(sqlite3_file* file, int level) {
  DatabaseFile& self = database(file);
  const RangeLocks locks(self.locked);
  if (self.level >= level) return SQLITE_OK;
  int code = SQLITE_OK;
  if (level == SQLITE_LOCK_SHARED) {
    code = lock_shared(locks);
  } else if (level == SQLITE_LOCK_RESERVED) {
    code = locks.set(Kind::Exclusive, kReserved, 1);
  } else {
    if (self.level < SQLITE_LOCK_PENDING) {
      code = locks.set(Kind::Exclusive, kPending, 1);
      // The pending lock blocks new readers, and is kept even if the exclusive lock fails.
      if (code == SQLITE_OK) self.level = SQLITE_LOCK_PENDING;
    }
    if (code == SQLITE_OK && level == SQLITE_LOCK_EXCLUSIVE) code = locks.set(Kind::Exclusive, kShared, kSharedSize);
  }
  if (code == SQLITE_OK) self.level = level;
  return code;
}

int unlock(sqlite3_file* file, int level) {
  DatabaseFile& self = database(file);
  const RangeLocks locks(self.locked);
  if (self.level <= level) return SQLITE_OK;
  int code = SQLITE_OK;
  if (level == SQLITE_LOCK_SHARED) {
    if (self.level == SQLITE_LOCK_EXCLUSIVE) code = locks.set(Kind::Shared, kShared, kSharedSize);
    if (code == SQLITE_OK) code = locks.set(Kind::None, kPending, 2);
  } else {
    code = locks.set(Kind::None, kPending, 2 + kSharedSize);
  }
  if (code == SQLITE_OK) self.level = level;
  return code;
}

int check_reserved(sqlite3_file* file, int* reserved) {
  Kind found = Kind::None;
  const int code = RangeLocks(database(file).locked).in_the_way(kReserved, 1, found);
  *reserved = database(file).level >= SQLITE_LOCK_RESERVED || found != Kind::None;
  return code;
}

int open_index(DatabaseFile& self) {
  struct stat status {};
  if (::fstat(self.locked, &status) != 0) return SQLITE_IOERR_FSTAT;
  auto* const index = new WalIndex(std::string(self.path) + "-shm");
  const int code = index->open(static_cast<int>(status.st_mode & 0777));
  if (code == SQLITE_OK)
    self.index = index;
  else
    delete index;
  return code;
}

int map_index(sqlite3_file* file, int region, int size, int extend, void volatile** mapped) {
  DatabaseFile& self = database(file);
  *mapped = nullptr;
  try {
    const int code = self.index != nullptr ? SQLITE_OK : open_index(self);
    return code != SQLITE_OK ? code : self.index->map(region, size, extend != 0, mapped);
  } catch (const std::bad_alloc&) {
    return SQLITE_NOMEM;
  }
}

int lock_index(sqlite3_file* file, int offset, int count, int flags) {
  return database(file).index->lock(offset, count, flags);
}

int unmap_index(sqlite3_file* file, int remove) {
  DatabaseFile& self = database(file);
  if (self.index == nullptr) return SQLITE_OK;
  if (remove) self.index->remove();
  delete self.index;
  self.index = nullptr;
  return SQLITE_OK;
}

int close(sqlite3_file* file) {
  DatabaseFile& self = database(file);
  (void)unmap_index(file, 0);
  // Unlock explicitly, because a child that is being spawned may still share the descriptor.
  (void)unlock(file, SQLITE_LOCK_NONE);
  const int code = methods_of(file).xClose(real_of(file));
  ::close(self.locked);
  self.base.pMethods = nullptr;
  return code;
}

const sqlite3_io_methods kDatabaseMethods = {
    2,
    close,
    [](sqlite3_file* f, void* bytes, int size, sqlite3_int64 at) {
      return methods_of(f).xRead(real_of(f), bytes, size, at);
    },
    [](sqlite3_file* f, const void* bytes, int size, sqlite3_int64 at) {
      return methods_of(f).xWrite(real_of(f), bytes, size, at);
    },
    [](sqlite3_file* f, sqlite3_int64 size) { return methods_of(f).xTruncate(real_of(f), size); },
    [](sqlite3_file* f, int flags) { return methods_of(f).xSync(real_of(f), flags); },
    [](sqlite3_file* f, sqlite3_int64* size) { return methods_of(f).xFileSize(real_of(f), size); },
    lock,
    unlock,
    check_reserved,
    [](sqlite3_file* f, int code, void* argument) { return methods_of(f).xFileControl(real_of(f), code, argument); },
    [](sqlite3_file* f) { return methods_of(f).xSectorSize(real_of(f)); },
    [](sqlite3_file* f) { return methods_of(f).xDeviceCharacteristics(real_of(f)); },
    map_index,
    lock_index,
    [](sqlite3_file*) { std::atomic_thread_fence(std::memory_order_seq_cst); },
    unmap_index,
    nullptr,
    nullptr,
};

// Opens a file other than the main database, and reports SQLITE_FULL if the disk has no space to create it. SQLite
// would retry read-only, and report only that second failure.
int open_other(const char* path, sqlite3_file* file, int flags, int* opened) {
  const int code = g_vfs.real->xOpen(g_vfs.real, path, file, flags, opened);
  if ((code & 0xFF) != SQLITE_CANTOPEN || path == nullptr || !(flags & SQLITE_OPEN_CREATE)) return code;
  const int probe = ::open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
  if (probe >= 0) ::close(probe);
  return probe < 0 && (errno == ENOSPC || errno == EDQUOT) ? SQLITE_FULL : code;
}

int open(sqlite3_vfs*, const char* path, sqlite3_file* file, int flags, int* opened) {
  if (!(flags & SQLITE_OPEN_MAIN_DB) || path == nullptr) return open_other(path, file, flags, opened);
  DatabaseFile& self = database(file);
  self.base.pMethods = nullptr;
  int how = 0;
  const int code = g_vfs.real->xOpen(g_vfs.real, path, real_of(file), flags, &how);
  if (code != SQLITE_OK) return code;
  const int access = how & SQLITE_OPEN_READONLY ? O_RDONLY : O_RDWR;
  self.locked = ::open(path, access | O_CLOEXEC | O_NOFOLLOW);
  if (self.locked < 0) {
    methods_of(file).xClose(real_of(file));
    return SQLITE_CANTOPEN;
  }
  self.level = SQLITE_LOCK_NONE;
  self.index = nullptr;
  self.path = path;
  self.base.pMethods = &kDatabaseMethods;
  self.guard.stand_before(self.base);
  if (opened != nullptr) *opened = how;
  return SQLITE_OK;
}

}  // namespace

void register_vfs() {
  sqlite3_vfs* const real = sqlite3_vfs_find("unix");
  if (real == nullptr) throw std::bad_alloc();  // SQLite could not be initialised
  static_cast<sqlite3_vfs&>(g_vfs) = *real;
  g_vfs.real = real;
  std::snprintf(g_vfs.name, sizeof g_vfs.name, "clusapi-%p", static_cast<void*>(&g_vfs));
  g_vfs.zName = g_vfs.name;
  g_vfs.pNext = nullptr;
  g_vfs.szOsFile = static_cast<int>(kFileFront) + real->szOsFile;
  g_vfs.xOpen = &open;
  sqlite3_vfs_register(&g_vfs, 0);
}

void unregister_vfs() noexcept { sqlite3_vfs_unregister(&g_vfs); }

const char* platform_vfs() noexcept { return g_vfs.name; }

}  // namespace clus::store
