#include "model/cluster/real_addresses.hpp"

#include "failover/group.hpp"
#include "model/ground/keys.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::model {
namespace {

// Returns the network for an address, or null. Subnets can be nested, so it prefers the exact subnet that the caller
// specified, and then the smallest.
const Plan::Network* network_around(const std::vector<Plan::Network>& networks, const Address& address) {
  const auto ip = parse_ip(address.text);
  const Plan::Network* best = nullptr;
  for (const Plan::Network& each : networks) {
    if (each.address == address.network && each.prefix == address.prefix) return &each;
    const auto first = parse_ip(each.address);
    if (!ip || !first || !Subnet{*first, each.prefix}.contains(*ip)) continue;
    const bool is_host = *ip != *first && why_no_host(*ip, each.prefix) == nullptr;
    if ((is_host || address.dhcp) && (!best || each.prefix > best->prefix)) best = &each;
  }
  return best;
}

void never_move_group(Transaction& tx, const std::string& cluster_id, const std::string& resource_id) {
  const std::string at = keys::reg_resource(cluster_id, resource_id);
  Record key = tx.read(at).value_or(Record{});
  key.set_number("RestartAction", static_cast<std::uint32_t>(failover::RestartAction::Restart));
  tx.write(at, key);
}

}  // namespace

void write_real_resources(Transaction& tx, Plan plan) {
  for (const auto& [key, network] : tx.list(keys::reg_objects(plan.cluster_id, ObjectKind::Network)))
    if (const auto subnet = subnet_of(network))
      plan.networks.push_back(
          {network.name, ip_text(subnet->network), subnet->prefix, subnet->network.v6, false, network.text("Name")});
  std::vector<std::string> without_network;
  for (std::size_t i = 0; i < plan.addresses.size(); ++i) {
    Address& address = plan.addresses[i];
    const Plan::Network* const network = network_around(plan.networks, address);
    if (!network) {
      without_network.push_back(plan.address_ids[i]);
      continue;
    }
    address.network = network->address;
    address.prefix = network->prefix;
  }
  write_resources(tx, plan);
  if (plan.addresses.size() > 1)
    for (const std::string& id : without_network) never_move_group(tx, plan.cluster_id, id);
}

}  // namespace clus::model
