#pragma once
// A store wrapper that guards every write with a fencing token: a key that must still have a given value. Otherwise the
// write fails with Aborted, so a deposed leader changes nothing.
#include <utility>

#include "store/store.hpp"

namespace clus::keeper {

class FencedStore final : public store::Store {
 public:
  FencedStore(store::Store& inner, store::Bytes key, store::Bytes value)
      : inner_(inner),
        fence_{.key = std::move(key), .target = store::Guard::Target::Value, .value = std::move(value)} {}

  // Runs a transaction, adding the fencing guard if it writes. Its `otherwise` branch must be read-only.
  Result<store::TxnResult> txn(const store::Txn& txn) override;

  Result<store::RangeResult> range(const store::Range& query, store::Revision at) override {
    return inner_.range(query, at);
  }
  Result<std::unique_ptr<store::Watch>> watch(store::Bytes key, store::Bytes end, store::Revision from) override {
    return inner_.watch(std::move(key), std::move(end), from);
  }
  Status compact(store::Revision revision) override { return inner_.compact(revision); }
  std::uint64_t change_count() const noexcept override { return inner_.change_count(); }
  bool has_local_log() const noexcept override { return inner_.has_local_log(); }
  bool is_replicated() const noexcept override { return inner_.is_replicated(); }
  Result<store::Revision> catch_up() override { return inner_.catch_up(); }

 private:
  store::Store& inner_;
  const store::Guard fence_;
};

}  // namespace clus::keeper
