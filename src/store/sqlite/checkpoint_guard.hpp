#pragma once
// Prevents a checkpoint from running concurrently with a commit, across all processes.
//
// If a checkpoint does not get the write lock in time, SQLite lets it continue without. A commit may then restart the
// write-ahead log. Before 3.51.3, the checkpoint can miss the restart and wrongly mark frames as copied, which loses
// commits: https://sqlite.org/wal.html#walresetbug.
//
// A checkpoint locks the first read mark exclusively before it copies anything (https://sqlite.org/walformat.html). The
// guard grants that lock only to a connection that has the write lock. Any other checkpoint, including every passive
// one, finds the database busy and copies nothing. The checkpoint of the last connection to close runs alone, and takes
// neither lock.
#include <sqlite3.h>

namespace clus::store {

// Intercepts the WAL index locks of one database file. Lives in the memory that SQLite allocates for the file, so it
// must need no constructor or destructor.
class CheckpointGuard {
 public:
  // Installs the guard on a newly opened database, by replacing its xShmLock method.
  void stand_before(sqlite3_file& database) noexcept;

  // Returns whether the connection of this file has held the recovery lock. The first connection to open a database
  // always takes that lock, to rebuild the log's index. Returns false for a file without a guard.
  static bool has_recovered_log(const sqlite3_file& database) noexcept;

 private:
  static CheckpointGuard& of(const sqlite3_file& database) noexcept;
  static int lock(sqlite3_file* database, int offset, int count, int flags) noexcept;

  sqlite3_io_methods methods_;  // must be first: of() casts the file's pMethods back to the guard
  const sqlite3_io_methods* real_;
  bool has_write_lock_, has_recovered_log_;
};

}  // namespace clus::store
