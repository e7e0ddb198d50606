#pragma once
// The rows that describe the objects of a cluster, as they were at one revision. The functions of the model read them
// as they read the store, so an event tells what a call would have been told at that change, however late it is read.
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "model/look.hpp"
#include "notify/interest.hpp"
#include "store/store.hpp"

namespace clus::notify {

// Rows that it does not keep are read from the history of the store. It takes no writes. Not shared between threads.
class Picture final : public store::Store {
 public:
  // `at` 0: the newest revision. InvalidData: the store has forgotten that one.
  static Result<std::unique_ptr<Picture>> load(store::Store& store, const std::string& cluster_id, Detail detail,
                                               store::Revision at);

  // Goes to the revision before the next batch, where all is as it was. The store may have forgotten earlier ones.
  void approach(const store::Batch& batch) { revision_ = batch.revision - 1; }
  void apply(const store::Batch& batch, Millis written_ms);
  Detail detail() const { return detail_; }
  store::Revision revision() const { return revision_; }

  // Calls `visit` with the rest of the key and the value of each kept row whose key begins so.
  template <class Visit>
  void for_each(const std::string& prefix, Visit&& visit) const {
    for (auto row = rows_.lower_bound(prefix); row != rows_.end() && row->first.starts_with(prefix); ++row)
      visit(std::string_view(row->first).substr(prefix.size()), row->second);
  }

  // The clock of the context stands at the last change.
  model::Context context() { return {*this, random_, clock_}; }
  Millis time() const { return clock_.now(); }
  void set_time(Millis time_ms) { clock_.set(time_ms); }

  // Returns what `read` returns, a function of a Transaction&. Damaged rows count as missing: it is the reading calls
  // that report damage.
  template <class Read>
  auto read(Read&& read) {
    decltype(read(std::declval<model::Transaction&>())) found{};
    (void)model::inspect(context(), {}, [&](model::Transaction& tx) -> Status {
      found = read(tx);
      return {};
    });
    return found;
  }

  // Returns whether the store has failed to tell a row that is not kept. What was read since may be wrong.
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
  const std::string cluster_row_;  // its key
  const std::vector<store::Range> kept_;
  std::map<store::Bytes, store::Bytes> rows_;
  store::Revision revision_ = 0;
  bool incomplete_ = false;
  StandingClock clock_;
  SystemRandom random_;
};

}  // namespace clus::notify
