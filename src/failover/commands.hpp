#pragma once
// What callers do to a group and its resources. Each command says what is wanted; advance() then does what follows.
// An answer other than None is an objection, and nothing has changed. Pure.
//
//   NodeNotFound, HostNodeNotAvailable   the node has left or is down, or no node takes the group
//   SharingPaused                        the node is paused: it takes nothing, and starts nothing
//   HostNodeNotGroupOwner                a resource that the group cannot do without may not run on the node
//   NodeCannotHost                       a rule keeps the group from the node, or a resource may run nowhere it can get to
//   InvalidState                         the resource, or for a start one of the group, is in no state for that
//   GroupMoving, ResourceLocked          the group is on its way already, or it or a resource concerned is locked
//   DependencyNotFound                   the resource lacks what its type cannot do without
//   kNetworkNotAvailable                 the resource is on standby there: see subnets.hpp
#include <cstddef>

#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

struct Destination {
  NodeNumber node = 0;         // 0: none is named
  bool best = false;           // then the best possible node
  bool ignores_locks = false;  // also what is locked goes there
  bool ignores_rules = false;  // about other groups
  bool queues = false;         // waits while a resource is coming online, going offline or locked
  bool returns = false;        // to where it came from, should a resource fail on the way
  bool to_persistent = false;  // what a move starts there is what persists, not what is wanted now
  bool is_live = false;        // running virtual machines are migrated live
};

// ---- a group ----
Error start(Group& group, const World& world, const Destination& to);  // with all its resources
void stop(Group& group, const World& world);
void terminate(Group& group, const World& world);                     // stops it by force
Error move(Group& group, const World& world, const Destination& to);  // without a node: to the best but its owner
// A move is given up: the group stays, and what persists starts again.
Error cancel(Group& group);

struct Wish {
  bool lasts = true;           // it holds after the loss of a node, too: it is written to PersistentState
  bool best_node = false;      // the group goes to the best possible node first
  bool ignores_rules = false;  // about other groups
  bool terminates = false;     // what stops is terminated, without its clean-up
  bool ignores_locks = false;
};

// ---- a resource, by its position ----
Error start(Group& group, std::size_t resource, const World& world, const Wish& wish);  // with all that it needs
Error stop(Group& group, std::size_t resource, const World& world, const Wish& wish);   // with all that need it
Error restart(Group& group, std::size_t resource, const World& world);                  // to its persistent state
Error fail(Group& group, std::size_t resource, Error status, const World& world);       // as if by itself

// ---- what has come of it after advance() ----
// None: all of it; IoPending: it goes on by itself, or waits for others. ResourceFailed, ProviderFailed: it, or something
// that it needs, has failed. NodeCannotHost, DependencyNotFound: it waits until that changes.
Error outcome(const Group& group, const World& world);
Error outcome_of_start(const Group& group, std::size_t resource, const World& world);
Error outcome_of_stop(const Group& group, std::size_t resource);

}  // namespace clus::failover
