#pragma once
// How SQLite reaches a database here. On POSIX systems it is SQLite's own "unix" VFS with other locks: SQLite's belong to
// the process, and the system drops them when anything in the process closes the same file - a backup, another copy of
// this library, an SQLite of the program. Ours belong to the open file (F_OFD_SETLK). Both kinds exclude each other between
// processes, so that every other SQLite can share the database. On every system a CheckpointGuard watches the locks.
#include <sqlite3.h>

namespace clus::store {

// While somebody uses SQLite (SqliteLibrary). Throws std::bad_alloc.
void register_vfs();
void unregister_vfs() noexcept;

const char* platform_vfs() noexcept;  // its name, which no other copy of the library uses

}  // namespace clus::store
