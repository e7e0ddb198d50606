#pragma once
// Pausing and resuming nodes, with what that means for their groups.
#include <string>

#include "failover/place.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

struct Drain {
  bool wanted = false;                 // the groups of the node go elsewhere
  failover::NodeNumber target = 0;     // all of them there; 0: each to its best node
  bool forced = false;                 // also those that a move would leave where they are: see failover::MoveKind
};

using failover::DrainedGroups;

// NodeNotFound; NodeDown: only a node that is up can be paused, and only drained if another takes groups.
// Pausing twice changes nothing but for the drain. Of the target:
// HostNodeNotAvailable; InvalidTargetHandle: it is the same node. DrainInProgress: an earlier drain goes on. IoPending: groups are on their way.
// A drain also fails as require_healthy_spaces() does.
Status pause_node(Context context, const std::string& cluster_id, std::uint32_t number, const Drain& drain = {});

// Returns whether any group is still leaving the node.
bool is_draining(Transaction& tx, const std::string& cluster_id, std::uint32_t number);

// NodeNotPaused. The groups that a drain has taken away come back: not, at once, or as AutoFailbackType and their preferred owners say.
Status resume_node(Context context, const std::string& cluster_id, std::uint32_t number,
                   DrainedGroups groups = DrainedGroups::Stay);

}  // namespace clus::model
