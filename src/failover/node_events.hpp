#pragma once
// What nodes that come, go, are paused or resumed mean for the place of a group. Each function returns whether the group
// has to be looked at (advance() in planner.hpp). Pure.
#include "failover/group.hpp"

namespace clus::failover {

// Whatever ran there does not run any more.
bool nodes_lost(Place& place, const std::set<NodeNumber>& nodes);

// The nodes take groups from now on. Of interest to groups that wait for a node, and to those that may want to go home.
// `is_up`: the owner is; `waits`: something of the group is not online.
bool nodes_came(Place& place, const std::set<NodeNumber>& nodes, bool is_up, bool waits);

// The node is paused, and its groups leave it for `target`, which may be kAnyNode. `forced`: see MoveKind.
bool node_drained(Place& place, NodeNumber node, NodeNumber target, bool forced = false);

// It is resumed. Groups that a drain has taken away come back, or not; those that have not left go on where they are.
bool node_resumed(Place& place, NodeNumber node, DrainedGroups then, bool waits);

// After that, it asks for groups by their policy: those that are away, and those of other nodes that are paused.
bool node_recalls(Place& place, NodeNumber node, bool owner_is_paused);

// Another node gets the number of one that was evicted. The group needs no look for that.
void forget_node(Place& place, NodeNumber node);

}  // namespace clus::failover
