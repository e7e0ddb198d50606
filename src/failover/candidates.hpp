#pragma once
// Where a group can run.
#include "failover/world.hpp"

namespace clus::failover {

bool can_run_on(const Resource& resource, NodeNumber node);
// Returns a resource that the node may not own, and that the group cannot do without (subnets.hpp); null: there is none.
const Resource* resource_that_bars(const Group& group, NodeNumber node);
inline bool can_host(const Group& group, NodeNumber node) { return resource_that_bars(group, node) == nullptr; }

// The node is not paused, or the resource is the witness, which starts there even so (MS-CMRP 3.1.4.2.70).
bool may_start_on(const Resource& resource, const World& world, NodeNumber node);

// Rules about other groups let it start there, or it was sent there against them.
bool is_allowed(const Group& group, const World& world, NodeNumber node);
// The node takes the group, and all of it can start there.
bool suits(const Group& group, const World& world, NodeNumber node);

// The nodes that take the group, the best first: those it prefers in their order, then the others, those with fewer groups
// first; all of it as far as rules about other groups let it. `but` is left out; 0: none is.
// So are the nodes that lack more links than another: see links.hpp.
std::vector<NodeNumber> candidates(const Group& group, const World& world, NodeNumber but = 0);
// The same as if there were no such rules.
std::vector<NodeNumber> candidates_without_rules(const Group& group, const World& world, NodeNumber but = 0);

// The same nodes but the owner, in the order in which a group tries them after a failure (MS-CMRP 3.1.4.2.55): those
// behind the owner in its list, then those that are not in the list, then those before the owner.
std::vector<NodeNumber> successors(const Group& group, const World& world);

}  // namespace clus::failover
