#pragma once
// Group sets: groups that others wait for together. A set is a key below GroupSets, named by its id, with the values
// Name, Contains (ids of its groups, in their order) and whatever of its properties has been set; a group is in at most
// one. What a group's place in an availability set is stands in the group's own key: FaultDomain and UpdateDomain.
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "failover/start_order.hpp"
#include "model/record.hpp"

namespace clus::model {

struct AvailabilityDomains {
  std::uint32_t fault = 0, update = 0;  // how many; of one group which, from 0
  bool operator==(const AvailabilityDomains&) const = default;
};

// A set of another cluster that this one depends on, by what both are called: "<cluster>\<set>" in the value
// CrossClusterProviders of the set's key. No name of a cluster has a backslash.
struct SetElsewhere {
  std::string cluster, set;
};

struct GroupSet {
  std::string id, name;
  std::vector<std::string> groups;
  failover::StartupSetting setting = failover::StartupSetting::Delay;
  std::uint32_t count = 0, delay_s = 0;
  bool is_global = false;                           // everybody who is in no global set waits for it
  std::optional<AvailabilityDomains> availability;  // of an availability set
  std::vector<SetElsewhere> elsewhere;

  bool contains(const std::string& group_id) const;
};
GroupSet group_set(const Record& key);  // as its key says

}  // namespace clus::model
