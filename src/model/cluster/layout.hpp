#pragma once
// What a cluster finds when it is set up, and no function of the API changes: its simulated networks, the interfaces of
// its nodes, and which resources are its core.
#include <string>
#include <vector>

#include "model/state/addresses/addresses.hpp"
#include "model/transaction.hpp"

namespace clus::model {

struct DeclaredInterface {
  std::string node, adapter;
  std::string address;  // empty: the one that it has, or else a free one

  bool is_described = false;  // the caller is about to describe the computer
};

struct DeclaredNetwork {
  std::string id;  // empty: it is new. Otherwise name and subnet are those that it has
  std::string name;
  Subnet subnet;
  std::vector<DeclaredInterface> interfaces;
};

// Gives the cluster exactly these networks and interfaces. No interface gets one of the `reserved` addresses by itself.
// Each error has its cause. InvalidRequest: the cluster is real. NodeNotFound. NetworkNotFound. AddressInUse.
Status declare_networks(Context context, const std::string& cluster_id, const std::vector<DeclaredNetwork>& networks,
                        const std::vector<std::string>& reserved);

// Makes a resource a core resource, or an ordinary one. A core resource of a type of names is the name of the cluster.
Status set_core(Context context, const std::string& cluster_id, const std::string& resource_id, bool is_core);

}  // namespace clus::model
