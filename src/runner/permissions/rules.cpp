#include "runner/permissions/rules.hpp"

#include <algorithm>

namespace clus::runner {
namespace {

template <class T>
bool add_once(std::vector<T>& all, const T& one) {
  if (std::find(all.begin(), all.end(), one) != all.end()) return false;
  all.push_back(one);
  return true;
}

}  // namespace

bool Rules::permits(const Ip& address) const {
  return std::any_of(addresses.begin(), addresses.end(), [&](const auto& range) { return range.contains(address); });
}

bool Rules::permits(const std::string& label) const {
  return std::any_of(names.begin(), names.end(), [&](const auto& pattern) { return pattern.contains(label); });
}

const Entry* Rules::match(const Entry& wished) const {
  for (const Entry& entry : entries)
    if (have_same_properties(entry, wished)) return &entry;
  return nullptr;
}

bool Rules::add(const AddressRange& range) { return add_once(addresses, range); }

bool Rules::add(const NamePattern& pattern) { return add_once(names, pattern); }

bool Rules::add(const Entry& entry) {
  std::erase_if(entries, [&](const Entry& each) { return each != entry && have_same_properties(each, entry); });
  return add_once(entries, entry);
}

}  // namespace clus::runner
