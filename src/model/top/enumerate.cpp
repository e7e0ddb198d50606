#include "model/top/enumerate.hpp"

#include <algorithm>
#include <functional>
#include <map>

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/catalog/names.hpp"
#include "model/properties/present_values.hpp"
#include "model/state/groups/affinities.hpp"
#include "model/state/nodes/interfaces.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/resources/resource_rows.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::model {
namespace {

// Adds the objects below one holder key whose record passes `wanted`. Ids are the names of their keys.
struct Holder {
  std::uint32_t type;
  ObjectKind kind;
  const char* name_value;       // null: the name of the key is the name, and there is no id
};

constexpr Holder kHolders[] = {
    {list::kNodes, ObjectKind::Node, "NodeName"},
    {list::kTypes, ObjectKind::ResourceType, nullptr},
    {list::kResources, ObjectKind::Resource, "Name"},
    {list::kGroups, ObjectKind::Group, "Name"},
    {list::kNetworks, ObjectKind::Network, "Name"},
    {list::kInterfaces, ObjectKind::Interface, "Name"},
    {list::kSharedVolumeGroups, ObjectKind::Group, "Name"},
    {list::kSharedVolumeResources, ObjectKind::Resource, "Name"},
    {list::kInternalNetworks, ObjectKind::Network, "Name"},
    {list::kGroupSets, ObjectKind::GroupSet, "Name"},
    {list::kAffinityRules, ObjectKind::AffinityRule, "Name"},
};

constexpr std::uint32_t kRoleInternal = 1;     // CLUSTER_NETWORK_ROLE: a bit, which "cluster and client" has, too

Listed listed_as(const Holder& holder, const Record& record) {
  return holder.name_value ? Listed{holder.type, record.name, record.text(holder.name_value)} : Listed{holder.type, {}, record.name};
}

// The lists that have not all that stands in their holder.
bool is_listed_as(std::uint32_t type, const Record& record) {
  switch (type) {
    case list::kInternalNetworks: return (number_of(record, ObjectKind::Network, "Role") & kRoleInternal) != 0;
    case list::kSharedVolumeGroups: return record.number("GroupType") == kGroupTypeSharedVolume;
    case list::kSharedVolumeResources: return is_shared_volume(record);
    default: return true;
  }
}

using Wanted = std::function<bool(const Record&)>;

Rows candidates(Transaction& tx, const std::string& cluster_id, const Holder& holder) {
  if (holder.type == list::kSharedVolumeGroups)
    return tx.find(indexes::kGroupsByType, cluster_id, {std::to_string(kGroupTypeSharedVolume)});
  if (holder.type == list::kSharedVolumeResources) return resources_of_types(tx, cluster_id, {kDiskType});
  return tx.list(keys::reg_objects(cluster_id, holder.kind));
}

void add(Transaction& tx, const std::string& cluster_id, const Holder& holder, const Wanted& wanted,
         std::vector<Listed>& out) {
  const std::size_t first = out.size();
  for (const auto& [key, record] : candidates(tx, cluster_id, holder))
    if (wanted(record)) out.push_back(listed_as(holder, record));
  if (holder.kind != ObjectKind::Node) return sort_by_name(out, first);     // the same bit means interfaces in a node's list
  std::sort(out.begin() + static_cast<std::ptrdiff_t>(first), out.end(),
            [](const Listed& a, const Listed& b) { return stored_number(a.id) < stored_number(b.id); });
}

// The cluster prefers the network with the lowest metric.
void add_internal_networks(Transaction& tx, const std::string& cluster_id, const Holder& holder, std::vector<Listed>& out) {
  const auto first = static_cast<std::ptrdiff_t>(out.size());
  std::map<std::string, std::uint32_t> metrics;     // by id
  add(tx, cluster_id, holder, [&](const Record& network) {
    metrics[network.name] = metric_of(network);
    return is_listed_as(holder.type, network);
  }, out);
  std::stable_sort(out.begin() + first, out.end(), [&](const Listed& a, const Listed& b) { return metrics.at(a.id) < metrics.at(b.id); });
}

const Holder& holder_of(std::uint32_t type) {
  return *std::find_if(std::begin(kHolders), std::end(kHolders), [&](const Holder& h) { return h.type == type; });
}

}  // namespace

Result<std::vector<Listed>> list_cluster(Context context, const std::string& cluster_id, std::uint32_t types) {
  std::vector<Listed> listed;
  const Status done = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    listed.clear();
    for (const Holder& holder : kHolders) {
      if ((types & holder.type) == 0) continue;
      if (holder.type == list::kInternalNetworks) add_internal_networks(tx, cluster_id, holder, listed);
      else add(tx, cluster_id, holder, [&](const Record& record) { return is_listed_as(holder.type, record); }, listed);
    }
    return {};
  });
  if (!done) return done.error();
  return listed;
}

Result<std::vector<Listed>> list_node(Context context, const std::string& cluster_id, std::uint32_t number,
                                      std::uint32_t types) {
  std::vector<Listed> listed;
  const Status done = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    listed.clear();
    const auto node = tx.read(keys::reg(cluster_id, node_path(number)));
    if (!node) return Error::NodeNotFound;
    if (types & list::kNodeInterfaces) {
      Holder holder = holder_of(list::kInterfaces);
      holder.type = list::kNodeInterfaces;
      if (const auto named = interfaces_named_after(tx, cluster_id, node->text("NodeName"))) {
        for (const Record& record : *named) listed.push_back(listed_as(holder, record));
        sort_by_name(listed, 0);
      } else {
        add(tx, cluster_id, holder,
            [&](const Record& record) { return record.text("Node") == std::to_string(number); }, listed);
      }
    }
    if (types & list::kNodeGroups) {
      Holder holder = holder_of(list::kGroups);
      holder.type = list::kNodeGroups;
      std::vector<std::string> groups;
      for (const std::string& row : tx.find_keys(indexes::kByOwner, cluster_id, {std::to_string(number)}))
        groups.push_back(keys::reg_group(cluster_id, row.substr(row.rfind('/') + 1)));
      tx.foresee(groups);
      const std::size_t first = listed.size();
      for (const std::string& key : groups)
        if (const auto group = tx.read(key)) listed.push_back(listed_as(holder, *group));
      sort_by_name(listed, first);
    }
    if (types & list::kNodePreferredGroups) {
      Holder holder = holder_of(list::kGroups);
      holder.type = list::kNodePreferredGroups;
      add(tx, cluster_id, holder, [&](const Record& record) {
        const auto owners = record.list("PreferredOwners");
        return std::find(owners.begin(), owners.end(), std::to_string(number)) != owners.end();
      }, listed);
    }
    return {};
  });
  if (!done) return done.error();
  return listed;
}

}  // namespace clus::model
