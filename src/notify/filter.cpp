#include "notify/filter.hpp"

#include <functional>
#include <string_view>
#include <tuple>

#include "notify/kinds.hpp"

namespace clus::notify {
namespace {

bool is_below(std::string_view path, std::string_view ancestor) {
  if (ancestor.empty()) return true;
  return path.size() > ancestor.size() && path.starts_with(ancestor) && path[ancestor.size()] == '\\';
}

bool has_subtree(const Registration& registration) {
  return (registration.changes & change::kRegistrySubtree) != 0 ||
         (registration.type == ObjectType::Registry && (registration.flags & registry_flag::kSubtree) != 0);
}

bool wants_groups(const Registration& registration) {
  for (const ObjectKind& kind : kObjectKinds) {
    const std::uint32_t bits = kind.added | kind.deleted | kind.property | kind.state;
    if (is_of_groups(kind.type) && (registration.changes & bits) != 0) return true;
  }
  if (registration.type == ObjectType::Cluster) return (registration.flags & cluster_flag::kGroupAdded) != 0;
  if (registration.type == ObjectType::ResourceType) return (registration.flags & type_flag::kDllUpgraded) != 0;
  return is_of_groups(registration.type) || registration.type == ObjectType::SharedVolume;
}

// A node tells of its new interfaces, and the membership has all nodes.
bool wants_cluster(const Registration& registration) {
  constexpr std::uint32_t kOfOneNode = change::kNodeState | change::kNodeDeleted | change::kNodeAdded;
  constexpr std::uint32_t kOfNoObject =
      change::kRegistry | change::kHandleClose | change::kClusterState | change::kClusterReconnect;
  if ((registration.changes & ~(kOfOneNode | kOfNoObject)) != 0) return true;
  if (registration.type == ObjectType::Node) return (registration.flags & node_flag::kInterfaceAdded) != 0;
  return registration.type != ObjectType::None && registration.type != ObjectType::Registry;
}

}  // namespace

bool ByRequest::operator()(const Registration& a, const Registration& b) const {
  if (a.handle != b.handle) return std::less<>()(a.handle, b.handle);
  return std::tie(a.notify_key, a.changes, a.type, a.flags, a.object, a.key) <
         std::tie(b.notify_key, b.changes, b.type, b.flags, b.object, b.key);
}

bool wants(Version version, const Registration& registration, const Event& event) {
  const bool asked = version == Version::First
                         ? (registration.changes & event.change) != 0
                         : registration.type == event.type && (registration.flags & event.flag) != 0;
  if (!asked) return false;
  if (event.type != ObjectType::Registry) return registration.object.empty() || registration.object == event.subject;
  return event.key == registration.key || (has_subtree(registration) && is_below(event.key, registration.key));
}

bool wants_registry(const Registration& registration) {
  return (registration.changes & change::kRegistry) != 0 || registration.type == ObjectType::Registry;
}

bool wants_objects(const Registration& registration) {
  return (registration.changes & ~(change::kRegistry | change::kHandleClose)) != 0 ||
         (registration.flags != 0 && registration.type != ObjectType::Registry);
}

bool wants_properties(const Registration& registration) {
  const ObjectKind* const kind = kind_of(registration.type);
  std::uint64_t flags = kind ? kind->common_flag | kind->possible_owners_flag : 0;
  if (registration.type == ObjectType::Cluster) flags = cluster_flag::kCommonProperty;
  return (registration.changes & change::kProperties) != 0 || (registration.flags & flags) != 0;
}

Interest interest_of(const Registration& registration) {
  return {wants_groups(registration), wants_registry(registration), wants_properties(registration),
          wants_cluster(registration)};
}

bool ends_with(const Registration& registration, const Event& event) {
  if (event.change != change::kNodeDeleted) return false;
  const std::string key = std::string(model::folded_holder(model::ObjectKind::Node)) + '\\' + event.subject;
  return (registration.object == event.subject && registration.type != ObjectType::ResourceType) || registration.key == key ||
         is_below(registration.key, key);
}

}  // namespace clus::notify
