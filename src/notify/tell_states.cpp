// Emits the notification events for changed states, group owners, Cluster Shared Volumes, membership and quorum.
#include <algorithm>

#include "base/text.hpp"
#include "model/catalog/standard_types.hpp"
#include "model/properties/property_list.hpp"
#include "model/state/nodes/witness.hpp"
#include "model/state/objects/objects.hpp"
#include "notify/membership.hpp"
#include "notify/shared_volume.hpp"
#include "notify/tell.hpp"

namespace clus::notify {
namespace {

using Touched = Transition::Touched;

// Returns whether a transaction's change to an object calls for a state change event. A new object gets one only if it
// is not in its default state. New nodes and group sets never do; a node's ADDED event carries its state.
bool has_new_state(ObjectType type, const Touched& touched) {
  if (touched.stays()) return touched.before->state != touched.after->state;
  return touched.after && type != ObjectType::Node && type != ObjectType::GroupSet &&
         touched.after->state != first_state(type);
}

bool has_new_owner(const Touched& group) { return group.stays() && group.before->owner != group.after->owner; }

// Emits a state event for each object of `type` whose state has changed. A group also gets one if only its owner has
// changed, because GetClusterGroupState returns both.
void tell_states_of(Transition& transition, ObjectType type) {
  for (const Touched& each : transition.touched(type)) {
    if (!has_new_state(type, each) && !has_new_owner(each)) continue;
    Event& event = transition.tell(kind_of(type)->state, type, kind_of(type)->state_flag, *each.after);
    if (type != ObjectType::GroupSet) event.buffer = model::number_bytes(each.after->state);
  }
}

void tell_nodes(Transition& transition, const std::string& group_id, std::uint32_t from, std::uint32_t to) {
  const auto tell_node = [&](std::uint32_t number, std::uint64_t flag) {
    if (const Object* node = transition.mirror().last_node(number))
      transition.tell(0, ObjectType::Node, flag, *node).buffer = model::text_bytes(group_id);
  };
  tell_node(from, node_flag::kGroupLost);
  tell_node(to, node_flag::kGroupGained);
}

void tell_owners(Transition& transition) {
  for (const Touched& group : transition.touched(ObjectType::Group)) {
    if (!has_new_owner(group)) continue;
    Event& event = transition.tell(0, ObjectType::Group, group_flag::kOwnerNode, *group.after);
    event.buffer = model::text_bytes(event.parent_id);
    tell_nodes(transition, group.after->id, group.before->owner, group.after->owner);
  }
}

// Emits the nodes' GROUP_LOST and GROUP_GAINED events directly from the changed rows, for ports that do not keep groups
// in memory.
void tell_owners_without_groups(Transition& transition) {
  for (const RowChange& row : transition.changes().rows) {
    const std::uint32_t from = row.number_before(model::value::kOwner), to = row.number_after(model::value::kOwner);
    if (row.before && row.after && from != to) tell_nodes(transition, row.id, from, to);
  }
}

Event& tell_of_volume(Transition& transition, const Object& volume, std::uint64_t flag) {
  Event& event = transition.tell(0, ObjectType::Resource, flag, volume);
  event.type = ObjectType::SharedVolume;
  return event;
}

void tell_volume_state(Transition& transition, const Object& volume, const std::string& state_info) {
  Event& event = tell_of_volume(transition, volume, shared_volume_flag::kState);
  event.parent_id.clear();
  event.type_name.clear();
  const model::Value info{volume.volume, model::ValueType::Binary, state_info};
  event.buffer = model::write_property_list({{info.name, {model::listed_value(info, model::Format::Binary)}}});
}

// Emits the ADDED, REMOVED and STATE events of a Cluster Shared Volume. Microsoft documents neither the payload of
// ADDED and REMOVED nor the property name in STATE, so these are guesses.
void tell_volume(Transition& transition, const Touched& disk) {
  const bool was = disk.before && !disk.before->volume.empty(), is = disk.after && !disk.after->volume.empty();
  if (!was && !is) return;
  const Object& volume = is ? *disk.after : *disk.before;
  if (was != is)
    tell_of_volume(transition, volume, is ? shared_volume_flag::kAdded : shared_volume_flag::kRemoved).buffer =
        volume_info(transition.mirror(), volume);
  if (!is || !disk.before || disk.before->volume_state == disk.after->volume_state) return;
  tell_volume_state(transition, volume, volume_info(transition.mirror(), volume));
}

// Emits a volume state event for each running node that an injected fault has disconnected from a Cluster Shared
// Volume, or that has regained its path.
void tell_paths(Transition& transition) {
  const Mirror& mirror = transition.mirror();
  if (mirror.path_faults() == transition.earlier_path_faults()) return;
  for (const auto& [id, disk] : mirror.all(ObjectType::Resource)) {
    if (disk.volume.empty()) continue;
    for (const auto& [number, node] : mirror.all(ObjectType::Node)) {
      const bool had_path = faults::fault_of_path(transition.earlier_path_faults(), disk.id, node.name) == nullptr;
      const bool has_path = faults::fault_of_path(mirror.path_faults(), disk.id, node.name) == nullptr;
      if (had_path != has_path && is_up(node))
        tell_volume_state(transition, disk, volume_info_on(node.name, disk, has_path));
    }
  }
}

void tell_upgrade(Transition& transition, const Touched& resource) {
  if (!resource.stays() || resource.after->upgrades <= resource.before->upgrades) return;
  const std::string node = model::text_bytes(std::to_string(resource.after->upgraded_on));
  transition.tell(0, ObjectType::Resource, resource_flag::kDllUpgraded, *resource.after).buffer = node;
  if (const Object* type = transition.find(ObjectType::ResourceType, fold_case(resource.after->type_name)))
    transition.tell(0, ObjectType::ResourceType, type_flag::kDllUpgraded, *type).buffer = node;
}

// Returns the disk witness, if any. Reads the stored rows, because the port may not keep resources in memory.
std::optional<Object> quorum_disk(model::Transaction& tx, const std::string& cluster_id) {
  const std::string id = model::witness_of(tx, cluster_id);
  const auto key = id.empty() ? std::nullopt : tx.read(model::keys::reg_resource(cluster_id, id));
  const model::StandardType* const type = key ? model::find_standard_type(key->text("Type")) : nullptr;
  if (!type || type->resource_class != model::ResourceClass::Storage) return std::nullopt;
  Object disk;
  disk.id = key->name;
  disk.name = key->text("Name");
  disk.state = state_in({RowChange::Kind::Resource, disk.id, tx.read(model::keys::run_resource(cluster_id, disk.id))});
  return disk;
}

void tell_quorum(Transition& transition) {
  Event& event = transition.tell_of_cluster(change::kQuorumState, ObjectType::Quorum, quorum_flag::kState);
  const Mirror& mirror = transition.mirror();
  const auto disk = mirror.picture().read([&](model::Transaction& tx) { return quorum_disk(tx, mirror.cluster_id()); });
  if (!disk) return;
  event.id = disk->id;
  event.name = disk->name;
  event.buffer = model::number_bytes(disk->state);
}

}  // namespace

// Emits state and owner events with causes before their effects, so nodes and networks precede resources and groups.
void tell_states(Transition& transition) {
  for (const ObjectType type : {ObjectType::Node, ObjectType::Interface, ObjectType::Network})
    tell_states_of(transition, type);
  if (transition.mirror().holds(ObjectType::Group))
    tell_owners(transition);
  else
    tell_owners_without_groups(transition);
  tell_paths(transition);
  for (const Touched& resource : transition.touched(ObjectType::Resource)) {
    tell_volume(transition, resource);
    tell_upgrade(transition, resource);
  }
  for (const ObjectType type : {ObjectType::Resource, ObjectType::Group, ObjectType::GroupSet})
    tell_states_of(transition, type);
}

void tell_membership_and_quorum(Transition& transition) {
  const auto& nodes = transition.touched(ObjectType::Node);
  const bool other_members = std::any_of(nodes.begin(), nodes.end(), [](const Touched& node) {
    return node.stays() ? node.before->state != node.after->state : is_up(node.object());
  });
  if (other_members || transition.has_other_quorum())
    transition.tell_of_cluster(0, ObjectType::Cluster, cluster_flag::kMembership).buffer =
        membership_info(transition.mirror());
  const auto& keys = transition.changes().keys;
  const auto is_choice = [](const KeyChange& key) { return key.path == kQuorumKey && !key.values.empty(); };
  if (transition.has_other_quorum() || std::any_of(keys.begin(), keys.end(), is_choice)) tell_quorum(transition);
}

}  // namespace clus::notify
