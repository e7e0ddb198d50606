#pragma once
// What root's file says.
#include <optional>
#include <string>
#include <vector>

#include "runner/permissions/entry.hpp"
#include "runner/permissions/ranges.hpp"

namespace clus::runner {

struct Rules {
  std::vector<AddressRange> addresses{};
  std::vector<NamePattern> names{};
  std::optional<DnsServer> dns{};
  std::optional<Watchdog> watchdog{};
  std::vector<Entry> entries{};  // sound ones, no two with the same properties

  bool permits(const Ip& address) const;
  bool permits(const std::string& label) const;
  const Entry* match(const Entry& wished) const;  // null: there is none

  // Each returns whether the rules have changed. An entry replaces the one with its properties.
  bool add(const AddressRange& range);
  bool add(const NamePattern& pattern);
  bool add(const Entry& entry);
};

}  // namespace clus::runner
