#pragma once
// Groups with addresses in several subnets. On each node, the addresses of the other subnets are on standby: they are
// wanted, but stay offline. An address that its group cannot do without is started anyway, and fails. Pure.
//
// An alternative that the node may not own is on standby in the same way. Source: AWS, "Best practices and
// recommendations for SQL Server clustering on EC2", which gives each address one possible owner. That does not hold in
// a real cluster: before an agent first starts, a runner up to 0.5.0 awaits the probes only of nodes that may own the
// whole group, so it could miss a copy that runs on another.
#include <vector>

#include "failover/group.hpp"

namespace clus::failover {

inline constexpr Error kNetworkNotAvailable = from_win32(5035);  // ERROR_NETWORK_NOT_AVAILABLE

// Returns for each resource whether it is on standby on the node: the node lacks the network of, or may not own, the
// resource or one that it needs, and each of its dependents has an alternative or is on standby, too.
std::vector<bool> on_standby(const Group& group, NodeNumber node);
inline std::vector<bool> on_standby(const Group& group) { return on_standby(group, group.place.owner()); }

// Returns whether the resource is on standby there, and the node may not own it or one that it needs.
bool awaits_other_owner(const Group& group, std::size_t resource, NodeNumber node);

// Where all wanted alternatives of a wanted resource are on standby, and one awaits another owner, wants the others:
// one of each set has to come online (MS-CMRP 3.1.4.2.18). A real cluster never starts what its
// operator has left offline.
void want_substitutes(Group& group);

}  // namespace clus::failover
