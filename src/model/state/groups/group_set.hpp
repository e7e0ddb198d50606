#pragma once
// Group sets: collections of groups on which other groups and sets can depend. Each set is a registry key below
// GroupSets, named by its id, with the values Name, Contains (ordered group ids) and any properties that were set. A
// group is in at most one set. A member of an availability set has FaultDomain and UpdateDomain in the group's own key.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "failover/start_order.hpp"
#include "model/catalog/record.hpp"

namespace clus::model {

struct AvailabilityDomains {
  std::uint32_t fault = 0, update = 0;  // fault and update domains: counts for a set, zero-based indexes for a group
  bool operator==(const AvailabilityDomains&) const = default;
};

// A group set in another cluster on which a set depends. Stored by name as "<cluster>\<set>" in the dependent set's
// value CrossClusterProviders. Cluster names never contain a backslash.
struct SetElsewhere {
  std::string cluster, set;
};

struct GroupSet {
  std::string id, name;
  std::vector<std::string> groups;
  failover::StartupSetting setting = failover::StartupSetting::Delay;
  std::uint32_t count = 0, delay_s = 0;
  bool is_global = false;                           // all groups outside global sets wait for this set
  std::optional<AvailabilityDomains> availability;  // present only for an availability set
  std::vector<SetElsewhere> elsewhere;
};
GroupSet group_set(const Record& key);  // parses the set's registry key

}  // namespace clus::model
