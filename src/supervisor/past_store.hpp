#pragma once
// A read-only view of a store at one fixed revision, so that model code can read a past state.
#include <utility>

#include "store/store.hpp"

namespace clus::supervisor {

class PastStore final : public store::Store {
 public:
  PastStore(store::Store& store, store::Revision revision) : store_(store), revision_(revision) {}

  Result<store::RangeResult> range(const store::Range& query, store::Revision = 0) override {
    auto found = store_.range(query, revision_);
    if (found) found->revision = revision_;
    return found;
  }

  Result<store::TxnResult> txn(const store::Txn& txn) override {
    store::TxnResult result{true, revision_, {}};
    for (const store::Op& op : txn.then) {
      const auto* const query = std::get_if<store::Range>(&op);
      if (query == nullptr || !txn.guards.empty()) return Error::AccessDenied;
      auto found = range(*query);
      if (!found) return found.error();
      result.responses.emplace_back(*std::move(found));
    }
    return result;
  }

  Result<std::unique_ptr<store::Watch>> watch(store::Bytes, store::Bytes, store::Revision) override {
    return Error::NotSupported;
  }
  Status compact(store::Revision) override { return Error::AccessDenied; }
  std::uint64_t change_count() const noexcept override { return 0; }

 private:
  store::Store& store_;
  const store::Revision revision_;
};

}  // namespace clus::supervisor
