#include "store/sqlite/wal_file.hpp"

#include <cstddef>
#include <cstring>
#include <memory>
#include <new>
#include <utility>

namespace clus::store {
namespace {

// A frame: https://sqlite.org/fileformat2.html#wal_file_format.
constexpr int kHead = 24, kPage = 4096, kFrame = kHead + kPage;  // bytes
constexpr int kRoom = 31 * kFrame;                               // SQLite's VFS writes less than 128 KiB at once

// Only the last frame of a commit tells the size of the database.
bool ends_commit(const char* head) { return (head[4] | head[5] | head[6] | head[7]) != 0; }

// SQLite's own object for the file lies right behind it.
struct WalFile : sqlite3_file {
  bool gathers = false;
  std::unique_ptr<char[]> frames;  // kRoom bytes, from the first commit on
  int waiting = 0;                 // bytes of them
  sqlite3_int64 at = 0;            // where they belong
};
constexpr std::size_t kWalFrontSize = (sizeof(WalFile) + 15) / 16 * 16;

WalFile& front(sqlite3_file* file) { return *static_cast<WalFile*>(file); }
sqlite3_file* real_wal_of(sqlite3_file* file) {
  return reinterpret_cast<sqlite3_file*>(reinterpret_cast<char*>(file) + kWalFrontSize);
}

// Before anything else is done with the file.
int flush(sqlite3_file* file) {
  WalFile& self = front(file);
  if (self.waiting == 0) return SQLITE_OK;
  return real_wal_of(file)->pMethods->xWrite(real_wal_of(file), self.frames.get(), std::exchange(self.waiting, 0),
                                             self.at);
}

// Calls a method of SQLite's own object.
template <auto Method, class... Arguments>
int pass_on(sqlite3_file* file, Arguments... arguments) {
  if (const int code = flush(file); code != SQLITE_OK) return code;
  return (real_wal_of(file)->pMethods->*Method)(real_wal_of(file), arguments...);
}

int write(sqlite3_file* file, const void* bytes, int size, sqlite3_int64 at) {
  WalFile& self = front(file);
  if (self.waiting == 0) self.at = at;
  const bool is_next = at == self.at + self.waiting && size == (self.waiting % kFrame == 0 ? kHead : kPage);
  if (!self.gathers || !is_next) {
    self.gathers = self.gathers && at == 0;  // frames follow the header of a new log; any other order ends it
    return pass_on<&sqlite3_io_methods::xWrite>(file, bytes, size, at);
  }
  std::memcpy(self.frames.get() + self.waiting, bytes, static_cast<std::size_t>(size));
  self.waiting += size;
  if (size == kHead) return SQLITE_OK;
  self.gathers = !ends_commit(self.frames.get() + self.waiting - kFrame);
  return self.gathers && self.waiting < kRoom ? SQLITE_OK : flush(file);
}

int control(sqlite3_file* file, int code, void* argument) {
  if (code != kWalCommitBegins && code != kWalCommitEnds)
    return pass_on<&sqlite3_io_methods::xFileControl>(file, code, argument);
  WalFile& self = front(file);
  if (!self.frames) self.frames.reset(new (std::nothrow) char[kRoom]);
  self.gathers = code == kWalCommitBegins && self.frames;
  self.waiting = 0;
  return SQLITE_OK;
}

int close_wal(sqlite3_file* file) {
  front(file).frames.reset();
  file->pMethods = nullptr;
  return real_wal_of(file)->pMethods->xClose(real_wal_of(file));
}

// Nobody locks a log or maps it.
const sqlite3_io_methods kMethods = {
    1,
    close_wal,
    pass_on<&sqlite3_io_methods::xRead, void*, int, sqlite3_int64>,
    write,
    pass_on<&sqlite3_io_methods::xTruncate, sqlite3_int64>,
    pass_on<&sqlite3_io_methods::xSync, int>,
    pass_on<&sqlite3_io_methods::xFileSize, sqlite3_int64*>,
    pass_on<&sqlite3_io_methods::xLock, int>,
    pass_on<&sqlite3_io_methods::xUnlock, int>,
    pass_on<&sqlite3_io_methods::xCheckReservedLock, int*>,
    control,
    [](sqlite3_file* file) { return real_wal_of(file)->pMethods->xSectorSize(real_wal_of(file)); },
    [](sqlite3_file* file) { return real_wal_of(file)->pMethods->xDeviceCharacteristics(real_wal_of(file)); },
    nullptr,
    nullptr,
    nullptr,
    nullptr,
    nullptr,
    nullptr,
};

}  // namespace

int wal_file_size(const sqlite3_vfs& real) noexcept { return static_cast<int>(kWalFrontSize) + real.szOsFile; }

int open_wal_file(sqlite3_vfs* real, const char* path, sqlite3_file* file, int flags, int* opened) noexcept {
  new (file) WalFile;
  file->pMethods = nullptr;
  const int code = real->xOpen(real, path, real_wal_of(file), flags, opened);
  if (code == SQLITE_OK) file->pMethods = &kMethods;
  return code;
}

}  // namespace clus::store
