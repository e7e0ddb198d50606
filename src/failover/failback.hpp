#pragma once
// Failback: when a group returns to a preferred owner, and to which node.
#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// Returns the failback target, or 0: the first eligible node above the current owner in the preferred owners list, on
// which the group has not failed.
NodeNumber way_back(const Group& group, const World& world);

// Returns whether the group has a failback window. A missing hour, or two equal hours, allow failback at any time.
bool has_window(const Group& group);

// Returns the earliest time at which the group may fail back: now, or when its window next opens. The window excludes
// its end hour, and can span midnight.
std::int64_t failback_time(const Group& group, std::int64_t now_ms, std::int64_t utc_offset_ms);

// Begins a failback if one is allowed now. Returns the time at which a closed failback window opens, or else 0.
std::int64_t go_home(Group& group, const World& world);

// Moves an unlocked group to a node that was resumed with failback (MS-CMRP 3.1.4.2.127), in three cases: it was
// drained from there and failback is immediate; the node is its failback target, at any hour; or its owner is paused.
void follow_recall(Group& group, const World& world);

}  // namespace clus::failover
