#pragma once
// A client process's read-only access to the files of the local replica. Errors are thrown as Failure; see failure.hpp.
#include <atomic>
#include <memory>
#include <optional>
#include <string>

#include "base/sync.hpp"
#include "store/copy/page.hpp"
#include "store/copy/vfs.hpp"
#include "store/sqlite/fork.hpp"
#include "store/sqlite/read_cache.hpp"
#include "store/sqlite/sleepers.hpp"
#include "store/sqlite/tables.hpp"

namespace clus::store {

// The connection to the local replica, with its cache. A store and its watches share one CopyReader.
class CopyReader final : private ForkMember {
 public:
  explicit CopyReader(const std::string& folder);
  ~CopyReader() override;

  TxnResult read(const Txn& txn);  // `txn` may contain only guards and Range operations
  Result<RangeResult> range(const Range& query, Revision at);
  std::uint64_t change_count() const noexcept;

  // Waits until the replica is current. Throws the error of why_not_current(), usually Unavailable, if the wait fails.
  void require_current();
  Error why_not_current() const;  // returns the error for an expired replica, and records its explanation

  // Waits until the replica is current and has reached `revision`. Returns false on timeout, if the daemon is gone or
  // cut off, or when `*given_up` is set.
  bool await(Revision revision, const std::atomic<bool>* given_up = nullptr) noexcept;

  // The next revision that a watch will read. A position becomes invalid when the daemon reloads the replica, which
  // changes `history`.
  struct Position {
    Revision revision = 0;
    std::uint32_t history = 0;
  };
  Position watch_from(Revision from);  // returns a watch's start position; `from` 0 means the next revision

  // Returns a watch's next batch without waiting for one, and advances `position`. The batch is empty if none was
  // found. Fails with InvalidData if the position was compacted or the replica was reloaded.
  Result<Batch> look(Span span, Position& position);

  const CopyPageReader& page() const noexcept { return page_; }
  Sleepers& sleepers() noexcept { return sleepers_; }

 private:
  template <class Body>
  auto in_snapshot(Body&& body);
  bool known(const Txn& txn, TxnResult& result);
  Reader& reader();

  void before_fork() noexcept override;
  void after_fork_in_parent() noexcept override;
  void after_fork_in_child() noexcept override;

  const CopyVfs vfs_;
  const std::string database_;
  CopyPageReader page_;
  Sleepers sleepers_;
  const std::uint32_t first_history_;
  mutable std::atomic<std::uint64_t> unknown_{0};
  Mutex read_mutex_;
  std::optional<Reader> reader_;  // guarded by read_mutex_, as is opened_
  std::uint32_t opened_ = 0;
  Mutex cache_mutex_;
  ReadCache cache_;  // guarded by cache_mutex_
};

}  // namespace clus::store
