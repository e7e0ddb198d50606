#include "store/sqlite/database.hpp"

#include <algorithm>
#include <cerrno>
#include <mutex>
#include <new>
#include <string>
#include <utility>

#include "base/sleep.hpp"
#include "base/sync.hpp"
#include "store/sqlite/checkpoint_guard.hpp"
#include "store/sqlite/fork.hpp"
#include "store/sqlite/page_cache.hpp"
#include "store/sqlite/vfs.hpp"

namespace clus::store {
namespace {

Error io_error(int code) {
  switch (code) {
    case SQLITE_IOERR_NOMEM: return Error::NotEnoughMemory;
    case SQLITE_IOERR_READ:
    case SQLITE_IOERR_SHORT_READ:
    case SQLITE_IOERR_FSTAT:
    case SQLITE_IOERR_SHMMAP:
    case SQLITE_IOERR_ACCESS: return Error::ReadFault;
    case SQLITE_IOERR_CORRUPTFS: return Error::DatabaseCorrupt;
    default: return Error::WriteFault;
  }
}

// What the system said of the call that made SQLite fail. SQLite itself notes that for some calls only, and for ever:
// so errno is cleared before each use, and what succeeds afterwards leaves it alone.
void forget_system_error() noexcept {
#if !defined(_WIN32)
  errno = 0;
#endif
}

int system_error([[maybe_unused]] sqlite3* database) noexcept {
#if defined(_WIN32)
  return sqlite3_system_errno(database);
#else
  return errno;
#endif
}

// SQLite tells want of room by itself only where it writes to the database and its log, and no quota. Not for a sync: what
// it leaves on the disk is not known.
bool lacks_space(int code, int system) {
  const bool may = (code & 0xFF) == SQLITE_IOERR || (code & 0xFF) == SQLITE_CANTOPEN;
  if (!may || code == SQLITE_IOERR_FSYNC || code == SQLITE_IOERR_DIR_FSYNC) return false;
#if defined(_WIN32)
  constexpr int kHandleDiskFull = 39, kDiskFull = 112;
  return system == kHandleDiskFull || system == kDiskFull;
#else
  return system == ENOSPC || system == EDQUOT;
#endif
}

Error error_of(int code, int system) {
  if (lacks_space(code, system)) return Error::DiskFull;
  switch (code & 0xFF) {
    case SQLITE_FULL: return Error::DiskFull;
    case SQLITE_BUSY:
    case SQLITE_LOCKED:
    case SQLITE_PROTOCOL: return Error::Busy;
    case SQLITE_IOERR: return io_error(code);
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
    case SQLITE_CONSTRAINT:   // our rules make none possible in a sound file
    case SQLITE_SCHEMA: return Error::DatabaseCorrupt;
    case SQLITE_CANTOPEN:
    case SQLITE_READONLY:
    case SQLITE_PERM:
    case SQLITE_AUTH: return Error::AccessDenied;
    case SQLITE_NOMEM: return Error::NotEnoughMemory;
    case SQLITE_TOOBIG: return Error::InvalidParameter;
    default: return Error::InternalError;
  }
}

[[noreturn]] void fail_as(int code, int system, const std::string& text) {
#if !defined(_WIN32)
  const int kind = code & 0xFF;
  if (kind == SQLITE_CANTOPEN || kind == SQLITE_NOMEM) fail_if_out_of_descriptors(system, text);
#endif
  fail(error_of(code, system), text);
}

std::string describe(sqlite3* database, int code, int system, const char* doing) {
  std::string text = std::string(doing) + ": " + sqlite3_errstr(code) + " (" + std::to_string(code);
  if (system != 0) text += ", system error " + std::to_string(system);
  text += ")";
  const char* const path = database != nullptr ? sqlite3_db_filename(database, "main") : nullptr;
  if (path != nullptr) text += std::string(" in ") + path;
  return text;
}

// In the order of locks the last one; no fork comes in between.
#if defined(_WIN32)
Mutex g_library_mutex;
#else
ForkList& g_library_mutex = g_open_files;
#endif
int g_library_users = 0;

}  // namespace

SqliteLibrary::SqliteLibrary() {
  const std::lock_guard lock(g_library_mutex);
  if (g_library_users == 0) {
#if !defined(CLUS_SYSTEM_SQLITE)
    configure_page_cache();
#endif
    if (sqlite3_initialize() != SQLITE_OK) throw std::bad_alloc();
    register_vfs();
  }
  ++g_library_users;
}

SqliteLibrary::~SqliteLibrary() {
  const std::lock_guard lock(g_library_mutex);
  if (--g_library_users != 0) return;
  unregister_vfs();
#if !defined(CLUS_SYSTEM_SQLITE)
  sqlite3_shutdown();
#endif
}

Database::Database(const std::string& path, Missing missing, const char* vfs, int busy_limit_ms)
    : busy_limit_(busy_limit_ms) {
  const int flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_PRIVATECACHE |
                    (missing == Missing::Create ? SQLITE_OPEN_CREATE : 0);
  forget_system_error();
  const int code = sqlite3_open_v2(path.c_str(), &handle_, flags, vfs);
  if (code != SQLITE_OK) {
    const int system = system_error(handle_);
    const std::string text = describe(handle_, code, system, "cannot open the database") + ", " + path;
    sqlite3_close(handle_);
    fail_as(code, system, text);
  }
  sqlite3_extended_result_codes(handle_, 1);
  sqlite3_busy_handler(handle_, &Database::wait_for_lock, this);
  sqlite3_wal_hook(handle_, &Database::note_frames, this);
}

Database::~Database() { sqlite3_close(handle_); }

int Database::wait_for_lock(void* database, int tries) noexcept {
  using namespace std::chrono;
  auto& self = *static_cast<Database*>(database);
  const auto now = steady_clock::now();
  if (tries == 0) self.busy_since_ = now;
  if (now - self.busy_since_ >= self.busy_limit_) return 0;
  // SQLite's own steps, which grow to 100 ms, let a busy process starve the others. Even ones of many processes that open a
  // state at once would leave no processor for who holds the lock.
  sleep_us(tries < 10 ? 200 : std::min(tries, 100) * 100);
  return 1;
}

int Database::note_frames(void* database, sqlite3*, const char*, int frames) noexcept {
  static_cast<Database*>(database)->frames_ = frames;
  return SQLITE_OK;
}

// A passive checkpoint, which is what SQLite does by itself, never gets to the end while others go on writing.
void Database::tidy_log(std::size_t written) noexcept {
  constexpr int kFrames = 1'000;   // 4 MiB
  constexpr int kFramesOfLarge = 4'000;
  constexpr std::size_t kLarge = 512 << 10;
  has_large_ = has_large_ || written >= kLarge;
  if (frames_ < tidied_) tidied_ = 0;   // it has begun anew
  if (frames_ - tidied_ < kFrames || (has_large_ && frames_ < kFramesOfLarge)) return;
  has_large_ = false;
  tidied_ = frames_;
  checkpoint(SQLITE_CHECKPOINT_RESTART);
}

void Database::empty_log() noexcept { checkpoint(SQLITE_CHECKPOINT_TRUNCATE); }

void Database::checkpoint(int mode) noexcept {
  const auto limit = std::exchange(busy_limit_, std::min(busy_limit_, std::chrono::milliseconds(100)));
  sqlite3_wal_checkpoint_v2(handle_, nullptr, mode, nullptr, nullptr);
  busy_limit_ = limit;
}

bool Database::has_moved() const noexcept {
  int moved = 0;
  return sqlite3_file_control(handle_, "main", SQLITE_FCNTL_HAS_MOVED, &moved) == SQLITE_OK && moved != 0;
}

bool Database::has_recovered_log() const noexcept {
  sqlite3_file* file = nullptr;
  return sqlite3_file_control(handle_, "main", SQLITE_FCNTL_FILE_POINTER, &file) == SQLITE_OK &&
         CheckpointGuard::has_recovered_log(*file);
}

void Database::fail_with(int code, const char* doing) const {
  const int system = system_error(handle_);
  const int extended = sqlite3_extended_errcode(handle_);
  const int precise = (extended & 0xFF) == (code & 0xFF) ? extended : code;
  fail_as(precise, system, describe(handle_, precise, system, doing));
}

void Database::exec(const char* sql) {
  forget_system_error();
  const int code = sqlite3_exec(handle_, sql, nullptr, nullptr, nullptr);
  if (code != SQLITE_OK) fail_with(code, sql);
}

std::int64_t Database::number(const char* sql) {
  Statement statement(*this, sql);
  Query query(statement);
  return query.step() ? query.integer(0) : 0;
}

Statement::Statement(Database& database, const char* sql) : database_(database) {
  forget_system_error();
  const int code = sqlite3_prepare_v3(database.handle(), sql, -1, SQLITE_PREPARE_PERSISTENT, &handle_, nullptr);
  // Our SQL is sound, so a plain error is a table that is missing or has other columns.
  if ((code & 0xFF) == SQLITE_ERROR) fail(Error::DatabaseCorrupt, describe(database.handle(), code, 0, sql));
  if (code != SQLITE_OK) database.fail_with(code, sql);
}

bool Query::step() {
  forget_system_error();
  const int code = sqlite3_step(handle_);
  if (code == SQLITE_ROW) return true;
  if (code != SQLITE_DONE) database_.fail_with(code, sqlite3_sql(handle_));
  return false;
}

std::string_view Query::blob(int column) const {
  const auto* bytes = static_cast<const char*>(sqlite3_column_blob(handle_, column));   // first: it may convert
  const auto size = static_cast<std::size_t>(sqlite3_column_bytes(handle_, column));
  if (bytes == nullptr && sqlite3_errcode(sqlite3_db_handle(handle_)) == SQLITE_NOMEM) throw std::bad_alloc();
  return bytes != nullptr ? std::string_view(bytes, size) : std::string_view();
}

void Query::bind(int index, std::string_view value) {
  // A null pointer would be bound as NULL, which is not the empty value.
  const char* const bytes = value.data() != nullptr ? value.data() : "";
  sqlite3_bind_blob64(handle_, index, bytes, value.size(), SQLITE_STATIC);
}

Transaction::Transaction(Database& database, Statement& begin, Statement& commit, Statement& rollback)
    : database_(database), commit_(commit), rollback_(rollback) {
  Query(begin).run();
}

bool Transaction::try_begin(Database& database, Statement& begin) {
  forget_system_error();
  const auto limit = std::exchange(database.busy_limit_, std::chrono::milliseconds(0));
  const int code = sqlite3_step(begin.handle_);
  database.busy_limit_ = limit;
  const Query reset(begin);
  if ((code & 0xFF) == SQLITE_BUSY) return false;
  if (code != SQLITE_DONE) database.fail_with(code, sqlite3_sql(begin.handle_));
  return true;
}

Transaction::~Transaction() {
  if (sqlite3_get_autocommit(database_.handle())) return;   // committed, or rolled back by SQLite after an error
  sqlite3_step(rollback_.handle_);
  sqlite3_reset(rollback_.handle_);
}

void Transaction::commit() {
  try {
    Query(commit_).run();
  } catch (const Failure& failure) {
    const bool disk = failure.error == Error::WriteFault || failure.error == Error::ReadFault;
    const bool memory = failure.error == Error::NotEnoughMemory;   // it may have been short after the commit
    if (disk || memory) throw Failure{Error::OutcomeUnknown};
    throw;
  }
}

}  // namespace clus::store
