#pragma once
// The defaults for what a cluster file omits. `apply` fills them in, and `export` removes them.
#include "description.hpp"

namespace clusctl::file {

// Fills in simple defaults, such as a resource type's DLL, a group's type and a node's version.
void fill_plain_defaults(Object& cluster);

// Fills in derived properties of the file's objects, such as an IP address's Network and SubnetMask.
void fill_implied_properties(Object& cluster);

// Makes equivalent descriptions compare equal: sorts unordered name lists, and propagates `offline` to dependents.
void normalize(Object& cluster);

// Removes the values that `apply` would fill in as defaults, to keep an exported file short.
void condense(Object& cluster);

Object default_network();
std::string default_adapter(std::size_t network);

// Returns the default owner of a group or shared volume: the first node that can run it. Nodes that are up take
// precedence, and then preferred owners.
std::string default_node(const Object& cluster, const Object& group);

}  // namespace clusctl::file
