#pragma once
// Starts the groups of a cluster that is being created, and reports the result for each resource.
#include <string>
#include <vector>

#include "failover/world.hpp"
#include "faults/fault.hpp"
#include "model/ground/transaction.hpp"
#include "model/hosting/prospects.hpp"

namespace clus::model {

// Starts a group that this transaction has created, without simulated delays or affinity rules. `first_faults` are
// injected into this start only, and name resources by ID.
//
// Returns each resource's first error, in the group's order, even if a restart or failover followed. A resource that
// stays offline for lack of a provider gets that provider's error. An unneeded address of another subnet has no error.
std::vector<Error> start_new_group(Transaction& tx, Context context, const std::string& cluster_id,
                                   const std::string& group_id, std::vector<failover::Node> nodes,
                                   const std::vector<faults::Fault>& first_faults = {});

// The progress of starting a group that has real resources.
struct Starts {
  bool go_on = false;  // a start, restart or failover is still in progress

  // Each resource's result, in the group's order: its error if it has failed, or IoPending while it starts. An unneeded
  // address of another subnet counts as started.
  std::vector<Prospect> resources{};
};

// Returns the progress of a group's start. Then applies due timers, such as restarts, so that a polling caller sees
// progress.
Result<Starts> look_at_starts(Context context, const std::string& cluster_id, const std::string& group_id);

}  // namespace clus::model
