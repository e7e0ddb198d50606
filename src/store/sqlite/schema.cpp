#include "store/sqlite/schema.hpp"

#include <string>

namespace clus::store {
namespace {

constexpr std::int64_t kApplication = 0x434C5553;   // "CLUS"
constexpr std::int64_t kSchemaVersion = 4;

constexpr int kRoomForSuffix = 16;   // of the files that SQLite and create_database() put beside the database

// What is long stands last, so that reading the numbers of a row does not walk through it.
constexpr char kSchema[] =
    "PRAGMA application_id=0x434C5553;"
    "PRAGMA user_version=4;"
    "CREATE TABLE kv(key BLOB PRIMARY KEY NOT NULL, create_rev INTEGER NOT NULL, mod_rev INTEGER NOT NULL,"
    " version INTEGER NOT NULL, value BLOB NOT NULL) WITHOUT ROWID;"
    "CREATE TABLE log(rev INTEGER PRIMARY KEY, written INTEGER NOT NULL, changes BLOB NOT NULL);"
    "INSERT INTO log VALUES(1, 0, x'');";

void refuse_long_path(const std::string& path, const char* vfs) {
  const sqlite3_vfs* const system = sqlite3_vfs_find(vfs);
  if (system == nullptr || path.size() + kRoomForSuffix <= static_cast<std::size_t>(system->mxPathname)) return;
  fail(Error::PathTooLong, "the path of the state folder is too long: " + std::to_string(path.size()) + " bytes up to the " +
                               "database in it, " + path);
}

}  // namespace

void create_database(const StateFolder& folder, const char* vfs, int busy_limit_ms) {
  const std::string path = folder.database();
  refuse_long_path(path, vfs);
  const std::int64_t size = file_size(path);
  if (size == 0) fail(Error::DatabaseCorrupt, path + " is empty: it has been damaged");
  if (size > 0) return;

  // What is left of an earlier attempt, or of a database that somebody has deleted: it must not flow into the new one.
  const std::string fresh = path + ".new";
  for (const std::string& stale : {fresh, fresh + "-journal", path + "-journal", path + "-wal", path + "-shm"}) {
    remove_file(stale);
  }
  { const File made = File::create(fresh); }   // for its owner alone, and with it what SQLite puts beside it
  {
    Database database(fresh, Database::Missing::Create, vfs, busy_limit_ms);
    database.exec("PRAGMA journal_mode=DELETE; PRAGMA synchronous=FULL; BEGIN EXCLUSIVE");
    database.exec(kSchema);
    database.exec("COMMIT");
  }
  rename_file(fresh, path);
}

StateDatabase::StateDatabase(const std::string& path, const char* vfs, int busy_limit_ms)
    : Database(path, Missing::Fail, vfs, busy_limit_ms) {
  // Until it is known to be ours, closing it must not write to it either.
  leave_log_when_closed(true);
  refuse_foreign(path);
  leave_log_when_closed(false);
  settle();
}

void StateDatabase::leave_log_when_closed(bool leave) noexcept {
  sqlite3_db_config(handle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, leave ? 1 : 0, nullptr);
}

void StateDatabase::refuse_foreign(const std::string& path) {
  refuse_other_state(path, number("PRAGMA application_id"), number("PRAGMA user_version"));
}

void refuse_other_state(const std::string& path, std::int64_t application, std::int64_t version) {
  if (application != kApplication) {
    fail(Error::DatabaseCorrupt, path + " is not a cluster state: it belongs to another program");
  }
  if (version == kSchemaVersion) return;
  fail(Error::IncompatibleVersions, path + " has format " + std::to_string(version) + ", this library knows " +
                                        std::to_string(kSchemaVersion));
}

void StateDatabase::settle() {
  // The last connection empties cluster.db-wal instead of deleting it. Every backup thus has that file, and restoring
  // overwrites a log that a later program has left, which SQLite would otherwise apply to the backup.
  int keeps_log_file = 1;
  sqlite3_file_control(handle(), "main", SQLITE_FCNTL_PERSIST_WAL, &keeps_log_file);
  {
    Statement statement(*this, "PRAGMA journal_mode=WAL");
    Query query(statement);
    if (!query.step() || query.blob(0) != "wal") {
      fail(Error::AccessDenied, "the file system of the state folder cannot hold a shared database");
    }
  }
  // The cache, in KiB, holds some ten thousand objects; less than that would be read from the file again and again.
  exec("PRAGMA synchronous=FULL; PRAGMA temp_store=MEMORY; PRAGMA trusted_schema=OFF; PRAGMA cache_size=-16384;"
       " PRAGMA journal_size_limit=25165824");   // after a large transaction
}

}  // namespace clus::store
