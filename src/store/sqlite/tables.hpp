#pragma once
// The statements over kv and log, prepared once: Reader for what is read inside a transaction, Writer for all of it.
#include <span>

#include "store/sqlite/batch.hpp"
#include "store/sqlite/layout.hpp"
#include "store/sqlite/read_cache.hpp"
#include "store/sqlite/schema.hpp"

namespace clus::store {

// A revision in the log, and how many bytes had been written to the log when it was there.
struct LogMark {
  Revision revision = 0;
  std::int64_t written = 0;
};

class Reader {
 public:
  Reader(const std::string& path, const char* vfs, int busy_limit_ms, Generation generation = 0);

  Generation generation() const noexcept { return generation_; }   // of the store, when it opened this connection
  bool has_recovered_log() const noexcept { return database_.has_recovered_log(); }
  void leave_log_when_closed() noexcept { database_.leave_log_when_closed(true); }
  bool has_moved() const noexcept { return database_.has_moved(); }

  // The same without a system call, if it has looked a moment ago and the count of changes is still the same.
  bool has_moved_lately(std::uint64_t count) noexcept;

  // The first read fixes the snapshot.
  Transaction snapshot() { return Transaction(database_, begin_, commit_, rollback_); }

  LogMark last();
  Revision newest() { return last().revision; }
  Revision oldest();
  bool holds(const Guard& guard);
  RangeResult select(const Range& query, Revision revision);
  RangeResult select_past(const Range& query, Revision at);

  // DatabaseCorrupt when the rows are not those that the log has written, as far as it goes back. Not of a large state.
  void compare_with_log();

  // See layout.hpp. `examined`: a revision at which it did not, if that is before the newest one.
  bool needs_index(Revision examined);

  // The next batch with something in the span, from `position` on, which moves past what has been looked at. None:
  // nothing in what was looked at; it looks at a bounded number of revisions.
  std::optional<Batch> next_batch(Span span, Revision& position);

 protected:
  // Calls `visit(Query&)` for each key of the span in order, until it returns false.
  // Columns: key, create_rev, mod_rev, version, value.
  template <class Visit>
  void each(Span span, Visit&& visit);

  StateDatabase database_;
  Statement begin_{database_, "BEGIN"};
  Statement commit_{database_, "COMMIT"};
  Statement rollback_{database_, "ROLLBACK"};

 private:
  // As each(), without the last column: SQLite reads all that a statement names.
  template <class Visit>
  void each_key(Span span, Visit&& visit);
  Changes changes_of(const Query& row);

  const Generation generation_;
  std::chrono::steady_clock::time_point looked_at_;   // both of has_moved_lately()
  std::uint64_t looked_count_ = 0;
  Statement last_{database_, "SELECT rev, written FROM log ORDER BY rev DESC LIMIT 1"};
  Statement oldest_{database_, "SELECT min(rev) FROM log"};
  Statement one_{database_, "SELECT key, create_rev, mod_rev, version, value FROM kv WHERE key = ?1"};
  Statement between_{database_, "SELECT key, create_rev, mod_rev, version, value FROM kv"
                                " WHERE key >= ?1 AND key < ?2 ORDER BY key"};
  Statement from_{database_, "SELECT key, create_rev, mod_rev, version, value FROM kv WHERE key >= ?1 ORDER BY key"};
  std::optional<Statement> one_key_, keys_between_, keys_from_;   // from their first use on
  Statement later_{database_, "SELECT rev, changes FROM log WHERE rev > ?1 ORDER BY rev DESC"};
  Statement onward_{database_, "SELECT rev, changes FROM log WHERE rev >= ?1 ORDER BY rev LIMIT 256"};
};

class Writer : public Reader {
 public:
  using Reader::Reader;

  // Locks the database for writing without waiting for it; begun() is the transaction then. False: somebody else has it.
  // Not durable: the commit is not synced. The next durable one syncs the same file and with it what went before.
  bool try_begin(bool durable);
  Transaction begun() noexcept { return Transaction(database_, commit_, rollback_); }

  void tidy_log(std::size_t written) noexcept { database_.tidy_log(written); }   // between transactions
  void empty_log() noexcept { database_.empty_log(); }                            // likewise

  // Makes the transaction write one page to the write-ahead log, without changing the state.
  void touch();

  bool make_indexed() { return store::make_indexed(database_); }

  // What is known of the key is neither looked for nor tried.
  void put(std::string_view key, std::string_view value, Revision revision, const KnownRow& known, BatchWriter& batch);

  // Performs the first operations by one statement, if enough of them are puts and keys are just being created. Returns how
  // many it has performed, which may be 0. No other operation of this revision may put their keys.
  std::size_t put_several(std::span<const Op> ops, Revision revision, BatchWriter& batch);
  std::size_t erase(Span span, BatchWriter& batch);
  LogMark append(const LogMark& last, const BatchWriter& batch);

  // The first revision up to `most` by which so much had been written; `most` when there is none.
  Revision first_from(std::int64_t written, Revision most);
  void forget_before(Revision revision);

 private:
  bool create(std::string_view key, std::string_view value, Revision revision, BatchWriter& batch);
  bool replace(std::string_view key, std::string_view value, Revision revision, BatchWriter& batch);

  bool syncs_ = true;               // as the connection is set
  bool replaces_ = false;           // whether the last put has found its key
  std::optional<Statement> insert_several_;   // from its first use on
  Statement begin_immediate_{database_, "BEGIN IMMEDIATE"};
  Statement insert_{database_, "INSERT INTO kv VALUES(?1, ?2, ?2, 1, ?3) ON CONFLICT DO NOTHING"};
  Statement update_{database_, "UPDATE kv SET mod_rev = ?2, version = version + 1, value = ?3 WHERE key = ?1"};
  Statement erase_one_{database_, "DELETE FROM kv WHERE key = ?1"};
  Statement erase_between_{database_, "DELETE FROM kv WHERE key >= ?1 AND key < ?2"};
  Statement erase_from_{database_, "DELETE FROM kv WHERE key >= ?1"};
  Statement append_{database_, "INSERT INTO log VALUES(?1, ?2, ?3)"};
  Statement first_from_{database_, "SELECT rev FROM log WHERE rev <= ?2 AND written >= ?1 ORDER BY rev LIMIT 1"};
  Statement forget_{database_, "DELETE FROM log WHERE rev < ?1"};
};

}  // namespace clus::store
