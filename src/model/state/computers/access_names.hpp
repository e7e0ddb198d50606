#pragma once
// Reads the network names and IP addresses of a cluster and its roles. Each of these access points leads clients to the
// node that owns its group. None of the functions needs quorum.
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// The NetBIOS and DNS names of a Network Name or Distributed Network Name resource. If only one of them is set, the
// other is derived from it.
struct NamesOfResource {
  std::string network{}, dns{};
  bool operator==(const NamesOfResource&) const = default;
};
NamesOfResource names_in_parameters(const Record& parameters);

// Returns the NetBIOS and DNS names that the API reports for a network name resource. If they were changed while it was
// online, these are the old names until the resource restarts.
NamesOfResource reported_names(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

struct AccessName {
  std::string name{}, netbios_name{};  // for an IP address, `name` is the address and `netbios_name` is empty
  std::string resource_id{};           // ID of the name or address resource; may be empty for the cluster's own name
  bool is_core = false;
  std::string resource{};  // name of the resource that provides this network name
};

// Returns the cluster's own name, followed by the names of all its network name resources. A resource whose name was
// changed while online is listed twice: with its active name, and with the new one.
std::vector<AccessName> access_names(Transaction& tx, const std::string& cluster_id);

struct AccessPointState {
  std::string owner{};  // name of the node that owns the access point's group; empty if there is none
  bool is_online = false, is_in_core_group = false;
  std::vector<std::string> addresses{};  // the IP addresses of the address resources in the access point's group
};
Result<AccessPointState> access_point_state(Context context, const std::string& cluster_id, const AccessName& named);

// Returns why clients cannot connect to this name or address. Returns an empty string if they can, or if its resource
// is not online while its group is pending.
Result<std::string> why_silent(Context context, const std::string& cluster_id, const AccessName& named);

// The Windows service of a Generic Service resource. It counts as installed on every node, and runs on the group's
// owner.
struct RoleService {
  std::string name, resource;
  ResourceState state;  // the Generic Service resource's state on the queried node; Offline if not hosted there
};
std::vector<RoleService> role_services(Transaction& tx, const std::string& cluster_id, std::uint32_t node);

}  // namespace clus::model
