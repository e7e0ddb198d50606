// Applies events such as a node loss to all affected groups, in batches that fit in a transaction. See
// state/groups/backlog.hpp.
#include <algorithm>
#include <utility>

#include "model/ground/keys.hpp"
#include "model/hosting/dll_types.hpp"
#include "model/hosting/hosting.hpp"
#include "model/hosting/runners/machine.hpp"
#include "model/state/groups/backlog.hpp"
#include "model/state/groups/group_rows.hpp"

namespace clus::model {
namespace {

using EventKind = GroupEvent::Kind;
using OnEmptied = std::function<void(const std::string& id)>;

// Removes `node` from the list property `list` of each object below `prefix`. Returns false if the transaction reached
// its size limit first; call again to continue.
bool remove_from_lists(Transaction& tx, const std::string& prefix, const char* list, const std::string& node,
                       const OnEmptied& on_emptied) {
  bool has_begun = false;
  for (auto& [key, record] : tx.list(prefix)) {
    std::vector<std::string> nodes = record.list(list);
    if (std::erase(nodes, node) == 0) continue;
    if (std::exchange(has_begun, true) && is_full(tx)) return false;
    if (nodes.empty())
      record.remove(list);
    else
      record.set_list(list, nodes);
    tx.write(key, record);
    if (nodes.empty() && on_emptied) on_emptied(record.name);
  }
  return true;
}

// Removes a node from all possible and preferred owners, and returns whether that is complete. Calls `on_freed` for
// each resource whose list becomes empty, and which may therefore run anywhere.
bool forget_owner(Transaction& tx, const std::string& cluster_id, failover::NodeNumber node,
                  const OnEmptied& on_freed) {
  const auto remove = [&](ObjectKind kind, const char* list, const OnEmptied& on_emptied = {}) {
    return remove_from_lists(tx, keys::reg_objects(cluster_id, kind), list, std::to_string(node), on_emptied);
  };
  return remove(ObjectKind::ResourceType, "PossibleOwners") &&
         remove(ObjectKind::Resource, "PossibleOwners", on_freed) && remove(ObjectKind::Group, "PreferredOwners");
}

// Erases an evicted node from the history of groups and resources, so that a new node with its number does not inherit
// that history. Returns false if the transaction reached its size limit first.
bool forget_past_of(Transaction& tx, const std::string& cluster_id, failover::NodeNumber node) {
  bool has_begun = false;
  const auto forget_in = [&](const std::string& prefix, const auto& forget) {
    for (auto& [key, record] : tx.list(prefix)) {
      if (!forget(record, node)) continue;
      if (std::exchange(has_begun, true) && is_full(tx)) return false;
      tx.write(key, record);
    }
    return true;
  };
  const auto forget_default_owner = [](Record& group, failover::NodeNumber former) {
    const bool is_former = group.number("DefaultOwner") == former;
    if (is_former) group.remove("DefaultOwner");
    return is_former;
  };
  return forget_in(keys::run_groups(cluster_id), forget_history_on) &&
         forget_in(keys::run_resources(cluster_id), forget_history_on) &&
         forget_in(keys::reg_objects(cluster_id, ObjectKind::Group), forget_default_owner);
}

}  // namespace

void Hosting::raise(GroupEvent event) {
  has_raised_ = true;
  event.at_ms = world_.now_ms;
  if (commanded() != nullptr) event.simulation = *commanded();
  if (!Backlog(tx_, cluster_id_).empty() || !apply(event)) Backlog(tx_, cluster_id_).append(std::move(event));
}

void Hosting::work_off_backlog() {
  GroupEvent event = Backlog(tx_, cluster_id_).first();
  world_.now_ms = std::min(world_.now_ms, event.at_ms);
  // Dequeue the event, or store its progress. Each branch reloads the event queue, because apply() can change it.
  if (apply(event))
    Backlog(tx_, cluster_id_).remove_first();
  else
    Backlog(tx_, cluster_id_).advance_first(event.applied_until);
}

// Applies an event to the next batch of groups. Returns whether all groups are done.
bool Hosting::apply(GroupEvent& event) {
  switch (event.kind) {
    case EventKind::OwnerGone:
      return forget_owner(tx_, cluster_id_, event.node(), [&](const std::string& resource) {
        // Re-evaluate the resource's group even if it is online: the resource may now start on a node that was not a
        // possible owner.
        const auto id = tx_.read(keys::run_resource(cluster_id_, resource)).value_or(Record{}).text(value::kGroup);
        if (auto row = tx_.read(keys::run_group(cluster_id_, id)); row && row->big(value::kOnlineSince) != 0)
          look_soon(id, *row, event.simulation ? &*event.simulation : nullptr);
      });
    case EventKind::NumberReused:
      return forget_past_of(tx_, cluster_id_, event.node()) && for_each_place(event);
    case EventKind::RunnerLeft:
      return apply_loss_of_runner(tx_, *this, cluster_id_, event);
    case EventKind::SupervisorLeft:
      return apply_loss_of_supervisor(tx_, *this, cluster_id_, event);
    case EventKind::RunnerChanged:
      return apply_change_of_runner(tx_, *this, cluster_id_, event);
    default:
      return for_each_place(event);
  }
}

// Updates the placement of the next batch of groups for the event, and returns whether all groups are done. Groups in
// `applied_ahead` are updated already, and are only re-evaluated, in case they missed earlier events.
bool Hosting::for_each_place(GroupEvent& event) {
  const std::string prefix = keys::run_groups(cluster_id_);
  PlaceChanges changes(tx_, cluster_id_);
  GroupBatch batch(tx_, event);
  for (auto& [key, row] : changes.concerned_by(event)) {
    const std::string id = key.substr(prefix.size());
    if (event.has_passed(id)) continue;
    const failover::Place before = read_place(row);
    failover::Place place = before;
    const bool needs_look = event.applied_ahead.contains(id) || changes.apply(event, id, row, place);
    if (!needs_look && place == before) continue;
    if (!batch.take(id)) return false;
    write_place(row, place);
    if (needs_look)
      look_soon(id, row, event.simulation ? &*event.simulation : nullptr);
    else
      tx_.write(key, row);
  }
  return true;
}

void Hosting::put_waiting_on_agenda() { raise({.kind = EventKind::Waiting}); }

// Notifies the groups of nodes that have left or joined. Losing quorum counts as losing all nodes, and regaining it as
// all nodes joining.
void Hosting::follow(const membership::Derived& change) {
  std::set<failover::NodeNumber> gone(change.gone.begin(), change.gone.end());
  std::set<failover::NodeNumber> came(change.came.begin(), change.came.end());
  for (const membership::NodeFacts& node : change.cluster.nodes) {
    if (change.quorum_lost) gone.insert(node.number);
    if (change.quorum_regained) came.insert(node.number);
  }
  if (!gone.empty()) nodes_are_gone(gone);
  if (!came.empty()) nodes_have_come(came);
}

void Hosting::nodes_are_gone(const std::set<failover::NodeNumber>& nodes) {
  if (has_nodes_) read_nodes();
  raise({.kind = EventKind::NodesLost, .nodes = nodes});
}

void Hosting::nodes_have_come(const std::set<failover::NodeNumber>& nodes) {
  if (has_nodes_) read_nodes();
  PlaceChanges changes(tx_, cluster_id_);
  GroupEvent event{.kind = EventKind::NodesCame};
  for (const failover::NodeNumber node : nodes)
    if (changes.is_up(node)) event.nodes.insert(node);
  if (!event.nodes.empty()) raise(std::move(event));
}

void Hosting::drain(failover::NodeNumber node, failover::NodeNumber target, bool forced) {
  raise({.kind = EventKind::NodeDrained, .nodes = {node}, .target = target, .is_forced = forced});
}

void Hosting::end_drain(failover::NodeNumber node, failover::DrainedGroups then) {
  raise({.kind = EventKind::NodeResumed, .nodes = {node}, .then = then});
}

}  // namespace clus::model
