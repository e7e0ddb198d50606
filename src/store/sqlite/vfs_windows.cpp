#include "store/sqlite/vfs.hpp"

#include <cstdio>
#include <new>

#include "store/sqlite/checkpoint_guard.hpp"
#include "store/sqlite/windows_path.hpp"

// Locks belong to the open file there, anyway: this is SQLite's own VFS, with a guard behind its object for each database.
namespace clus::store {
namespace {

struct OurVfs : sqlite3_vfs {
  char name[40];
  sqlite3_vfs* real;
  int guard_offset;  // bytes
};
OurVfs g_vfs;

int open_guarded(sqlite3_vfs*, const char* path, sqlite3_file* file, int flags, int* opened) {
  const int code = g_vfs.real->xOpen(g_vfs.real, path, file, flags, opened);
  if (code == SQLITE_OK && (flags & SQLITE_OPEN_MAIN_DB) != 0)
    (new (reinterpret_cast<char*>(file) + g_vfs.guard_offset) CheckpointGuard)->stand_before(*file);
  return code;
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
  g_vfs.guard_offset = (real->szOsFile + 7) / 8 * 8;
  g_vfs.szOsFile = g_vfs.guard_offset + static_cast<int>(sizeof(CheckpointGuard));
  g_vfs.xOpen = &open_guarded;
  sqlite3_vfs_register(&g_vfs, 0);
}

void unregister_vfs() noexcept { sqlite3_vfs_unregister(&g_vfs); }

const char* platform_vfs() noexcept { return g_vfs.name; }

bool outlast_readers(const std::string& path) noexcept {
  try {
    const std::wstring name = to_wide(path);
    return despite_readers([&] {
      const HANDLE file = CreateFileW(name.c_str(), GENERIC_WRITE, kShareAll, nullptr, OPEN_EXISTING, 0, nullptr);
      return file != INVALID_HANDLE_VALUE && CloseHandle(file);
    });
  } catch (const std::bad_alloc&) {
    return false;
  }
}

}  // namespace clus::store
