#pragma once
// Sets the parts of a simulated cluster that the cluster API cannot set directly: which networks and node interfaces
// exist, and which resources are core resources.
#include <string>
#include <utility>
#include <vector>

#include "model/ground/transaction.hpp"
#include "model/state/addresses/addresses.hpp"

namespace clus::model {

struct DeclaredInterface {
  std::string node, adapter;
  std::string address;  // if empty, keep the current address, or allocate a free one

  bool is_described = false;  // the cluster file also configures the node's simulated computer
  bool is_kept = false;       // the interface exists and stays as it is; `address` is its current one
};

struct DeclaredNetwork {
  std::string id;  // empty for a new network; otherwise `name` and `subnet` must match the existing one
  std::string name;
  Subnet subnet;
  std::vector<DeclaredInterface> interfaces;
  bool has_all_nodes = false;  // the nodes that `interfaces` omits get a default interface
};

// Changes to single networks and interfaces. An interface is named by its network's ID and its node.
struct NetworkChanges {
  std::vector<std::string> deleted;
  std::vector<DeclaredNetwork> created;                              // an empty adapter gets the default name
  std::vector<std::pair<std::string, DeclaredInterface>> connected;  // an empty adapter keeps its name
  std::vector<std::pair<std::string, std::string>> disconnected;
  bool is_forced = false;  // allow a repeated subnet, and deleting a network that a resource uses
};

// Gives the cluster exactly these networks and interfaces. The `reserved` addresses are never chosen as free addresses.
// Fails with NodeNotFound, NetworkNotFound, AddressInUse, or InvalidRequest for a real cluster.
Status declare_networks(Context context, const std::string& cluster_id, const std::vector<DeclaredNetwork>& networks,
                        const std::vector<std::string>& reserved);

// Applies `changes` to the current networks in one transaction, and leaves all others as they are. Fails as
// declare_networks() does, with ObjectAlreadyExists for a name or subnet in use, or with InvalidRequest.
Status change_networks(Context context, const std::string& cluster_id, const NetworkChanges& changes,
                       const std::vector<std::string>& reserved);

// Sets or clears a resource's core flag. A network name resource that becomes core also becomes the cluster's name
// resource.
Status set_core(Context context, const std::string& cluster_id, const std::string& resource_id, bool is_core);

}  // namespace clus::model
