#pragma once
// The SQLite VFS for state folders. On POSIX systems, it is SQLite's "unix" VFS with different locks. SQLite's own
// locks belong to the process, and are lost when any code in the process closes the same file: a backup, another copy
// of this library, or the program's own SQLite. This VFS's locks belong to the open file (F_OFD_SETLK). The two kinds
// conflict with each other, so any other SQLite can share the database. On every system, a CheckpointGuard intercepts
// the WAL index locks.
#include <sqlite3.h>

namespace clus::store {

// Registers the VFS with SQLite. SqliteLibrary keeps it registered while SQLite is in use. Throws std::bad_alloc.
void register_vfs();
void unregister_vfs() noexcept;

const char* platform_vfs() noexcept;  // returns the VFS's name, which is unique to this copy of the library

}  // namespace clus::store
