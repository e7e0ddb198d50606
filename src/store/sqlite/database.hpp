#pragma once
// SQLite with destructors: the library, a connection, a prepared statement, a transaction. Every error is logged once
// and thrown as Failure. None of these locks anything: a connection has one user at a time.
#include <sqlite3.h>

#include <chrono>
#include <cstdint>
#include <string_view>

#include "store/sqlite/failure.hpp"

namespace clus::store {

// Held by everybody who uses SQLite. SQLite is a part of this library, and the last one to let go shuts it down, so that
// nothing stays behind after unloading. The system's library, if that was chosen, is not ours to shut down.
class SqliteLibrary {
 public:
  SqliteLibrary();
  ~SqliteLibrary();
  SqliteLibrary(const SqliteLibrary&) = delete;
  SqliteLibrary& operator=(const SqliteLibrary&) = delete;
};

class Database {
 public:
  // Opens an existing file, or makes one. `vfs` null: SQLite's default one.
  enum class Missing { Fail, Create };
  Database(const std::string& path, Missing missing, const char* vfs, int busy_limit_ms);
  Database(const Database&) = delete;
  Database& operator=(const Database&) = delete;
  ~Database();

  sqlite3* handle() const noexcept { return handle_; }
  void exec(const char* sql);
  std::int64_t number(const char* sql);   // the one integer that `sql` yields
  std::int64_t changes() const noexcept { return sqlite3_changes(handle_); }
  bool has_moved() const noexcept;        // whether another file, or none, has its place
  bool has_recovered_log() const noexcept;   // see CheckpointGuard

  // Brings the whole log of changes into the database once it has grown by enough since that was last tried, so that the
  // next writer begins it anew. Keeps other writers away meanwhile. Nothing is lost when it fails: it is tried again later.
  // `written`: bytes of the last transaction. Large ones get a longer log, or nearly each would wait for this, too.
  void tidy_log(std::size_t written) noexcept;
  void empty_log() noexcept;   // the same at once, and gives the log's room on the disk back

  [[noreturn]] void fail_with(int code, const char* doing) const;

 private:
  friend class Transaction;
  void checkpoint(int mode) noexcept;
  static int wait_for_lock(void* database, int tries) noexcept;
  static int note_frames(void* database, sqlite3*, const char*, int frames) noexcept;

  sqlite3* handle_ = nullptr;
  std::chrono::milliseconds busy_limit_;   // 0: does not wait
  int frames_ = 0;                         // in the log after the last commit
  int tidied_ = 0;                         // when tidy_log() last did something
  bool has_large_ = false;                 // transactions, since then
  std::chrono::steady_clock::time_point busy_since_;
};

class Statement {
 public:
  Statement(Database& database, const char* sql);
  Statement(const Statement&) = delete;
  Statement& operator=(const Statement&) = delete;
  ~Statement() { sqlite3_finalize(handle_); }

 private:
  friend class Query;
  friend class Transaction;
  Database& database_;
  sqlite3_stmt* handle_ = nullptr;
};

// One use of a statement, from binding to reset. What is bound outlives it.
class Query {
 public:
  template <class... Values>
  explicit Query(Statement& statement, const Values&... values)
      : database_(statement.database_), handle_(statement.handle_) {
    [[maybe_unused]] int index = 0;
    (bind(++index, values), ...);
  }
  Query(const Query&) = delete;
  Query& operator=(const Query&) = delete;
  ~Query() { sqlite3_reset(handle_); }

  bool step();                       // false: no further row
  void run() { while (step()) {} }
  std::int64_t integer(int column) const noexcept { return sqlite3_column_int64(handle_, column); }
  std::string_view blob(int column) const;   // until the next step

  void bind(int index, std::int64_t value) { sqlite3_bind_int64(handle_, index, value); }
  void bind(int index, std::string_view value);

 private:
  Database& database_;
  sqlite3_stmt* const handle_;
};

// BEGIN to COMMIT; whatever happens in between without commit() is rolled back.
class Transaction {
 public:
  Transaction(Database& database, Statement& begin, Statement& commit, Statement& rollback);

  // The same in two steps, of which the first does not wait. False: somebody else has the lock.
  static bool try_begin(Database& database, Statement& begin);
  Transaction(Database& database, Statement& commit, Statement& rollback) noexcept
      : database_(database), commit_(commit), rollback_(rollback) {}
  Transaction(const Transaction&) = delete;
  Transaction& operator=(const Transaction&) = delete;
  ~Transaction();

  // OutcomeUnknown when the disk failed so late that the transaction may be found committed after a crash.
  void commit();

 private:
  Database& database_;
  Statement& commit_;
  Statement& rollback_;
};

}  // namespace clus::store
