#include "node/site/capacity.hpp"

#include <algorithm>

namespace clus::node {

// Returns the size limits that a machine can support. The state may take 1/8 of /run and of etcd's quota, and 1/16 of
// the memory. The rest is for database overhead, history, writes in flight, and a transaction that deletes everything,
// whose history entry is as large as the state.
Capacity capacity_of(const Supplies& supplies, const std::string& machine) {
  Capacity capacity;
  const auto limit_by = [&](std::int64_t bytes, const char* what) {
    if (bytes <= 0 || bytes >= capacity.bytes) return;
    capacity.bytes = bytes;
    capacity.set_by = what + machine;
  };
  limit_by(supplies.run / 8, "the size of /run on ");
  limit_by(supplies.quota / 8, "the quota of etcd on ");
  limit_by(supplies.memory / 16, "the memory of ");
  if (supplies.quota > 0) capacity.history_bytes = std::min(capacity.history_bytes, supplies.quota / 16);
  return capacity;
}

Capacity smaller_of(const Capacity& a, const Capacity& b) {
  Capacity smaller = b.bytes < a.bytes ? b : a;
  smaller.history_bytes = std::min(a.history_bytes, b.history_bytes);
  return smaller;
}

std::string why_full(const Capacity& capacity, const store::Size& state) {
  const std::string remedy = "Delete registry keys, objects or clusters";
  if (state.bytes < capacity.bytes && state.keys < Capacity::kMostKeys) return capacity.lack;
  if (state.bytes < capacity.bytes) {
    return "The site is full: it has " + std::to_string(state.keys) + " rows, and a site takes " +
           std::to_string(Capacity::kMostKeys) + ". " + remedy + ".";
  }
  return "The site is full: its state has " + bytes_text(state.bytes) + ", and the limit is " +
         bytes_text(capacity.bytes) + ". " + remedy +
         (capacity.set_by.empty() ? "." : ", or increase " + capacity.set_by + ", which sets the limit.");
}

std::string bytes_text(std::int64_t bytes) {
  constexpr std::int64_t kKibi = 1 << 10, kMebi = 1 << 20;
  if (bytes < kMebi) return std::to_string(bytes / kKibi) + " KiB";
  const std::int64_t tenths = bytes * 10 / kMebi;
  return std::to_string(tenths / 10) + (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10)) + " MiB";
}

}  // namespace clus::node
