#include "model/state/objects/status.hpp"

#include <algorithm>

#include "base/numbers.hpp"
#include "model/ground/keys.hpp"
#include "model/ground/look.hpp"
#include "model/state/dependencies/dependency_graph.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/nodes/links.hpp"
#include "model/state/nodes/network_states.hpp"
#include "model/state/nodes/shifts.hpp"
#include "model/state/objects/object_pages.hpp"
#include "model/state/objects/objects.hpp"
#include "model/state/refusals.hpp"
#include "model/state/resources/resource_rows.hpp"

namespace clus::model {
namespace {

// Name of the node that owns the group; empty when there is no such node any more.
std::string owner_of(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  const auto row = tx.read(keys::run_group(cluster_id, group_id));
  const auto node = row ? tx.read(keys::reg_object(cluster_id, ObjectKind::Node, std::to_string(row->number(value::kOwner))))
                        : std::nullopt;
  return node ? node->text("NodeName") : std::string();
}

NetworkState state_of_interface(Transaction& tx, const std::string& cluster_id, const Record& interface, const NetworkFaults& down,
                                const Links& links) {
  const auto number = stored_number(interface.text("Node"));
  const auto row = tx.read(keys::run_node(cluster_id, number));
  const bool is_up = row && row->number(value::kState, 1) == static_cast<std::uint32_t>(NodeState::Up);
  const auto node = down.empty() ? std::nullopt : tx.read(keys::reg_object(cluster_id, ObjectKind::Node, interface.text("Node")));
  return down.interface_state({interface.name, interface.text("Network"), node ? node->text("NodeName") : "", has_carrier(interface),
                               !links.without_route().contains(interface.name), connectivity_in(interface)}, is_up);
}

// Gives `read` the key of a network or an interface. The row that tells of faults comes with the same request.
template <class Read>
Result<NetworkState> look_with_faults(Context context, const std::string& cluster_id, const std::string& key, Error missing, Read&& read) {
  NetworkState state = NetworkState::Unavailable;
  const Status done = inspect(context, {keys::seq(cluster_id)}, [&](Transaction& tx) -> Status {
    const auto object = tx.read(key);
    if (!object) return missing;
    state = read(tx, *object, NetworkFaults(StoredFaults(tx, cluster_id).all()));
    return {};
  }, {{key, keys::cluster(cluster_id)}, {}});
  if (!done) return done.error();
  return state;
}

ResourceStates states_of(Transaction& tx, const std::string& cluster_id, const std::vector<std::string>& ids) {
  std::vector<std::string> rows;
  for (const auto& id : ids) rows.push_back(keys::run_resource(cluster_id, id));
  if (rows.size() > 1) tx.foresee(rows);
  ResourceStates states;
  for (const auto& key : rows)
    if (const auto row = tx.read(key)) states.push_back(resource_state(*row));
  return states;
}

}  // namespace

GroupState group_state(Transaction& tx, const std::string& cluster_id, const Record& group) {
  const std::vector<std::string> ids = group.list("Contains");
  return group_state(states_of(tx, cluster_id, ids), [&] {
    return states_of(tx, cluster_id, DependencyGraph(tx, cluster_id, kResourceDependencies).top_level_among(ids));
  });
}

bool has_only_offline(Transaction& tx, const std::string& cluster_id, const Record& group) {
  const ResourceStates states = states_of(tx, cluster_id, group.list("Contains"));
  return std::all_of(states.begin(), states.end(), [](ResourceState state) { return state == ResourceState::Offline; });
}

Result<GroupStatus> group_status(Context context, const std::string& cluster_id, const std::string& group_id) {
  return look<GroupStatus>(context, cluster_id, [&](Transaction& tx) -> Result<GroupStatus> {
    const auto group = tx.read(keys::reg_object(cluster_id, ObjectKind::Group, group_id));
    if (!group) return refusal::kGroupGone;
    return GroupStatus{group_state(tx, cluster_id, *group), owner_of(tx, cluster_id, group_id)};
  });
}

Result<ResourceStatus> resource_status(Context context, const std::string& cluster_id, const std::string& resource_id) {
  return look<ResourceStatus>(context, cluster_id, [&](Transaction& tx) -> Result<ResourceStatus> {
    const auto row = tx.read(keys::run_resource(cluster_id, resource_id));
    if (!row) return refusal::kResourceGone;
    const std::string group_id = row->text(value::kGroup);
    const auto group = tx.read(keys::reg_object(cluster_id, ObjectKind::Group, group_id));
    return ResourceStatus{resource_state(*row), owner_of(tx, cluster_id, group_id), group ? group->text("Name") : ""};
  });
}

Result<ResourceStatus> bare_resource_status(Context context, const std::string& cluster_id, const std::string& resource_id) {
  const auto found = context.store.range({keys::run_resource(cluster_id, resource_id)});
  if (!found) return found.error();
  if (found->kvs.empty()) return refusal::kResourceGone;
  const auto row = decode(found->kvs.front().value);
  if (!row) return Error::DatabaseCorrupt;
  return ResourceStatus{resource_state(*row), {}, {}};
}

Result<NetworkState> interface_status(Context context, const std::string& cluster_id, const std::string& interface_id) {
  const auto read = [&](Transaction& tx, const Record& interface, const NetworkFaults& down) {
    return state_of_interface(tx, cluster_id, interface, down, Links(tx, cluster_id));
  };
  return look_with_faults(context, cluster_id, keys::reg_object(cluster_id, ObjectKind::Interface, interface_id), Error::InterfaceNotFound, read);
}

Result<NetworkState> network_status(Context context, const std::string& cluster_id, const std::string& network_id) {
  const auto read = [&](Transaction& tx, const Record& network, const NetworkFaults& down) {
    const Links links(tx, cluster_id);
    std::vector<NetworkState> states;
    const bool is_simulated = !is_real(tx, cluster_id);
    bool is_in_parts = false;
    read_objects_until(tx, cluster_id, ObjectKind::Interface, [&](const Record& interface) {
      if (interface.text("Network") != network.name) return false;
      states.push_back(state_of_interface(tx, cluster_id, interface, down, links));
      if (states.back() == kInterfaceUnreachable && connectivity_in(interface) == Connectivity::Partial)
        is_in_parts = true;
      return is_simulated && down.empty() && states.back() == NetworkState::Up;      // the others cannot change the answer
    });
    return network_state(states, is_in_parts);
  };
  return look_with_faults(context, cluster_id, keys::reg_object(cluster_id, ObjectKind::Network, network_id), refusal::kNetworkGone, read);
}

}  // namespace clus::model
