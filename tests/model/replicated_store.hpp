#pragma once
// A store in memory that the model takes for that of a site.
#include <functional>
#include <utility>

#include "store/open.hpp"

namespace clus::model {

class ReplicatedStore final : public store::Store {
 public:
  Result<store::TxnResult> txn(const store::Txn& txn) override { return rows_->txn(txn); }
  Result<store::RangeResult> range(const store::Range& query, store::Revision at) override {
    return rows_->range(query, at);
  }
  Result<std::unique_ptr<store::Watch>> watch(store::Bytes key, store::Bytes end, store::Revision from) override {
    return rows_->watch(std::move(key), std::move(end), from);
  }
  Status compact(store::Revision revision) override { return rows_->compact(revision); }
  std::uint64_t change_count() const noexcept override { return rows_->change_count(); }
  bool is_replicated() const noexcept override { return true; }
  Result<store::Revision> catch_up() override {
    if (missed) std::exchange(missed, {})();
    return rows_->catch_up();
  }

  std::function<void()> missed;  // what another machine has done, and this one has not heard of

 private:
  const std::unique_ptr<store::Store> rows_ = store::open_memory().store;
};

}  // namespace clus::model
