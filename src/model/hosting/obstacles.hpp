#pragma once
// Explains why a group or resource cannot run, and usually how to remedy that.
#include <cstddef>
#include <optional>
#include <string>

#include "failover/world.hpp"

namespace clus::model {

// Selects one resource by its index in the group, or the whole group if empty.
using Part = std::optional<std::size_t>;

// Returns whether a failed resource is waiting for a prompt restart, and not for RetryPeriodOnFailure.
bool restarts_soon(const failover::Resource& resource, std::int64_t now_ms);

// Describes a Failed resource's failure, and what the cluster or the user does next.
std::string why_failed(const failover::Resource& resource, const failover::World& world);

// Explains which dependency the resource lacks that its type requires.
std::string why_lacking(const failover::Group& group, std::size_t resource);

std::string why_locked(const failover::Resource& resource);

// Explains why a resource stays offline on its group's owner: the node is outside its subnet, is not connected to its
// disk, or is not a possible owner.
std::string why_on_standby(const failover::Group& group, std::size_t resource, const failover::World& world);

// Explains why the group cannot run on `node`. If `node` is 0, gives the reason for each ineligible node.
std::string why_not_on(const failover::Group& group, const failover::World& world, failover::NodeNumber node);

// Stores an explanation of `answer`, the result of a failover command, as the calling thread's error cause. Returns
// `answer`. `node` is the node that the caller named, or 0.
Error with_cause(Error answer, const failover::Group& group, Part part, const failover::World& world,
                 failover::NodeNumber node = 0);

// Returns whether the group is moving, or is about to because its owner is lost.
bool is_on_the_move(const failover::Group& group);

// Returns why no resource can pass between the groups now: ResourceLocked if either is locked, GroupMoving if `to` is
// on the move, or None.
Error objection_to_transfer(const failover::Group& from, const failover::Group& to, const failover::World& world);

}  // namespace clus::model
