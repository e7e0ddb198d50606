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

Entry with_check_of(Entry entry, const Entry& other) {
  std::visit(
      [](auto& to, const auto& from) {
        if constexpr (requires { to.health_check = from.health_check; }) to.health_check = from.health_check;
      },
      entry, other);
  return entry;
}

}  // namespace

bool Rules::permits(const Ip& address) const {
  return std::any_of(addresses.begin(), addresses.end(), [&](const auto& range) { return range.contains(address); });
}

bool Rules::permits(const std::string& label) const {
  return std::any_of(names.begin(), names.end(), [&](const auto& pattern) { return pattern.contains(label); });
}

const Entry* Rules::match(const Entry& requested) const {
  for (const Entry& entry : entries)
    if (have_same_properties(entry, requested)) return &entry;
  return nullptr;
}

std::optional<Entry> Rules::as_chosen(const Entry& requested) const {
  if (const Entry* const known = match(requested)) return *known;
  for (const Entry& each : entries)
    if (Entry twin = with_check_of(each, requested); have_same_properties(twin, requested)) return twin;
  return std::nullopt;
}

std::set<std::string> Rules::units() const {
  std::set<std::string> found;
  for (const Entry& entry : entries)
    if (const auto* unit = std::get_if<UnitEntry>(&entry); unit && std::holds_alternative<Grant>(grant_of(entry)))
      found.insert(unit->unit);
  return found;
}

bool Rules::add(const AddressRange& range) { return add_once(addresses, range); }

bool Rules::add(const NamePattern& pattern) { return add_once(names, pattern); }

bool Rules::add(const Entry& entry) {
  bool has_changed = false;
  for (Entry& each : entries) {
    const Entry twin = with_check_of(entry, each);
    if (each == twin || !have_same_properties(each, twin)) continue;
    each = twin;
    has_changed = true;
  }
  return add_once(entries, entry) || has_changed;
}

}  // namespace clus::runner
