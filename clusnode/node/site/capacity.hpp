#pragma once
// Computes the size limit of a site's state. Every machine holds the whole state, so the smallest machine sets the
// limit.
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

#include "replica/usage.hpp"
#include "store/store.hpp"

namespace clus::node {

// The sizes in bytes that limit a machine's capacity. 0 means unknown or not applicable.
struct Supplies {
  std::int64_t run = 0;    // size of the file system that holds the local replica
  std::int64_t quota = 0;  // backend quota of the machine's etcd member
  std::int64_t memory = 0;
};

struct Capacity {
  static constexpr std::int64_t kMostBytes = 256 << 20;
  // Limits the number of keys, because one transaction may delete all of them and must not block etcd for long.
  static constexpr std::int64_t kMostKeys = 150'000;

  std::int64_t bytes = kMostBytes;  // limit of the state's size, as measured by store::weight_of()
  std::string set_by{};  // What sets the limit, such as "the size of /run on n2". Empty if the limit is kMostBytes.
  std::int64_t history_bytes = store::Kept().bytes;  // bytes that may be written between two compactions of etcd
  // The error message while other files fill /run, which makes the site count as full; otherwise empty.
  std::string lack{};

  std::int64_t largest_change() const { return bytes / 4; }
  bool is_reached_by(const store::Size& state) const {
    return !lack.empty() || state.bytes >= bytes || state.keys >= kMostKeys;
  }
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Capacity, bytes, set_by, history_bytes)

Capacity capacity_of(const Supplies& supplies, const std::string& machine);
Capacity smaller_of(const Capacity& a, const Capacity& b);

// Returns a message that explains why the site is full, with the remedy.
std::string why_full(const Capacity& capacity, const store::Size& state);

std::string bytes_text(std::int64_t bytes);  // formats a size, such as "3.5 MiB"

}  // namespace clus::node
