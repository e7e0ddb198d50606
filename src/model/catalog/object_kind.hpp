#pragma once
// The kinds of cluster objects, and their holders. A holder is the top-level registry key, such as "Groups", that has
// one subkey per object.
#include <cstddef>
#include <iterator>
#include <string>
#include <string_view>

namespace clus::model {

enum class ObjectKind { Cluster, Node, Group, Resource, ResourceType, Network, Interface, GroupSet, AffinityRule };

struct HolderName {
  const char* name;         // as spelled in the cluster registry
  std::string_view folded;  // in upper case, as spelled in store keys
};

// The top-level registry key of each ObjectKind, in the enum's order. These names are part of the stored format.
inline constexpr HolderName kHolderNames[] = {
    {"", ""},  // ObjectKind::Cluster uses the registry's root key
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
