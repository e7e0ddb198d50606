#pragma once
// What the resources of a group need of each other. Resources are told by their positions within the group. Pure.
#include <set>
#include <vector>

#include "failover/group.hpp"

namespace clus::failover {

// Of every part of what it needs at least one is there.
bool has_what_it_needs(const Resource& resource, const std::vector<bool>& there);

// All that a resource needs, on and on, itself included.
std::set<std::size_t> with_needs(const Group& group, std::size_t resource);

// All that hang together by what they need, in either direction.
std::set<std::size_t> whole_tree(const Group& group, std::size_t resource);

// Returns the positions of those that no other one needs.
std::vector<std::size_t> top_level(const Group& group);

// All positions, each behind all that it needs.
std::vector<std::size_t> in_order_of_needs(const Group& group);

}  // namespace clus::failover
