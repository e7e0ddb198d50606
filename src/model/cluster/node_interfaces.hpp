#pragma once
// Creates the network interfaces of a simulated node that is added, and cleans up its networks when it leaves.
#include <string>
#include <vector>

#include "model/state/computers/computer.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {

// Creates a new node's interface for each adapter, and a network for each new subnet. Records the new networks in
// `node`, and returns the interfaces' addresses.
//
// If `adapters` is empty, the node joins every network that has nodes. In a multi-site cluster, it joins only the
// networks of its former site, or else of the first node's site.
std::vector<std::string> add_interfaces(Transaction& tx, const std::string& cluster_id, NodeRow& node,
                                        const std::vector<Adapter>& adapters);

// Erases the networks that add_interfaces() created for a node whose addition is rolled back. The node's interfaces
// must already be erased. A network stays while an address resource or another node uses it.
void take_back_networks(Transaction& tx, const std::string& cluster_id, const Record& node_row);

// Records an evicted node's networks, so that it returns to them if it is added again. Records nothing if a new node
// would get the same networks. The node's interfaces must already be erased.
void remember_networks(Transaction& tx, const std::string& cluster_id, const std::string& node,
                       const std::vector<std::string>& network_ids);

}  // namespace clus::model
