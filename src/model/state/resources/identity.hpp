#pragma once
// The identity of a name or address resource: the private properties Name, DnsName and Address. A running resource
// keeps the identity that it was started with, so the run-time row holds a copy from the last start.
#include <string>

#include "failover/group.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Records the identity of a resource that has just come online. The run-time row must already be saved. Returns whether
// the identity differs from that of the previous start. Does nothing for resources of other types.
bool record_identity(Transaction& tx, const std::string& cluster_id, const failover::Resource& resource);

// Returns the private properties of a resource. If the resource is online, its identity is that of its start.
Record running_parameters(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model
