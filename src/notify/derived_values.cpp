#include "notify/derived_values.hpp"

#include <algorithm>

#include "base/numbers.hpp"
#include "base/text.hpp"
#include "model/ground/keys.hpp"
#include "model/properties/present_values.hpp"
#include "model/state/faults/stored_faults.hpp"
#include "model/state/groups/drain_arrival.hpp"
#include "model/state/groups/group_rows.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/groups/start_order.hpp"
#include "model/state/nodes/resiliency.hpp"
#include "model/state/objects/objects.hpp"

namespace clus::notify {
namespace {

constexpr std::uint64_t kWaitingBits = 0x1010;  // CLUSGRP_STATUS_WAITING_TO_START and _WAITING_FOR_DEPENDENCIES

std::vector<model::Value> derived_values_of(Mirror& mirror, const model::Target& target) {
  return mirror.picture().read([&](model::Transaction& tx) {
    std::vector<model::Value> values;
    const auto key = tx.read(model::keys::reg(mirror.cluster_id(), model::path_of(target)));
    for (const model::Property& property : model::common_properties(target.kind))
      if (auto value = model::present_value(tx, mirror.picture().context(), mirror.cluster_id(), target,
                                            key.value_or(model::Record{}), property))
        values.push_back(*std::move(value));
    return values;
  });
}

// Adds to `ids` the objects that may enter or leave the Unmonitored status through the change `row`. Groups and
// resources on an isolated node are unmonitored until the node returns, or the group moves away.
void add_unmonitored(const RowChange& row, Mirror& mirror, std::set<Id>& ids) {
  if (row.kind == RowChange::Kind::Resource) return;
  const bool is_node = row.kind == RowChange::Kind::Node;
  if (!is_node && row.number_before(model::value::kOwner) == row.number_after(model::value::kOwner)) return;
  if (is_node && !(row.after && model::was_isolated(*row.after))) return;
  const std::string node = is_node ? row.id : std::to_string(row.number_before(model::value::kOwner));
  const auto add = [&](const std::string& id, const Object& group) {
    ids.insert({ObjectType::Group, id});
    for (const std::string& resource : group.contains) ids.insert({ObjectType::Resource, resource});
  };
  if (is_node) {
    for (const auto& [id, group] : mirror.all(ObjectType::Group))
      if (std::to_string(group.owner) == node) add(id, group);
    return;
  }
  const Object* const left = mirror.find(ObjectType::Node, node);
  if (!left || is_up(*left)) return;
  ids.insert({ObjectType::Node, node});
  if (const Object* group = mirror.find(ObjectType::Group, fold_case(row.id))) add(fold_case(row.id), *group);
}

// Adds to `ids` the objects whose computed properties may change with the run-time state in `row`: the changed object
// itself, a changed resource's group, and the node from which a changed group was drained.
void add_concerned(const RowChange& row, Mirror& mirror, std::set<Id>& ids) {
  const Id id{type_of(row.kind), fold_case(row.id)};
  ids.insert(id);
  add_unmonitored(row, mirror, ids);
  if (id.first == ObjectType::Resource)
    if (const Object* group = mirror.group_of(id.second)) ids.insert({ObjectType::Group, fold_case(group->id)});
  if (id.first != ObjectType::Group) return;
  using model::value::kArrivedFrom, model::value::kDrainedFrom;
  const auto is_unchanged = [&](const char* name) { return row.number_before(name) == row.number_after(name); };
  if (is_unchanged(kDrainedFrom) && is_unchanged(kArrivedFrom)) return;
  for (const std::uint32_t node : {row.number_before(kDrainedFrom), row.number_after(kDrainedFrom)})
    ids.insert({ObjectType::Node, std::to_string(node)});
}

// Adds to `ids` each resource whose locked mode changes with the new list of injected faults `stored`, and its group.
// Both report locked mode in their status.
void add_concerned_by_faults(const model::Record& stored, Mirror& mirror, std::set<Id>& ids) {
  const auto locks_among = [](std::vector<faults::Fault> all) {
    std::erase_if(all, [](const faults::Fault& each) { return each.step != faults::Step::Lock; });
    return all;
  };
  const auto after = locks_among(model::faults_in(stored));
  const auto before = locks_among(mirror.picture().read(
      [&](model::Transaction& tx) { return model::StoredFaults(tx, mirror.cluster_id()).all(); }));
  if (before == after) return;
  for (const auto& [id, resource] : mirror.all(ObjectType::Resource)) {
    if (model::is_locked_by(before, resource.id, resource.type_name) ==
        model::is_locked_by(after, resource.id, resource.type_name))
      continue;
    ids.insert({ObjectType::Resource, id});
    if (const Object* group = mirror.group_of(id)) ids.insert({ObjectType::Group, fold_case(group->id)});
  }
}

// Adds to `ids` the objects whose computed properties may change with the stored quorum record: the cluster and its
// paused nodes. That record also queues pending group updates, which can complete a node's drain.
void add_concerned_by_quorum(Mirror& mirror, std::set<Id>& ids) {
  ids.insert({ObjectType::Cluster, {}});
  for (const auto& [id, node] : mirror.all(ObjectType::Node))
    if (node.state == static_cast<std::uint32_t>(NodeState::Paused)) ids.insert({ObjectType::Node, id});
}

// Adds to `ids` the objects whose computed properties may depend on this changed registry key. A change to a network
// affects the interfaces, because they report its name.
void add_concerned(const KeyChange& key, Mirror& mirror, std::set<Id>& ids) {
  if (key.values.empty()) return;
  if (key.path.empty() || key.path == kQuorumKey) ids.insert({ObjectType::Cluster, {}});
  if (key.path == kGroupDependenciesKey)
    for (const ValueChange& value : key.values) ids.insert({ObjectType::Group, value.name});
  const Place place = place_of(key.path);
  if (!place.kind || place.is_private) return;
  ids.insert({place.kind->type, std::string(place.id)});
  if (place.kind->type == ObjectType::Network)
    for (const auto& [id, interface] : mirror.all(ObjectType::Interface)) ids.insert({ObjectType::Interface, id});
}

}  // namespace

std::optional<model::Target> target_of(Mirror& mirror, const Id& id) {
  if (id.first == ObjectType::Cluster) return model::Target{};
  const Object* const object = mirror.find(id.first, id.second);
  if (!object) return std::nullopt;
  return model::Target{kind_of(id.first)->stored_as, object->id};
}

// Adds to `ids` the nodes whose drain status can still change, because a drained group has not yet settled on another
// node. Any change to a group, affinity rule or injected fault can affect that status.
void DerivedValues::add_drains_with_open_result(Mirror& mirror, std::set<Id>& ids) {
  const auto has_arrived = [](const auto& group) {
    return model::read_place(group.second).memory().has_survived_drain;
  };
  for (const auto& [id, node] : mirror.all(ObjectType::Node)) {
    if (ids.contains({ObjectType::Node, id})) {
      with_final_drain_.erase(id);
    } else if (node.state != static_cast<std::uint32_t>(NodeState::Up) && !with_final_drain_.contains(id)) {
      const auto number = stored_number(id);
      const auto drained = mirror.picture().read(
          [&](model::Transaction& tx) { return model::groups_drained_from(tx, mirror.cluster_id(), number); });
      if (std::ranges::all_of(drained, has_arrived))
        with_final_drain_.insert(id);
      else
        ids.insert({ObjectType::Node, id});
    }
  }
}

void DerivedValues::expect(const Changes& changes, Mirror& mirror) {
  std::set<Id> concerned;
  for (const RowChange& row : changes.rows) add_concerned(row, mirror, concerned);
  for (const KeyChange& key : changes.keys) add_concerned(key, mirror, concerned);
  if (changes.quorum) add_concerned_by_quorum(mirror, concerned);
  if (changes.faults) add_concerned_by_faults(*changes.faults, mirror, concerned);
  add_drains_with_open_result(mirror, concerned);

  // Compute the "before" values of objects not seen yet with the clock set back to when tracking began. Otherwise a
  // group's start delay may already have expired in them, and no event would report its end.
  Picture& picture = mirror.picture();
  const Millis now_ms = picture.time();
  if (!since_ms_) since_ms_ = now_ms;
  picture.set_time(*since_ms_);
  expected_.clear();
  for (const Id& id : concerned) {
    const auto target = target_of(mirror, id);
    if (!target) continue;
    expected_.insert(id);
    if (!known_.contains(id)) known_.emplace(id, derived_values_of(mirror, *target));
  }
  picture.set_time(now_ms);
}

// Adds the dependents of each group that has just left Online to the objects checked for property changes. They may
// start waiting for that group without any write to their own state. A dependent with no cached properties is assumed
// not to have been waiting.
void DerivedValues::expect_dependents(const Transition& transition) {
  Mirror& mirror = transition.mirror();
  constexpr auto kOnline = static_cast<std::uint32_t>(GroupState::Online);
  for (const auto& provider : transition.touched(ObjectType::Group)) {
    if (!provider.stays() || provider.before->state != kOnline || provider.after->state == kOnline) continue;
    const auto dependents = mirror.picture().read([&](model::Transaction& tx) {
      return model::StartOrders(tx, mirror.cluster_id()).dependents_of(provider.after->id);
    });
    for (const std::string& dependent : dependents) {
      const Id id{ObjectType::Group, fold_case(dependent)};
      const auto target = target_of(mirror, id);
      if (!target || !expected_.insert(id).second || known_.contains(id)) continue;
      model::Record values{{}, derived_values_of(mirror, *target)};
      values.set_big("StatusInformation", values.big("StatusInformation") & ~kWaitingBits);
      known_.emplace(id, std::move(values.values));
    }
  }
}

DerivedChanges DerivedValues::find(const Transition& transition) {
  Mirror& mirror = transition.mirror();
  expect_dependents(transition);
  DerivedChanges changes;
  for (const Id& id : expected_) {
    const auto target = target_of(mirror, id);
    if (!target) {
      known_.erase(id);
      continue;
    }
    const model::Record before{{}, std::exchange(known_[id], derived_values_of(mirror, *target))};
    for (const model::Value& value : known_[id])
      if (const model::Value* old = before.find(value.name); !old || *old != value) changes[id].push_back(value.name);
  }
  return changes;
}

}  // namespace clus::notify
