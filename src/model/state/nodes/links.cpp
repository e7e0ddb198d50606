#include "model/state/nodes/links.hpp"

#include <algorithm>
#include <utility>

#include "base/numbers.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/ground/keys.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/network_states.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/shifts.hpp"

namespace clus::model {
namespace {

std::string outage_in_words(const faults::Fault& fault, const Record& interface, const Record& network) {
  const std::string what = fault.kind == faults::Kind::Interface
                               ? "has failed. "
                               : "does not reach network \"" + network.text("Name") + "\". ";
  return "Interface \"" + interface.text("Name") + "\" " + what + faults::origin_of({.fault = fault.number});
}

}  // namespace

Links::Links(Transaction& tx, const std::string& cluster_id) {
  const NetworkFaults down(StoredFaults(tx, cluster_id).all());
  if (down.empty() || is_real(tx, cluster_id)) return;
  std::map<std::string, std::vector<Record>> interfaces;  // by network id
  for (auto& stored : tx.list(keys::reg_objects(cluster_id, ObjectKind::Interface)))
    interfaces[stored.second.text("Network")].push_back(std::move(stored.second));
  const auto number_in = [](const std::string& id) { return stored_number(id); };
  for (const auto& stored : tx.list(keys::reg_objects(cluster_id, ObjectKind::Node)))
    nodes_[number_in(stored.second.name)].name = stored.second.text("NodeName");

  std::set<std::uint32_t> up;
  for (const auto& [key, row] : tx.list(keys::run_nodes(cluster_id)))
    if (state_of(row) == NodeState::Up) up.insert(number_at(key));
  std::vector<Attachment> running;
  for (const auto& [network_id, members] : interfaces)
    for (const Record& interface : members)
      if (const std::uint32_t number = number_in(interface.text("Node")); up.contains(number))
        running.push_back({interface.name, network_id, nodes_[number].name});
  without_route_ = down.without_route(running);

  auto networks = tx.list(keys::reg_objects(cluster_id, ObjectKind::Network));
  std::sort(networks.begin(), networks.end(),
            [](const auto& a, const auto& b) { return a.second.text("Name") < b.second.text("Name"); });
  for (const auto& stored : networks) {
    const Record& network = stored.second;
    const bool is_for_nodes = (number_of(network, ObjectKind::Network, "Role") & kRoleForNodes) != 0;
    for (const Record& interface : interfaces[network.name]) {
      Node& node = nodes_[number_in(interface.text("Node"))];
      const faults::Fault* const fault = down.of({interface.name, network.name, node.name});
      node.links.push_back({network.name, is_for_nodes, fault ? outage_in_words(*fault, interface, network) : "",
                            !without_route_.contains(interface.name)});
    }
  }
}

std::string Links::why_down(std::uint32_t node, const std::string& network_id) const {
  const auto found = nodes_.find(node);
  if (found == nodes_.end()) return {};
  for (const Link& link : found->second.links) {
    if (link.network_id != network_id) continue;
    if (link.has_route) return link.why_down;
    return "The interface of " + found->second.name + " has failed, because it is alone in its subnet and faults cut " +
           "it off from all other subnets.";
  }
  return {};
}

std::string Links::why_isolated(std::uint32_t node) const {
  const auto found = nodes_.find(node);
  if (found == nodes_.end()) return {};
  const Link* first = nullptr;
  for (const Link& link : found->second.links) {
    if (!link.is_for_nodes) continue;
    if (link.why_down.empty()) return {};
    if (!first) first = &link;
  }
  if (!first) return {};
  // Name only the first failed interface, because repairing one is enough to reconnect the node.
  return "Node " + found->second.name + " has no working network to other nodes. " + first->why_down;
}

}  // namespace clus::model
