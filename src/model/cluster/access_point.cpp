#include "model/cluster/access_point.hpp"

#include <vector>

#include "base/cause.hpp"
#include "model/keys.hpp"
#include "model/look.hpp"
#include "model/state/addresses/addresses.hpp"
#include "model/state/cluster.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/objects/common_properties.hpp"
#include "model/state/objects/object_names.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/standing.hpp"

namespace clus::model {
namespace {

constexpr char kAccessPointValue[] = "AdminAccessPoint", kNameResourceValue[] = "ClusterNameResource";

void write_access_point(Transaction& tx, const std::string& cluster_id, ManagementPoint kind,
                        const std::string& new_resource_id) {
  const std::string key = keys::reg(cluster_id, "");
  Record root = tx.read(key).value_or(Record{});
  root.set_number(kAccessPointValue, static_cast<std::uint32_t>(kind));
  if (!new_resource_id.empty()) root.set_text(kNameResourceValue, new_resource_id);
  tx.write(key, root);
}

// The addresses are leased when their resources come online.
void plan_leased_addresses(Transaction& tx, Context context, Plan& plan) {
  constexpr std::uint32_t kClientsBit = 2;  // of CLUSTER_NETWORK_ROLE
  for (const auto& [key, network] : tx.list(keys::reg_objects(plan.cluster_id, ObjectKind::Network))) {
    const auto subnet = subnet_of(network);
    if (!subnet || (number_of(network, ObjectKind::Network, "Role") & kClientsBit) == 0) continue;
    const std::string text = ip_text(subnet->network);
    plan.networks.push_back({network.name, text, subnet->prefix, subnet->network.v6, true, network.text("Name")});
    plan.addresses.push_back({text, text, subnet->prefix, subnet->network.v6, true});
    plan.address_ids.push_back(make_guid(context.clock, context.random));
  }
}

Plan plan_name_resource(Transaction& tx, Context context, const std::string& cluster_id, const AccessPoint& wanted) {
  Plan plan;
  plan.cluster_id = cluster_id;
  plan.name = wanted.name;
  plan.name_resource = wanted.resource;
  plan.name_resource_id = make_guid(context.clock, context.random);
  plan.core_group_id = group_of_type(tx, cluster_id, kGroupTypeCore);
  if (wanted.resource == NameResource::NetworkName) plan_leased_addresses(tx, context, plan);
  return plan;
}

Status check_name_resource(Transaction& tx, const Plan& plan) {
  if (plan.core_group_id.empty()) return Error::GroupNotFound;
  if (plan.name_resource == NameResource::NetworkName && plan.addresses.empty())
    return cause::keep(Error::NetworkNotFound, "A single name needs an address, and no network is for clients.");
  std::vector<std::string> names{kNameResource};
  for (std::size_t i = 0; i < plan.addresses.size(); ++i) names.push_back(address_resource_name(plan, i));
  for (const std::string& name : names)
    if (const Status free = may_be_called(tx, plan.cluster_id, ObjectKind::Resource, name); !free)
      return cause::keep(free.error(), "Another resource is named " + name + ". Rename it first.");
  return {};
}

void add_name_resource(Transaction& tx, const Plan& plan) {
  write_resources(tx, plan);
  std::vector<std::string> ids = plan.address_ids;
  if (!ids.empty()) DependencyGraph(tx, plan.cluster_id, kResourceDependencies).set(plan.name_resource_id, {ids});
  ids.push_back(plan.name_resource_id);
  put_into_group(tx, plan.cluster_id, ids, plan.core_group_id);
  touch_holder(tx, plan.cluster_id, ObjectKind::Resource);
}

// CreateClusterNameAccount has its own code for an account that is in the way.
AccountSearch search_name_account(Transaction& tx, const std::string& cluster_id, const std::string& name) {
  AccountSearch found = search_account(tx, name, cluster_id);
  const bool is_simulated = tx.read(keys::cluster(cluster_id)).value_or(Record{}).number(value::kOfMachines) == 0;
  const bool is_own_node = tx.read(keys::host(name)).value_or(Record{}).text(value::kCluster) == cluster_id;  // InvalidName
  const auto violation = violation_of_claim(found.holders, {"CreateClusterNameAccount", name, domain_of_cluster(tx, cluster_id), cluster_id});
  if (found.refusal == Error::None && is_simulated && !is_own_node && violation && tx.context().strict.refuse(*violation) != Error::None)
    found = {true, violation->error, violation->cause()};
  if (found.is_found && found.refusal != Error::None) found.refusal = Error::ObjectAlreadyExists;
  return found;
}

Status obtain_account(Transaction& tx, const std::string& cluster_id, const std::string& name) {
  if (const AccountSearch found = search_name_account(tx, cluster_id, name); found.refusal != Error::None)
    return cause::keep(found.refusal, found.why);
  take_account_later(tx, cluster_id, name);
  return {};
}

}  // namespace

Result<AccountSearch> search_account(Context context, const std::string& cluster_id, const std::string& name) {
  return look<AccountSearch>(context, cluster_id, [&](Transaction& tx) -> Result<AccountSearch> {
    const bool has_one = has_account(access_point_in(tx.read(keys::reg(cluster_id, "")).value_or(Record{})));
    return has_one ? AccountSearch{true} : search_name_account(tx, cluster_id, name);
  });
}

Result<Plan> give_access_point(Context context, const std::string& cluster_id, const AccessPoint& wanted) {
  Plan made;
  const Status done = run(context, {std::string(keys::kSeq), keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    made = {};
    if (const auto cluster = complete_cluster(tx, cluster_id); !cluster) return cluster.error();
    const ManagementPoint present = access_point_in(tx.read(keys::reg(cluster_id, "")).value_or(Record{}));
    if (has_account(present) || present == wanted.kind)
      return cause::keep(Error::ObjectAlreadyExists, "The cluster already has such an access point.");
    if (const Status taken = has_account(wanted.kind) ? obtain_account(tx, cluster_id, wanted.name) : Status(); !taken)
      return taken;
    const Status renamed = rename_cluster(tx, cluster_id, wanted.name);
    if (!renamed && renamed.error() != Error::ResourcePropertiesStored) return renamed;
    if (present == ManagementPoint::None) {
      made = plan_name_resource(tx, context, cluster_id, wanted);
      if (const Status possible = check_name_resource(tx, made); !possible) return possible;
      add_name_resource(tx, made);
    }
    write_access_point(tx, cluster_id, wanted.kind, made.name_resource_id);
    return {};
  });
  if (!done) return done.error();
  return made;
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
