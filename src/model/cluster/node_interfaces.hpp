#pragma once
// The interfaces of a simulated node that is added, and what remains of its networks when it leaves.
#include <string>
#include <vector>

#include "model/state/computers/computer.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {

// Writes an interface for each adapter, and a network for each new subnet, which it notes in `node`. Returns the addresses.
//
// Without adapters, the node is on every network that has nodes. If networks share no node, they are at different sites,
// and the node joins those of its former site, or else of the first node.
std::vector<std::string> add_interfaces(Transaction& tx, const std::string& cluster_id, NodeRow& node,
                                        const std::vector<Adapter>& adapters);

// Erases the networks that add_interfaces() wrote for a node whose addition is rolled back. Its interfaces are gone by
// then. A network stays if an address names it, or for as long as another addition that uses it is not rolled back.
void take_back_networks(Transaction& tx, const std::string& cluster_id, const Record& node_row);

// Notes the networks of an evicted node, whose interfaces are gone, unless a new node would get the same ones.
void remember_networks(Transaction& tx, const std::string& cluster_id, const std::string& node,
                       const std::vector<std::string>& network_ids);

}  // namespace clus::model
