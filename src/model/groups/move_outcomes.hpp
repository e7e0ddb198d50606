#pragma once
// Read-only queries that decide, for all tools, whether a group move or a node drain has succeeded.
#include <string>

#include "model/groups/departure.hpp"
#include "model/hosting/prospects.hpp"

namespace clus::model {

// Returns whether a move is pending, has failed or has succeeded. It has succeeded once the group has reached any
// stable state on another node.
Result<Prospect> outcome_of_move(Context context, const std::string& cluster_id, const std::string& group_id,
                                 const Departure& departure);

// Returns whether a drain is pending, has failed or has succeeded. It has succeeded once the node owns no group, and no
// drained group has failed to start.
Result<Prospect> outcome_of_drain(Context context, const std::string& cluster_id, failover::NodeNumber node);
// Returns whether a node's drain is pending, has failed or has succeeded, as reported in NodeDrainStatus and
// DrainErrorCode. Ignores groups that arrived on the node after the drain.
Prospect verdict_on_drain(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node);

}  // namespace clus::model
