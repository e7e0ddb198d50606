#include "store/sqlite/snapshot.hpp"

#include <sqlite3.h>

#include <string>
#include <string_view>
#include <utility>

#include "store/memory/memory_store.hpp"
#include "store/sqlite/database.hpp"
#include "store/sqlite/failure.hpp"
#include "store/sqlite/file.hpp"
#include "store/sqlite/schema.hpp"

namespace clus::store {
namespace {

// Limits for each transaction that copies rows into memory. A row larger than kBytesAtOnce is copied alone.
constexpr std::size_t kRowsAtOnce = 1'000, kBytesAtOnce = kMaxTxnBytes / 4;

struct CloseDatabase {
  void operator()(sqlite3* database) const { sqlite3_close(database); }
};
struct Finalize {
  void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
};
using Connection = std::unique_ptr<sqlite3, CloseDatabase>;

// Returns the "file:" URI of a path, with the characters %, ? and # escaped.
std::string uri_of(const std::string& path) {
  std::string uri = "file:";
  for (const char c : path) {
    if (c == '%')
      uri += "%25";
    else if (c == '?')
      uri += "%3f";
    else if (c == '#')
      uri += "%23";
    else
      uri += c;
  }
  return uri;
}

[[noreturn]] void fail_to_read(sqlite3* database, const std::string& path, bool changes_beside) {
  const int code = sqlite3_errcode(database) & 0xFF;
  const std::string what = path + " cannot be read: " + sqlite3_errstr(code);
#if !defined(_WIN32)
  if (code == SQLITE_CANTOPEN) fail_if_out_of_descriptors(sqlite3_system_errno(database), what);
#endif
  if (code == SQLITE_NOMEM) throw std::bad_alloc();
  if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB || code == SQLITE_ERROR) fail(Error::DatabaseCorrupt, what);
  if (!changes_beside) fail(Error::ReadFault, what);
  fail(Error::ReadFault, path +
                             " has a write-ahead log that cannot be read without write access. Open it once with write "
                             "access to the state folder");
}

std::string_view blob(sqlite3_stmt* row, int column) {
  const void* const bytes = sqlite3_column_blob(row, column);
  return {static_cast<const char*>(bytes), static_cast<std::size_t>(sqlite3_column_bytes(row, column))};
}

// Returns the integer result of a pragma, or 0 if it cannot be read.
std::int64_t number_of(sqlite3* database, const char* pragma) {
  sqlite3_stmt* prepared = nullptr;
  sqlite3_prepare_v2(database, pragma, -1, &prepared, nullptr);
  const std::unique_ptr<sqlite3_stmt, Finalize> statement(prepared);
  return prepared && sqlite3_step(prepared) == SQLITE_ROW ? sqlite3_column_int64(prepared, 0) : 0;
}

void store_rows(Store& rows, Txn& txn) {
  if (const auto stored = rows.txn(txn); !stored) throw Failure{stored.error()};
  txn.then.clear();
}

}  // namespace

std::unique_ptr<Store> read_snapshot(const StateFolder& folder) {
  auto rows = make_memory_store({.revisions = 1, .bytes = 0});
  const std::string path = folder.database();
  if (file_size(path) < 0) return rows;
  // Without a write-ahead log, open the database as immutable, which needs no locks and no files beside it.
  const bool changes_beside = file_size(path + "-wal") > 0;
  const std::string uri = uri_of(path) + (changes_beside ? "" : "?immutable=1");

  const SqliteLibrary library;
  sqlite3* opened = nullptr;
  const int code =
      sqlite3_open_v2(uri.c_str(), &opened, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI | SQLITE_OPEN_NOMUTEX, nullptr);
  const Connection database(opened);
  if (code != SQLITE_OK) fail_to_read(opened, path, changes_beside);
  sqlite3_stmt* prepared = nullptr;
  const int ready = sqlite3_prepare_v2(opened, "SELECT key, value FROM kv ORDER BY key", -1, &prepared, nullptr);
  const std::unique_ptr<sqlite3_stmt, Finalize> statement(prepared);
  if (ready != SQLITE_OK) fail_to_read(opened, path, changes_beside);
  refuse_other_state(path, number_of(opened, "PRAGMA application_id"), number_of(opened, "PRAGMA user_version"));

  Txn txn;
  std::size_t bytes = 0;
  int step = SQLITE_ROW;
  while ((step = sqlite3_step(prepared)) == SQLITE_ROW) {
    const std::string_view key = blob(prepared, 0), value = blob(prepared, 1);
    if (txn.then.size() == kRowsAtOnce || bytes + key.size() + value.size() > kBytesAtOnce) {
      if (!txn.then.empty()) store_rows(*rows, txn);
      bytes = 0;
    }
    txn.then.push_back(Put{Bytes(key), Bytes(value)});
    bytes += key.size() + value.size();
  }
  if (step != SQLITE_DONE) fail_to_read(opened, path, changes_beside);
  if (!txn.then.empty()) store_rows(*rows, txn);
  return rows;
}

}  // namespace clus::store
