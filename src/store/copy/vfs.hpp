#pragma once
// How SQLite reaches the database of a copy, which the daemon alone writes and others may only read.
//
// Readers take no locks: whoever may read a file may also lock it, and would keep the daemon waiting for as long as he likes.
// What SQLite does under a reader's lock is checked instead. A reader remembers `overwrites` of the CopyPage where it would
// take the lock. The daemon moves that number before it writes where such a reader may still have to read: before a
// checkpoint brings the log of changes into the database, and before the log begins anew. A page that a reader gets
// afterwards is refused with SQLITE_BUSY_SNAPSHOT. So SQLite never sees pages that do not fit together, and the reader
// begins again.
//
// The daemon needs no lock between its own threads, as it has one connection. It holds shared locks as long as it has the
// database open, which keep every other SQLite from writing and cannot be refused because of a reader.
//
// Readers rely on three things that SQLite does not document: SQLITE_READONLY from xShmMap means success,
// SQLITE_BUSY_SNAPSHOT from xRead reaches the caller, and a reader takes its lock before it reads a page. The tests in
// tests/store/copy fail with a version that differs.
#include "store/sqlite/database.hpp"

namespace clus::store {

// The two ways to open a copy; they can be used while one of these exists.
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
