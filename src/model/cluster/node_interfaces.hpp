#pragma once
// The interfaces of a simulated node that is added.
#include <string>
#include <vector>

#include "model/state/computers/computer.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {

// Writes one for each adapter, and a network for each new subnet. Returns the addresses.
//
// Without adapters, the node is on every network. If networks share no node, they are at different sites, and the node
// joins those of its former site, or else of the first node.
std::vector<std::string> add_interfaces(Transaction& tx, const std::string& cluster_id, const NodeRow& node,
                                        const std::vector<Adapter>& adapters);

// Notes the networks of a node that leaves, unless it was on all.
void remember_networks(Transaction& tx, const std::string& cluster_id, const std::string& node,
                       const std::vector<std::string>& network_ids);

}  // namespace clus::model
