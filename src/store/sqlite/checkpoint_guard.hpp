#pragma once
// Keeps checkpoints and commits of a database apart, in all processes.
//
// SQLite lets a checkpoint go on without the write lock when it does not get that in time. A commit may then begin the log
// anew. Before 3.51.3 the checkpoint can miss this and mark frames as copied that are not, which loses commits:
// https://sqlite.org/wal.html#walresetbug.
//
// A checkpoint locks the first read mark exclusively before it copies anything (https://sqlite.org/walformat.html). The guard
// grants that lock only to a connection that has the write lock. Any other checkpoint finds the database busy and copies
// nothing, so a passive one never does. The checkpoint of the last connection to close takes neither lock: it is alone.
#include <sqlite3.h>

namespace clus::store {

// Lies in the memory that SQLite provides for a file, and needs no constructor or destructor.
class CheckpointGuard {
 public:
  // Takes over the locks of the log's index from the methods of a database that has just been opened.
  void stand_before(sqlite3_file& database) noexcept;

  // Returns whether the connection of this file has held the recovery lock. The first connection to open a database
  // always takes that lock, to rebuild the log's index. Returns false for a file without a guard.
  static bool has_recovered_log(const sqlite3_file& database) noexcept;

 private:
  static CheckpointGuard& of(const sqlite3_file& database) noexcept;
  static int lock(sqlite3_file* database, int offset, int count, int flags) noexcept;

  sqlite3_io_methods methods_;  // first: the file's pointer to them leads to the guard
  const sqlite3_io_methods* real_;
  bool has_write_lock_, has_recovered_log_;
};

}  // namespace clus::store
