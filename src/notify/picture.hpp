#pragma once
// An in-memory snapshot of a cluster's objects at one revision. It implements the Store interface, so the usual query
// functions can fill an event with the state at the time of the change, not at the time when the event is fetched.
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "model/ground/look.hpp"
#include "notify/interest.hpp"
#include "store/store.hpp"

namespace clus::notify {

// A read-only snapshot of a cluster's rows. Rows that it does not cache are read from the store's history. Not
// thread-safe.
class Picture final : public store::Store {
 public:
  // Loads a snapshot at revision `at`, or at the newest if `at` is 0. Fails with InvalidData if the store has discarded
  // the history of `at`.
  static Result<std::unique_ptr<Picture>> load(store::Store& store, const std::string& cluster_id, Detail detail,
                                               store::Revision at);

  // Moves the snapshot to the revision just before `batch`, the cluster's next change. The contents stay the same, but
  // uncached reads then use a recent revision, which the store is unlikely to have compacted.
  void approach(const store::Batch& batch) { revision_ = batch.revision - 1; }
  void apply(const store::Batch& batch, Millis written_ms);
  Detail detail() const { return detail_; }
  store::Revision revision() const { return revision_; }

  // Calls `visit(key, value)` for each cached row whose key starts with `prefix`. The key is passed without the prefix.
  template <class Visit>
  void for_each(const std::string& prefix, Visit&& visit) const {
    for (auto row = rows_.lower_bound(prefix); row != rows_.end() && row->first.starts_with(prefix); ++row)
      visit(std::string_view(row->first).substr(prefix.size()), row->second);
  }

  // Returns a context for querying this snapshot. Its clock is frozen at the time of the last applied change.
  model::Context context() { return {*this, random_, clock_}; }
  Millis time() const { return clock_.now(); }
  void set_time(Millis time_ms) { clock_.set(time_ms); }

  // Runs `read(Transaction&)` on the snapshot, and returns its result. Corrupt rows count as missing, because reporting
  // corruption is left to the API's query functions.
  template <class Read>
  auto read(Read&& read) {
    decltype(read(std::declval<model::Transaction&>())) found{};
    (void)model::inspect(context(), {}, [&](model::Transaction& tx) -> Status {
      found = read(tx);
      return {};
    });
    return found;
  }

  // Returns whether reading an uncached row from the store's history has failed, so that results may be wrong.
  bool is_incomplete() const { return incomplete_; }

  Result<store::TxnResult> txn(const store::Txn& txn) override;
  Result<store::RangeResult> range(const store::Range& query, store::Revision at) override;
  Result<std::unique_ptr<store::Watch>> watch(store::Bytes, store::Bytes, store::Revision) override {
    return Error::AccessDenied;
  }
  Status compact(store::Revision) override { return Error::AccessDenied; }
  std::uint64_t change_count() const noexcept override { return static_cast<std::uint64_t>(revision_); }

 private:
  class StandingClock final : public Clock {
   public:
    Millis now() const override { return now_ms_; }
    void set(Millis now_ms) { now_ms_ = now_ms; }

   private:
    Millis now_ms_ = 0;
  };

  Picture(store::Store& store, const std::string& cluster_id, Detail detail);
  Status read_newest();
  Status read_past(store::Revision at);
  void put(store::Bytes key, store::Bytes value);
  bool keeps(const store::Bytes& key, const store::Bytes& end) const;

  store::Store& store_;
  const Detail detail_;
  const std::string cluster_row_;
  const std::vector<store::Range> kept_;
  std::map<store::Bytes, store::Bytes> rows_;
  store::Revision revision_ = 0;
  bool incomplete_ = false;
  StandingClock clock_;
  SystemRandom random_;
};

}  // namespace clus::notify
