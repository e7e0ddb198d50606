#pragma once
// Predicts from a cluster file's possible owners where a group or shared volume can run. This approximates the
// library's rules in src/failover/subnets.hpp.
#include <string>

#include "description.hpp"

namespace clusctl::file {

bool can_run_on(const Object& cluster, const Object& group, const std::string& node);

// Returns whether the resource stays offline because its group's node is not a possible owner, while an alternative of
// an "or" dependency runs instead.
bool is_for_other_node(const Object& cluster, const Object& group, const Object& resource);

}  // namespace clusctl::file
