#pragma once
// The identity of a name or address resource: the private properties Name, DnsName, Address and Network. A running
// resource keeps the identity that it was started with, so the run-time row holds a copy from the last start.
#include <string>

#include "failover/group.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Records the name and address with which a name or IP address resource has just come online. Returns whether they
// differ from those of the previous start. The run-time row must already be saved.
bool record_identity(Transaction& tx, const std::string& cluster_id, const failover::Resource& resource);

// Returns a resource's private properties. For an online name or address resource, Name, DnsName, Address and Network
// are those with which it was started.
Record running_parameters(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

// Makes the recorded identity of an address resource follow the rename of its network.
void rename_running_network(Transaction& tx, const std::string& cluster_id, const std::string& resource_id,
                            const std::string& old_name, const std::string& new_name);

}  // namespace clus::model
