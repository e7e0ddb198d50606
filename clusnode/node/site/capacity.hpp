#pragma once
// How large the state of a site may become. Every machine holds all of it, so the smallest one decides.
#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>

#include "store/copy/usage.hpp"
#include "store/store.hpp"

namespace clus::node {

// The bytes that a machine has; 0: not known, or not needed there.
struct Supplies {
  std::int64_t run = 0;    // the file system of its copy
  std::int64_t quota = 0;  // of its etcd member
  std::int64_t memory = 0;
};

struct Capacity {
  static constexpr std::int64_t kMostBytes = 256 << 20;
  static constexpr std::int64_t kMostKeys = 150'000;  // one change may delete all of them, and must not hold etcd long

  std::int64_t bytes = kMostBytes;                   // as store::weight_of() counts them
  std::string set_by{};                              // "the size of /run on n2"; empty: no site takes more
  std::int64_t history_bytes = store::Kept().bytes;  // of changes that etcd may keep
  std::string lack{};  // other files take the room that the limit counts on, as this says; empty: they do not

  std::int64_t largest_change() const { return bytes / 4; }
  bool is_reached_by(const store::Size& state) const {
    return !lack.empty() || state.bytes >= bytes || state.keys >= kMostKeys;
  }
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE_WITH_DEFAULT(Capacity, bytes, set_by, history_bytes)

Capacity capacity_of(const Supplies& supplies, const std::string& machine);
Capacity smaller_of(const Capacity& a, const Capacity& b);

// Returns the sentences that say why a site with this state is full, and what helps.
std::string why_full(const Capacity& capacity, const store::Size& state);

std::string bytes_text(std::int64_t bytes);  // "3.5 MiB"

}  // namespace clus::node
