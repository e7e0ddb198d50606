#pragma once
// What state things are in and where: derived from run-time rows and the registry at one moment.
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "failover/group.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

using failover::group_state;
using failover::ResourceStates;

// Returns the state of a group within a transaction; `group` is what its key holds.
GroupState group_state(Transaction& tx, const std::string& cluster_id, const Record& group);

// Returns whether every resource of the group is offline. A group can be Offline while those below its top level run.
bool has_only_offline(Transaction& tx, const std::string& cluster_id, const Record& group);

struct GroupStatus {
  GroupState state = GroupState::Offline;
  std::string owner;              // name of the node
};
Result<GroupStatus> group_status(Context context, const std::string& cluster_id, const std::string& group_id);   // GroupNotFound

struct ResourceStatus {
  ResourceState state = ResourceState::Offline;
  std::string owner, group;       // names
};
Result<ResourceStatus> resource_status(Context context, const std::string& cluster_id, const std::string& resource_id);   // ResourceNotFound

// The same without the names, which takes one row instead of four.
Result<ResourceStatus> bare_resource_status(Context context, const std::string& cluster_id, const std::string& resource_id);

// By the rules of nodes/network_states.hpp.
Result<NetworkState> interface_status(Context context, const std::string& cluster_id, const std::string& interface_id);   // InterfaceNotFound
Result<NetworkState> network_status(Context context, const std::string& cluster_id, const std::string& network_id);       // NetworkNotFound

}  // namespace clus::model
