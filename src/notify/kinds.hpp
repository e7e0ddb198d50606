#pragma once
// The kinds of objects that stand in the registry below a key of their own: what their events are called.
#include <string_view>

#include "model/catalog/object_kind.hpp"
#include "notify/event.hpp"

namespace clus::notify {

struct ObjectKind {
  ObjectType type;
  model::ObjectKind stored_as;         // its holder has the keys of the objects, by their ids
  const char* name_value;              // null: the id is the name
  std::uint32_t added, deleted, property, state;             // CLUSTER_CHANGE
  std::uint64_t deleted_flag, common_flag, private_flag, state_flag;
  std::uint64_t possible_owners_flag = 0;
};

inline constexpr ObjectKind kObjectKinds[] = {
    {ObjectType::Group, model::ObjectKind::Group, "Name", change::kGroupAdded, change::kGroupDeleted,
     change::kGroupProperty, change::kGroupState, group_flag::kDeleted, group_flag::kCommonProperty,
     group_flag::kPrivateProperty, group_flag::kState},
    {ObjectType::Resource, model::ObjectKind::Resource, "Name", change::kResourceAdded, change::kResourceDeleted,
     change::kResourceProperty, change::kResourceState, resource_flag::kDeleted, resource_flag::kCommonProperty,
     resource_flag::kPrivateProperty, resource_flag::kState, resource_flag::kPossibleOwners},
    {ObjectType::ResourceType, model::ObjectKind::ResourceType, nullptr, change::kTypeAdded, change::kTypeDeleted,
     change::kTypeProperty, 0, type_flag::kDeleted, type_flag::kCommonProperty, type_flag::kPrivateProperty, 0,
     type_flag::kPossibleOwners},
    {ObjectType::Interface, model::ObjectKind::Interface, "Name", change::kInterfaceAdded, change::kInterfaceDeleted,
     change::kInterfaceProperty, change::kInterfaceState, interface_flag::kDeleted, interface_flag::kCommonProperty,
     interface_flag::kPrivateProperty, interface_flag::kState},
    {ObjectType::Network, model::ObjectKind::Network, "Name", change::kNetworkAdded, change::kNetworkDeleted,
     change::kNetworkProperty, change::kNetworkState, network_flag::kDeleted, network_flag::kCommonProperty,
     network_flag::kPrivateProperty, network_flag::kState},
    {ObjectType::Node, model::ObjectKind::Node, "NodeName", change::kNodeAdded, change::kNodeDeleted,
     change::kNodeProperty, change::kNodeState, node_flag::kDeleted, node_flag::kCommonProperty,
     node_flag::kPrivateProperty, node_flag::kState},
    {ObjectType::GroupSet, model::ObjectKind::GroupSet, "Name", 0, 0, 0, 0, set_flag::kDeleted,
     set_flag::kCommonProperty, set_flag::kPrivateProperty, set_flag::kState},
};

constexpr const ObjectKind* kind_of(ObjectType type) {
  for (const ObjectKind& kind : kObjectKinds)
    if (kind.type == type) return &kind;
  return nullptr;
}

// Returns whether a cluster may have thousands of such objects. Only Detail::Groups has them.
constexpr bool is_of_groups(ObjectType type) {
  return type == ObjectType::Group || type == ObjectType::Resource || type == ObjectType::GroupSet;
}

// Keys below the root, folded, whose values are about objects.
inline constexpr std::string_view kDependenciesKey = "DEPENDENCIES", kGroupDependenciesKey = "GROUPDEPENDENCIES",
                                  kQuorumKey = "QUORUM";

// What a registry key is of an object: its own, or that of its private properties.
struct Place {
  const ObjectKind* kind = nullptr;    // null: of none
  std::string_view id;                 // folded
  bool is_private = false;
};

constexpr Place place_of(std::string_view folded_path) {
  const auto cut = folded_path.find('\\');
  if (cut == std::string_view::npos) return {};
  const std::string_view holder = folded_path.substr(0, cut);
  std::string_view id = folded_path.substr(cut + 1);
  const auto end = id.find('\\');
  const bool is_private = end != std::string_view::npos;
  if (is_private && id.substr(end + 1) != "PARAMETERS") return {};
  for (const ObjectKind& kind : kObjectKinds)
    if (model::folded_holder(kind.stored_as) == holder) return {&kind, id.substr(0, end), is_private};
  return {};
}

}  // namespace clus::notify
