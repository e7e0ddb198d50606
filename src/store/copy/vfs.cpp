#include "store/copy/vfs.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <memory>
#include <mutex>
#include <new>
#include <string>
#include <vector>

#include "store/copy/page.hpp"
#include "store/sqlite/failure.hpp"
#include "store/sqlite/fork.hpp"
#include "store/sqlite/vfs.hpp"

namespace clus::store {
namespace {

struct Vfs : sqlite3_vfs {
  char name[48];
};
Vfs g_daemon, g_reader;
int g_users = 0;  // number of CopyVfs objects; guarded by g_open_files

sqlite3_vfs* platform() { return sqlite3_vfs_find(platform_vfs()); }

// A read-only mapping of SQLite's WAL index, the -shm file.
class Index {
 public:
  explicit Index(std::string path) : path_(std::move(path)) {}
  Index(const Index&) = delete;
  Index& operator=(const Index&) = delete;
  ~Index() {
    for (void* const view : views_) ::munmap(view, step_);
    if (file_ >= 0) ::close(file_);
  }

  int map(int region, int size, void volatile** mapped) {
    *mapped = nullptr;
    if (file_ < 0) file_ = ::open(path_.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (file_ < 0) return SQLITE_CANTOPEN;
    const auto bytes = static_cast<std::size_t>(size), start = static_cast<std::size_t>(region) * bytes;
    if (step_ == 0) step_ = std::max(bytes, static_cast<std::size_t>(::sysconf(_SC_PAGESIZE)));
    while (views_.size() * step_ < start + bytes) {
      const std::size_t begin = views_.size() * step_;
      struct stat status {};
      if (::fstat(file_, &status) != 0) return SQLITE_IOERR_SHMSIZE;
      // Succeed without a mapping if the daemon has not yet extended the file to this region.
      if (static_cast<std::size_t>(status.st_size) < begin + step_) return SQLITE_READONLY;
      views_.reserve(views_.size() + 1);
      void* const view = ::mmap(nullptr, step_, PROT_READ, MAP_SHARED, file_, static_cast<off_t>(begin));
      if (view == MAP_FAILED) return SQLITE_IOERR_SHMMAP;
      views_.push_back(view);
    }
    *mapped = static_cast<char*>(views_[start / step_]) + start % step_;
    return SQLITE_READONLY;  // from xShmMap, this code means success with a read-only mapping
  }

 private:
  const std::string path_;
  int file_ = -1;
  std::size_t step_ = 0;  // size of each mapping, in bytes
  std::vector<void*> views_;
};

class Reading {
 public:
  explicit Reading(const std::string& database)
      : page_(database.substr(0, database.rfind('/') + 1) + "copy"),
        opened_(page_->opened.load()),
        index_(database + "-shm") {}

  Index& index() noexcept { return index_; }

  int begin() noexcept {
    overwrites_ = page_->overwrites.load();
    reads_ = true;
    return page_->opened.load() == opened_ ? SQLITE_OK : SQLITE_IOERR_SHMLOCK;
  }
  void end() noexcept { reads_ = false; }

  // Returns whether the data just read is valid: the daemon has overwritten nothing since the read transaction began.
  bool holds() const noexcept {
    std::atomic_thread_fence(std::memory_order_acquire);
    return !reads_ || page_->overwrites.load() == overwrites_;
  }

 private:
  const CopyPageReader page_;
  const std::uint32_t opened_;
  std::uint32_t overwrites_ = 0;
  bool reads_ = false;
  Index index_;
};

// This VFS's sqlite3_file. The underlying VFS's file object follows it in memory, at offset kFrontSize.
struct Front {
  sqlite3_file base;
  Reading* reading;  // a reader's state, shared by its database and WAL files; unset for the writing connection
};
constexpr std::size_t kFrontSize = (sizeof(Front) + 15) / 16 * 16;

Reading& reading(sqlite3_file* file) { return *reinterpret_cast<Front*>(file)->reading; }
sqlite3_file* real_of(sqlite3_file* file) {
  return reinterpret_cast<sqlite3_file*>(reinterpret_cast<char*>(file) + kFrontSize);
}
const sqlite3_io_methods& methods_of(sqlite3_file* file) { return *real_of(file)->pMethods; }

int close(sqlite3_file* file) {
  const int code = methods_of(file).xClose(real_of(file));
  file->pMethods = nullptr;
  return code;
}
int read(sqlite3_file* file, void* bytes, int size, sqlite3_int64 at) {
  return methods_of(file).xRead(real_of(file), bytes, size, at);
}
int write(sqlite3_file* file, const void* bytes, int size, sqlite3_int64 at) {
  return methods_of(file).xWrite(real_of(file), bytes, size, at);
}
int truncate(sqlite3_file* file, sqlite3_int64 size) { return methods_of(file).xTruncate(real_of(file), size); }
int sync(sqlite3_file* file, int flags) { return methods_of(file).xSync(real_of(file), flags); }
int file_size(sqlite3_file* file, sqlite3_int64* size) { return methods_of(file).xFileSize(real_of(file), size); }
int control(sqlite3_file* file, int code, void* argument) {
  return methods_of(file).xFileControl(real_of(file), code, argument);
}
int sector_size(sqlite3_file* file) { return methods_of(file).xSectorSize(real_of(file)); }
int characteristics(sqlite3_file* file) { return methods_of(file).xDeviceCharacteristics(real_of(file)); }

int grant(sqlite3_file*, int) { return SQLITE_OK; }
int not_reserved(sqlite3_file*, int* reserved) {
  *reserved = 0;
  return SQLITE_OK;
}
void barrier(sqlite3_file*) { std::atomic_thread_fence(std::memory_order_seq_cst); }

// The daemon's xShmMap. On mapping the first region, takes and keeps all WAL index locks in shared mode, so that no
// other SQLite can write.
int map_index(sqlite3_file* file, int region, int size, int extend, void volatile** mapped) {
  const int code = methods_of(file).xShmMap(real_of(file), region, size, extend, mapped);
  if (code != SQLITE_OK || region != 0) return code;
  return methods_of(file).xShmLock(real_of(file), 0, SQLITE_SHM_NLOCK, SQLITE_SHM_LOCK | SQLITE_SHM_SHARED);
}

const sqlite3_io_methods kDaemonMethods = {
    2,
    close,
    read,
    write,
    truncate,
    sync,
    file_size,
    grant,
    grant,
    not_reserved,
    control,
    sector_size,
    characteristics,
    map_index,
    [](sqlite3_file*, int, int, int) { return SQLITE_OK; },
    barrier,
    [](sqlite3_file* file, int remove) { return methods_of(file).xShmUnmap(real_of(file), remove); },
    nullptr,
    nullptr,
};

int read_checked(sqlite3_file* file, void* bytes, int size, sqlite3_int64 at) {
  const int code = read(file, bytes, size, at);
  return reading(file).holds() ? code : SQLITE_BUSY_SNAPSHOT;
}

// The readers' xShmLock, which takes no real lock. A read lock only begins or ends the check for overwrites. The write
// lock is reported as busy: SQLite requests it when the index looks inconsistent, and should wait for the daemon.
int lock_index(sqlite3_file* file, int first, int, int flags) {
  constexpr int kWriter = 0, kFirstReader = 3;
  if (first >= kFirstReader && (flags & SQLITE_SHM_SHARED)) {
    if (flags & SQLITE_SHM_LOCK) return reading(file).begin();
    reading(file).end();
    return SQLITE_OK;
  }
  const bool refused = first == kWriter || (flags & SQLITE_SHM_EXCLUSIVE);
  return refused && (flags & SQLITE_SHM_LOCK) ? SQLITE_BUSY : SQLITE_OK;
}

int close_database(sqlite3_file* file) {
  delete reinterpret_cast<Front*>(file)->reading;
  return close(file);
}

const sqlite3_io_methods kReaderMethods = {
    2,
    close_database,
    read_checked,
    [](sqlite3_file*, const void*, int, sqlite3_int64) { return SQLITE_READONLY; },
    [](sqlite3_file*, sqlite3_int64) { return SQLITE_READONLY; },
    sync,
    file_size,
    [](sqlite3_file*, int level) { return level <= SQLITE_LOCK_SHARED ? SQLITE_OK : SQLITE_BUSY; },
    grant,
    not_reserved,
    control,
    sector_size,
    characteristics,
    [](sqlite3_file* file, int region, int size, int, void volatile** mapped) {
      try {
        return reading(file).index().map(region, size, mapped);
      } catch (const std::bad_alloc&) {
        return SQLITE_NOMEM;
      }
    },
    lock_index,
    barrier,
    [](sqlite3_file*, int) { return SQLITE_OK; },
    nullptr,
    nullptr,
};

const sqlite3_io_methods kLogMethods = [] {
  sqlite3_io_methods methods = kReaderMethods;
  methods.iVersion = 1;
  methods.xClose = close;
  return methods;
}();

int open_behind(const char* path, sqlite3_file* file, int flags, int* opened) {
  file->pMethods = nullptr;
  sqlite3_vfs* const real = platform();
  return real->xOpen(real, path, real_of(file), flags, opened);
}

int open_as_daemon(sqlite3_vfs*, const char* path, sqlite3_file* file, int flags, int* opened) {
  sqlite3_vfs* const real = platform();
  if (!(flags & SQLITE_OPEN_MAIN_DB)) return real->xOpen(real, path, file, flags, opened);
  int code = open_behind(path, file, flags, opened);
  if (code != SQLITE_OK) return code;
  code = methods_of(file).xLock(real_of(file), SQLITE_LOCK_SHARED);
  if (code == SQLITE_OK)
    file->pMethods = &kDaemonMethods;
  else
    methods_of(file).xClose(real_of(file));
  return code;
}

int open_as_reader(sqlite3_vfs*, const char* path, sqlite3_file* file, int flags, int* opened) {
  file->pMethods = nullptr;
  const bool is_database = flags & SQLITE_OPEN_MAIN_DB;
  // A reader opens only the database and its WAL. SQLite keeps all temporary data in memory.
  if (!is_database && !(flags & SQLITE_OPEN_WAL)) return SQLITE_CANTOPEN;
  std::unique_ptr<Reading> own;
  try {
    if (is_database) own = std::make_unique<Reading>(path);
  } catch (const Failure&) {
    return SQLITE_NOMEM;
  } catch (const std::bad_alloc&) {
    return SQLITE_NOMEM;
  }
  const int wanted = (flags & ~(SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE)) | SQLITE_OPEN_READONLY;
  const int code = open_behind(path, file, wanted, opened);
  if (code != SQLITE_OK) return code;
  reinterpret_cast<Front*>(file)->reading = is_database ? own.release() : &reading(sqlite3_database_file_object(path));
  file->pMethods = is_database ? &kReaderMethods : &kLogMethods;
  return SQLITE_OK;
}

void add(Vfs& vfs, const char* name, decltype(sqlite3_vfs::xOpen) open) {
  const sqlite3_vfs* const real = platform();
  static_cast<sqlite3_vfs&>(vfs) = *real;
  std::snprintf(vfs.name, sizeof vfs.name, "%s-%s", real->zName, name);
  vfs.zName = vfs.name;
  vfs.pNext = nullptr;
  vfs.szOsFile = static_cast<int>(kFrontSize) + real->szOsFile;
  vfs.xOpen = open;
  sqlite3_vfs_register(&vfs, 0);
}

}  // namespace

CopyVfs::CopyVfs() {
  const std::lock_guard lock(g_open_files);
  if (g_users++ != 0) return;
  add(g_daemon, "daemon", open_as_daemon);
  add(g_reader, "reader", open_as_reader);
  g_reader.xDelete = [](sqlite3_vfs*, const char*, int) { return SQLITE_READONLY; };
}

CopyVfs::~CopyVfs() {
  const std::lock_guard lock(g_open_files);
  if (--g_users != 0) return;
  sqlite3_vfs_unregister(&g_reader);
  sqlite3_vfs_unregister(&g_daemon);
}

const char* CopyVfs::daemon() noexcept { return g_daemon.name; }
const char* CopyVfs::reader() noexcept { return g_reader.name; }

}  // namespace clus::store
