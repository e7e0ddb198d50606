#include "model/state/groups/group_event.hpp"

#include <algorithm>
#include <utility>

#include "base/numbers.hpp"
#include "failover/node_events.hpp"
#include "model/ground/keys.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/group_simulation.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/groups/waiting.hpp"
#include "model/state/nodes/node_power.hpp"
#include "model/state/nodes/node_rows.hpp"
#include "model/state/nodes/quorum.hpp"
#include "model/state/nodes/resiliency.hpp"
#include "model/state/nodes/shifts.hpp"

namespace clus::model {
namespace {

bool has_failed_resource(Transaction& tx, const std::string& cluster_id, const std::string& group_id) {
  const auto resources = tx.read(keys::reg_group(cluster_id, group_id)).value_or(Record{}).list("Contains");
  return std::any_of(resources.begin(), resources.end(), [&](const std::string& id) {
    const auto row = tx.read(keys::run_resource(cluster_id, id));
    return row && row->number(value::kState) == static_cast<std::uint32_t>(ResourceState::Failed);
  });
}

}  // namespace

Record record_of(const GroupEvent& event) {
  std::vector<std::string> nodes;
  nodes.reserve(event.nodes.size());
  for (const failover::NodeNumber node : event.nodes) nodes.push_back(std::to_string(node));
  Record record;
  record.set_number("Kind", static_cast<std::uint32_t>(event.kind));
  record.set_list("Nodes", nodes);
  put_number(record, "Target", event.target);
  put_number(record, "Forced", event.is_forced ? 1 : 0);
  put_number(record, "Then", static_cast<std::uint32_t>(event.then));
  record.set_list("Types", event.types);
  put_text(record, "Runner", event.runner);
  put_time(record, "At", event.at_ms);
  if (event.simulation) {
    put_simulation(record, *event.simulation);
    put_number(record, "Default", event.simulation->is_default ? 1 : 0);
  }
  put_text(record, "Until", event.applied_until);
  record.set_list("Ahead", {event.applied_ahead.begin(), event.applied_ahead.end()});
  return record;
}

GroupEvent group_event_in(const Record& record) {
  GroupEvent event{.kind = static_cast<GroupEvent::Kind>(record.number("Kind")),
                   .target = record.number("Target"),
                   .is_forced = record.number("Forced") != 0,
                   .then = static_cast<failover::DrainedGroups>(record.number("Then")),
                   .types = record.list("Types"),
                   .runner = record.text("Runner"),
                   .at_ms = time_in(record, "At"),
                   .simulation = simulation_in(record),
                   .applied_until = record.text("Until")};
  if (event.simulation) event.simulation->is_default = record.number("Default") != 0;
  for (const std::string& node : record.list("Nodes")) event.nodes.insert(stored_number(node));
  for (std::string& id : record.list("Ahead")) event.applied_ahead.insert(std::move(id));
  return event;
}

PlaceChanges::PlaceChanges(Transaction& tx, std::string cluster_id)
    : tx_(tx), cluster_id_(std::move(cluster_id)), has_quorum_(has_quorum(tx, cluster_id_)) {}

const Record& PlaceChanges::row_of(failover::NodeNumber node) {
  const auto [known, is_new] = rows_.try_emplace(node);
  if (is_new) known->second = tx_.read(keys::run_node(cluster_id_, node)).value_or(Record{});
  return known->second;
}

bool PlaceChanges::is_up(failover::NodeNumber node) {
  const Record& row = row_of(node);
  return has_quorum_ && row.find(value::kState) != nullptr && state_of(row) == NodeState::Up;
}

bool PlaceChanges::is_paused(failover::NodeNumber node) { return power::acts_paused(row_of(node)); }

bool PlaceChanges::is_back_from_isolation(const GroupEvent& event, failover::NodeNumber node) {
  return event.nodes.contains(node) && was_isolated(row_of(node));
}

Rows PlaceChanges::concerned_by(const GroupEvent& event) {
  using Kind = GroupEvent::Kind;
  Terms owners, conditions;
  const auto add_owners = [&](auto&& is_concerned) {
    for (const auto& [node, count] : count_groups_of_nodes(tx_, cluster_id_))
      if (is_concerned(node)) owners.push_back(std::to_string(node));
  };
  if (event.kind == Kind::Waiting) {
    conditions = {indexes::kNotOnline};
  } else if (event.kind == Kind::NodesLost || event.kind == Kind::NodeDrained) {
    for (const failover::NodeNumber node : event.nodes) owners.push_back(std::to_string(node));
  } else if (event.kind == Kind::NodesCame) {
    conditions = {indexes::kNotOnline, indexes::kAway};
    for (const failover::NodeNumber node : event.nodes) conditions.push_back(indexes::failed_on(node));
    add_owners([&](failover::NodeNumber node) { return !is_up(node) || is_back_from_isolation(event, node); });
  } else if (event.kind == Kind::NodeResumed) {
    conditions = {indexes::drained_from(event.node()), indexes::kAway};
    if (is_real(tx_, cluster_id_)) conditions.emplace_back(indexes::kNotOnline);
    add_owners([&](failover::NodeNumber node) { return node == event.node() || is_paused(node); });
  } else {
    return tx_.list(keys::run_groups(cluster_id_));
  }
  std::set<std::string> found;
  for (const std::string& id : event.applied_ahead) found.insert(keys::run_group(cluster_id_, id));
  for (std::string& key : tx_.find_keys(indexes::kByOwner, cluster_id_, owners)) found.insert(std::move(key));
  for (std::string& key : tx_.find_keys(indexes::kByCondition, cluster_id_, conditions)) found.insert(std::move(key));
  const std::vector ahead(found.upper_bound(keys::run_group(cluster_id_, event.applied_until)), found.end());
  tx_.foresee(ahead);
  Rows rows;
  for (const std::string& key : ahead)
    if (auto row = tx_.read(key)) rows.emplace_back(key, *std::move(row));
  return rows;
}

bool PlaceChanges::apply(const GroupEvent& event, const std::string& group_id, const Record& row,
                         failover::Place& place) {
  using Kind = GroupEvent::Kind;
  const auto waits = [&] { return row.big(value::kOnlineSince) == 0 && may_wait(tx_, cluster_id_, group_id); };
  switch (event.kind) {
    case Kind::All:
      return true;
    case Kind::Waiting:
      return waits();
    case Kind::NodesLost:
      if (event.nodes.contains(place.owner()) && was_isolated(row_of(place.owner())) &&
          unmonitored_until(tx_, cluster_id_, group_id, place, event.at_ms) != 0)
        return true;
      return failover::nodes_lost(place, event.nodes);
    case Kind::NodesCame:
      return failover::nodes_came(place, event.nodes, is_up(place.owner()), waits()) ||
             is_back_from_isolation(event, place.owner());
    case Kind::NodeDrained:
      if (const Record& node = row_of(event.node());
          power::is_shutting_down(node) && node.number(value::kDrained) == 0 && place.owner() == event.node()) {
        place.drain_for_shutdown();
        return true;
      }
      // A stored backlog may lack the event of the node's resumption, so check that the node is still paused.
      return is_paused(event.node()) && failover::node_drained(place, event.node(), event.target, event.is_forced);
    case Kind::NodeResumed: {
      const bool is_resumed = failover::node_resumed(place, event.node(), event.then, waits());
      const bool is_recalled = event.then == failover::DrainedGroups::AsTheyMay &&
                               failover::node_recalls(place, event.node(), is_paused(place.owner()));
      // In a real cluster, also re-evaluate groups with a failed resource: an IP address that lost its link may be able
      // to move to the resumed node.
      return is_resumed || is_recalled ||
             (is_real(tx_, cluster_id_) && has_failed_resource(tx_, cluster_id_, group_id));
    }
    case Kind::NumberReused:
      failover::forget_node(place, event.node());
      return false;
    default:
      return false;
  }
}

}  // namespace clus::model
