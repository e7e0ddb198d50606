#include "node/site/rebased_store.hpp"

#include <algorithm>

#include "store/contain.hpp"

namespace clus::node {
namespace {

// Adds the offset to a revision, except to 0, which means "none".
void lift(store::Revision& revision, store::Revision base) { revision += revision == 0 ? 0 : base; }

void lift(store::Kv& kv, store::Revision base) {
  lift(kv.create_rev, base);
  lift(kv.mod_rev, base);
}

void lift(store::RangeResult& result, store::Revision base) {
  lift(result.revision, base);
  for (store::Kv& kv : result.kvs) lift(kv, base);
}

class RebasedWatch final : public store::Watch {
 public:
  RebasedWatch(std::unique_ptr<store::Watch> inner, store::Revision base, bool is_compacted)
      : inner_(std::move(inner)), base_(base), is_compacted_(is_compacted) {}

  Result<store::Batch> next(std::int64_t timeout_ms) override {
    if (is_compacted_) return Error::InvalidData;
    auto batch = inner_->next(timeout_ms);
    if (!batch) return batch;
    lift(batch->revision, base_);
    for (store::Event& event : batch->events) {
      lift(event.kv, base_);
      if (event.before) lift(*event.before, base_);
    }
    return batch;
  }
  void interrupt() override { inner_->interrupt(); }
  void cancel() override { inner_->cancel(); }

 private:
  const std::unique_ptr<store::Watch> inner_;
  const store::Revision base_;
  const bool is_compacted_;
};

class RebasedStore final : public store::Store {
 public:
  RebasedStore(std::unique_ptr<store::Store> inner, store::Revision base) : inner_(std::move(inner)), base_(base) {}

  Result<store::TxnResult> txn(const store::Txn& txn) override {
    return store::contain(Error::NotEnoughMemory, [&] {
      using Target = store::Guard::Target;
      store::Txn lowered = txn;
      for (store::Guard& guard : lowered.guards)
        if (guard.target == Target::ModRev || guard.target == Target::CreateRev) guard.number = lower(guard.number);
      auto result = inner_->txn(lowered);
      if (!result) return result;
      lift(result->revision, base_);
      for (store::Response& response : result->responses)
        if (auto* const read = std::get_if<store::RangeResult>(&response)) lift(*read, base_);
      return result;
    });
  }

  Result<store::RangeResult> range(const store::Range& query, store::Revision at) override {
    if (is_old(at)) return Error::InvalidData;
    auto result = inner_->range(query, lower(at));
    if (result) lift(*result, base_);
    return result;
  }

  Result<std::unique_ptr<store::Watch>> watch(store::Bytes key, store::Bytes end, store::Revision from) override {
    return wrap(inner_->watch(std::move(key), std::move(end), lower(from)), from);
  }
  Result<std::unique_ptr<store::Watch>> follow(store::Revision from) override {
    return wrap(inner_->follow(lower(from)), from);
  }

  Status compact(store::Revision revision) override { return inner_->compact(lower(revision)); }
  std::uint64_t change_count() const noexcept override { return inner_->change_count(); }
  bool is_replicated() const noexcept override { return inner_->is_replicated(); }
  bool has_local_log() const noexcept override { return inner_->has_local_log(); }

  Result<store::Revision> catch_up() override {
    auto newest = inner_->catch_up();
    if (newest) lift(*newest, base_);
    return newest;
  }

 private:
  bool is_old(store::Revision revision) const { return revision > 0 && revision <= base_; }

  // Converts a revision to the inner store's numbering. A revision from before the restore becomes 1, so that guards
  // see it as newer than a missing key (0) and older than every existing key.
  store::Revision lower(store::Revision revision) const {
    return revision <= 0 ? revision : std::max<store::Revision>(revision - base_, 1);
  }

  Result<std::unique_ptr<store::Watch>> wrap(Result<std::unique_ptr<store::Watch>> inner, store::Revision from) const {
    if (!inner) return inner;
    return store::contain(Error::NotEnoughMemory, [&]() -> Result<std::unique_ptr<store::Watch>> {
      return std::unique_ptr<store::Watch>(std::make_unique<RebasedWatch>(*std::move(inner), base_, is_old(from)));
    });
  }

  const std::unique_ptr<store::Store> inner_;
  const store::Revision base_;
};

}  // namespace

std::unique_ptr<store::Store> rebase(std::unique_ptr<store::Store> inner, store::Revision base) {
  if (base == 0) return inner;
  return std::make_unique<RebasedStore>(std::move(inner), base);
}

}  // namespace clus::node
