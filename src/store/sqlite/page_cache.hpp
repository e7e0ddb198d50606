#pragma once
// Keeps the cost of a commit independent of the size of SQLite's page cache.
//
// To swap the numbers of two B-tree pages, SQLite parks one page under the number of the lock-byte page, which lies at
// 1 GiB. The cache remembers that number as its highest key, so the commit searches every cached page for keys beyond
// the end of the file. This module passes all calls on to SQLite's cache, with the lowest key for the parked page.

namespace clus::store {

// Installs the mapping of keys. Does nothing if SQLite is initialized or has the mapping already. The setting applies
// to all users of that copy of SQLite, so it must not be made in the system's library. Not thread-safe:
// SqliteLibrary calls this function under its lock.
void configure_page_cache() noexcept;

}  // namespace clus::store
