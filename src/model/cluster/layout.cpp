#include "model/cluster/layout.hpp"

#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "base/cause.hpp"
#include "base/text.hpp"
#include "model/hosting/network_changes.hpp"
#include "model/hosting/settle.hpp"
#include "model/keys.hpp"
#include "model/state/computers/directory.hpp"
#include "model/state/computers/validation.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

class Layout {
 public:
  Layout(Transaction& tx, const std::string& cluster_id, std::vector<DeclaredNetwork> networks)
      : tx_(tx), cluster_id_(cluster_id), networks_(std::move(networks)), book_(tx) {
    for (const auto& [key, node] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Node))) {
      const auto number = static_cast<std::uint32_t>(std::strtoul(node.name.c_str(), nullptr, 10));
      nodes_[fold_case(node.text("NodeName"))].row = {number, node.text("NodeName")};
    }
    for (auto& [key, each] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Interface)))
      stored_[{each.text("Node"), each.text("Network")}] = each;
  }

  Status lay(const std::vector<std::string>& reserved) {
    if (const Status known = check_kept_networks(); !known) return known;
    write_hosts();  // first release all node addresses, so that two nodes can swap them
    write_networks();
    if (const Status taken = take_given_addresses(); !taken) return taken;
    for (const std::string& address : reserved) book_.add(address, {cluster_id_, {}, {}});
    reserve_described_addresses(tx_, book_);
    for (const DeclaredNetwork& network : networks_)
      for (const DeclaredInterface& each : network.interfaces) write_declared(network, each);
    for (const auto& [place, left] : stored_) erase(ObjectKind::Interface, left.name);
    write_hosts();
    for (const ObjectKind kind : {ObjectKind::Network, ObjectKind::Interface}) touch_holder(tx_, cluster_id_, kind);
    networks_are_changed(tx_, tx_.context(), cluster_id_);
    interfaces_are_changed(tx_, tx_.context(), cluster_id_);
    return {};
  }

 private:
  struct Member {
    NodeRow row;
    std::vector<std::string> addresses;
  };

  std::string new_id() const { return make_guid(tx_.context().clock, tx_.context().random); }

  void erase(ObjectKind kind, const std::string& id) {
    erase_object(tx_, cluster_id_, kind, id);
    StoredFaults(tx_, cluster_id_).remove([&](const faults::Fault& fault) { return fault.id == id; });
  }

  Status check_kept_networks() {
    for (const DeclaredNetwork& network : networks_) {
      if (network.id.empty()) continue;
      const auto key = tx_.read(keys::reg_object(cluster_id_, ObjectKind::Network, network.id));
      if (!key || key->name != network.id || !same_name(key->text("Name"), network.name) ||
          subnet_of(*key) != network.subnet)
        return cause::keep(Error::NetworkNotFound, "The cluster has no network \"" + network.name +
                                                       "\" with that id and subnet. Leave the id out for a new one.");
    }
    return {};
  }

  void write_hosts() {
    for (const auto& [folded, node] : nodes_) {
      auto host = tx_.read(keys::host(node.row.name));
      if (!host || host->text(value::kCluster) != cluster_id_) continue;
      host->set_list(value::kAddresses, node.addresses);
      tx_.write(keys::host(node.row.name), *host);
      set_addresses(tx_, {cluster_id_, node.row.name, {}}, node.addresses);
    }
  }

  void write_networks() {
    std::set<std::string> kept;
    for (const DeclaredNetwork& network : networks_) kept.insert(network.id);
    for (const auto& [key, network] : tx_.list(keys::reg_objects(cluster_id_, ObjectKind::Network)))
      if (!kept.contains(network.name)) erase(ObjectKind::Network, network.name);
    for (DeclaredNetwork& network : networks_) {
      if (!network.id.empty()) continue;
      network.id = new_id();
      const Subnet& subnet = network.subnet;
      write_network(tx_, cluster_id_,
                    {network.id, ip_text(subnet.network), subnet.prefix, subnet.network.v6, false, network.name}, 0);
    }
  }

  std::string stored_address(const Member& node, const DeclaredNetwork& network) const {
    const auto found = stored_.find({std::to_string(node.row.number), network.id});
    if (found == stored_.end()) return {};
    const auto addresses = found->second.list(network.subnet.network.v6 ? "IPv6Addresses" : "IPv4Addresses");
    return addresses.empty() ? std::string() : addresses.front();
  }

  bool take(const std::string& address, const std::string& node) {
    const auto ip = parse_ip(address);
    if (!ip) return false;
    for (const AddressHolder& holder : book_.holders(*ip))
      if (has_online(tx_, holder)) return false;
    book_.add(address, {cluster_id_, node, {}});
    return true;
  }

  // Returns whether an interface may duplicate another node's address, as NAT adapters do, and warns if so. A duplicate
  // across clusters needs an explicitly configured computer; otherwise one cluster file was probably applied twice by
  // mistake.
  bool share_with_nodes(const DeclaredInterface& declared) {
    const auto ip = parse_ip(declared.address);
    if (!ip) return false;
    const bool is_described = declared.is_described || read_computer(tx_, declared.node).is_described;
    for (const AddressHolder& holder : book_.holders(*ip)) {
      const bool may_share = !holder.node.empty() && (is_described || holder.cluster_id == cluster_id_);
      if (!may_share && has_online(tx_, holder)) return false;
    }
    tx_.context().warnings.advise(
        "CreateCluster", "Node " + declared.node + " has the address " + declared.address + ", which is in use.",
        kDuplicateAddressAdvice);
    return true;
  }

  // Reserves the interfaces' addresses: first the explicitly declared ones, and then, if still free, the current
  // address of each interface that declares none.
  Status take_given_addresses() {
    for (const DeclaredNetwork& network : networks_)
      for (const DeclaredInterface& each : network.interfaces) {
        if (!nodes_.contains(fold_case(each.node)))
          return cause::keep(Error::NodeNotFound, each.node + " is not a node of the cluster.");
        if (!each.address.empty() && !take(each.address, each.node) && !share_with_nodes(each))
          return cause::keep(Error::AddressInUse, "The address " + each.address + " of node " + each.node +
                                                      " is in use by another node or resource. Choose another one.");
      }
    for (DeclaredNetwork& network : networks_)
      for (DeclaredInterface& each : network.interfaces) {
        if (!each.address.empty()) continue;
        const std::string address = stored_address(nodes_[fold_case(each.node)], network);
        if (take(address, each.node)) each.address = address;
      }
    return {};
  }

  void write_declared(const DeclaredNetwork& network, const DeclaredInterface& declared) {
    Member& node = nodes_[fold_case(declared.node)];
    const std::string address = declared.address.empty() ? book_.take_free(network.subnet) : declared.address;
    if (!address.empty()) node.addresses.push_back(address);
    const auto old = stored_.extract({std::to_string(node.row.number), network.id});
    const Record fresh =
        interface_key(node.row, {old ? old.mapped().name : new_id(), network.id, declared.adapter, {}});
    std::string name = fresh.text("Name");
    for (int number = 2; !names_.insert(fold_case(name)).second; ++number)
      name = fresh.text("Name") + " (" + std::to_string(number) + ")";
    Record key = old ? old.mapped() : fresh;
    key.set_text("Name", name);
    key.set_text("Adapter", declared.adapter);
    set_address(key, address);
    if (!old || key != old.mapped()) write_object(tx_, cluster_id_, ObjectKind::Interface, key);
  }

  Transaction& tx_;
  const std::string& cluster_id_;
  std::vector<DeclaredNetwork> networks_;
  AddressBook book_;
  std::map<std::string, Member> nodes_;                           // by case-folded node name
  std::map<std::pair<std::string, std::string>, Record> stored_;  // existing interfaces, by node and network ID
  std::set<std::string> names_;                                   // case-folded interface names assigned so far
};

}  // namespace

Status declare_networks(Context context, const std::string& cluster_id, const std::vector<DeclaredNetwork>& networks,
                        const std::vector<std::string>& reserved) {
  const Status declared =
      run(context, {std::string(keys::kSeq), keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
        const auto cluster = complete_cluster(tx, cluster_id);
        if (!cluster) return cluster.error();
        if (is_real(*cluster))
          return cause::keep(Error::InvalidRequest,
                             "A real cluster has the networks of its machines. Change them there.");
        return Layout(tx, cluster_id, networks).lay(reserved);
      });
  return and_settle(declared, context, cluster_id);
}

Status set_core(Context context, const std::string& cluster_id, const std::string& resource_id, bool is_core) {
  return run(context, {std::string(keys::kSeq), keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const auto resource = tx.read(keys::reg_resource(cluster_id, resource_id));
    auto row = tx.read(keys::run_resource(cluster_id, resource_id));
    if (!resource || !row) return refusal::kResourceGone;
    if (is_core)
      row->set_number(value::kCore, 1);
    else
      row->remove(value::kCore);
    tx.write(keys::run_resource(cluster_id, resource_id), *row);
    if (!is_name_type(resource->text("Type"))) return {};
    Record root = tx.read(keys::reg(cluster_id, "")).value_or(Record{});
    const bool had_account = has_account(access_point_in(root));
    if (is_core)
      root.set_text("ClusterNameResource", resource_id);
    else if (root.text("ClusterNameResource") == resource_id)
      root.remove("ClusterNameResource");
    tx.write(keys::reg(cluster_id, ""), root);
    if (!had_account && has_account(access_point_in(root))) adopt_account(tx, cluster_id);
    return {};
  });
}

}  // namespace clus::model
