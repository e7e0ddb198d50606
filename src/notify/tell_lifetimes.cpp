// Emits the notification events for objects that are created or deleted, or that join or leave a group or group set.
#include <set>

#include "model/catalog/common_properties.hpp"
#include "model/properties/property_list.hpp"
#include "notify/tell.hpp"

namespace clus::notify {
namespace {

// Emits the ADDED event for a new object. Its `flag` belongs to the parent, as in
// CLUSTER_CHANGE_CLUSTER_GROUP_ADDED_V2, so the event goes to ports that registered for the parent.
Event& tell_new(Transition& transition, ObjectType type, const Object& object, ObjectType parent, std::uint64_t flag,
                const std::string& parent_id) {
  Event& event = transition.tell(kind_of(type)->added, type, flag, object);
  event.type = parent;
  event.subject = parent_id;
  return event;
}

void tell_new_resource(Transition& transition, const Object& resource) {
  const Object none;
  const Object* const found = transition.group_of(resource);
  const Object& group = found ? *found : none;
  Event& event = transition.tell(change::kResourceAdded, ObjectType::Group, group_flag::kResourceAdded, group);
  event.id = resource.id;
  event.name = resource.name;
  event.buffer = model::text_bytes(group.id);
}

void tell_new(Transition& transition, ObjectType type, const Transition::Touched& touched) {
  const Object& object = *touched.after;
  const auto in_cluster = [&](std::uint64_t flag) -> Event& {
    return tell_new(transition, type, object, ObjectType::Cluster, flag, transition.mirror().cluster_id());
  };
  if (type == ObjectType::Network) {
    in_cluster(cluster_flag::kNetworkAdded);
  } else if (type == ObjectType::ResourceType) {
    in_cluster(cluster_flag::kTypeAdded);
  } else if (type == ObjectType::Node) {
    in_cluster(cluster_flag::kNodeAdded).buffer = model::number_bytes(object.state);
  } else if (type == ObjectType::Group) {
    const std::uint32_t group_type = model::number_of(touched.key->after, model::ObjectKind::Group, "GroupType");
    in_cluster(cluster_flag::kGroupAdded).buffer = model::number_bytes(group_type);
  } else if (type == ObjectType::Interface) {
    Event& event = tell_new(transition, type, object, ObjectType::Node, node_flag::kInterfaceAdded, object.node);
    event.parent_id.clear();
    event.buffer = model::text_bytes(object.node);
  } else if (type == ObjectType::Resource) {
    tell_new_resource(transition, object);
  } else {  // a group set has no ADDED flag, so report a new one as a property change
    transition.tell(0, type, set_flag::kCommonProperty, object);
  }
}

// Returns the members of the group or group set `in` that `not_in` lacks. A null object has no members.
std::vector<std::string> members_only_of(const Object* in, const Object* not_in) {
  if (!in || (not_in && in->contains == not_in->contains)) return {};
  std::vector<std::string> members = in->contains;
  if (!not_in) return members;
  const std::set<std::string_view> others(not_in->contains.begin(), not_in->contains.end());
  std::erase_if(members, [&](const std::string& id) { return others.contains(id); });
  return members;
}

std::vector<std::string> lost_by(const Transition::Touched& parent) {
  return members_only_of(parent.before ? &*parent.before : nullptr, parent.after);
}

std::vector<std::string> gained_by(const Transition::Touched& parent) {
  return members_only_of(parent.after, parent.before ? &*parent.before : nullptr);
}

// Emits the event for a resource that a group has gained or lost. Version 1 notification ports see it as a property
// change of the group.
void tell_resource_of(Transition& transition, const Transition::Touched& group, std::uint64_t flag,
                      const std::string& folded_id) {
  const Object* const resource = transition.find(ObjectType::Resource, folded_id);
  if (!resource) return;
  Event& event = group.stays() ? transition.tell_property(ObjectType::Group, flag, group.object())
                               : transition.tell(0, ObjectType::Group, flag, group.object());
  event.buffer = model::text_bytes(resource->id);
  if (flag == group_flag::kResourceGained && transition.staying(ObjectType::Resource, folded_id))
    transition.tell(0, ObjectType::Resource, resource_flag::kOwnerGroup, *resource).buffer =
        model::text_bytes(group.object().id);
}

// Emits the event for a group that was added to or removed from a group set. Microsoft does not document the event's
// fields; this one names the group, with the set as its parent.
void tell_group_of(Transition& transition, const Object& set, std::uint64_t flag, const std::string& folded_id) {
  const Object* const group = transition.find(ObjectType::Group, folded_id);
  if (!group) return;
  Event& event = transition.tell(0, ObjectType::GroupSet, flag, *group);
  event.subject = event.parent_id = set.id;
}

}  // namespace

// Emits an event for each new object, after those of the objects that it refers to: a resource after its group.
void tell_added(Transition& transition) {
  for (const ObjectType type : {ObjectType::Network, ObjectType::Node, ObjectType::Interface, ObjectType::ResourceType,
                                ObjectType::Group, ObjectType::Resource, ObjectType::GroupSet})
    for (const auto& each : transition.touched(type))
      if (!each.before) tell_new(transition, type, each);
}

// Emits events for changed members of groups and group sets. Losses come first, so that no member appears to be in two
// places at once.
void tell_members(Transition& transition) {
  for (const auto& group : transition.touched(ObjectType::Group))
    for (const std::string& id : lost_by(group)) tell_resource_of(transition, group, group_flag::kResourceLost, id);
  for (const auto& group : transition.touched(ObjectType::Group))
    for (const std::string& id : gained_by(group)) tell_resource_of(transition, group, group_flag::kResourceGained, id);
  for (const auto& set : transition.touched(ObjectType::GroupSet))
    if (set.after)
      for (const std::string& id : lost_by(set)) tell_group_of(transition, *set.after, set_flag::kGroupRemoved, id);
  for (const auto& set : transition.touched(ObjectType::GroupSet))
    for (const std::string& id : gained_by(set)) tell_group_of(transition, *set.after, set_flag::kGroupAdded, id);
}

// Emits an event for each deleted object, before those of the objects that it refers to: a resource before its group.
void tell_deleted(Transition& transition) {
  for (const ObjectType type : {ObjectType::GroupSet, ObjectType::Resource, ObjectType::Group, ObjectType::ResourceType,
                                ObjectType::Interface, ObjectType::Node, ObjectType::Network})
    for (const auto& each : transition.touched(type)) {
      if (each.after) continue;
      Event& event = transition.tell(kind_of(type)->deleted, type, kind_of(type)->deleted_flag, each.object());
      if (type == ObjectType::Resource) event.buffer = model::text_bytes(event.parent_id);
      if (type == ObjectType::Node) event.buffer = model::number_bytes(each.object().state);
    }
}

}  // namespace clus::notify
