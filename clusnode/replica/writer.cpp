#include "replica/writer.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "base/log.hpp"
#include "base/visit.hpp"
#include "store/sqlite/failure.hpp"
#include "store/sqlite/schema.hpp"
#include "store/sqlite/vfs.hpp"

namespace clus::store {
namespace {

constexpr int kForeign_ms = 5'000;  // busy timeout, in case another SQLite briefly locks the files

// The change log is trimmed after at most kTrimEvery entries or kTrimEveryBytes bytes, not with each commit.
constexpr std::int64_t kTrimEvery = 256;
constexpr std::int64_t kTrimEveryBytes = 1 << 20;

// The WAL size that triggers a checkpoint. It is large, because each checkpoint forces active readers to retry.
constexpr std::int64_t kLongLog = 16 << 20;

constexpr std::int64_t kShares = 16;  // the change log and the WAL may each use 1/kShares of the file system

const std::string& made(const std::string& folder) {
  if (std::filesystem::create_directories(folder)) ::chmod(folder.c_str(), 0755);
  return folder;
}

File lock_alone(const StateFolder& folder) {
  File lock = File::create(folder.path() + "/lock");
  if (!lock.try_lock()) fail(Error::Busy, "Another process maintains the local replica in " + folder.path());
  return lock;
}

void note(const Event& event, BatchWriter& batch) {
  const bool is_new = event.type == Event::Type::Put && event.kv.version == 1;
  if (is_new == event.before.has_value()) throw Failure{Error::InvalidData};
  if (event.type == Event::Type::Delete)
    batch.deleted(event.kv.key, facts_of(*event.before));
  else if (event.before)
    batch.replaced(event.kv.key, event.kv.value, facts_of(*event.before));
  else
    batch.created(event.kv.key, event.kv.value);
}

Size size_after(Size size, const BatchWriter& batch, Revision revision) {
  const auto changes = read_batch(batch.bytes(), revision);
  if (!changes) throw Failure{Error::InvalidData};
  for (const Change& change : *changes) {
    if (change.before) size.remove(change.key.size(), change.before->value.size());
    if (change.after) size.add(change.key.size(), change.after->value.size());
  }
  return size;
}

}  // namespace

class CopyWriter::Tables final : public Writer {
 public:
  explicit Tables(const std::string& path) : Writer(path, CopyVfs::daemon(), kForeign_ms) { leave_log_when_closed(); }

  // Begins a write transaction. The database stays locked until the returned object ends it.
  Transaction begin() {
    if (!try_begin(false)) fail(Error::Busy, "Another process keeps the local replica locked");
    return begun();
  }

  void clear() {
    database_.exec("DELETE FROM kv");
    database_.exec("DELETE FROM log");
  }
  void insert(const Kv& kv) {
    if (kv.value.size() >= kLargeValue) make_indexed();
    Query(insert_, kv.key, kv.create_rev, kv.mod_rev, kv.version, kv.value).run();
  }
  void put(std::string_view key, std::string_view value, Revision revision, const KnownRow& known, BatchWriter& batch) {
    if (value.size() >= kLargeValue) make_indexed();
    Writer::put(key, value, revision, known, batch);
  }

  std::int64_t entries() {
    Statement count(database_, "SELECT count(*) FROM log");
    Query row(count);
    return row.step() ? row.integer(0) : 0;
  }

  // Returns the revision of the change log entry at zero-based position `count`, or 0 if there is none.
  Revision entry_behind(std::int64_t count) {
    Query row(behind_, count);
    return row.step() ? row.integer(0) : 0;
  }

  // Deletes the change log before `revision`, and returns the number of deleted entries. If `revision` has no entry,
  // keeps the preceding one, because readers treat the oldest entry as the compaction point.
  std::int64_t keep_from(Revision revision) {
    Query(keep_from_, revision).run();
    return database_.changes();
  }

  Usage usage() {
    Usage found{.written = last().written};
    Statement lengths(database_, "SELECT length(key), length(value) FROM kv");
    for (Query row(lengths); row.step();)
      found.state.add(static_cast<std::size_t>(row.integer(0)), static_cast<std::size_t>(row.integer(1)));
    return found;
  }

  // Runs a checkpoint, and returns whether the whole WAL is now in the database.
  bool checkpoint(int mode) noexcept {
    int frames = -1, done = 0;
    const int code = sqlite3_wal_checkpoint_v2(database_.handle(), nullptr, mode, &frames, &done);
    return code == SQLITE_OK && done == frames;
  }

 private:
  Statement insert_{database_, "INSERT INTO kv VALUES(?1, ?2, ?3, ?4, ?5)"};
  Statement behind_{database_, "SELECT rev FROM log ORDER BY rev LIMIT 1 OFFSET ?1"};
  Statement keep_from_{database_, "DELETE FROM log WHERE rev < (SELECT max(rev) FROM log WHERE rev <= ?1)"};
};

CopyWriter::Place::Place(const std::string& name)
    : folder(made(name)), lock(lock_alone(folder)), page(folder.path() + "/copy") {
  page.doubt();
  page.expect(CopyClock::now_ms());
  page.beat(Error::None);
}

CopyWriter::CopyWriter(std::string folder, const Kept& kept, Bytes left_out)
    : name_(std::move(folder)), kept_(kept), left_out_(std::move(left_out)) {
  place_.emplace(name_);
}

CopyWriter::~CopyWriter() = default;

void CopyWriter::open() {
  tables_.reset();
  if (!place_ || !is_in_place()) place_.emplace(name_);
  page().doubt();
  // Tell readers to reopen the files, both before and after opening: in between, a reader may get a mix of old and new
  // files.
  page()->opened.fetch_add(1);
  try {
    open_files();
  } catch (const Failure& failure) {
    if (failure.error != Error::DatabaseCorrupt && failure.error != Error::IncompatibleVersions) throw;
    log::warning("store: the local replica in " + name_ + " is being reloaded");
    discard();
    open_files();
  }
  page()->opened.fetch_add(1);
}

void CopyWriter::open_files() {
  const std::string path = place_->folder.database();
  page()->overwrites.fetch_add(1);
  remove_file(path + "-shm");  // create a new index file, because readers may still have the old one mapped
  if (store::file_size(path) < 0) page().set_origin("");
  create_database(place_->folder, platform_vfs(), kForeign_ms);
  let_all_read(path);
  tables_ = std::make_unique<Tables>(path);
  tables_->compare_with_log();
  let_all_read(path + "-shm");
  entries_ = tables_->entries();
  update_share();
  const Usage found = tables_->usage();
  {
    const std::lock_guard lock(usage_mutex_);
    usage_ = found;
  }
  // Resume from the status page's revision if it is later than the last logged change, because the replicated store may
  // have compacted that change.
  const Revision logged = tables_->newest();
  logged_ = logged;
  pass(page()->logged.load() == logged ? std::max(logged, page()->revision.load()) : logged);
}

void CopyWriter::update_share() {
  std::error_code unknown;
  const std::uintmax_t bytes = std::filesystem::space(name_, unknown).capacity;
  share_ = unknown || bytes == 0 ? kept_.bytes + kLongLog : static_cast<std::int64_t>(bytes / kShares);
}

Usage CopyWriter::usage() const {
  const std::lock_guard lock(usage_mutex_);
  return usage_;
}

void CopyWriter::discard() noexcept {
  tables_.reset();
  if (!place_) return;
  page()->overwrites.fetch_add(1);
  std::error_code missing;
  for (const char* const suffix : {"", "-wal"})  // truncate to free the space, even if readers hold the files open
    std::filesystem::resize_file(place_->folder.database() + suffix, 0, missing);
  for (const char* const suffix : {"", "-wal", "-shm", "-journal"}) remove_file(place_->folder.database() + suffix);
}

bool CopyWriter::has(const Batch& batch) {
  return batch.revision == revision() && std::all_of(batch.events.begin(), batch.events.end(), [&](const Event& event) {
           if (!keeps(event.kv.key)) return true;
           const auto found = tables_->select({.key = event.kv.key}, batch.revision).kvs;
           return event.type == Event::Type::Delete ? found.empty() : !found.empty() && found.front() == event.kv;
         });
}

void CopyWriter::replace(const Batch& newest, const std::function<std::vector<Kv>()>& next_rows) {
  {
    Transaction transaction = tables_->begin();
    tables_->clear();
    for (std::vector<Kv> rows = next_rows(); !rows.empty(); rows = next_rows()) {
      for (const Kv& kv : rows)
        if (keeps(kv.key)) tables_->insert(kv);
    }
    batch_.clear();
    for (const Event& event : newest.events)
      if (keeps(event.kv.key)) note(event, batch_);
    tables_->append({newest.revision - 1, 0}, batch_);
    page()->history.fetch_add(1);  // invalidate watches first, so that none takes the reload for a change
    transaction.commit();
  }
  entries_ = 1;
  publish(newest.revision, tables_->usage());
  shorten_log();
}

template <class Body>
void CopyWriter::write(Revision revision, Body&& body) {
  if (revision_ + 1 != revision) throw Failure{Error::InvalidData};
  Usage next = usage();
  {
    Transaction transaction = tables_->begin();
    const LogMark last = tables_->last();
    if (last.revision != logged_) throw Failure{Error::InvalidData};
    batch_.clear();
    body();
    if (batch_.empty()) return pass(revision);
    const LogMark now = tables_->append({revision - 1, last.written}, batch_);
    const std::int64_t trimmed = trim(last, now);
    next = {size_after(next.state, batch_, revision), now.written};
    transaction.commit();
    entries_ += 1 - trimmed;
  }
  publish(revision, next);
  shorten_log();
}

void CopyWriter::apply(const Batch& batch) {
  const auto is_kept = [this](const Event& event) { return keeps(event.kv.key); };
  if (batch.revision == revision_ + 1 && std::ranges::none_of(batch.events, is_kept)) return pass(batch.revision);
  write(batch.revision, [&] {
    for (const Event& event : batch.events) {
      if (!is_kept(event)) continue;
      if (event.type == Event::Type::Put)
        tables_->put(event.kv.key, event.kv.value, batch.revision, {}, batch_);
      else if (tables_->erase({event.kv.key, {}}, batch_) != 1)
        throw Failure{Error::InvalidData};
    }
  });
}

void CopyWriter::apply(Revision revision, const std::vector<Op>& changes) {
  write(revision, [&] {
    for (const Op& op : changes) {
      std::visit(overloaded{
                     [&](const Put& put) {
                       if (keeps(put.key)) tables_->put(put.key, put.value, revision, {}, batch_);
                     },
                     [&](const Delete& erase) {
                       tables_->erase({erase.key, erase.end}, batch_);
                     },
                     [](const Range&) {},
                 },
                 op);
    }
  });
}

// Advances the replica's revision without writing the database, invalidating caches or waking watches.
void CopyWriter::pass(Revision revision) noexcept {
  revision_ = revision;
  page().move_to(logged_, revision);
}

// Periodically deletes the oldest change log entries beyond the limits, and returns how many it deleted. Revisions
// without an entry do not count against the limits.
std::int64_t CopyWriter::trim(const LogMark& before, const LogMark& now) {
  const std::int64_t step = std::min(kTrimEveryBytes, share_ / 4 + 1);
  if (++appended_ % kTrimEvery != 0 && now.written / step == before.written / step) return 0;
  update_share();
  const Revision fitting = tables_->first_from(now.written - std::min(kept_.bytes, share_), now.revision);
  const Revision counted = tables_->entry_behind(std::max<std::int64_t>(entries_ - kept_.revisions, 0));
  const Revision first = std::max(counted, fitting);
  // If unlogged revisions precede the new entry, keep the previous entry too, or watches at those revisions would seem
  // compacted.
  const bool follows_gap = first == now.revision && before.revision + 1 < first;
  return tables_->keep_from(follows_gap ? first - 1 : first);
}

void CopyWriter::forget_before(Revision revision) {
  {
    Transaction transaction = tables_->begin();
    const std::int64_t trimmed = tables_->keep_from(revision);
    transaction.commit();
    entries_ -= trimmed;
  }
  page().wake();
}

// Announces a committed revision to readers. Increments the change count first, so that a reader that waits for the
// revision cannot get an older result from its cache.
void CopyWriter::publish(Revision revision, const Usage& usage) noexcept {
  {
    const std::lock_guard lock(usage_mutex_);
    usage_ = usage;
  }
  page()->count.fetch_add(1);
  logged_ = revision;
  pass(revision);
  page().wake();
}

// Checkpoints and truncates the WAL once it is long. Each of the two steps overwrites data that active readers may
// need, first in the database and then in the WAL, so each increments `overwrites`.
void CopyWriter::shorten_log() {
  if (store::file_size(place_->folder.database() + "-wal") < std::min(kLongLog, share_)) return;
  page()->overwrites.fetch_add(1);
  if (!tables_->checkpoint(SQLITE_CHECKPOINT_PASSIVE)) return;
  page()->overwrites.fetch_add(1);
  tables_->checkpoint(SQLITE_CHECKPOINT_TRUNCATE);
}

}  // namespace clus::store
