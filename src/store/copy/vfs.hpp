#pragma once
// The SQLite VFSs for the replica's database, which only the daemon writes and all other processes read.
//
// Readers take no locks, because any user who can read a file can also lock it and block the daemon indefinitely.
// Instead, a reader notes CopyPage::overwrites where SQLite would take a read lock. The daemon increments that counter
// before it overwrites anything that a reader may still need: before a checkpoint, and before the write-ahead log
// restarts. Any page that the reader fetches afterwards fails with SQLITE_BUSY_SNAPSHOT. So SQLite never sees
// inconsistent pages, and the reader retries.
//
// The daemon has one connection, so it needs no lock between its threads. While the database is open, the daemon holds
// shared locks, which keep every other SQLite from writing, and which no reader can block.
//
// Readers rely on three things that SQLite does not document: SQLITE_READONLY from xShmMap means success,
// SQLITE_BUSY_SNAPSHOT from xRead reaches the caller, and a reader takes its lock before it reads a page. The tests in
// tests/store/copy fail with a version that differs.
#include "store/sqlite/database.hpp"

namespace clus::store {

// Keeps the daemon's and the readers' SQLite VFS registered while any instance exists. daemon() and reader() return
// their names.
class CopyVfs {
 public:
  CopyVfs();
  CopyVfs(const CopyVfs&) = delete;
  CopyVfs& operator=(const CopyVfs&) = delete;
  ~CopyVfs();

  static const char* daemon() noexcept;
  static const char* reader() noexcept;

 private:
  const SqliteLibrary library_;
};

}  // namespace clus::store
