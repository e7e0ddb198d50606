#include "store/sqlite/vfs.hpp"

#include <cstdio>
#include <mutex>
#include <new>

#include "base/file_retry_windows.hpp"
#include "base/sync.hpp"
#include "store/sqlite/checkpoint_guard.hpp"
#include "store/sqlite/windows_path.hpp"

// Wraps SQLite's own Windows VFS, whose locks already belong to the open file, and adds a CheckpointGuard to each
// database. Every method that opens a file by name runs under the account of the process, without impersonation.
namespace clus::store {
namespace {

struct OurVfs : sqlite3_vfs {
  char name[40];
  sqlite3_vfs* real;
  int extension_offset;  // bytes
};
OurVfs g_vfs;
Mutex g_index_locks_mutex;

// This VFS's data for a main database. It follows SQLite's file object in memory.
struct Extension {
  const sqlite3_io_methods* real;
  const char* path;  // owned by SQLite, and valid until the file is closed
  CheckpointGuard guard;
  sqlite3_io_methods methods;
};

Extension* extension_of(sqlite3_file* database) {
  return reinterpret_cast<Extension*>(reinterpret_cast<char*>(database) + g_vfs.extension_offset);
}

// Waits until the file is writable, and holds it open while `open` runs, which keeps virus scanners from locking it. If
// a scanner denied write access, SQLite would open the file read-only instead of waiting. A permanent failure is left
// for SQLite to report.
template <class Open>
int while_writable(const char* path, const char* suffix, DWORD disposition, const Open& open) {
  HANDLE held = INVALID_HANDLE_VALUE;
  try {
    const std::wstring name = to_wide(std::string(path) + suffix);
    access_file(name, [&] {
      held = CreateFileW(name.c_str(), GENERIC_READ | GENERIC_WRITE, kShareAll, nullptr, disposition,
                         FILE_ATTRIBUTE_NORMAL, nullptr);
      return held != INVALID_HANDLE_VALUE;
    });
  } catch (const std::bad_alloc&) {
    return SQLITE_IOERR_NOMEM;
  }
  const int code = open();
  if (held != INVALID_HANDLE_VALUE) CloseHandle(held);
  return code;
}

// Implements xShmMap, and retries if truncating the WAL index fails. Windows refuses that while any view of the file
// exists (SetEndOfFile, Remarks), and an exiting process's view outlives its locks.
int map_index(sqlite3_file* database, int region, int size, int extend, void volatile** memory) {
  const ProcessIdentity identity;
  const Extension& extension = *extension_of(database);
  const auto map = [&] {
    for (FileRetry retry;;) {
      const int code = extension.real->xShmMap(database, region, size, extend, memory);
      if (code != SQLITE_IOERR_TRUNCATE || !retry.pause()) return code;
    }
  };
  return region == 0 ? while_writable(extension.path, "-shm", OPEN_ALWAYS, map) : map();
}

// Serializes xShmLock, which never blocks. On a network share, the connections of a process lock the WAL index through
// one handle. SQLite 3.53.4 checks their locks under its mutex, but takes and records them outside it, so two threads
// can leak or lose a lock.
int lock_index(sqlite3_file* database, int offset, int count, int flags) {
  const std::lock_guard lock(g_index_locks_mutex);
  return extension_of(database)->real->xShmLock(database, offset, count, flags);
}

int unmap_index(sqlite3_file* database, int remove) {
  const ProcessIdentity identity;
  return extension_of(database)->real->xShmUnmap(database, remove);
}

void extend_database(sqlite3_file* database, const char* path) {
  auto* const extension = new (extension_of(database)) Extension{database->pMethods, path, {}, *database->pMethods};
  extension->methods.xShmMap = &map_index;
  extension->methods.xShmLock = &lock_index;
  extension->methods.xShmUnmap = &unmap_index;
  database->pMethods = &extension->methods;
  extension->guard.stand_before(*database);
}

int open_guarded(sqlite3_vfs*, const char* path, sqlite3_file* file, int flags, int* opened) {
  const ProcessIdentity identity;
  file->pMethods = nullptr;
  const auto open = [&] { return g_vfs.real->xOpen(g_vfs.real, path, file, flags, opened); };
  const bool waits =
      path != nullptr && (flags & (SQLITE_OPEN_READWRITE | SQLITE_OPEN_EXCLUSIVE)) == SQLITE_OPEN_READWRITE;
  const int code =
      waits ? while_writable(path, "", flags & SQLITE_OPEN_CREATE ? OPEN_ALWAYS : OPEN_EXISTING, open) : open();
  if (code == SQLITE_OK && (flags & SQLITE_OPEN_MAIN_DB) != 0) extend_database(file, path);
  return code;
}

int delete_as_process(sqlite3_vfs*, const char* path, int sync_folder) {
  const ProcessIdentity identity;
  return g_vfs.real->xDelete(g_vfs.real, path, sync_folder);
}

int access_as_process(sqlite3_vfs*, const char* path, int flags, int* result) {
  const ProcessIdentity identity;
  return g_vfs.real->xAccess(g_vfs.real, path, flags, result);
}

}  // namespace

void register_vfs() {
  sqlite3_vfs* const real = sqlite3_vfs_find("win32-longpath");
  if (real == nullptr) throw std::bad_alloc();  // SQLite could not be initialised
  static_cast<sqlite3_vfs&>(g_vfs) = *real;
  g_vfs.real = real;
  std::snprintf(g_vfs.name, sizeof g_vfs.name, "clusapi-%p", static_cast<void*>(&g_vfs));
  g_vfs.zName = g_vfs.name;
  g_vfs.pNext = nullptr;
  g_vfs.extension_offset = (real->szOsFile + 7) / 8 * 8;
  g_vfs.szOsFile = g_vfs.extension_offset + static_cast<int>(sizeof(Extension));
  g_vfs.xOpen = &open_guarded;
  g_vfs.xDelete = &delete_as_process;
  g_vfs.xAccess = &access_as_process;
  sqlite3_vfs_register(&g_vfs, 0);
}

void unregister_vfs() noexcept { sqlite3_vfs_unregister(&g_vfs); }

const char* platform_vfs() noexcept { return g_vfs.name; }

}  // namespace clus::store
