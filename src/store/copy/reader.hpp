#pragma once
// The files of a copy as a program has them, which may only read. Failures are thrown, see failure.hpp.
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

// What a store and its watches share.
class CopyReader final : private ForkMember {
 public:
  explicit CopyReader(const std::string& folder);
  ~CopyReader() override;

  TxnResult read(const Txn& txn);  // of Range operations alone
  Result<RangeResult> range(const Range& query, Revision at);
  std::uint64_t change_count() const noexcept;

  // Waits until the copy is current. Fails with Unavailable when that takes too long.
  void require_current();
  Error why_not_current() const;  // keeps the cause

  // Waits until the copy is current and has this revision. False: not in time, or given up.
  bool await(Revision revision, const std::atomic<bool>* given_up = nullptr) noexcept;

  // Where a watch stands. Its positions mean nothing in another history.
  struct Position {
    Revision revision = 0;
    std::uint32_t history = 0;
  };
  Position watch_from(Revision from);  // 0: the next one

  // One look for a watch: a batch, none so far (an empty one), or InvalidData. Moves the position.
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
  std::optional<Reader> reader_;  // under read_mutex_, like what it was opened as
  std::uint32_t opened_ = 0;
  Mutex cache_mutex_;
  ReadCache cache_;  // under cache_mutex_
};

}  // namespace clus::store
