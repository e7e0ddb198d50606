#pragma once
// The commands that callers give to a group and its resources. A command sets the desired state, and advance() then
// acts on it. A command that returns an error has changed nothing. The errors are:
//
//   NodeNotFound, HostNodeNotAvailable   the node is evicted or down, or no node is eligible
//   SharingPaused                        the node is paused: it accepts no group and starts no resource
//   HostNodeNotGroupOwner                the node is not a possible owner of a resource that the group needs
//   NodeCannotHost                       a rule or a lost link bars the node, or no possible owner can take the group
//   InvalidState                         the state of the group or a resource does not allow the command
//   GroupMoving, ResourceLocked          the group is already moving; the group or an affected resource is locked
//   DependencyNotFound                   the resource lacks a dependency that its type requires
//   kNetworkNotAvailable                 the resource is on standby on the node: see subnets.hpp
#include <cstddef>

#include "failover/group.hpp"
#include "failover/world.hpp"

namespace clus::failover {

struct Destination {
  NodeNumber node = 0;         // the target node; 0: the caller names none
  bool best = false;           // without a target node, select the best eligible node
  bool ignores_locks = false;  // move even if the group or a resource is locked
  bool ignores_rules = false;  // ignore affinity rules and anti-affinity classes
  bool queues = false;         // queue the move while a resource is pending or locked
  bool returns = false;        // move back to the source node if a resource fails on the target
  bool to_persistent = false;  // reset each resource's desired state to its PersistentState
  bool is_live = false;        // migrate running virtual machines live
};

Error start(Group& group, const World& world, const Destination& to);  // brings all the group's resources online
void stop(Group& group, const World& world);
void terminate(Group& group, const World& world);  // stops the group's resources by force

// Begins a move, by default to the best other node.
Error move(Group& group, const World& world, const Destination& to);
// Cancels the group's move, and resets each resource's desired state to its PersistentState.
Error cancel(Group& group);

// The options of a command that starts or stops one resource.
struct Wish {
  bool lasts = true;           // also write the desired state to PersistentState
  bool best_node = false;      // first move the group to the best eligible node
  bool ignores_rules = false;  // ignore affinity rules and anti-affinity classes
  bool terminates = false;     // terminate the resources instead of stopping them cleanly
  bool ignores_locks = false;
};

// Brings the resource at index `resource` online, with its providers.
Error start(Group& group, std::size_t resource, const World& world, const Wish& wish);
// Takes a resource offline, with the dependents that cannot run without it.
Error stop(Group& group, std::size_t resource, const World& world, const Wish& wish);
// Stops the resource, then returns it to its PersistentState.
Error restart(Group& group, std::size_t resource, const World& world);
// Simulates a failure of the resource.
Error fail(Group& group, std::size_t resource, Error status, const World& world);

// These return the result of a start, stop or move command, once advance() has acted on it. None: complete. IoPending:
// in progress or waiting. ResourceFailed, ProviderFailed: a resource or its provider has failed. NodeCannotHost,
// DependencyNotFound, kDiskNotConnected: the start is blocked until the cause is removed.
Error outcome(const Group& group, const World& world);
Error outcome_of_start(const Group& group, const World& world);
Error outcome_of_start(const Group& group, std::size_t resource, const World& world);
Error outcome_of_stop(const Group& group, std::size_t resource);

}  // namespace clus::failover
