#pragma once
// Predicts from a cluster file's possible owners where a group or shared volume can run. This approximates the
// library's rules in src/failover/subnets.hpp.
#include <string>

#include "description.hpp"

namespace clusctl::file {

bool may_own(const std::string& node, const Object& resource);
bool can_run_on(const Object& cluster, const Object& group, const std::string& node);

// Returns whether a file may assign the group to the node. A simulated group can also be on a node that cannot run it,
// if the resources that the node may not own are offline.
bool can_be_on(const Object& cluster, const Object& group, const std::string& node);

// Returns whether the resource stays offline because its group's node is not a possible owner, while an alternative of
// an "or" dependency runs instead.
bool is_for_other_node(const Object& cluster, const Object& group, const Object& resource);

}  // namespace clusctl::file
