#include "node/daemon/admission.hpp"

#include <algorithm>
#include <utility>

#include "base/cause.hpp"
#include "model/ground/key_use.hpp"

namespace clus::node {
namespace {

using model::keys::Use;

constexpr std::int64_t kLittle = 8 << 10;  // growth up to this many bytes counts as small

// How one branch of a transaction would change the size of the state.
struct Growth {
  store::Size all, data, signatures;
  bool runs = false;  // whether the branch changes the run-time state of nodes, groups or resources

  void count(const std::string& key, std::size_t value_bytes, void (store::Size::*how)(std::size_t, std::size_t)) {
    const Use use = model::keys::use_of(key);
    (all.*how)(key.size(), value_bytes);
    if (use == Use::Data) (data.*how)(key.size(), value_bytes);
    if (use == Use::Signature) (signatures.*how)(key.size(), value_bytes);
    runs = runs || use == Use::Running;
  }

  // Returns whether the transaction branch adds user data. Records that grow while a group starts or moves do not
  // count. A large registry batch counts, because its commands are stored too.
  bool adds_data() const {
    return (data.bytes > 0 && (data.keys > 0 || !runs)) || (data.bytes >= 0 && signatures.bytes > kLittle);
  }

  // Returns whether the transaction branch only changes run-time state or frees space. Such a write may be large,
  // because records are rewritten whole.
  bool is_upkeep() const { return !adds_data() && (runs || data.bytes < 0); }
};

// Computes how much a branch would grow the state. Counts only the first rows of a deleted range, which overestimates
// the growth.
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

// Returns the key ranges that etcd would scan to apply the transaction.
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
  std::int64_t bytes = 0;
  const auto add = [&bytes](const auto& keys) {
    bytes += static_cast<std::int64_t>(keys.key.size() + keys.end.size());
  };
  for (const store::Guard& guard : txn.guards) {
    add(guard);
    bytes += static_cast<std::int64_t>(guard.value.size());
  }
  for (const auto* branch : {&txn.then, &txn.otherwise}) {
    for (const store::Op& op : *branch) {
      if (const auto* const put = std::get_if<store::Put>(&op))
        bytes += store::weight_of(put->key.size(), put->value.size());
      if (const auto* const erase = std::get_if<store::Delete>(&op)) add(*erase);
      if (const auto* const range = std::get_if<store::Range>(&op)) add(*range);
    }
  }
  return bytes;
}

Status Admission::judge(const store::Txn& txn, const store::Size& state, const Capacity& capacity) {
  if (const Status reach = judge_reach(txn, state); !reach) return reach;
  const std::int64_t bytes = bytes_carried(txn), reserve = reserve_left(state, capacity);
  const bool is_large = bytes > capacity.largest_change(), is_full = capacity.is_reached_by(state);
  if (!is_large && !is_full) return {};
  for (const auto* branch : {&txn.then, &txn.otherwise}) {
    if (branch->empty()) continue;
    const auto growth = growth_of(*branch, copy_);
    if (!growth) return growth.error();
    if (is_large && (!growth->is_upkeep() || growth->all.bytes > capacity.largest_change())) {
      return cause::keep(
          Error::NoSystemResources,
          "The change counts for " + bytes_text(bytes) + ", and this site takes " +
              bytes_text(capacity.largest_change()) + " at once. Make smaller changes" +
              (capacity.set_by.empty() ? "." : ", or increase " + capacity.set_by + ", which sets the limit."));
    }
    // Large writes may not use the last third of a full site's reserve, so that small ones, such as the first step of
    // DestroyCluster, still succeed.
    const bool has_room = reserve > (growth->all.bytes <= kLittle ? 0 : capacity.bytes / 8);
    if (is_full && growth->all.bytes > 0 && (growth->adds_data() || !has_room))
      return cause::keep(Error::DiskFull, why_full(capacity, state));
  }
  return {};
}

// Rejects a transaction whose key ranges together cover too many rows. A single range always passes, even over the
// whole state.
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

// Returns the bytes left in the reserve with which a full site can still start and move groups. The reserve is 3/8 of
// the quota, on top of the quota or, if the state already exceeded it, of the state's size.
std::int64_t Admission::reserve_left(const store::Size& state, const Capacity& capacity) {
  const std::lock_guard lock(mutex_);
  smallest_ = std::min(smallest_, state.bytes);
  if (std::exchange(capacity_, capacity.bytes) != capacity.bytes) smallest_ = state.bytes;
  return std::max(smallest_, capacity.bytes) + capacity.bytes * 3 / 8 - state.bytes;
}

}  // namespace clus::node
