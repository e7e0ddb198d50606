#pragma once
// Real addresses on nodes that lack a link to their network. Such a failure is not the resource's, so it uses up no
// restart and no failover. The address waits, and its group prefers the nodes that lack the fewest links. Pure.
#include "failover/world.hpp"

namespace clus::failover {

// Returns how many wanted addresses could not work on the node. Those on standby there do not count.
std::size_t links_lacking(const Group& group, NodeNumber node);

// Returns whether the node lacks more links than the owner, which is up.
bool is_worse_linked(const Group& group, const World& world, NodeNumber node);

bool lacks_link(const Resource& resource, NodeNumber node);

// Returns whether the failure that has just been noted is one of the link. A runner may know that before the cluster.
bool has_lost_link(const Resource& resource, NodeNumber owner);

// Returns whether the resource has failed so, is terminated, and starts again when it has a link.
bool awaits_link(const Resource& resource);

}  // namespace clus::failover
