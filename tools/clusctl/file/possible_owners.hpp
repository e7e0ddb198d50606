#pragma once
// Asks the planner what the possible owners in a description mean for a group or a volume.
#include <string>

#include "description.hpp"

namespace clusctl::file {

bool can_run_on(const Object& cluster, const Object& group, const std::string& node);

// Returns whether the node of the group may not own the resource, and runs an alternative in its place.
bool is_for_other_node(const Object& cluster, const Object& group, const Object& resource);

}  // namespace clusctl::file
