#pragma once
// Applies node events (loss, join, drain, resume) to a group's placement. A bool result says whether advance() must
// re-evaluate the group.
#include "failover/group.hpp"

namespace clus::failover {

// Marks the group as lost if its owner is among `nodes`.
bool nodes_lost(Place& place, const std::set<NodeNumber>& nodes);

// Forgets the group's failures on `nodes`, which have come up, and returns whether to re-evaluate the group. `is_up`:
// the group's owner is up. `waits`: the group is not fully online, and may be waiting to start.
bool nodes_came(Place& place, const std::set<NodeNumber>& nodes, bool is_up, bool waits);

// If the drained `node` owns the group, begins to move the group to `target`, which may be kAnyNode. Locks and affinity
// rules cannot prevent a `forced` drain.
bool node_drained(Place& place, NodeNumber node, NodeNumber target, bool forced = false);

// Ends the drain of a resumed node for this group. `then` decides whether a group that has left comes back.
bool node_resumed(Place& place, NodeNumber node, DrainedGroups then, bool waits);

// Marks the group for a move to `node`, which was resumed with FailbackGroupsPerPolicy, if the group awaits failback or
// its owner is paused.
bool node_recalls(Place& place, NodeNumber node, bool owner_is_paused);

// Removes all references to an evicted node, whose number a new node is about to get.
void forget_node(Place& place, NodeNumber node);

}  // namespace clus::failover
