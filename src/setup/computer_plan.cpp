#include "setup/computer_plan.hpp"

#include "model/ground/keys.hpp"
#include "model/state/computers/contradictions.hpp"
#include "model/state/computers/directory.hpp"
#include "model/state/refusals.hpp"

namespace clus::setup {
namespace {

using membership::NodeIndex;

// Adds the simulated computers' networks and adapters to the cluster plan. A computer with no adapters defined gets
// those of the first valid computer that has any, without their addresses.
void plan_networks(const model::Validation& found, model::Plan& plan) {
  for (const model::FoundNetwork& each : found.networks) {
    const model::Subnet& subnet = each.subnet;
    plan.networks.push_back(
        {{}, ip_text(subnet.network), subnet.prefix, subnet.network.v6, each.dhcp, {}, each.is_for_clients});
  }
  model::Computer usual;
  for (std::size_t i = 0; i < found.computers.size() && usual.adapters.empty(); ++i)
    if (!found.refusal_of(i)) usual = found.computers[i];
  for (model::Adapter& each : usual.adapters) each.address.clear();
  for (std::size_t i = 0; i < found.computers.size(); ++i) {
    const model::Computer& computer = found.computers[i].adapters.empty() ? usual : found.computers[i];
    for (const model::FoundNetwork& network : found.networks) {
      const model::Adapter* const adapter = found.refusal_of(i) ? nullptr : computer.adapter_on(network.subnet);
      plan.adapters.push_back(adapter ? model::PlannedAdapter{adapter->name, adapter->address, adapter->dhcp}
                                      : model::PlannedAdapter{});
    }
  }
}

// Assigns a cluster IP address to the smallest network that contains it. Returns a defect if there is no such network,
// or if it is unsuitable.
std::optional<model::Defect> place_address(const std::vector<model::FoundNetwork>& networks, model::Address& address) {
  const IpAddress ip = parse_ip(address.text).value_or(IpAddress{});
  const model::FoundNetwork* home = nullptr;
  for (const model::FoundNetwork& each : networks)
    if (each.subnet.contains(ip) && (!home || each.subnet.prefix > home->subnet.prefix)) home = &each;
  if (!home) {
    return model::Defect{"network", model::refusal::kNoNetworkForAddress,
                         "No node has an adapter in the subnet of the address " + address.text +
                             ". Choose an address in a subnet of the nodes."};
  }
  address.network = ip_text(home->subnet.network);
  address.prefix = home->subnet.prefix;
  address.dhcp = address.dhcp && ip == home->subnet.network;
  const std::string network = "The network " + home->subnet.text();
  if (!home->is_for_clients) {
    return model::Defect{"network", model::refusal::kUnsuitableNetwork,
                         network +
                             " has no gateway, so it is not a ClusterAndClient network and cannot host the address " +
                             address.text + ". Give an adapter on it a gateway."};
  }
  if (!address.dhcp || address.v6 || home->dhcp) return std::nullopt;
  return model::Defect{"network", model::refusal::kUnsuitableNetwork, network + " has no DHCP.",
                       "Specify a static address."};
}

void take_from_computers(const model::Validation& found, const Warnings& warnings, model::Plan& plan,
                         Refusals& refusals) {
  for (NodeIndex i = 0; i < found.computers.size(); ++i) {
    if (const model::Defect* const refusal = found.refusal_of(i))
      refusals.insert({{Phase::ValidateNodeState, i}, *refusal});
    plan.node_releases.push_back(found.computers[i].release);
  }
  found.advise(warnings, "CreateCluster");
  plan.is_of_described = true;
  plan.domain = found.domain.value_or("");
  plan.is_in_workgroup = found.domain == "";
  plan.release = found.release;
  for (const model::DiskId& id : found.disks.shared) plan.disks.push_back({id.signature, id.guid});
  if (found.networks.empty()) return;
  plan_networks(found, plan);
  if (plan.name_resource == model::NameResource::DistributedNetworkName) return;
  for (NodeIndex i = 0; i < plan.addresses.size(); ++i) {
    const auto defect = place_address(found.networks, plan.addresses[i]);
    if (defect && defect->advice)
      warnings.advise("CreateCluster", defect->why, defect->advice);
    else if (defect)
      refusals.insert({{Phase::CreateIPAddressResources, i}, *defect});
  }
}

bool names_described_computer(model::Transaction& tx, const model::Plan& plan) {
  for (const std::string& node : plan.nodes)
    if (model::read_computer(tx, node).is_described) return true;
  return false;
}

using Violations = std::map<Refusals::key_type, Violation>;

// Returns the node names and cluster IP addresses in a CreateCluster request that conflict with the simulated
// computers.
Violations contradictions_in(model::Transaction& tx, const CreateRequest& request, const model::Plan& plan) {
  Violations found;
  for (const auto& [node, violation] : model::violations_of_node_names(tx, request.nodes))
    found[{Phase::ValidateNodeState, static_cast<NodeIndex>(node)}] = violation;
  if (plan.nodes.empty()) return found;
  for (NodeIndex i = 0; i < plan.addresses.size() && plan.name_resource == model::NameResource::NetworkName; ++i)
    if (const auto violation = model::violation_of_address(tx, plan.addresses[i].text))
      found[{Phase::CreateIPAddressResources, i}] = *violation;
  return found;
}

}  // namespace

std::vector<model::DiskId> configured_disks(const config::Config& config) {
  std::vector<model::DiskId> ids;
  for (const config::Disk& each : config.disks) ids.push_back({each.guid.empty() ? each.signature : 0, each.guid});
  return ids;
}

Result<Findings> plan_with_computers(model::Context context, const config::Config& config, const CreateRequest& request,
                                     model::Plan& plan) {
  const bool uses_directory = plan.management_point != model::ManagementPoint::DnsOnly;
  const bool gets_account = model::gets_account(plan);
  const bool is_domain_fixed = !domain_in_names(request).empty();
  std::optional<model::Validation> found;
  model::AccountSearch account;
  Violations violations;
  const Status read = model::inspect(context, {std::string(model::keys::kSeq)}, [&](model::Transaction& tx) -> Status {
    if (gets_account) {
      account = model::search_account(tx, plan.name);
      model::add_future_nodes(account.holders, plan.name, plan.nodes);
    }
    model::advise_of_node_names(tx, plan.nodes, "CreateCluster");
    if (!tx.any(std::string(model::kComputerRows))) return {};
    violations = contradictions_in(tx, request, plan);
    if (!names_described_computer(tx, plan)) return {};
    found = model::validate_for_new_cluster(
        tx, plan.nodes,
        {plan.domain, is_domain_fixed, uses_directory, gets_account, config.release, configured_disks(config)});
    return {};
  });
  if (!read) return read.error();
  Refusals refusals;
  if (found) take_from_computers(*found, context.warnings, plan, refusals);
  if (gets_account && plan.is_in_workgroup) {
    refusals.insert({{Phase::QueryClusterNameAccount, membership::kNoNode},
                     {"domain", Error::NoSuchDomain,
                      "The nodes are in a workgroup, so the cluster needs a DNS-only access point. In C, set "
                      "managementPointType to CLUSTER_MGMT_POINT_TYPE_DNS_ONLY."}});
  }
  if (account.refusal != Error::None) {
    const Phase phase = account.is_found ? Phase::ValidateClusterNameAccount : Phase::CreateClusterAccount;
    refusals.insert({{phase, membership::kNoNode}, {"domain", account.refusal, account.why}});
  }
  if (const auto violation = model::violation_of_claim(account.holders, {plan.name, plan.domain}))
    violations[{Phase::ValidateClusterNameAccount, membership::kNoNode}] = *violation;
  if (!refusals.empty()) violations.clear();
  for (const auto& [place, violation] : violations)
    refusals.insert({place, {"network", violation.error, violation.cause()}});
  return Findings{std::move(refusals), account.is_found};
}

}  // namespace clus::setup
