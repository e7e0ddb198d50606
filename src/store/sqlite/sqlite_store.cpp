#include "store/sqlite/sqlite_store.hpp"

#include <algorithm>
#include <ctime>
#include <limits>
#include <mutex>
#include <new>
#include <utility>

#include "base/following_clock.hpp"
#include "base/log.hpp"
#include "base/visit.hpp"
#include "store/sqlite/folder_lock.hpp"
#include "store/sqlite/owner_locks.hpp"
#include "store/sqlite/schema.hpp"
#include "store/sqlite/vfs.hpp"

namespace clus::store {
namespace {

// What is forgotten goes in steps, once in so many revisions or bytes: each a little more than has been added since.
constexpr Revision kTrimEvery = 256;
constexpr std::int64_t kTrimEveryBytes = 1 << 20;
constexpr Revision kTrimRows = 512;
constexpr std::int64_t kSmallRow = 64;   // bytes; hardly any is smaller

std::optional<HostLock> lock_host(const StateFolder& folder) {
  if (!is_on_network(folder.database())) return std::nullopt;
  return std::optional<HostLock>(std::in_place, folder.host(), this_computer());
}

bool all_hold(Reader& reader, const std::vector<Guard>& guards) {
  return std::all_of(guards.begin(), guards.end(), [&reader](const Guard& guard) { return reader.holds(guard); });
}

bool puts_large_value(const Op& op) {
  const auto* const put = std::get_if<Put>(&op);
  return put != nullptr && put->value.size() >= kLargeValue;
}

class SqliteStore final : public Store {
 public:
  explicit SqliteStore(std::shared_ptr<SqliteCore> core) : core_(std::move(core)) {}

  Result<TxnResult> txn(const Txn& txn) override {
    return contain([&]() -> Result<TxnResult> {
      if (const Status valid = check(txn); !valid) return valid.error();
      return writes(txn) ? core_->write(txn) : core_->read(txn);
    });
  }

  Result<RangeResult> range(const Range& query, Revision at) override {
    return contain([&]() -> Result<RangeResult> {
      if (query.key.empty()) return Error::InvalidParameter;
      return core_->range(query, at);
    });
  }

  Result<std::unique_ptr<Watch>> watch(Bytes key, Bytes end, Revision from) override {
    return contain([&]() -> Result<std::unique_ptr<Watch>> {
      if (key.empty() || from < 0) return Error::InvalidParameter;
      if (from == 0) core_->follow_files();
      const Generation generation = core_->generation();
      const Revision position = from == 0 ? core_->newest() + 1 : from;
      return std::unique_ptr<Watch>(std::make_unique<SqliteWatch>(core_, std::move(key), std::move(end), generation, position));
    });
  }

  Status compact(Revision revision) override {
    return contain([&]() -> Status { return core_->compact(revision); });
  }

  std::uint64_t change_count() const noexcept override { return core_->change_count(); }
  Generation generation() const noexcept override { return core_->generation(); }
  void detect_replacement() noexcept override { core_->follow_files(); }

 private:
  const std::shared_ptr<SqliteCore> core_;
};

}  // namespace

SqliteCore::SqliteCore(const StateFolder& folder, const SqliteOptions& options)
    : host_(lock_host(folder)),
      path_(folder.database()),
      vfs_(options.vfs),
      busy_limit_ms_(options.busy_limit_ms),
      kept_(options.kept),
      database_id_(file_id(path_)),
      writer_(std::in_place, path_, vfs_.c_str(), busy_limit_ms_, generation_),
      reader_(std::in_place, path_, vfs_.c_str(), busy_limit_ms_, generation_),
      page_(folder.revision(), reader_->newest()) {
  g_open_stores.add(*this);
}

SqliteCore::~SqliteCore() {
  const std::lock_guard lock(g_open_stores);   // until all is closed
  g_open_stores.remove(*this);
  writer_.reset();
  reader_.reset();
}

// A new page counts as a replacement, too: after a fork has closed the database, a new one can have its inode.
void SqliteCore::follow_files() noexcept {
  if (file_id(path_) == database_id_ && !page_.is_replaced()) return;
  const std::lock_guard lock(cache_mutex_);
  const FileId found = file_id(path_);
  const bool has_new_page = page_.follow();
  if (database_id_.exchange(found) == found && !has_new_page) return;
  ++generation_;
  page_.committed(0);   // last, so that nothing of the old generation is cached under the new count
}

void SqliteCore::follow_files_now_and_then() noexcept {
#if !defined(_WIN32)
  constexpr Millis kEvery_ms = 1'000;
  timespec time{};
  ::clock_gettime(CLOCK_MONOTONIC_COARSE, &time);
  const Millis now = Millis{time.tv_sec} * 1'000 + time.tv_nsec / 1'000'000;
  if (now < next_look_ms_.load(std::memory_order_relaxed)) return;
  next_look_ms_.store(now + kEvery_ms, std::memory_order_relaxed);
  follow_files();
#endif
}

template <class Connection>
Connection& SqliteCore::opened(std::optional<Connection>& connection) {
  if (connection && connection->has_moved_lately(page_.count())) connection.reset();
  if (!connection) follow_files();
  while (!connection || connection->generation() != generation_) {
    connection.reset();
    const Generation generation = generation_;
    if (file_size(path_) < 0) fail(Error::RpcServerUnavailable, "The cluster state was deleted: " + path_);
    connection.emplace(path_, vfs_.c_str(), busy_limit_ms_, generation);
    follow_files();   // the connection may have opened a still newer file
  }
  return *connection;
}

// Who writes tells the others on the page that they look at. Who reads may learn later of another one.
Writer& SqliteCore::writer() {
  follow_files();
  return writer_ && writer_->generation() == generation_ ? *writer_ : opened(writer_);
}

// Waits for one reader at most.
std::unique_lock<Mutex> SqliteCore::lock_writer() {
  ++waiting_writers_;
  std::unique_lock lock(write_mutex_);
  --waiting_writers_;
  return lock;
}

// A turn at writing: the database is locked from its beginning until its transaction ends.
class SqliteCore::Writing {
 public:
  Writing(SqliteCore& core, bool durable)
      : lock_(core.lock_writer()), turn_{core.writer(), core.page_.writers(), core.batch_}, transaction_(begin(core.busy_limit_ms_, durable)) {}

  Writer& writer() noexcept { return turn_.writer; }
  Transaction& transaction() noexcept { return transaction_; }
  void keep_turn() noexcept { turn_.kept = true; }   // the caller is going to try again

 private:
  struct Turn {
    Writer& writer;
    Queue others;
    const BatchWriter& batch;
    bool kept = false;
    ~Turn() {
      writer.tidy_log(batch.bytes().size());
      if (kept) others.released_and_kept();
      else others.released();
    }
  };

  Transaction begin(int limit_ms, bool durable) {
    if (!turn_.others.wait(limit_ms, [&] { return turn_.writer.try_begin(durable); }))
      fail(Error::Busy, "Another process keeps the database locked");
    return turn_.writer.begun();
  }

  const std::unique_lock<Mutex> lock_;
  Turn turn_;
  Transaction transaction_;
};

TxnResult SqliteCore::write(const Txn& txn) {
  TxnResult result = perform(txn);
  discard_abandoned_commit();   // a transaction that changes nothing has only read
  if (needs_index_) make_indexed();
  return result;
}

TxnResult SqliteCore::perform(const Txn& txn) {
  Writing writing(*this, txn.durable);
  Writer& writer = writing.writer();
  const LogMark last = writer.last();
  const Revision before = last.revision;
  batch_.clear();
  TxnResult result;
  result.succeeded = (txn.generation == 0 || (txn.generation == writer.generation() && txn.generation == generation_)) &&
                     std::all_of(txn.guards.begin(), txn.guards.end(), [&](const Guard& guard) { return holds(writer, guard, before); });
  if (!result.succeeded && txn.otherwise.empty()) writing.keep_turn();
  const auto& branch = result.succeeded ? txn.then : txn.otherwise;
  result.responses.reserve(branch.size());
  while (result.responses.size() < branch.size()) {
    const auto rest = std::span(branch).subspan(result.responses.size());
    if (const std::size_t done = writer.put_several(rest, before + 1, batch_)) {
      result.responses.insert(result.responses.end(), done, PutResult{});
      continue;
    }
    result.responses.push_back(std::visit(overloaded{
        [&](const Put& put) -> Response {
          writer.put(put.key, put.value, before + 1, known_row(put.key, before), batch_);
          return PutResult{};
        },
        [&](const Delete& erase) -> Response { return DeleteResult{writer.erase({erase.key, erase.end}, batch_)}; },
        [&](const Range& query) -> Response { return writer.select(query, before + (batch_.empty() ? 0 : 1)); },
    }, rest.front()));
  }
  result.revision = before + (batch_.empty() ? 0 : 1);
  if (batch_.empty()) {
    page_.seen(before);
    return result;
  }
  const LogMark now = writer.append(last, batch_);
  trim(writer, last, now);
  examine(writer, before, branch);
  commit(writing.transaction(), writer.generation(), result.revision, branch);
  return result;
}

// Before the commit, because the next writer may begin right after it.
void SqliteCore::examine(Writer& writer, Revision before, const std::vector<Op>& changes) {
  if (needs_index_) return;
  const Revision examined = page_.examined();
  if (examined != before || std::any_of(changes.begin(), changes.end(), puts_large_value))
    needs_index_ = writer.needs_index(examined);
  if (!needs_index_) page_.set_examined(before + 1);
}

void SqliteCore::examine() noexcept {
  const Status done = contain([&]() -> Status {
    const std::lock_guard lock(read_mutex_);
    Reader& reader = this->reader();
    const Transaction snapshot = reader.snapshot();
    const Revision newest = reader.newest(), examined = page_.examined();
    if (examined >= newest) return {};   // the next writer finds out if that is wrong
    needs_index_ = reader.needs_index(examined);
    if (!needs_index_ && page_.examined() == examined) page_.set_examined(newest);
    return {};
  });
  if (!done) cause::forget();   // who reads these rows is told
  if (needs_index_) make_indexed();
}

// In a transaction of its own, so that no call fails because of it.
void SqliteCore::make_indexed() noexcept {
  constexpr Millis kAgain_ms = 60'000;
  const Millis now_ms = steady_ms();
  if (now_ms < next_try_ms_) return;
  next_try_ms_ = now_ms + kAgain_ms;
  const Result<bool> made = contain([&]() -> Result<bool> {
    Writing writing(*this, true);
    if (!writing.writer().make_indexed()) return false;
    writing.transaction().commit();
    return true;
  });
  if (made && *made) {
    needs_index_ = false;
    next_try_ms_ = 0;
    return;
  }
  (void)contain([&]() -> Status {
    const auto lock = lock_writer();
    if (!made && writer_) {
      writer_->empty_log();
      writer_.reset();   // without memory even the rollback may have failed
    }
    log::warning("store: large values slow down " + path_ + " until it has an index" +
                 (made ? ". That needs free space of three times the size of the state" : ", which is tried again"));
    return {};
  });
  if (!made) cause::forget();
}

// Of the state that a writer has locked and found at this revision.
KnownRow SqliteCore::known_row(const Bytes& key, Revision newest) {
  const std::lock_guard lock(cache_mutex_);
  return cache_.find(key, newest, page_.count());
}

bool SqliteCore::holds(Writer& writer, const Guard& guard, Revision newest) {
  const KnownRow row = guard.end.empty() ? known_row(guard.key, newest) : KnownRow{};
  if (!row.is_known) return writer.holds(guard);
  return row.kv ? satisfies(guard, facts_of(*row.kv)) : holds_without_keys(guard);
}

TxnResult SqliteCore::read(const Txn& txn) {
  follow_files_now_and_then();
  discard_abandoned_commit();
  if (TxnResult result; known(txn, result)) return result;
  if (waiting_writers_ == 0) {
    const std::unique_lock borrowed(write_mutex_, std::try_to_lock);
    if (borrowed) return read(opened(writer_), txn);
  }
  const std::lock_guard lock(read_mutex_);
  return read(reader(), txn);
}

TxnResult SqliteCore::read(Reader& reader, const Txn& txn) {
  TxnResult result;
  const std::uint64_t count = page_.count();
  const Transaction snapshot = reader.snapshot();
  result.revision = reader.newest();
  result.succeeded = all_hold(reader, txn.guards);
  const auto& branch = result.succeeded ? txn.then : txn.otherwise;
  result.responses.reserve(branch.size());
  for (const Op& op : branch) result.responses.push_back(reader.select(std::get<Range>(op), result.revision));
  page_.seen(result.revision);
  if (txn.guards.empty() && page_.count() == count && reader.generation() == generation_) {
    const std::lock_guard cache_lock(cache_mutex_);
    cache_.keep(txn.then, result, count);
  }
  return result;
}

bool SqliteCore::known(const Txn& txn, TxnResult& result) {
  if (!txn.guards.empty()) return false;
  const std::lock_guard lock(cache_mutex_);
  return cache_.answer(txn.then, page_.count(), result);
}

Result<RangeResult> SqliteCore::range(const Range& query, Revision at) {
  follow_files_now_and_then();
  discard_abandoned_commit();
  if (at == 0) {
    {
      const std::lock_guard lock(cache_mutex_);
      if (auto known = cache_.answer(query, page_.count())) return *std::move(known);
    }
    Txn txn;
    txn.then.emplace_back(query);
    return std::get<RangeResult>(std::move(read(txn).responses.front()));
  }
  const std::lock_guard lock(read_mutex_);
  Reader& reader = this->reader();
  const Transaction snapshot = reader.snapshot();
  const Revision newest = reader.newest();
  page_.seen(newest);
  if (at == newest) return reader.select(query, newest);
  if (at > newest || at < reader.oldest()) return Error::InvalidData;
  return reader.select_past(query, at);
}

std::uint64_t SqliteCore::change_count() noexcept {
  follow_files_now_and_then();
  discard_abandoned_commit();
  return page_.count();
}

Revision SqliteCore::newest() {
  const std::lock_guard lock(read_mutex_);
  Reader& reader = this->reader();
  const Revision newest = reader.newest();
  page_.seen(newest);
  return newest;
}

void SqliteCore::check() {
  const auto writing = lock_writer();
  const std::lock_guard lock(read_mutex_);
  Reader& reader = this->reader();
  try {
    const Transaction snapshot = reader.snapshot();
    reader.compare_with_log();
  } catch (const Failure&) {   // closing must not write to a damaged database
    reader.leave_log_when_closed();
    if (writer_) writer_->leave_log_when_closed();
    throw;
  }
}

Result<Batch> SqliteCore::look(Span span, Revision& position, Generation generation) {
  follow_files_now_and_then();
  discard_abandoned_commit();
  const std::lock_guard lock(read_mutex_);
  Reader& reader = this->reader();
  if (reader.generation() != generation) return Error::InvalidData;
  const Transaction snapshot = reader.snapshot();
  page_.seen(reader.newest());
  if (position < reader.oldest()) return Error::InvalidData;
  auto batch = reader.next_batch(span, position);
  return batch ? *std::move(batch) : Batch{};
}

Status SqliteCore::compact(Revision revision) {
  for (bool done = false; !done;) {   // in steps, between which others get their turn
    Writing writing(*this, true);
    Writer& writer = writing.writer();
    if (revision > writer.newest()) return Error::InvalidData;
    const Revision step = std::min(revision, writer.oldest() + kTrimRows);
    writer.forget_before(step);
    writing.transaction().commit();
    done = step == revision;
  }
  return {};
}

void SqliteCore::commit(Transaction& transaction, Generation generation, Revision revision, const std::vector<Op>& changes) {
  const std::uint64_t count = page_.count();   // nobody else can change the store meanwhile
  page_.announce(revision);
  try {
    transaction.commit();
  } catch (const Failure& failure) {
    if (failure.error == Error::OutcomeUnknown) page_.committed(0);   // so that everybody looks again
    throw;
  }
  const RevisionPage::Move moved = page_.committed(revision);
  page_.withdraw(revision);   // or it would seem unfinished beside an older copy of the database
  const std::lock_guard lock(cache_mutex_);
  if (generation == generation_) cache_.follow(changes, revision, count, moved);   // else the cache has a newer state
}

// A writer that dies or fails between writing its commit to the write-ahead log and entering it in the log's index leaves
// a commit that readers do not see, but that SQLite's recovery would apply. So a reader overwrites it first. It waits for
// no writer: while the database is locked, the commit may still finish.
void SqliteCore::discard_abandoned_commit() noexcept {
  constexpr std::chrono::microseconds kRetryIfLocked{200}, kRetryIfFailed{1'000'000};
  constexpr Revision kDiscarding = std::numeric_limits<Revision>::max();   // which no writer announces
  if (!page_.has_unfinished()) return;
  const auto now = std::chrono::steady_clock::now();
  if (now < next_discard_.load() || waiting_writers_ != 0) return;
  const std::unique_lock lock(write_mutex_, std::try_to_lock);
  if (!lock) return;

  const cause::Interlude interlude;   // a failure here is logged, and is not the caller's
  const Status tried = contain([&]() -> Status {
    Writer& writer = opened(writer_);
    const auto has_finished = [&] {
      page_.seen(writer.newest());
      return !page_.has_unfinished();
    };
    if (has_finished()) return {};   // without taking the lock from the next writer
    if (!writer.try_begin(true)) {
      next_discard_ = now + kRetryIfLocked;
      return {};
    }
    Transaction transaction = writer.begun();
    if (has_finished()) return {};
    page_.announce(kDiscarding);
    writer.touch();
    transaction.commit();
    page_.withdraw(kDiscarding);
    return {};
  });
  if (!tried) next_discard_ = now + kRetryIfFailed;
}

void SqliteCore::trim(Writer& writer, const LogMark& before, const LogMark& now) {
  if (now.revision % kTrimEvery != 0 && now.written / kTrimEveryBytes == before.written / kTrimEveryBytes) return;
  const Revision rows = kTrimRows + (now.written - before.written + kTrimEveryBytes) / kSmallRow;
  const Revision oldest = writer.oldest(), most = oldest + rows;
  const Revision fitting = writer.first_from(now.written - kept_.bytes, most);
  const Revision wanted = std::min(most, std::max(now.revision - kept_.revisions, fitting));
  if (oldest < wanted) writer.forget_before(wanted);
}

// Between two transactions; a thread in the middle of one is waited for.
void SqliteCore::before_fork() noexcept {
  lock_writer().release();
  read_mutex_.lock();
  cache_mutex_.lock();
  if (writer_) writer_->leave_log_when_closed();
  if (reader_) reader_->leave_log_when_closed();
  writer_.reset();
  reader_.reset();
}

void SqliteCore::after_fork_in_parent() noexcept {
  cache_mutex_.unlock();
  read_mutex_.unlock();
  write_mutex_.unlock();
}

// Made anew: its one thread has another id than the one that has locked them, and unlocking would leave them locked.
void SqliteCore::after_fork_in_child() noexcept {
  waiting_writers_ = 0;
  new (&write_mutex_) Mutex;
  new (&read_mutex_) Mutex;
  new (&cache_mutex_) Mutex;
  page_.after_fork_in_child();
  sleepers_.after_fork_in_child();
}

namespace {

// All that is to be made there is made.
bool is_made(const StateFolder& folder) {
  return file_size(folder.database()) > 0 && file_size(folder.revision()) >= static_cast<std::int64_t>(SharedPage::kSize);
}

std::unique_ptr<FolderLock> lock_to_open(const StateFolder& folder, int limit_ms) {
  auto shared = std::make_unique<FolderLock>(folder, limit_ms, FolderLock::Kind::Shared);
  if (is_made(folder)) return shared;
  shared.reset();
  return std::make_unique<FolderLock>(folder, limit_ms);
}

std::shared_ptr<SqliteCore> open_core(const StateFolder& folder, const SqliteOptions& options) {
  const std::lock_guard lock(g_open_stores);
  create_database(folder, options.vfs, options.busy_limit_ms);
  return std::make_shared<SqliteCore>(folder, options);
}

}  // namespace

Result<Opened> open_sqlite(const std::string& folder_utf8, const SqliteOptions& options) {
  return contain([&]() -> Result<Opened> {
    const SqliteLibrary library;
    SqliteOptions settled = options;
    if (settled.vfs == nullptr) settled.vfs = platform_vfs();
    StateFolder folder(folder_utf8);
    auto lock = lock_to_open(folder, settled.busy_limit_ms);
    const bool was_closed = file_size(folder.database() + "-wal") <= 0;
    auto core = open_core(folder, settled);
    if (was_closed || core->is_first_user()) core->check();
    OwnerLocks::sweep(folder);
    lock.reset();
    core->examine();
    return Opened{std::make_unique<SqliteStore>(std::move(core)),
                  std::make_unique<OwnerLocks>(folder, settled.busy_limit_ms)};
  });
}

}  // namespace clus::store
