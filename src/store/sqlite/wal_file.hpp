#pragma once
// SQLite's write-ahead log as a file of `real`, the system's VFS. SQLite writes each frame in two steps, the head and
// then the page. This file gathers the frames of a commit and gives them to the system in few calls.
#include <sqlite3.h>

namespace clus::store {

// Codes for xFileControl, which enclose a commit. Frames wait only in between, and only until the last one is written.
// A frame that outlasted its transaction would overwrite that of the next writer, so kWalCommitEnds drops what is left.
inline constexpr int kWalCommitBegins = 0x434C'0001, kWalCommitEnds = 0x434C'0002;

int wal_file_size(const sqlite3_vfs& real) noexcept;  // bytes of the object that SQLite provides

// xOpen for a file with SQLITE_OPEN_WAL.
int open_wal_file(sqlite3_vfs* real, const char* path, sqlite3_file* file, int flags, int* opened) noexcept;

}  // namespace clus::store
