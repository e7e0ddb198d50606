#pragma once
// The embedded store: one SQLite file shared by all processes, in WAL mode and synced at every commit.
//
//   - Two connections: writers of this process queue for one by its mutex and with other processes' writers in a Queue;
//     readers share the other and wait for no writer. What is known to be current is not read again.
//   - A read of the newest state borrows the writers' connection while none of them wants it: SQLite empties the page cache of
//     every connection but the one that has committed.
//   - The files may be replaced or deleted while they are open. That begins a new generation, which ends the connections,
//     the cache and the watches of the old one. Reads that follow each other closely share one look at the files, and
//     cached reads look once a second.
//   - Both are closed before a fork, and opened again when next used: a child would share the open files of its parent, and
//     with them the locks.
//   - SqliteCore is what a store and its watches share; a watch may outlive its store, and then keeps the files open.
#include <atomic>
#include <optional>

#include "base/sync.hpp"
#include "store/open.hpp"
#include "store/sqlite/fork.hpp"
#include "store/sqlite/host_lock.hpp"
#include "store/sqlite/read_cache.hpp"
#include "store/sqlite/sleepers.hpp"
#include "store/sqlite/tables.hpp"

namespace clus::store {

struct SqliteOptions {
  int busy_limit_ms = 5'000;                  // how long to wait for other processes
  Kept kept = {};
  const char* vfs = nullptr;                  // null: platform_vfs()
};

Result<Opened> open_sqlite(const std::string& folder_utf8, const SqliteOptions& options);

class SqliteCore final : private ForkMember {
 public:
  // The database is there already; the caller holds the folder's lock and has g_open_stores locked.
  SqliteCore(const StateFolder& folder, const SqliteOptions& options);
  ~SqliteCore() override;

  TxnResult write(const Txn& txn);
  TxnResult read(const Txn& txn);
  Result<RangeResult> range(const Range& query, Revision at);
  Revision newest();
  Status compact(Revision revision);

  // Of a state that nobody has had open: DatabaseCorrupt when somebody, or a disk, has changed it meanwhile.
  void check();

  // Returns whether no other connection, in any process, had the database open when this store opened it.
  bool is_first_user() const noexcept { return is_first_user_; }

  // Gives the table its index if it is packed, but has large values. Where that fails, the table stays as it is.
  void examine() noexcept;

  // One look for a watch: a batch, none so far (an empty one), or InvalidData. Moves `position`.
  Result<Batch> look(Span span, Revision& position, Generation generation);

  std::uint64_t change_count() noexcept;
  Generation generation() const noexcept { return generation_; }
  void follow_files() noexcept;   // begins a new generation if they were replaced or deleted
  RevisionPage& page() noexcept { return page_; }
  Sleepers& sleepers() noexcept { return sleepers_; }

 private:
  Writer& writer();
  std::unique_lock<Mutex> lock_writer();
  TxnResult read(Reader& reader, const Txn& txn);
  Reader& reader() { return opened(reader_); }
  bool known(const Txn& txn, TxnResult& result);
  KnownRow known_row(const Bytes& key, Revision newest);
  bool holds(Writer& writer, const Guard& guard, Revision newest);
  template <class Connection>
  Connection& opened(std::optional<Connection>& connection);
  void follow_files_now_and_then() noexcept;   // costs no system call most of the time

  class Writing;

  TxnResult perform(const Txn& txn);
  void examine(Writer& writer, Revision before, const std::vector<Op>& changes);
  void make_indexed() noexcept;
  void commit(Transaction& transaction, Generation generation, Revision revision, const std::vector<Op>& changes);
  void discard_abandoned_commit() noexcept;
  void trim(Writer& writer, const LogMark& before, const LogMark& now);

  void before_fork() noexcept override;
  void after_fork_in_parent() noexcept override;
  void after_fork_in_child() noexcept override;

  const SqliteLibrary library_;
  const std::optional<HostLock> host_;   // where other computers may have the same folder
  const std::string path_, vfs_;
  const int busy_limit_ms_;
  const Kept kept_;
  std::atomic<FileId> database_id_;       // of this generation; both change under cache_mutex_
  std::atomic<Generation> generation_{1};
  std::atomic<Millis> next_look_ms_{0};   // at the files
  std::atomic<int> waiting_writers_{0};   // for write_mutex_
  Mutex write_mutex_;
  std::optional<Writer> writer_;   // both under write_mutex_
  BatchWriter batch_;
  std::atomic<std::chrono::steady_clock::time_point> next_discard_{};   // not tried before
  std::atomic<bool> needs_index_{false};
  std::atomic<Millis> next_try_ms_{0};   // to make it, by the steady clock
  Mutex read_mutex_;
  std::optional<Reader> reader_;   // under read_mutex_
  RevisionPage page_;
  const bool is_first_user_ = writer_->has_recovered_log();
  Sleepers sleepers_;
  Mutex cache_mutex_;
  ReadCache cache_;                // under cache_mutex_
};

class SqliteWatch final : public Watch {
 public:
  SqliteWatch(std::shared_ptr<SqliteCore> core, Bytes key, Bytes end, Generation generation, Revision position)
      : core_(std::move(core)), key_(std::move(key)), end_(std::move(end)), generation_(generation), position_(position) {}

  Result<Batch> next(std::int64_t timeout_ms) override;
  void interrupt() override;
  void cancel() override;

 private:
  Result<Batch> wait(std::int64_t timeout_ms);
  void sleep(std::uint64_t count, std::int64_t limit_ms);
  void wake();

  const std::shared_ptr<SqliteCore> core_;
  const Bytes key_, end_;
  const Generation generation_;
  Revision position_;                    // next revision to look at
  std::atomic<bool> interrupted_{false}, cancelled_{false};
  Sleepers::Place place_;
};

}  // namespace clus::store
