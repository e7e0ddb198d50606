#pragma once
// What root's file says.
#include <optional>
#include <set>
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
  std::set<std::string> units() const;            // that can run

  // Returns it with root's choices for the entry that matches, or that differs only in its health check.
  std::optional<Entry> as_chosen(const Entry& wished) const;

  // Each returns whether the rules have changed. An entry replaces the one with its properties. Those that differ
  // only in the health check get its choices, since whoever can change a resource can pick among them.
  bool add(const AddressRange& range);
  bool add(const NamePattern& pattern);
  bool add(const Entry& entry);
};

}  // namespace clus::runner
