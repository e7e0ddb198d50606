#pragma once
// The kinds of objects, and their holders: the keys below the root of the registry whose subkeys are the objects.
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>

namespace clus::model {

enum class ObjectKind { Cluster, Node, Group, Resource, ResourceType, Network, Interface, GroupSet, AffinityRule };

struct HolderName {
  const char* name;         // as the registry shows it
  std::string_view folded;  // as the keys of the store spell it
};

// In the order of ObjectKind. Stored clusters depend on these names.
inline constexpr HolderName kHolderNames[] = {
    {"", ""},  // the cluster has no holder: its key is the root
    {"Nodes", "NODES"},
    {"Groups", "GROUPS"},
    {"Resources", "RESOURCES"},
    {"ResourceTypes", "RESOURCETYPES"},
    {"Networks", "NETWORKS"},
    {"NetworkInterfaces", "NETWORKINTERFACES"},
    {"GroupSets", "GROUPSETS"},
    {"AffinityRules", "AFFINITYRULES"},
};
static_assert(std::size(kHolderNames) == static_cast<std::size_t>(ObjectKind::AffinityRule) + 1);

constexpr const char* holder_name(ObjectKind kind) { return kHolderNames[static_cast<std::size_t>(kind)].name; }

constexpr std::string_view folded_holder(ObjectKind kind) {
  return kHolderNames[static_cast<std::size_t>(kind)].folded;
}

// Returns the path of an object's key in the registry.
inline std::string object_path(ObjectKind kind, std::string_view id) {
  if (kind == ObjectKind::Cluster) return {};
  const std::string_view holder = holder_name(kind);
  std::string path(holder.size() + 1 + id.size(), '\\');
  holder.copy(path.data(), holder.size());
  id.copy(path.data() + holder.size() + 1, id.size());
  return path;
}

}  // namespace clus::model
