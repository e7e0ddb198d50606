#include "node/daemon/admission.hpp"

#include <algorithm>

#include "base/cause.hpp"
#include "model/key_use.hpp"

namespace clus::node {
namespace {

using model::keys::Use;

// What one branch of a transaction would do.
struct Growth {
  store::Size all, data;
  bool runs = false;  // it changes what is Running

  void count(const std::string& key, std::size_t value_bytes, void (store::Size::*how)(std::size_t, std::size_t)) {
    const Use use = model::keys::use_of(key);
    (all.*how)(key.size(), value_bytes);
    if (use == Use::Data) (data.*how)(key.size(), value_bytes);
    runs = runs || use == Use::Running;
  }

  // A start or a move also notes a little in the records of its objects.
  bool adds_data() const { return data.bytes > 0 && (data.keys > 0 || !runs); }
};

// A range that is deleted may be large, so only its first rows are counted: that errs on the side of growth.
Result<Growth> growth_of(const std::vector<store::Op>& branch, store::Store& copy) {
  constexpr std::size_t kFirstRows = 64;
  Growth growth;
  for (const store::Op& op : branch) {
    store::Range rows{.limit = kFirstRows, .uncounted = true};
    if (const auto* const put = std::get_if<store::Put>(&op)) {
      growth.count(put->key, put->value.size(), &store::Size::add);
      rows.key = put->key;
    } else if (const auto* const erase = std::get_if<store::Delete>(&op)) {
      rows.key = erase->key;
      rows.end = erase->end;
      rows.keys_only = !erase->end.empty();
    } else {
      continue;
    }
    const auto before = copy.range(rows);
    if (!before) return before.error();
    for (const store::Kv& kv : before->kvs) growth.count(kv.key, kv.value.size(), &store::Size::remove);
  }
  return growth;
}

// Returns the ranges through which etcd would go while it applies the transaction.
std::vector<store::Range> ranges_of(const store::Txn& txn) {
  std::vector<store::Range> ranges;
  const auto note = [&](const auto& keys) {
    if (!keys.end.empty()) ranges.push_back({.key = keys.key, .end = keys.end, .count_only = true});
  };
  for (const store::Guard& guard : txn.guards) note(guard);
  for (const auto* branch : {&txn.then, &txn.otherwise}) {
    for (const store::Op& op : *branch) {
      if (const auto* const erase = std::get_if<store::Delete>(&op)) note(*erase);
      if (const auto* const range = std::get_if<store::Range>(&op)) note(*range);
    }
  }
  return ranges;
}

}  // namespace

std::int64_t bytes_carried(const store::Txn& txn) {
  std::size_t bytes = 0;
  for (const store::Guard& guard : txn.guards) bytes += guard.key.size() + guard.end.size() + guard.value.size();
  for (const auto* branch : {&txn.then, &txn.otherwise}) {
    for (const store::Op& op : *branch) {
      if (const auto* const put = std::get_if<store::Put>(&op)) bytes += put->key.size() + put->value.size();
      if (const auto* const erase = std::get_if<store::Delete>(&op)) bytes += erase->key.size() + erase->end.size();
      if (const auto* const range = std::get_if<store::Range>(&op)) bytes += range->key.size() + range->end.size();
    }
  }
  return static_cast<std::int64_t>(bytes);
}

Status Admission::judge(const store::Txn& txn, const store::Size& state, const Capacity& capacity) {
  if (const std::int64_t bytes = bytes_carried(txn); bytes > capacity.largest_change()) {
    return cause::keep(Error::NoSystemResources, "The change has " + bytes_text(bytes) + ", and this site takes " +
                                                     bytes_text(capacity.largest_change()) +
                                                     " at once. Make smaller changes, or increase " + capacity.set_by +
                                                     ", which sets the limit.");
  }
  if (const Status reach = judge_reach(txn, state); !reach) return reach;
  const bool may_run = has_reserve(state, capacity);
  if (!capacity.is_reached_by(state)) return {};
  for (const auto* branch : {&txn.then, &txn.otherwise}) {
    const auto growth = growth_of(*branch, copy_);
    if (!growth) return growth.error();
    if (growth->all.bytes > 0 && (growth->adds_data() || !may_run))
      return cause::keep(Error::DiskFull, why_full(capacity, state));
  }
  return {};
}

// One range has each row once at most, so nothing is counted for it. Deleting all of a site is permitted.
Status Admission::judge_reach(const store::Txn& txn, const store::Size& state) {
  const std::vector<store::Range> ranges = ranges_of(txn);
  const std::int64_t most = std::max(Capacity::kMostKeys, state.keys);
  if (static_cast<std::int64_t>(ranges.size()) * state.keys <= most) return {};
  std::int64_t rows = 0;
  for (const store::Range& range : ranges) {
    const auto found = copy_.range(range);
    if (!found) return found.error();
    rows += static_cast<std::int64_t>(found->count);
    if (rows <= most) continue;
    return cause::keep(Error::NoSystemResources, "The ranges of the change have more than " + std::to_string(most) +
                                                     " rows together. Make smaller changes.");
  }
  return {};
}

// A quarter of the capacity. A site that was larger than that from the beginning has its reserve on top.
bool Admission::has_reserve(const store::Size& state, const Capacity& capacity) {
  const std::lock_guard lock(mutex_);
  if (!capacity.is_reached_by(state)) {
    smallest_full_ = {};
    return true;
  }
  if (smallest_full_ == store::Size{} || state.bytes < smallest_full_.bytes) smallest_full_ = state;
  return state.bytes < smallest_full_.bytes + capacity.bytes / 4;
}

}  // namespace clus::node
