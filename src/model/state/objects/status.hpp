#pragma once
// What state things are in and where: derived from run-time rows and the registry at one moment.
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Of a group by the states of its resources. Pure. Offline: all are, or there are none; Failed: one is; Pending: one is on its
// way and none has failed; PartialOnline: some are online and none is on its way or has failed.
GroupState group_state(const std::vector<ResourceState>& resources);

// The same within a transaction; `group` is what its key holds.
GroupState group_state(Transaction& tx, const std::string& cluster_id, const Record& group);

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

// An interface is as its node is: up, or unavailable. A network is up while one of its interfaces is.
Result<NetworkState> interface_status(Context context, const std::string& cluster_id, const std::string& interface_id);   // InterfaceNotFound
Result<NetworkState> network_status(Context context, const std::string& cluster_id, const std::string& network_id);       // NetworkNotFound

}  // namespace clus::model
