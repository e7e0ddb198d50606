#pragma once
// The parsed content of the allowlist.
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
  std::vector<Entry> entries{};  // all valid, and no two with the same properties

  bool permits(const Ip& address) const;
  bool permits(const std::string& label) const;
  const Entry* match(const Entry& requested) const;  // returns the entry with the same properties, or null
  std::set<std::string> units() const;               // the listed systemd units, except any whose name is refused

  // Returns `requested` completed with root's settings, such as the user, from the allowlist entry that has the same
  // properties apart from the health check. Returns nothing if there is none.
  std::optional<Entry> as_chosen(const Entry& requested) const;

  // Adds a range, pattern or entry to the allowlist, and returns whether that changed it.
  bool add(const AddressRange& range);
  bool add(const NamePattern& pattern);
  // Replaces any entry with the same properties. Entries that differ only in the health check get the new settings too,
  // such as the user, because whoever can change a resource can pick among them.
  bool add(const Entry& entry);
};

}  // namespace clus::runner
