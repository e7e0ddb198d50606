#include "store/sqlite/layout.hpp"

#include "store/sqlite/file.hpp"

namespace clus::store {
namespace {

constexpr char kToIndexed[] =
    "ALTER TABLE kv RENAME TO packed;"
    "CREATE TABLE kv(key BLOB PRIMARY KEY NOT NULL, create_rev INTEGER NOT NULL, mod_rev INTEGER NOT NULL,"
    " version INTEGER NOT NULL, value BLOB NOT NULL);"
    "INSERT INTO kv SELECT * FROM packed;"
    "DROP TABLE packed;";

constexpr auto kLargeLength = static_cast<std::int64_t>(kLargeValue);

template <class... Values>
bool finds_row(Database& database, const char* sql, const Values&... values) {
  Statement statement(database, sql);
  return Query(statement, values...).step();
}

bool is_packed(Database& database) {
  return finds_row(database, "SELECT 1 FROM sqlite_master WHERE name = 'kv' AND sql LIKE '%WITHOUT ROWID'");
}

// Returns whether the disk has space to convert the table. The new table needs space in both the write-ahead log and
// the database. If it fitted only in the log, the disk would stay full.
bool has_room_for_index(Database& database) {
  constexpr std::int64_t kTimes = 3;  // multiple of the table's size: WAL, database and partly filled pages
  const std::int64_t bytes = database.number("SELECT sum(2 * length(key) + length(value) + 32) FROM kv");
  const auto space = free_space(sqlite3_db_filename(database.handle(), "main"));
  return !space || *space >= kTimes * bytes;
}

}  // namespace

bool needs_index(Database& database) {
  return is_packed(database) && finds_row(database, "SELECT 1 FROM kv WHERE length(value) >= ?1", kLargeLength);
}

bool needs_index_since(Database& database, Revision revision) {
  if (!is_packed(database)) return false;
  // A change log entry is at least as long as any value that it wrote. So if the log reaches back to `revision` and has
  // no large entry, the table need not be scanned.
  const bool is_logged = finds_row(database, "SELECT 1 FROM log WHERE rev = ?1", revision + 1);
  if (is_logged &&
      !finds_row(database, "SELECT 1 FROM log WHERE rev > ?1 AND length(changes) >= ?2", revision, kLargeLength))
    return false;
  return needs_index(database);
}

bool make_indexed(Database& database) {
  if (!is_packed(database)) return true;
  if (!has_room_for_index(database)) return false;
  database.exec(kToIndexed);
  return true;
}

}  // namespace clus::store
