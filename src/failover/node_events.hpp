#pragma once
// Applies node events (loss, join, drain, resume) to a group's Place. Each function that returns bool returns whether
// the group must be re-evaluated by advance().
#include "failover/group.hpp"

namespace clus::failover {

// Marks the group as lost if its owner is among `nodes`.
bool nodes_lost(Place& place, const std::set<NodeNumber>& nodes);

// Handles nodes that have come up, and clears the group's remembered failures on them. `is_up`: the group's owner is
// up. `waits`: the group is not fully online.
bool nodes_came(Place& place, const std::set<NodeNumber>& nodes, bool is_up, bool waits);

// Begins to move the group to `target`, which may be kAnyNode, if the drained `node` owns it. MoveKind explains
// `forced`.
bool node_drained(Place& place, NodeNumber node, NodeNumber target, bool forced = false);

// Ends the drain of a resumed node for this group. `then` decides whether a group that has left comes back.
bool node_resumed(Place& place, NodeNumber node, DrainedGroups then, bool waits);

// Applies FailbackGroupsPerPolicy: the resumed node recalls a group that awaits failback, or whose owner is paused.
bool node_recalls(Place& place, NodeNumber node, bool owner_is_paused);

// Removes all references to an evicted node, whose number a new node is about to get.
void forget_node(Place& place, NodeNumber node);

}  // namespace clus::failover
