#pragma once
// Groups with addresses in several subnets. On each node, the addresses of the other subnets are "on standby": their
// desired state is online, but they stay offline. An address without an alternative is started anyway, and fails.
//
// An alternative of an "or" dependency is also on standby where the node is not its possible owner. Source: AWS, "Best
// practices and recommendations for SQL Server clustering on EC2", which gives each address one possible owner.
//
// Available Storage has the disks of another site on standby. Source: Microsoft, "Stretch cluster replication using
// shared storage", which moves that group to each site in turn.
#include <vector>

#include "failover/group.hpp"

namespace clus::failover {

inline constexpr Error kNetworkNotAvailable = from_win32(5035);  // ERROR_NETWORK_NOT_AVAILABLE
inline constexpr Error kDiskNotConnected = from_win32(5963);     // ERROR_CLUSTER_DISK_NOT_CONNECTED

// Returns for each resource whether it is "on standby" on `node`: it stays offline there without failing. That applies
// if its subnet or possible owners, or a provider's, exclude the node, and it has dependents that each have an
// alternative or are also on standby. A disk is on standby on the nodes in its `other_sites`.
std::vector<bool> on_standby(const Group& group, NodeNumber node);
inline std::vector<bool> on_standby(const Group& group) { return on_standby(group, group.place.owner()); }

// Returns whether the resource stays offline, without failing, because `node` is not a possible owner of it or of a
// provider.
bool awaits_other_owner(const Group& group, std::size_t resource, NodeNumber node);

// Requests the other alternatives of an "or" dependency online, if none of the requested ones can run on this node, and
// at least one needs another owner. MS-CMRP 3.1.4.2.18 requires one alternative to come online.
void want_substitutes(Group& group);

}  // namespace clus::failover
