#include "model/cluster/node_interfaces.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "base/contains.hpp"
#include "base/numbers.hpp"
#include "model/catalog/names.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/network_members.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/object_pages.hpp"

namespace clus::model {
namespace {

// Returns the number of the interface's node, or 0 if the stored value is not a number.
std::uint32_t node_of_interface(const Record& record) { return stored_number(record.text("Node")); }

// Records a node as the creator of a network, so that rolling back the node's addition also erases the network.
void hand_network_over(Transaction& tx, const std::string& cluster_id, std::uint32_t node, const std::string& id) {
  auto row = tx.read(keys::run_node(cluster_id, node));
  if (!row) return;
  std::vector<std::string> ids = row->list(kBroughtNetworks);
  ids.push_back(id);
  row->set_list(kBroughtNetworks, ids);
  tx.write(keys::run_node(cluster_id, node), *row);
}

std::string former_node_key(const std::string& cluster_id, const std::string& node) {
  return keys::all_of_cluster(cluster_id) + "former/" + name_key(node);
}

// Returns the IDs of the networks at other sites of a multi-site cluster: those that share no node with some network in
// `own`. An empty `own` means the first node's networks.
std::set<std::string> networks_of_other_sites(Transaction& tx, const std::string& cluster_id,
                                              std::vector<std::string> own) {
  std::map<std::uint32_t, std::vector<std::string>> by_node;
  for (const auto& [key, each] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Interface)))
    by_node[node_of_interface(each)].push_back(each.text("Network"));
  std::map<std::string, std::set<std::string>> neighbours;
  for (const auto& [number, networks] : by_node)
    for (const std::string& id : networks) neighbours[id].insert(networks.begin(), networks.end());
  if (own.empty() && !by_node.empty()) own = by_node.begin()->second;
  std::set<std::string> others;
  for (const auto& [id, beside] : neighbours)
    for (const std::string& each : own)
      if (!contains(own, id) && !beside.contains(each)) others.insert(id);
  return others;
}

// Returns the default interfaces for a new node whose adapters are not specified. Each interface copies the adapter
// name of another node on its network, or else takes the next free name.
std::vector<Interface> usual_interfaces(Transaction& tx, const std::string& cluster_id, const Rows& networks,
                                        std::vector<std::string> former) {
  std::map<std::string, Record> examples;  // one existing interface per network ID
  std::set<std::string> nodes_met;
  read_objects_until(tx, cluster_id, ObjectKind::Interface, [&](const Record& record) {
    if (examples.emplace(record.text("Network"), record).second) nodes_met.insert(record.text("Node"));
    return examples.size() == networks.size();
  });
  std::erase_if(
      former, [&](const std::string& id) { return !tx.exists(keys::reg_object(cluster_id, ObjectKind::Network, id)); });
  const bool is_one_site = nodes_met.size() <= 1 && former.empty();
  const auto elsewhere = is_one_site ? std::set<std::string>() : networks_of_other_sites(tx, cluster_id, former);
  std::vector<Interface> interfaces;
  std::set<std::string> names;
  std::size_t next = examples.size();
  const bool is_first_node = examples.empty() && former.empty();
  for (const auto& [key, network] : networks) {
    const bool is_deserted = !examples.contains(network.name) && !is_first_node && !contains(former, network.name);
    if (is_deserted || elsewhere.contains(network.name)) continue;
    const Record& example = examples[network.name];
    std::string adapter = example.text("Adapter");
    while (adapter.empty() || !names.insert(fold_case(adapter)).second) adapter = adapter_name(next++);
    interfaces.push_back({{}, network.name, adapter, {}, example.number("DhcpEnabled") != 0});
  }
  return interfaces;
}

// Returns the ID of the network with the adapter's subnet, and creates it if needed. `next` is the counter for default
// network names.
std::string find_or_add_network(Transaction& tx, const std::string& cluster_id, const Rows& networks,
                                const Adapter& adapter, std::size_t& next) {
  for (const auto& [key, network] : networks)
    if (subnet_of(network) == adapter.subnet) return network.name;
  while (find_object(tx, cluster_id, ObjectKind::Network, default_network_name(next))) ++next;
  const Subnet& subnet = adapter.subnet;
  Plan::Network network{make_guid(tx.context().clock, tx.context().random), ip_text(subnet.network), subnet.prefix,
                        subnet.network.v6};
  network.is_for_clients = !adapter.gateway.empty();
  write_network(tx, cluster_id, network, next++);
  touch_holder(tx, cluster_id, ObjectKind::Network);
  return network.id;
}

}  // namespace

std::vector<std::string> add_interfaces(Transaction& tx, const std::string& cluster_id, NodeRow& node,
                                        const std::vector<Adapter>& adapters) {
  const Rows networks = tx.list(keys::reg_objects(cluster_id, ObjectKind::Network));
  const auto former = tx.read(former_node_key(cluster_id, node.name));
  std::map<std::string, std::optional<Subnet>> subnets;
  for (const auto& [key, network] : networks) subnets[network.name] = subnet_of(network);
  std::vector<Interface> interfaces;
  if (adapters.empty())
    interfaces = usual_interfaces(tx, cluster_id, networks, former.value_or(Record{}).list("Networks"));
  AddressBook book(tx);
  reserve_described_addresses(tx, book);
  std::size_t next = 0;
  for (const Adapter& each : adapters) {
    const std::string id = find_or_add_network(tx, cluster_id, networks, each, next);
    if (subnets.insert_or_assign(id, each.subnet).second) node.brought_networks.push_back(id);
    interfaces.push_back({{}, id, each.name, each.address, each.dhcp});
  }
  std::vector<std::string> addresses;
  for (Interface& each : interfaces) {
    each.id = make_guid(tx.context().clock, tx.context().random);
    if (const auto& subnet = subnets[each.network_id]; subnet && each.address.empty())
      each.address = book.take_free(*subnet);
    if (!each.address.empty()) addresses.push_back(each.address);
    write_interface(tx, cluster_id, node, each);
  }
  return addresses;
}

void take_back_networks(Transaction& tx, const std::string& cluster_id, const Record& node_row) {
  for (const std::string& id : node_row.list(kBroughtNetworks)) {
    const Rows interfaces = tx.list(keys::reg_objects(cluster_id, ObjectKind::Interface));
    const auto other = std::ranges::find(interfaces, id, [](const auto& each) { return each.second.text("Network"); });
    if (other != interfaces.end()) {
      hand_network_over(tx, cluster_id, node_of_interface(other->second), id);
    } else if (!AddressResources(tx, cluster_id).is_named_by_any(id)) {
      erase_object(tx, cluster_id, ObjectKind::Network, id);
      StoredFaults(tx, cluster_id).remove([&](const faults::Fault& fault) { return fault.id == id; });
      touch_holder(tx, cluster_id, ObjectKind::Network);
    }
  }
}

void remember_networks(Transaction& tx, const std::string& cluster_id, const std::string& node,
                       const std::vector<std::string>& network_ids) {
  const std::string key = former_node_key(cluster_id, node);
  const std::size_t all = tx.list(keys::reg_objects(cluster_id, ObjectKind::Network)).size();
  if (network_ids.size() >= all && (all == 1 || networks_with_nodes(tx, cluster_id).size() == all)) {
    if (tx.exists(key)) tx.erase(key);
    return;
  }
  Record row{node, {}};
  row.set_list("Networks", network_ids);
  tx.write(key, row);
}

}  // namespace clus::model
