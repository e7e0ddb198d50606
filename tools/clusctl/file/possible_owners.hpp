#pragma once
// What the possible owners in a description mean for a group or a volume, before there is a cluster to ask. The
// library has the last word: see src/failover/subnets.hpp.
#include <string>

#include "description.hpp"

namespace clusctl::file {

bool can_run_on(const Object& cluster, const Object& group, const std::string& node);

// Returns whether the node of the group may not own the resource, and runs an alternative in its place.
bool is_for_other_node(const Object& cluster, const Object& group, const Object& resource);

}  // namespace clusctl::file
