#pragma once
// The names and addresses of a cluster that are not those of a node. Each leads to the owner of its group. These
// functions read within a transaction over the cluster's scope, and need no quorum.
#include <string>
#include <vector>

#include "base/cluster_types.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// The two names of a Network Name or Distributed Network Name. Either property serves for both if the other is empty.
struct NamesOfResource {
  std::string network{}, dns{};
  bool operator==(const NamesOfResource&) const = default;
};
NamesOfResource names_in_parameters(const Record& parameters);

struct AccessName {
  std::string name{}, netbios_name{};  // of an address: the address, and nothing
  std::string resource_id{};           // empty: the cluster's own name, with its resource if it has one
  bool is_core = false;
  std::string resource{};  // its name
};

// Returns the cluster's own name first, and then those of its name resources. An online resource whose name was changed
// is listed twice: with the name that it runs with, and with the new one.
std::vector<AccessName> access_names(Transaction& tx, const std::string& cluster_id);

struct AccessPointState {
  std::string owner{};  // empty: the cluster has no node for it
  bool is_online = false, is_in_core_group = false;
  std::vector<std::string> addresses{};  // of the address resources in its group
};
Result<AccessPointState> access_point_state(Context context, const std::string& cluster_id, const AccessName& named);

// Returns why it does not answer clients. Empty: it does, or its group is still pending.
Result<std::string> why_silent(Context context, const std::string& cluster_id, const AccessName& named);

// The service of a Generic Service resource is installed on every node, and runs on the owner.
struct RoleService {
  std::string name, resource;
  ResourceState state;  // on this node
};
std::vector<RoleService> role_services(Transaction& tx, const std::string& cluster_id, std::uint32_t node);

}  // namespace clus::model
