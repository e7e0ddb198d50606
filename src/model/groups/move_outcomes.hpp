#pragma once
// Whether a move or a drain has succeeded. Every tool takes that from here. Nothing here writes.
#include <string>

#include "model/groups/departure.hpp"
#include "model/hosting/prospects.hpp"

namespace clus::model {

// A move has succeeded when the group has settled on another node, whatever its state is there.
Result<Prospect> outcome_of_move(Context context, const std::string& cluster_id, const std::string& group_id,
                                 const Departure& departure);

// A drain has succeeded when the node owns no group, and none of those that left it has failed to start.
Result<Prospect> outcome_of_drain(Context context, const std::string& cluster_id, failover::NodeNumber node);
// The same inside a transaction. NodeDrainStatus and DrainErrorCode come from it, too.
Prospect verdict_on_drain(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node);

}  // namespace clus::model
