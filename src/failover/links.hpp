#pragma once
// Handles IP address resources on nodes whose network link is down, in real clusters. A link failure counts toward no
// restart or failover threshold. The address waits for the link, and its group prefers the nodes with the fewest links
// down.
#include "failover/world.hpp"

namespace clus::failover {

// Counts the group's IP addresses that should be online on `node`, but whose network link is down there.
std::size_t links_lacking(const Group& group, NodeNumber node);

// Returns whether the owner is up, and `node` lacks more of the group's network links than the owner does.
bool is_worse_linked(const Group& group, const World& world, NodeNumber node);

bool lacks_link(const Resource& resource, NodeNumber node);

// Returns whether the resource's last failure was a loss of its network link. The machine may report that before the
// cluster knows that the link is down.
bool has_lost_link(const Resource& resource, NodeNumber owner);

// Returns whether the address has been terminated after a link failure, and will restart when it has a link again.
bool awaits_link(const Resource& resource);

}  // namespace clus::failover
