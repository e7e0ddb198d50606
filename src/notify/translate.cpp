#include "notify/translate.hpp"

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <set>
#include <utility>

#include "base/contains.hpp"
#include "base/text.hpp"
#include "model/state/dependencies/dependency.hpp"
#include "model/state/groups/group_set.hpp"
#include "model/state/resources/virtual_disks.hpp"
#include "notify/membership.hpp"
#include "notify/shared_volume.hpp"

namespace clus::notify {
namespace {

using Id = std::pair<ObjectType, std::string>;      // folded

bool concerns_nodes(const Changes& changes) {
  return std::any_of(changes.rows.begin(), changes.rows.end(),
                     [](const RowChange& row) { return row.kind == RowChange::Kind::Node; }) ||
         std::any_of(changes.keys.begin(), changes.keys.end(), [](const KeyChange& key) {
           const Place place = place_of(key.path);
           return place.kind && place.kind->type == ObjectType::Node;
         });
}

class Translator {
 public:
  Translator(const Changes& changes, Mirror& mirror) : changes_(changes), mirror_(mirror) {}

  std::vector<Event> run(bool with_registry) {
    const bool with_members = concerns_nodes(changes_);
    const UpNodes up_before = with_members ? up_nodes(mirror_) : UpNodes{};
    for (const KeyChange& key : changes_.keys) take_over(key);
    for (const RowChange& row : changes_.rows)
      if (created_.contains({type_of(row.kind), fold_case(row.id)})) mirror_.read(row);   // it begins so
    for (const KeyChange& key : changes_.keys) {
      if (with_registry) tell_registry(key);
      tell(key);
    }
    for (const RowChange& row : changes_.rows) tell(row);
    for (const std::string& group : touched_) tell_group_state(group);
    if (group_states_moved_ || concerns({ObjectType::GroupSet}))
      tell_states(ObjectType::GroupSet, [&](const Object& set) { return state_of_set(mirror_, set); });
    const bool other_members = with_members && up_nodes(mirror_) != up_before;
    if (other_members || concerns({ObjectType::Interface, ObjectType::Network})) tell_network_states();
    const bool other_quorum = changes_.quorum && *changes_.quorum != mirror_.has_quorum();
    if (other_quorum) mirror_.set_quorum(*changes_.quorum);
    if (other_members || other_quorum) emit_cluster(0, cluster_flag::kMembership).buffer = membership_info(mirror_);
    if (other_quorum) tell_quorum();
    return std::move(events_);
  }

 private:
  // ---- the mirror: first all keys, so that what happens to one object can name the others
  // ------------------------------

  void take_over(const KeyChange& key) {
    if (key.path.empty() && key.in_batch) mirror_.read_root(key.after);
    const Place place = place_of(key.path);
    if (!place.kind || place.is_private || !key.in_batch) return;
    const Id id{place.kind->type, std::string(place.id)};
    if (key.created) created_.insert(id);
    if (const Object* old = mirror_.find(id.first, id.second)) old_.emplace(id, *old);
    if (key.deleted) {
      mirror_.remove(id.first, id.second);
    } else {
      const Object& object = mirror_.read(*place.kind, id.second, key.after);
      if (id.first == ObjectType::Group && object.contains != old_[id].contains) touch(id.second);
    }
  }

  // Also of what is gone by now.
  const Object* find(ObjectType type, const std::string& folded_id) {
    if (const Object* object = mirror_.find(type, folded_id)) return object;
    const auto old = old_.find({type, folded_id});
    return old == old_.end() ? nullptr : &old->second;
  }

  bool is_old(ObjectType type, const std::string& folded_id) {
    return mirror_.find(type, folded_id) != nullptr && !created_.contains({type, folded_id});
  }

  void touch(const std::string& folded_group_id) {
    if (!contains(touched_, folded_group_id)) touched_.push_back(folded_group_id);
  }

  // ---- events
  // -----------------------------------------------------------------------------------------------------------

  Event& emit(std::uint32_t bit, ObjectType type, std::uint64_t flag, std::string subject) {
    Event& event = events_.emplace_back();
    event.change = bit;
    event.type = type;
    event.flag = flag;
    event.subject = std::move(subject);
    return event;
  }

  Event& emit_cluster(std::uint32_t bit, std::uint64_t flag) {
    Event& event = emit(bit, ObjectType::Cluster, flag, mirror_.cluster_id());
    event.id = mirror_.cluster_id();
    event.name = mirror_.name();
    return event;
  }

  std::string parent_of(ObjectType type, const Object& object) {
    if (type == ObjectType::Interface) return object.node;
    if (type == ObjectType::Group) return object.owner == 0 ? std::string() : std::to_string(object.owner);
    if (type != ObjectType::Resource) return {};
    const std::string id = fold_case(object.id);
    if (const Object* group = mirror_.group_of(id)) return group->id;
    for (const auto& [old_id, old] : old_)           // the resource is gone, and its group has let go of it or is gone, too
      if (old_id.first == ObjectType::Group && contains(old.contains, id)) return old.id;
    return {};
  }

  void name(Event& event, ObjectType type, const Object& object) {
    event.id = object.id;
    event.name = object.name;
    event.type_name = object.type_name;
    event.parent_id = parent_of(type, object);
  }

  // What is the same object for the one who registers, in whatever case its id is written.
  static std::string subject_of(ObjectType type, const Object& object) {
    return type == ObjectType::ResourceType ? fold_case(object.id) : object.id;
  }

  // One event for each flag; the first of them is what a port of the first kind is told, also when there is no flag.
  void emit(std::uint32_t bit, ObjectType type, const std::vector<std::uint64_t>& flags, const Object& object) {
    if (flags.empty() && bit != 0) name(emit(bit, type, 0, subject_of(type, object)), type, object);
    for (const std::uint64_t flag : flags) name(emit(std::exchange(bit, 0), type, flag, subject_of(type, object)), type, object);
  }

  // Something has come to its parent, or left it.
  void emit_member(std::uint32_t bit, ObjectType parent, std::uint64_t flag, const std::string& parent_id, ObjectType type,
                   const Object& object) {
    Event& event = emit(bit, parent, flag, parent_id);
    name(event, type, object);
    event.parent_id = parent_id;
  }

  // ---- registry
  // -----------------------------------------------------------------------------------------------------------

  void tell_registry(const KeyChange& key) {
    const auto tell_of = [&](std::uint32_t bit, std::uint64_t flag) {
      Event& event = emit(bit, ObjectType::Registry, flag, {});
      event.key = event.name = key.path;
    };
    if (key.created || key.deleted) tell_of(change::kRegistryName, registry_flag::kName);
    if (key.deleted) return;
    if (!key.values.empty()) tell_of(change::kRegistryValue, registry_flag::kValue);
    if (key.secured) tell_of(change::kRegistryAttributes, registry_flag::kAttributes);
  }

  // ---- keys of objects
  // ----------------------------------------------------------------------------------------------------

  void tell(const KeyChange& key) {
    if (key.path.empty()) return tell_root(key);
    if (key.path == "PARAMETERS" && !key.values.empty())
      return void(emit_cluster(change::kClusterProperty, cluster_flag::kPrivateProperty));
    if (key.path == "DEPENDENCIES") return tell_dependencies(key);
    if (key.path == "QUORUM" && !key.values.empty()) return emit_quorum();
    if (key.path == "GROUPDEPENDENCIES") return tell_group_dependencies(key);
    const Place place = place_of(key.path);
    if (!place.kind) return;
    const std::string id(place.id);
    if (place.is_private) return tell_private(*place.kind, id, key);
    const Object* object = find(place.kind->type, id);
    if (!object) return;
    if (key.created) tell_added(*place.kind, *object);
    else if (key.deleted) emit(place.kind->deleted, place.kind->type, {place.kind->deleted_flag}, *object);
    else tell_common(*place.kind, *object, key);
    if (place.kind->type == ObjectType::Group && !key.deleted) tell_contains(id, *object);
    if (place.kind->type == ObjectType::GroupSet && !key.deleted) tell_groups(id, *object);
    if (place.kind->type == ObjectType::Resource && key.changed("SHAREDVOLUME")) tell_volume(key, *object);
  }

  void tell_root(const KeyChange& key) {
    if (key.values.empty()) return;
    const bool renamed = key.changed("CLUSTERNAME");
    if (renamed) emit_cluster(change::kClusterProperty, cluster_flag::kRename);
    if (key.changed_but({"CLUSTERNAME"}))
      emit_cluster(renamed ? 0 : change::kClusterProperty, cluster_flag::kCommonProperty);
  }

  void tell_private(const ObjectKind& kind, const std::string& id, const KeyChange& key) {
    if (!key.values.empty() && is_old(kind.type, id))
      emit(kind.property, kind.type, {kind.private_flag}, *find(kind.type, id));
  }

  void tell_added(const ObjectKind& kind, const Object& object) {
    const auto to_cluster = [&](std::uint64_t flag) {
      name(emit(kind.added, ObjectType::Cluster, flag, mirror_.cluster_id()), kind.type, object);
    };
    switch (kind.type) {
      case ObjectType::Group: return to_cluster(cluster_flag::kGroupAdded);
      case ObjectType::Node: return to_cluster(cluster_flag::kNodeAdded);
      case ObjectType::Network: return to_cluster(cluster_flag::kNetworkAdded);
      case ObjectType::ResourceType: return to_cluster(cluster_flag::kTypeAdded);
      case ObjectType::GroupSet:      // no flag says that there is a new one: its properties are told instead
        return emit(0, kind.type, {kind.common_flag}, object);
      case ObjectType::Interface:
        return emit_member(kind.added, ObjectType::Node, node_flag::kInterfaceAdded, object.node, kind.type, object);
      default:
        return emit_member(kind.added, ObjectType::Group, group_flag::kResourceAdded, parent_of(kind.type, object), kind.type,
                           object);
    }
  }

  void tell_common(const ObjectKind& kind, const Object& object, const KeyChange& key) {
    if (key.values.empty()) return;
    std::vector<std::uint64_t> flags;
    if (key.changed_but({"CONTAINS", "PREFERREDOWNERS", "POSSIBLEOWNERS", "CROSSCLUSTERPROVIDERS"}))
      flags.push_back(kind.common_flag);
    if (key.changed("PREFERREDOWNERS") && kind.type == ObjectType::Group) flags.push_back(group_flag::kPreferredOwners);
    if (key.changed("POSSIBLEOWNERS") && kind.type == ObjectType::Resource) flags.push_back(resource_flag::kPossibleOwners);
    if (key.changed("POSSIBLEOWNERS") && kind.type == ObjectType::ResourceType) flags.push_back(type_flag::kPossibleOwners);
    if (key.changed("CROSSCLUSTERPROVIDERS") && kind.type == ObjectType::GroupSet) flags.push_back(set_flag::kDependencies);
    emit(kind.property, kind.type, flags, object);
  }

  // A resource that is new has been added, and one that is not has come from another group.
  void tell_contains(const std::string& id, const Object& group) {
    const Object old = old_.contains({ObjectType::Group, id}) ? old_.at({ObjectType::Group, id}) : Object{};
    for (const std::string& each : old.contains)
      if (const Object* resource = find(ObjectType::Resource, each); resource && !contains(group.contains, each))
        emit_member(0, ObjectType::Group, group_flag::kResourceLost, group.id, ObjectType::Resource, *resource);
    for (const std::string& each : group.contains) {
      if (contains(old.contains, each) || !is_old(ObjectType::Resource, each)) continue;
      const Object& resource = *find(ObjectType::Resource, each);
      emit_member(0, ObjectType::Group, group_flag::kResourceGained, group.id, ObjectType::Resource, resource);
      emit(0, ObjectType::Resource, {resource_flag::kOwnerGroup}, resource);
    }
  }

  // ---- shared volumes
  // -----------------------------------------------------------------------------------------------------------

  void tell_volume(const KeyChange& key, const Object& resource) {
    const bool was = model::is_shared_volume(key.before), is = model::is_shared_volume(key.after);
    if (was != is) emit_volume(is ? shared_volume_flag::kAdded : shared_volume_flag::kRemoved, resource);
  }

  void emit_volume(std::uint64_t flag, const Object& resource) {
    Event& event = emit(0, ObjectType::SharedVolume, flag, resource.id);
    name(event, ObjectType::Resource, resource);
    event.buffer = volume_info(mirror_, resource);
  }

  void tell_groups(const std::string& id, const Object& set) {
    const auto old = old_.find({ObjectType::GroupSet, id});
    const std::vector<std::string> before = old == old_.end() ? std::vector<std::string>() : old->second.contains;
    const auto tell_of = [&](const std::string& group_id, std::uint64_t flag) {
      const Object* group = find(ObjectType::Group, group_id);
      if (group) emit_member(0, ObjectType::GroupSet, flag, set.id, ObjectType::Group, *group);
    };
    for (const std::string& each : before)
      if (!contains(set.contains, each)) tell_of(each, set_flag::kGroupRemoved);
    for (const std::string& each : set.contains)
      if (!contains(before, each)) tell_of(each, set_flag::kGroupAdded);
  }

  // ---- dependencies: a value for each object that has some
  // --------------------------------------------------------------

  static std::set<std::string> ids_in(const model::Record& record, const std::string& value) {
    std::set<std::string> ids;
    for (const std::string& id : model::names_in(model::parse_dependency(record.text(value)).value_or(model::Dependency())))
      ids.insert(fold_case(id));
    return ids;
  }

  // Those that are needed, or have been, but not both.
  static std::vector<std::string> other_providers(const KeyChange& key, const std::string& value) {
    const auto before = ids_in(key.before, value), after = ids_in(key.after, value);
    std::vector<std::string> others;
    std::set_symmetric_difference(before.begin(), before.end(), after.begin(), after.end(), std::back_inserter(others));
    return others;
  }

  void emit_if_old(std::uint32_t bit, ObjectType type, std::uint64_t flag, const std::string& folded_id) {
    if (is_old(type, folded_id)) emit(bit, type, {flag}, *find(type, folded_id));
  }

  void tell_dependencies(const KeyChange& key) {
    for (const std::string& id : key.values) {
      emit_if_old(change::kResourceProperty, ObjectType::Resource, resource_flag::kDependencies, id);
      for (const std::string& other : other_providers(key, id))
        emit_if_old(0, ObjectType::Resource, resource_flag::kDependents, other);
    }
  }

  // No flag is about the dependencies of a group: they count as a property of it.
  void tell_group_dependencies(const KeyChange& key) {
    for (const std::string& id : key.values) {
      emit_if_old(change::kGroupProperty, ObjectType::Group, group_flag::kCommonProperty, id);
      emit_if_old(0, ObjectType::GroupSet, set_flag::kDependencies, id);
      for (const std::string& other : other_providers(key, id))
        emit_if_old(0, ObjectType::GroupSet, set_flag::kDependents, other);
    }
  }

  // Without quorum the cluster cannot be reached; with it again, it can.
  void tell_quorum() {
    emit_quorum();
    if (mirror_.has_quorum()) emit_cluster(change::kClusterReconnect, cluster_flag::kReconnect);
    else emit_cluster(change::kClusterState, cluster_flag::kState);
  }

  void emit_quorum() {
    Event& event = emit(change::kQuorumState, ObjectType::Quorum, quorum_flag::kState, mirror_.cluster_id());
    event.id = mirror_.cluster_id();
    event.name = mirror_.name();
  }

  // ---- run-time state
  // -------------------------------------------------------------------------------------------------------

  void tell(const RowChange& row) {
    if (row.kind == RowChange::Kind::Group) return tell_owner(row);
    const ObjectType type = type_of(row.kind);
    const std::string id = fold_case(row.id);
    Object* const object = mirror_.find(type, id);
    if (!object) return;
    const std::uint32_t state = object->state, volume_state = object->volume_state;
    mirror_.read(row);
    if (object->volume_state != volume_state && !object->volume.empty() && is_old(type, id))
      emit_volume(shared_volume_flag::kState, *object);
    if (object->state == state) return;
    if (type == ObjectType::Resource)
      if (const Object* group = mirror_.group_of(id)) touch(fold_case(group->id));
    if (is_old(type, id)) emit(kind_of(type)->state, type, {kind_of(type)->state_flag}, *object);
  }

  void tell_owner(const RowChange& row) {
    const std::string id = fold_case(row.id);
    Object* const group = mirror_.find(ObjectType::Group, id);
    if (!group) return;
    const std::uint32_t from = group->owner;
    mirror_.read(row);
    if (group->owner == from || !is_old(ObjectType::Group, id)) return;
    moved_.insert(id);
    touch(id);
    emit(0, ObjectType::Group, {group_flag::kOwnerNode}, *group);
    const auto tell_node = [&](std::uint32_t node, std::uint64_t flag) {
      if (node != 0) emit_member(0, ObjectType::Node, flag, std::to_string(node), ObjectType::Group, *group);
    };
    tell_node(from, node_flag::kGroupLost);
    tell_node(group->owner, node_flag::kGroupGained);
  }

  void tell_group_state(const std::string& id) {
    Object* const group = mirror_.find(ObjectType::Group, id);
    if (!group) return;
    const auto state = static_cast<std::uint32_t>(state_of_group(mirror_, *group));
    const bool other_state = std::exchange(group->state, state) != state;
    group_states_moved_ = group_states_moved_ || other_state;
    const bool changed = other_state || moved_.contains(id);
    if (changed && is_old(ObjectType::Group, id)) emit(change::kGroupState, ObjectType::Group, {group_flag::kState}, *group);
  }

  // An object of one of these types has come, gone or changed.
  bool concerns(std::initializer_list<ObjectType> types) const {
    const auto concerned = [&](const Id& id) { return std::find(types.begin(), types.end(), id.first) != types.end(); };
    return std::any_of(created_.begin(), created_.end(), concerned) ||
           std::any_of(old_.begin(), old_.end(), [&](const auto& old) { return concerned(old.first); });
  }

  // Interfaces first: what networks are follows from them.
  void tell_network_states() {
    tell_states(ObjectType::Interface, [&](const Object& interface) { return state_of_interface(mirror_, interface); });
    tell_states(ObjectType::Network, [&](const Object& network) { return state_of_network(mirror_, network); });
  }

  template <class StateOf>
  void tell_states(ObjectType type, StateOf&& state_of) {
    for (auto& [id, object] : mirror_.all(type)) {
      const auto state = static_cast<std::uint32_t>(state_of(object));
      if (std::exchange(object.state, state) != state && is_old(type, id))
        emit(kind_of(type)->state, type, {kind_of(type)->state_flag}, object);
    }
  }

  const Changes& changes_;
  Mirror& mirror_;
  std::vector<Event> events_;
  std::set<Id> created_;
  std::map<Id, Object> old_;                  // those whose key is in the batch, as they were before
  std::vector<std::string> touched_;          // groups that may have another state now
  std::set<std::string> moved_;               // groups that have another owner now
  bool group_states_moved_ = false;           // of one at least
};

Event of_cluster(const Mirror& mirror, std::uint32_t bit, std::uint64_t flag) {
  Event event;
  event.change = bit;
  event.type = ObjectType::Cluster;
  event.flag = flag;
  event.subject = event.id = mirror.cluster_id();
  event.name = mirror.name();
  return event;
}

}  // namespace

std::vector<Event> translate(const Changes& changes, Mirror& mirror, bool with_registry) {
  if (changes.destroyed) return {of_cluster(mirror, change::kClusterState, cluster_flag::kState)};
  return Translator(changes, mirror).run(with_registry);
}

Event lost_events(const Mirror& mirror) {
  return of_cluster(mirror, change::kClusterReconnect, cluster_flag::kLostNotifications);
}

}  // namespace clus::notify
