#include "model/state/nodes/network_members.hpp"

#include <utility>

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/state/nodes/interfaces.hpp"
#include "model/state/nodes/network_states.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/object_pages.hpp"

namespace clus::model {

Rows networks_with_nodes(Transaction& tx, const std::string& cluster_id) {
  Rows networks = tx.list(keys::reg_objects(cluster_id, ObjectKind::Network));
  std::set<std::string> used;
  read_objects_until(tx, cluster_id, ObjectKind::Interface, [&](const Record& record) {
    used.insert(record.text("Network"));
    return used.size() == networks.size();
  });
  std::erase_if(networks, [&](const auto& each) { return !used.contains(each.second.name); });
  return networks;
}

NetworkMembers::NetworkMembers(Transaction& tx, std::string cluster_id) : tx_(tx), cluster_id_(std::move(cluster_id)) {}

NetworkMembers::Networks NetworkMembers::read_networks() {
  Networks networks;
  if (!is_real(tx_, cluster_id_))
    for (const auto& node : tx_.list(keys::run_nodes(cluster_id_))) networks.try_emplace(number_at(node.first));
  for (const auto& stored : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Interface))) {
    const auto node = stored_number(stored.second.text("Node"));
    networks[node].insert(stored.second.text("Network"));
  }
  return networks;
}

std::vector<std::uint32_t> NetworkMembers::nodes_outside(const std::string& network_id) {
  if (!networks_) networks_ = read_networks();
  std::vector<std::uint32_t> nodes;
  for (const auto& [node, its_networks] : *networks_)
    if (!its_networks.contains(network_id)) nodes.push_back(node);
  return nodes;
}

std::map<std::uint32_t, Record> NetworkMembers::failed_on(const std::string& network_id) {
  if (!interfaces_) interfaces_ = tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Interface));
  std::map<std::uint32_t, Record> failed;
  std::set<std::uint32_t> working;
  for (const auto& [key, record] : *interfaces_) {
    if (record.text("Network") != network_id) continue;
    const auto node = stored_number(record.text("Node"));
    if (has_carrier(record))
      working.insert(node);
    else
      failed.emplace(node, record);
  }
  for (const std::uint32_t node : working) failed.erase(node);
  return failed;
}

bool NetworkMembers::is_known_on_all(const std::string& node_name) {
  const auto [known, is_new] = is_on_all_.try_emplace(node_name);
  if (is_new) known->second = interfaces_named_after(tx_, cluster_id_, node_name).has_value();
  return known->second;
}

}  // namespace clus::model
