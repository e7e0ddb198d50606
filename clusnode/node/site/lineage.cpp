#include "node/site/lineage.hpp"

#include <algorithm>
#include <charconv>

namespace clus::node {
namespace {

constexpr std::size_t kFirstIdSize = 36;  // length of a GUID

std::string first_id(const std::string& site_id) { return site_id.substr(0, kFirstIdSize); }

}  // namespace

store::Revision base_of(const std::string& site_id) {
  store::Revision base = 0;
  if (site_id.size() > kFirstIdSize)
    std::from_chars(site_id.data() + kFirstIdSize + 1, site_id.data() + site_id.size(), base);
  return base;
}

std::string successor_of(const std::string& site_id, store::Revision known, Millis now_ms) {
  // If the clock is behind, add this margin for revisions that the old site may have reached since `known`.
  constexpr store::Revision kUnknownChanges = 10'000'000'000;
  const store::Revision least = std::max(known, base_of(site_id)), now_us = now_ms * 1'000;
  return first_id(site_id) + '-' + std::to_string(now_us > least ? now_us : least + kUnknownChanges);
}

bool are_related(const std::string& site_id, const std::string& other_id) {
  return first_id(site_id) == first_id(other_id);
}

bool replaces(const std::string& site_id, const std::string& other_id) {
  return are_related(site_id, other_id) && base_of(site_id) > base_of(other_id);
}

}  // namespace clus::node
