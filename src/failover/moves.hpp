#pragma once
// Why a group goes to another node by itself: its node is lost, it cannot start where it is, or it fails there. Going home
// again is failback.hpp's. Pure.
#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

// The owner of the group has gone, or was gone for a moment. Whatever ran there does not run any more; what persists is
// wanted again on the next node. Where none takes the group, it waits on one that is up.
void leave_lost_node(Group& group, const World& world);

// Notes that the group has just come to its owner.
void note_move(Group& group, NodeNumber from, MoveReason reason, const World& world);

// The group is to start, nothing of it runs, and another node suits it while its owner does not: it goes there.
void leave_for_a_start(Group& group, const World& world);

// A resource has failed for good on the node where the group is arriving. Returns whether the group goes back.
bool turn_back(Group& group, const World& world);

// A resource has failed for good here. Returns whether the group leaves: it came from a node that takes it back, or
// FailoverThreshold allows another node. It goes to the next one, and prefers one where it has not failed.
bool fail_over(Group& group, const World& world);

// An address has no link on the owner. Returns whether the group leaves for a node that lacks fewer. That counts as no
// failover, and does not keep the group from failing back.
bool leave_for_a_link(Group& group, const World& world);

// The group cannot make its move, and stays.
void give_up(Group& group);

// The group is about to stop for a move. Returns whether that is a live migration which fails: then the group stays.
bool migration_fails(Group& group, const World& world);

// The group is on its way to a node that does not take it any more, or to the best: it goes to the best there is, or stays.
// A drain also asks what a caller's move would ask: see MoveKind.
void find_target(Group& group, const World& world);

}  // namespace clus::failover
