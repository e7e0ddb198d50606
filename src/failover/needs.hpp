#pragma once
// The dependency graph of a group's resources. A resource is identified by its index in Group::resources.
#include <set>
#include <vector>

#include "failover/group.hpp"

namespace clus::failover {

// Returns whether the resource's dependency expression holds, given which resources are available in `there`.
bool has_what_it_needs(const Resource& resource, const std::vector<bool>& there);

// Returns the indexes of the resource and of all its direct and indirect dependencies.
std::set<std::size_t> with_needs(const Group& group, std::size_t resource);

// Returns all resources that are connected to `resource` by dependencies in either direction, including itself.
std::set<std::size_t> whole_tree(const Group& group, std::size_t resource);

// Returns the indexes of the resources that have no dependents.
std::vector<std::size_t> top_level(const Group& group);

// Returns all resource indexes in topological order, providers first.
std::vector<std::size_t> in_order_of_needs(const Group& group);

}  // namespace clus::failover
