#pragma once
// The first start of the groups that a create makes.
#include <string>
#include <vector>

#include "failover/world.hpp"
#include "faults/fault.hpp"
#include "model/hosting/prospects.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Advances a group that this transaction has written. Its simulated orders take no time. A new cluster has no rules
// about groups, and its maker knows the nodes, so neither is read. `first_faults` name resources by their ids, and hold
// for this start only.
//
// Returns the status of each resource, in the order of the group: its own first failure, even if a restart or a failover
// has followed. A resource that is offline for lack of a provider has the status of the first provider that failed. A
// resource on standby has no error.
std::vector<Error> start_new_group(Transaction& tx, Context context, const std::string& cluster_id,
                                   const std::string& group_id, std::vector<failover::Node> nodes,
                                   const std::vector<faults::Fault>& first_faults = {});

// How far the start of a group with real resources has come.
struct Starts {
  bool go_on = false;  // a start, a restart or a failover is under way

  // In the order of the group. One that has failed has its own status, one that is on its way has IoPending. One on
  // standby counts as started.
  std::vector<Prospect> resources{};
};

// Also does what is due, such as a restart, for the next look.
Result<Starts> look_at_starts(Context context, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
