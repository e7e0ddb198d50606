#include "model/cluster/access_point.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include "base/cause.hpp"
#include "base/contains.hpp"
#include "model/catalog/common_properties.hpp"
#include "model/catalog/names.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/state/addresses/address_resources.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/cluster.hpp"
#include "model/state/computers/assumed_domain.hpp"
#include "model/state/computers/contradictions.hpp"
#include "model/state/computers/validation.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/nodes/network_members.hpp"
#include "model/state/nodes/releases.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

constexpr char kAccessPointValue[] = "AdminAccessPoint", kNameResourceValue[] = "ClusterNameResource";
// Values in the cluster's row that record what CreateCluster left incomplete.
constexpr char kPartialSuccess[] = "PartialSuccess", kOmittedAddresses[] = "OmittedAddresses";

void write_access_point(Transaction& tx, const std::string& cluster_id, ManagementPoint kind,
                        const std::string& new_resource_id) {
  const std::string key = keys::reg(cluster_id, "");
  Record root = tx.read(key).value_or(Record{});
  root.set_number(kAccessPointValue, static_cast<std::uint32_t>(kind));
  if (!new_resource_id.empty()) root.set_text(kNameResourceValue, new_resource_id);
  tx.write(key, root);
}

void plan_address(Context context, const Record& network, const Subnet& subnet, const std::string& address,
                  Plan& plan) {
  const std::string text = ip_text(subnet.network);
  plan.networks.push_back({network.name, text, subnet.prefix, subnet.network.v6, true, network.text("Name")});
  plan.addresses.push_back({address.empty() ? text : address, text, subnet.prefix, subnet.network.v6, address.empty()});
  plan.address_ids.push_back(make_guid(context.clock, context.random));
}

// Returns the networks that can get a cluster address: those that have nodes, or all networks if none has any.
Rows networks_for_addresses(Transaction& tx, const std::string& cluster_id) {
  Rows networks = networks_with_nodes(tx, cluster_id);
  return networks.empty() ? tx.list(keys::reg_objects(cluster_id, ObjectKind::Network)) : networks;
}

// Plans a DHCP address resource on each client network. Each gets its lease when it comes online.
void plan_leased_addresses(Transaction& tx, Plan& plan) {
  constexpr std::uint32_t kClientsBit = 2;  // the CLUSTER_NETWORK_ROLE bit for client access
  for (const auto& [key, network] : networks_for_addresses(tx, plan.cluster_id)) {
    const auto subnet = subnet_of(network);
    if (subnet && (number_of(network, ObjectKind::Network, "Role") & kClientsBit) != 0)
      plan_address(tx.context(), network, *subnet, {}, plan);
  }
}

// Removes an omitted address from `missing` if the user has added `address` in the same subnet instead. Returns whether
// an entry was removed.
bool replace_missing(std::map<std::string, std::string>& missing, const std::string& address) {
  const auto ip = parse_ip(address);
  const auto found = std::ranges::find_if(missing, [&](const auto& each) {
    const auto subnet = parse_subnet(each.second);
    return ip && subnet && subnet->contains(*ip);
  });
  if (found == missing.end()) return false;
  missing.erase(found);
  return true;
}

// Returns `address` if no node, resource, simulated computer or gateway has it. Otherwise warns, and returns an empty
// string, which requests DHCP.
std::string address_if_free(Transaction& tx, const std::string& address) {
  AddressBook book(tx);
  const auto has_it = [&](const AddressHolder& holder) { return has_or_gets(tx, holder); };
  if (std::ranges::none_of(book.holders(parse_ip(address).value_or(IpAddress{})), has_it) &&
      !violation_of_address(tx, address))
    return address;
  tx.context().warnings.advise("CreateClusterNameAccount",
                               "The cluster's address " + address + " is in use, so another is leased.",
                               "To choose one, create its resource in the core group first.");
  return {};
}

// Adds to `plan` the core group's existing addresses, and the address resources that CreateCluster omitted.
void plan_addresses_of_creation(Transaction& tx, const Record& cluster, Plan& plan) {
  std::map<std::string, std::string> missing;  // omitted addresses: address -> "ADDRESS/PREFIX"
  for (const std::string& each : cluster.list(kOmittedAddresses)) missing[each.substr(0, each.find('/'))] = each;
  for (const std::string& id :
       tx.read(keys::reg_group(plan.cluster_id, plan.core_group_id)).value_or(Record{}).list("Contains")) {
    const Record key = tx.read(keys::reg_resource(plan.cluster_id, id)).value_or(Record{});
    if (!is_address_type(key.text("Type"))) continue;
    const std::string address = tx.read(keys::reg_parameters(plan.cluster_id, id)).value_or(Record{}).text("Address");
    const bool is_core = tx.read(keys::run_resource(plan.cluster_id, id)).value_or(Record{}).number(value::kCore) != 0;
    if (missing.erase(address) == 0 && !is_core && !replace_missing(missing, address)) continue;
    // List the existing address without writing it again (`is_omitted`). Clear `v6` only if the resource has the
    // default name, so that no new resource gets that name.
    plan.addresses.push_back(
        {.text = {}, .network = {}, .v6 = !same_name(key.text("Name"), kAddressResource), .is_omitted = true});
    plan.address_ids.push_back(id);
  }
  for (const auto& [key, network] : networks_for_addresses(tx, plan.cluster_id)) {
    const auto subnet = subnet_of(network);
    for (const auto& [address, with_prefix] : missing) {
      if (!subnet || parse_subnet(with_prefix) != subnet) continue;
      const bool is_leased = address == ip_text(subnet->network) && subnet->prefix < subnet->network.bits();
      plan_address(tx.context(), network, *subnet, is_leased ? std::string() : address_if_free(tx, address), plan);
    }
  }
}

// Plans the name and address resources that the access point lacks. `name_id` is the existing name resource, or empty.
Plan plan_missing_resources(Transaction& tx, const std::string& cluster_id, const Record& cluster,
                            const AccessPoint& wanted, const std::string& name_id) {
  Plan plan;
  plan.cluster_id = cluster_id;
  plan.name = wanted.name;
  plan.release = &release_of_cluster_version(cluster_version_in(tx.read(keys::reg(cluster_id, "")).value_or(Record{})));
  plan.name_resource = name_id.empty() ? wanted.resource : NameResource::None;
  plan.name_resource_id = name_id.empty() ? make_guid(tx.context().clock, tx.context().random) : name_id;
  plan.core_group_id = group_of_type(tx, cluster_id, kGroupTypeCore);
  if (plan.name_resource != NameResource::DistributedNetworkName) plan_addresses_of_creation(tx, cluster, plan);
  if (plan.name_resource == NameResource::NetworkName && plan.addresses.empty()) plan_leased_addresses(tx, plan);
  return plan;
}

Status check_missing_resources(Transaction& tx, const Plan& plan) {
  if (plan.core_group_id.empty()) return Error::GroupNotFound;
  if (plan.name_resource == NameResource::NetworkName && plan.addresses.empty())
    return cause::keep(Error::NetworkNotFound, "A single name needs an address, and no network is for clients.");
  std::vector<std::string> names;
  if (plan.name_resource != NameResource::None) names.emplace_back(kNameResource);
  for (std::size_t i = 0; i < plan.addresses.size(); ++i)
    if (!plan.addresses[i].is_omitted) names.push_back(address_resource_name(plan, i));
  for (const std::string& name : names)
    if (const Status free = may_be_called(tx, plan.cluster_id, ObjectKind::Resource, name); !free)
      return cause::keep(free.error(), "Another resource is named " + name + ". Rename it first.");
  return {};
}

// Makes the name resource depend on any one of the planned addresses, and keeps the dependencies that the user added.
void depend_on_addresses(Transaction& tx, const Plan& plan) {
  DependencyGraph graph(tx, plan.cluster_id, kResourceDependencies);
  Dependency dependency = graph.of(plan.name_resource_id);
  const std::vector<std::string> providers = names_in(dependency);
  if (dependency.empty()) dependency.emplace_back();
  for (const std::string& id : plan.address_ids)
    if (!contains(providers, id)) dependency.front().push_back(id);
  graph.set(plan.name_resource_id, dependency);
}

void add_missing_resources(Transaction& tx, const Plan& plan) {
  write_resources(tx, plan);
  std::vector<std::string> ids;
  for (std::size_t i = 0; i < plan.addresses.size(); ++i) {
    const Address& address = plan.addresses[i];
    if (address.is_omitted) continue;
    ids.push_back(plan.address_ids[i]);
    if (!address.dhcp) set_addresses(tx, {plan.cluster_id, {}, ids.back()}, {address.text});
  }
  if (plan.name_resource != NameResource::None) ids.push_back(plan.name_resource_id);
  if (ids.empty()) return;
  if (!plan.address_ids.empty()) depend_on_addresses(tx, plan);
  put_into_group(tx, plan.cluster_id, ids, plan.core_group_id);
  touch_holder(tx, plan.cluster_id, ObjectKind::Resource);
}

// Looks up the computer account for a new cluster name. Reports a conflicting account as ObjectAlreadyExists, as
// CreateClusterNameAccount does.
AccountSearch search_name_account(Transaction& tx, const std::string& cluster_id, const std::string& name,
                                  const std::string& domain) {
  AccountSearch found = search_account(tx, name, cluster_id);
  const bool is_simulated = tx.read(keys::cluster(cluster_id)).value_or(Record{}).number(value::kOfMachines) == 0;
  // Using the name of one of the cluster's own nodes is not an account conflict: the rename fails with InvalidName.
  const bool is_own_node = tx.read(keys::host(name)).value_or(Record{}).text(value::kCluster) == cluster_id;
  const auto violation = violation_of_claim(found.holders, {name, domain, cluster_id});
  if (found.refusal == Error::None && is_simulated && !is_own_node && violation)
    found = {true, violation->error, violation->cause()};
  if (found.is_found && found.refusal != Error::None) found.refusal = Error::ObjectAlreadyExists;
  return found;
}

// Returns the DNS domain that the cluster will have with the access point `wanted`; empty for none. The page of
// CreateClusterNameAccount says that the nodes need not be members of that domain.
std::string domain_with(Transaction& tx, const std::string& cluster_id, const AccessPoint& wanted) {
  const Warnings& warnings = tx.context().warnings;
  std::string domain = domain_of_cluster(tx, cluster_id);
  if (domain.empty()) domain = wanted.domain;
  if (!wanted.domain.empty() && !same_folded(wanted.domain, domain))
    warnings.advise_of_no_effect("The domain in lpszClusterName", "the cluster has another one");
  const bool is_of_machines = tx.read(keys::cluster(cluster_id)).value_or(Record{}).number(value::kOfMachines) != 0;
  if (!domain.empty() || !has_account(wanted.kind) || is_of_machines) return domain;
  const std::optional<std::string> of_nodes = domain_of_nodes(tx, cluster_id);
  if (of_nodes == "")
    warnings.advise("CreateClusterNameAccount", "The nodes are in a workgroup, and the name has no domain.",
                    "Give the name with the domain of its account.");
  return of_nodes.value_or("");
}

void take_domain(Transaction& tx, const std::string& cluster_id, const AccessPoint& wanted) {
  const std::string domain = domain_with(tx, cluster_id, wanted);
  if (domain == domain_of_cluster(tx, cluster_id)) return;
  Record root = tx.read(keys::reg(cluster_id, "")).value_or(Record{});
  root.set_text(kDnsDomain, domain);
  tx.write(keys::reg(cluster_id, ""), root);
  note_assumed_domain(tx, cluster_id, domain);
}

Status obtain_account(Transaction& tx, const std::string& cluster_id, const std::string& name) {
  const AccountSearch found = search_name_account(tx, cluster_id, name, domain_of_cluster(tx, cluster_id));
  if (found.refusal != Error::None) return cause::keep(found.refusal, found.why);
  take_account_later(tx, cluster_id, name);
  return {};
}

Status take_name_and_account(Transaction& tx, const std::string& cluster_id, const AccessPoint& wanted) {
  take_domain(tx, cluster_id, wanted);
  if (const Status taken = has_account(wanted.kind) ? obtain_account(tx, cluster_id, wanted.name) : Status(); !taken)
    return taken;
  const Status renamed = rename_cluster(tx, cluster_id, wanted.name);
  return renamed.error() == Error::ResourcePropertiesStored ? Status() : renamed;
}

// Returns whether the access point that CreateCluster left incomplete still needs repair. The PartialSuccess mark alone
// is not enough, because a manual repair does not clear it.
bool is_still_partial(Transaction& tx, const std::string& cluster_id, const Record& cluster,
                      const std::string& name_id) {
  if (cluster.number(kPartialSuccess) == 0) return false;
  const auto is_online = [&](const std::string& id) {
    const auto row = tx.read(keys::run_resource(cluster_id, id));
    return row && resource_state(*row) == ResourceState::Online;
  };
  if (name_id.empty() || !is_online(name_id)) return true;
  const Plan plan = plan_missing_resources(tx, cluster_id, cluster, {}, name_id);
  const auto owner = tx.read(keys::run_group(cluster_id, plan.core_group_id)).value_or(Record{}).number(value::kOwner);
  AddressResources addresses(tx, cluster_id);
  return !std::ranges::all_of(plan.address_ids, [&](const std::string& id) {
    return is_online(id) || contains(addresses.nodes_off_network(id), owner);
  });
}

void forget_partial_success(Transaction& tx, const std::string& cluster_id) {
  Record cluster = tx.read(keys::cluster(cluster_id)).value_or(Record{});
  for (const char* each : {kPartialSuccess, kOmittedAddresses}) cluster.remove(each);
  tx.write(keys::cluster(cluster_id), cluster);
}

Result<AccessPointStart> change_access_point(Transaction& tx, const std::string& cluster_id,
                                             const AccessPoint& wanted) {
  const auto cluster = complete_cluster(tx, cluster_id);
  if (!cluster) return cluster.error();
  const Record root = tx.read(keys::reg(cluster_id, "")).value_or(Record{});
  const ManagementPoint present = access_point_in(root);
  const bool is_partial = is_still_partial(tx, cluster_id, *cluster, root.text(kNameResourceValue));
  if (is_partial && present == wanted.kind && name_key(wanted.name) == name_key(cluster->text(value::kName))) {
    tx.context().warnings.advise("CreateClusterNameAccount",
                                 "Cluster " + wanted.name + " already has its name resource.",
                                 "Create missing addresses with CreateClusterResource, and start the core group.");
  } else if (has_account(present) || present == wanted.kind) {
    return cause::keep(Error::ObjectAlreadyExists, "The cluster already has such an access point.");
  } else if (const Status taken = take_name_and_account(tx, cluster_id, wanted); !taken) {
    return taken.error();
  }
  AccessPointStart start;
  if (is_partial || present == ManagementPoint::None) {
    const Plan plan = plan_missing_resources(tx, cluster_id, *cluster, wanted, root.text(kNameResourceValue));
    if (const Status possible = check_missing_resources(tx, plan); !possible) return possible.error();
    add_missing_resources(tx, plan);
    forget_partial_success(tx, cluster_id);
    start = {plan.core_group_id, present == ManagementPoint::None ? plan.name_resource_id : std::string()};
  }
  write_access_point(tx, cluster_id, wanted.kind, start.resource_id);
  return start;
}

}  // namespace

void note_partial_success(const Plan& plan, const std::vector<Error>& statuses, Record& cluster) {
  std::vector<std::string> omitted;
  for (const Address& each : plan.addresses)
    if (each.is_omitted) omitted.push_back(each.text + '/' + std::to_string(each.prefix));
  if (!omitted.empty()) cluster.set_list(kOmittedAddresses, omitted);
  const bool has_failure =
      !plan.is_real && std::ranges::any_of(statuses, [](Error each) { return each != Error::None; });
  if (has_failure || !omitted.empty()) cluster.set_number(kPartialSuccess, 1);
}

Result<AccountSearch> search_account(Context context, const std::string& cluster_id, const AccessPoint& wanted) {
  return look<AccountSearch>(context, cluster_id, [&](Transaction& tx) -> Result<AccountSearch> {
    const bool has_one = has_account(access_point_in(tx.read(keys::reg(cluster_id, "")).value_or(Record{})));
    if (has_one) return AccountSearch{true};
    return search_name_account(tx, cluster_id, wanted.name, domain_with(tx, cluster_id, wanted));
  });
}

Result<AccessPointStart> give_access_point(Context context, const std::string& cluster_id, const AccessPoint& wanted) {
  Result<AccessPointStart> start = AccessPointStart{};
  const Status done = run(context, {std::string(keys::kSeq), keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    start = change_access_point(tx, cluster_id, wanted);
    return start.error();
  });
  return done ? start : done.error();
}

Status remove_name_account(Context context, const std::string& cluster_id, bool deletes) {
  return run(context, {std::string(keys::kSeq), keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    auto cluster = complete_cluster(tx, cluster_id);
    if (!cluster) return cluster.error();
    const ManagementPoint present = access_point_in(tx.read(keys::reg(cluster_id, "")).value_or(Record{}));
    if (present == ManagementPoint::None) return refusal::kNoAccessPoint;
    if (!has_account(present)) return cause::keep(Error::NoSuchDomain, "The cluster name has no domain.");
    retire_account(tx, cluster_id, *cluster, deletes);
    give_back_account(tx, *cluster);
    tx.write(keys::cluster(cluster_id), *cluster);
    write_access_point(tx, cluster_id, ManagementPoint::DnsOnly, {});
    return {};
  });
}

}  // namespace clus::model
