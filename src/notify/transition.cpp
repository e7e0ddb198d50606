#include "notify/transition.hpp"

#include <algorithm>
#include <set>

#include "base/text.hpp"

namespace clus::notify {

Transition::Transition(const store::Batch& batch, const Changes& changes, Mirror& mirror)
    : changes_(changes), mirror_(mirror) {
  mirror_.picture().apply(batch, changes.written_ms);
  for (const KeyChange& key : changes.keys)
    if (const Place place = place_of(key.path); key.deleted && place.kind && !place.is_private)
      if (const Object* group = mirror_.group_of(std::string(place.id)))
        former_groups_.emplace(place.id, fold_case(group->id));
  for (const KeyChange& key : changes.keys) take_over(key);
  for (const RowChange& row : changes.rows) take_over(row);
  other_quorum_ = changes.quorum && *changes.quorum != mirror_.has_quorum();
  if (other_quorum_) mirror_.set_quorum(*changes.quorum);
  const bool other_faults = changes.faults && mirror_.read_faults(*changes.faults);

  derive_group_states();
  derive_set_states();
  const auto concerns = [this](ObjectType type) { return !touched(type).empty(); };
  if (other_faults || concerns(ObjectType::Node) || concerns(ObjectType::Interface) || concerns(ObjectType::Network)) {
    mirror_.derive_routes();
    derive_states(ObjectType::Interface);
    derive_states(ObjectType::Network);
  }
}

Transition::Touched& Transition::touch(ObjectType type, const std::string& folded_id) {
  auto& all = touched_[static_cast<std::size_t>(type)];
  const auto [position, is_first] = positions_.try_emplace({type, folded_id}, all.size());
  if (is_first) {
    Touched& touched = all.emplace_back(Touched{folded_id});
    touched.after = mirror_.find(type, folded_id);
    if (touched.after) touched.before = *touched.after;
  }
  return all[position->second];
}

void Transition::take_over(const KeyChange& key) {
  if (key.path.empty() && key.in_batch) mirror_.read_root(key.after);
  const Place place = place_of(key.path);
  if (!place.kind || place.is_private || !key.in_batch || !mirror_.holds(place.kind->type)) return;
  const ObjectType type = place.kind->type;
  const std::string id(place.id);
  if (key.deleted && !mirror_.find(type, id)) return;
  Touched& touched = touch(type, id);
  touched.key = &key;
  touched.after = key.deleted ? nullptr : &mirror_.read(*place.kind, id, key.after);
  if (key.deleted) mirror_.remove(type, id);
}

void Transition::take_over(const RowChange& row) {
  const std::string id = fold_case(row.id);
  if (!mirror_.find(type_of(row.kind), id)) return;
  touch(type_of(row.kind), id);
  mirror_.read(row);
}

// Recomputes the state of each group that the transaction has changed, directly or through its resources or their
// dependencies. Dependencies matter because they determine a group's top-level resources.
void Transition::derive_group_states() {
  const auto touch_group_of = [this](const std::string& resource_id) {
    if (const Object* group = mirror_.group_of(resource_id)) touch(ObjectType::Group, fold_case(group->id));
  };
  for (const Touched& resource : touched(ObjectType::Resource)) touch_group_of(resource.id);
  for (const KeyChange& key : changes_.keys)
    if (key.path == kDependenciesKey)
      for (const ValueChange& value : key.values) touch_group_of(value.name);
  for (const Touched& each : touched(ObjectType::Group))
    if (Object* group = mirror_.find(ObjectType::Group, each.id))
      group->state = mirror_.derived_state(ObjectType::Group, *group);
}

void Transition::derive_set_states() {
  std::set<std::string> ids;
  for (const Touched& set : touched(ObjectType::GroupSet)) ids.insert(set.id);
  for (const Touched& group : touched(ObjectType::Group)) {
    if (group.stays() && group.before->state == group.after->state) continue;
    if (const std::string* id = mirror_.set_of(group.id)) ids.insert(*id);
  }
  for (const std::string& id : ids)
    if (Object* set = mirror_.find(ObjectType::GroupSet, id)) derive_state(ObjectType::GroupSet, id, *set);
}

void Transition::derive_states(ObjectType type) {
  for (auto& [id, object] : mirror_.all(type)) derive_state(type, id, object);
}

void Transition::derive_state(ObjectType type, const std::string& folded_id, Object& object) {
  const std::uint32_t state = mirror_.derived_state(type, object);
  if (state == object.state) return;
  touch(type, folded_id);
  object.state = state;
}

const Transition::Touched* Transition::find_touched(ObjectType type, const std::string& folded_id) const {
  const auto position = positions_.find({type, folded_id});
  return position == positions_.end() ? nullptr : &touched(type)[position->second];
}

const Object* Transition::find(ObjectType type, const std::string& folded_id) const {
  const Touched* const touched = find_touched(type, folded_id);
  return touched ? &touched->object() : mirror_.find(type, folded_id);
}

const Object* Transition::staying(ObjectType type, const std::string& folded_id) const {
  const Touched* const touched = find_touched(type, folded_id);
  return touched && !touched->stays() ? nullptr : mirror_.find(type, folded_id);
}

const Object* Transition::group_of(const Object& resource) const {
  const std::string id = fold_case(resource.id);
  const auto former = former_groups_.find(id);
  return former == former_groups_.end() ? mirror_.group_of(id) : find(ObjectType::Group, former->second);
}

bool Transition::has_added_or_evicted_node() const {
  const auto& nodes = touched(ObjectType::Node);
  return std::any_of(nodes.begin(), nodes.end(), [](const Touched& node) { return !node.stays(); });
}

std::string Transition::parent_of(ObjectType type, const Object& object) const {
  if (type == ObjectType::Interface) return object.node;
  if (type == ObjectType::Group) return object.owner == 0 ? std::string() : std::to_string(object.owner);
  const Object* const group = type == ObjectType::Resource ? group_of(object) : nullptr;
  return group ? group->id : std::string();
}

Event& Transition::tell(std::uint32_t bit, ObjectType type, std::uint64_t flag, const Object& object) {
  // A resource type's event has no ID, so registrations match it by its case-folded name.
  const bool is_type = type == ObjectType::ResourceType;
  return tell({.change = bit,
               .type = type,
               .flag = flag,
               .subject = is_type ? fold_case(object.id) : object.id,
               .id = is_type ? std::string() : object.id,
               .parent_id = parent_of(type, object),
               .name = object.name,
               .type_name = object.type_name});
}

Event& Transition::tell_property(ObjectType type, std::uint64_t flag, const Object& object) {
  const bool is_first = told_property_.insert({type, object.id}).second;
  if (type == ObjectType::Cluster) return tell_of_cluster(is_first ? change::kClusterProperty : 0, type, flag);
  return tell(is_first ? kind_of(type)->property : 0, type, flag, object);
}

Event& Transition::tell_of_cluster(std::uint32_t bit, ObjectType type, std::uint64_t flag) {
  return tell(
      {.change = bit, .type = type, .flag = flag, .subject = mirror_.cluster_id(), .first_name = mirror_.name()});
}

}  // namespace clus::notify
