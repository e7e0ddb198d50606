#pragma once
// Automatic moves of a group: its owner is lost, it cannot start on its owner, or it fails there. See also
// failback.hpp.
#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// Handles the loss of the group's owner, even a brief one: marks all resources offline, resets their desired states to
// PersistentState, and selects the next owner. If no node is eligible, the group waits, preferably on a running node.
void leave_lost_node(Group& group, const World& world);

// Records a completed move in the group's `last_move` and event journal.
void note_move(Group& group, NodeNumber from, MoveReason reason, const World& world);

// Moves an offline group that is waiting to start, if its owner is not eligible and another node is.
void leave_for_a_start(Group& group, const World& world);

// Moves a group back to its previous node when a resource fails right after a move that requested return on failure.
// Returns whether the move back has begun.
bool turn_back(Group& group, const World& world);

// Moves a group away after a resource failure: back to the source of its move, or, within FailoverThreshold, to the
// next node, preferably one where the group has not failed. Returns whether the group is leaving.
bool fail_over(Group& group, const World& world);

// Moves the group to a node that lacks fewer network links than the owner, and returns whether a move began. The move
// does not count toward FailoverThreshold, and does not prevent failback.
bool leave_for_a_link(Group& group, const World& world);

// Abandons the group's move, and records that event for the log and history.
void give_up(Group& group);

// Tries the live migration of a group that is about to move, if one applies. On failure, abandons the move and returns
// true.
bool migration_fails(Group& group, const World& world);

// Rechecks the target of a moving group. If the target is kAnyNode or no longer accepts the group, selects another
// node, or abandons the move. MoveKind has the rules for drains.
void find_target(Group& group, const World& world);

}  // namespace clus::failover
