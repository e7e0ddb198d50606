#include "model/state/nodes/real_networks.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/format.hpp"
#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/connectivity.hpp"
#include "model/state/nodes/link_returns.hpp"
#include "model/state/nodes/machine_interfaces.hpp"
#include "model/state/nodes/network_states.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

// A network interface as published by its machine: the addresses of one adapter in one subnet.
struct RealInterface {
  const NodeRow* node;
  std::string adapter;
  Subnet subnet;
  std::vector<std::string> addresses{};
  bool has_carrier = true;
  Connectivity connectivity = Connectivity::Whole;
  bool stays_cut_off = false;  // the probes still justify an earlier CutOff state
};

// Groups a machine's published addresses into interfaces, one per adapter and subnet. IPv4 interfaces come first, so
// that they get the names without a numeric suffix.
std::vector<RealInterface> by_adapter_and_subnet(const NodeRow& node, const std::vector<MachineAddress>& published,
                                                 const std::vector<ProbingAddress>& site) {
  const bool is_alive = std::ranges::any_of(site, [&](const auto& each) { return same_name(each.machine, node.name); });
  std::vector<RealInterface> all;
  for (const MachineAddress& each : published) {
    const Subnet subnet{network_of(each.address, each.prefix), each.prefix};
    auto same = std::ranges::find_if(
        all, [&](const RealInterface& known) { return known.adapter == each.adapter && known.subnet == subnet; });
    if (same == all.end()) {
      same = all.insert(same, {&node, each.adapter, subnet, {}, each.has_carrier});
      if (is_alive) same->connectivity = connectivity_of(each, site);
      same->stays_cut_off = stays_cut_off(each, site);
    }
    same->addresses.push_back(ip_text(each.address));
  }
  std::stable_partition(all.begin(), all.end(), [](const RealInterface& each) { return !each.subnet.network.v6; });
  return all;
}

Record with_facts(Record key, const RealInterface& real) {
  set_addresses_of_interface(key, real.addresses);
  set_carrier(key, real.has_carrier && real.connectivity != Connectivity::CutOff);
  if (real.connectivity == Connectivity::Whole)
    key.remove(kConnectivityValue);
  else
    key.set_number(kConnectivityValue, static_cast<std::uint32_t>(real.connectivity));
  return key;
}

const char* trouble_in_words(const Record& interface) {
  const Connectivity connectivity = connectivity_in(interface);
  if (connectivity == Connectivity::CutOff) return ", and is cut off from its network.";
  if (connectivity == Connectivity::Alone) return ", and reaches no other machine.";
  if (connectivity == Connectivity::Partial) return ", and does not reach all other machines.";
  return has_carrier(interface) ? "." : ", and no carrier.";
}

std::string facts_in_words(const Record& interface) {
  std::vector<std::string> addresses;
  for (const char* list : {"IPv4Addresses", "IPv6Addresses"})
    for (const std::string& each : interface.list(list)) addresses.push_back(each);
  return "Interface \"" + interface.text("Name") + "\" has " + joined(addresses, ", ") + trouble_in_words(interface);
}

// The differences between the stored networks and interfaces of some nodes, and what their machines have published. The
// constructor only reads; apply() writes.
class NetworkDifferences {
 public:
  NetworkDifferences(Transaction& tx, const std::string& cluster_id, std::vector<NodeRow> nodes, Millis now_ms)
      : tx_(tx), cluster_id_(cluster_id), nodes_(std::move(nodes)), now_ms_(now_ms) {
    site_ = probing_addresses(tx);
    for (auto& [key, network] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Network))) {
      network_names_.insert(fold_case(network.text("Name")));
      if (const auto subnet = subnet_of(network)) networks_.emplace(*subnet, std::move(network));
    }
    std::map<std::string, std::vector<Record>> stored;  // the interfaces' registry keys, by node id
    for (auto& [key, interface] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Interface))) {
      interface_names_.insert(fold_case(interface.text("Name")));
      ++uses_[interface.text("Network")];
      stored[interface.text("Node")].push_back(std::move(interface));
    }
    for (const NodeRow& node : nodes_) compare(node, std::move(stored[std::to_string(node.number)]));
    for (const auto& [subnet, network] : networks_)
      if (uses_[network.name] == 0 && !AddressResources(tx, cluster_id).is_named_by_any(network.name))
        deserted_.push_back(network);
  }

  bool empty() const { return new_addresses_.empty() && deserted_.empty(); }
  bool concerns_addresses() const { return has_come_or_gone() || has_failed_or_returned_; }
  bool has_come_or_gone() const { return !gone_.empty() || !come_.empty(); }

  // Writes the differences to the store, and returns log messages that describe the changes.
  std::vector<std::string> apply(const Context& context) {
    for (const Record& interface : gone_) erase(ObjectKind::Interface, interface, "Interface");
    for (const Record& interface : changed_) {
      tx_.write(keys::reg_object(cluster_id_, ObjectKind::Interface, interface.name), interface);
      log_lines_.push_back(facts_in_words(interface));
    }
    for (const RealInterface& real : come_) add(context, real);
    for (const Record& network : deserted_) erase(ObjectKind::Network, network, "Network");
    for (const auto& [node, addresses] : new_addresses_) write_host(node, addresses);
    if (has_come_or_gone()) touch_holder(tx_, cluster_id_, ObjectKind::Interface);
    return std::move(log_lines_);
  }

 private:
  void compare(const NodeRow& node, std::vector<Record> stored) {
    const auto published = interfaces_of_machine(tx_, node.name);
    if (!published) return;
    const std::size_t before = come_.size() + changed_.size();
    for (RealInterface& real : by_adapter_and_subnet(node, *published, site_)) {
      const auto network = networks_.find(real.subnet);
      const std::string network_id = network == networks_.end() ? std::string() : network->second.name;
      const auto same = std::ranges::find_if(stored, [&](const Record& each) {
        return each.text("Adapter") == real.adapter && each.text("Network") == network_id;
      });
      if (network_id.empty() || same == stored.end()) {
        ++uses_[network_id];
        come_.push_back(std::move(real));
        continue;
      }
      if (real.stays_cut_off && connectivity_in(*same) == Connectivity::CutOff)
        real.connectivity = Connectivity::CutOff;
      Record now = with_facts(*same, real);
      if (has_carrier(now) && !has_carrier(*same)) note_link_return(now, now_ms_);
      if (has_carrier(now) != has_carrier(*same)) has_failed_or_returned_ = true;
      if (now != *same) changed_.push_back(std::move(now));
      stored.erase(same);
    }
    if (stored.empty() && come_.size() + changed_.size() == before) return;
    for (Record& interface : stored) {
      --uses_[interface.text("Network")];
      gone_.push_back(std::move(interface));
    }
    std::set<std::string> addresses;
    for (const MachineAddress& each : *published) addresses.insert(ip_text(each.address));
    new_addresses_[node.name].assign(addresses.begin(), addresses.end());
  }

  void erase(ObjectKind kind, const Record& object, const std::string& word) {
    erase_object(tx_, cluster_id_, kind, object.name);
    StoredFaults(tx_, cluster_id_).remove([&](const faults::Fault& fault) { return fault.id == object.name; });
    if (kind == ObjectKind::Network)
      touch_holder(tx_, cluster_id_, kind);
    else
      interface_names_.erase(fold_case(object.text("Name")));
    log_lines_.push_back(word + " \"" + object.text("Name") + "\" is gone.");
  }

  const std::string& network_for(const Context& context, const Subnet& subnet) {
    const auto [found, is_new] = networks_.try_emplace(subnet);
    if (!is_new) return found->second.name;
    const Plan::Network network{make_guid(context.clock, context.random), ip_text(subnet.network), subnet.prefix,
                                subnet.network.v6};
    std::size_t index = 0;
    while (!network_names_.insert(fold_case(network_name(network, index))).second) ++index;
    write_network(tx_, cluster_id_, network, index);
    touch_holder(tx_, cluster_id_, ObjectKind::Network);
    log_lines_.push_back("Network \"" + network_name(network, index) + "\" is " + network.address + '/' +
                         std::to_string(network.prefix) + ".");
    return found->second.name = network.id;
  }

  void add(const Context& context, const RealInterface& real) {
    const std::string& network_id = network_for(context, real.subnet);
    const Interface interface { make_guid(context.clock, context.random), network_id, real.adapter, {}, false };
    Record key = with_facts(interface_key(*real.node, interface), real);
    note_link_return(key, now_ms_);
    const std::string plain = key.text("Name");
    for (int number = 2; !interface_names_.insert(fold_case(key.text("Name"))).second; ++number)
      key.set_text("Name", plain + " (" + std::to_string(number) + ")");
    write_object(tx_, cluster_id_, ObjectKind::Interface, key);
    log_lines_.push_back(facts_in_words(key));
  }

  void write_host(const std::string& node, const std::vector<std::string>& addresses) {
    auto host = tx_.read(keys::host(node));
    if (!host || host->text(value::kCluster) != cluster_id_ || host->list(value::kAddresses) == addresses) return;
    host->set_list(value::kAddresses, addresses);
    tx_.write(keys::host(node), *host);
    set_addresses(tx_, {cluster_id_, node, {}}, addresses);
  }

  Transaction& tx_;
  const std::string& cluster_id_;
  const std::vector<NodeRow> nodes_;
  const Millis now_ms_;  // recovery time to record for links; 0 (none) when adding new nodes
  std::vector<ProbingAddress> site_;
  std::map<Subnet, Record> networks_;
  std::map<std::string, int> uses_;                        // number of interfaces per network id, after apply()
  std::set<std::string> network_names_, interface_names_;  // names in use, case-folded

  std::vector<RealInterface> come_;
  std::vector<Record> changed_, gone_;  // registry keys of interfaces to update and to delete
  std::vector<Record> deserted_;        // registry keys of unused networks to delete

  // The current addresses of each node whose interfaces differ, by node name.
  std::map<std::string, std::vector<std::string>> new_addresses_;
  bool has_failed_or_returned_ = false;
  std::vector<std::string> log_lines_;
};

std::vector<NodeRow> nodes_in_registry(Transaction& tx, const std::string& cluster_id) {
  std::vector<NodeRow> nodes;
  for (const auto& [key, node] : tx.list(keys::reg_objects(cluster_id, ObjectKind::Node)))
    nodes.push_back({stored_number(node.name), node.text("NodeName")});
  return nodes;
}

}  // namespace

void add_real_interfaces(Transaction& tx, Context context, const std::string& cluster_id,
                         const std::vector<NodeRow>& nodes) {
  (void)NetworkDifferences(tx, cluster_id, nodes, 0).apply(context);
}

Status follow_interfaces(Context context, const std::string& cluster_id,
                         const std::function<void(Transaction&)>& then) {
  bool differs = false;
  const auto body = [&](bool applies) {
    return [&, applies](Transaction& tx) -> Status {
      differs = false;
      const auto cluster = standing_cluster(tx, cluster_id);
      if (!cluster || !is_real(*cluster)) return {};
      NetworkDifferences differences(tx, cluster_id, nodes_in_registry(tx, cluster_id), context.clock.now());
      differs = !differences.empty();
      if (!applies || !differs) return {};
      for (const std::string& sentence : differences.apply(context))
        tx.log_when_done(cluster->text(value::kName) + ": " + sentence);
      if (then && differences.concerns_addresses()) then(tx);
      return {};
    };
  };
  const Status compared = inspect(context, {keys::seq(cluster_id)}, body(false), {{keys::cluster(cluster_id)}, {}});
  return compared && differs ? run(context, {keys::seq(cluster_id)}, body(true)) : compared;
}

}  // namespace clus::model
