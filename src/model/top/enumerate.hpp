#pragma once
// What there is, as the enumerators list it.
#include <string>
#include <vector>

#include "model/state/groups/affinities.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// CLUSTER_ENUM, CLUSTER_NODE_ENUM and the like for the other objects
namespace list {
inline constexpr std::uint32_t kNodes = 1, kTypes = 2, kResources = 4, kGroups = 8, kNetworks = 0x10, kInterfaces = 0x20;
inline constexpr std::uint32_t kSharedVolumeGroups = 0x20000000, kSharedVolumeResources = 0x40000000,
                               kInternalNetworks = 0x80000000, kCapacityNodes = 0x10000000;
inline constexpr std::uint32_t kGroupSets = 0x100, kAffinityRules = 0x200;    // no CLUSTER_ENUM: they have lists of their own
inline constexpr std::uint32_t kGroupResources = 1, kGroupNodes = 2;
inline constexpr std::uint32_t kResourceDepends = 1, kResourceProvides = 2, kResourceNodes = 4;
inline constexpr std::uint32_t kTypeNodes = 1, kTypeResources = 2, kNetworkInterfaces = 1;
inline constexpr std::uint32_t kNodeInterfaces = 1, kNodeGroups = 2, kNodePreferredGroups = 4;
}  // namespace list

struct Listed {
  std::uint32_t type = 0;      // one of the bits asked for
  std::string id, name;        // a resource type has no id
};

// Types in the order of their bits; nodes by number, internal networks by their metric, the rest by name.
Result<std::vector<Listed>> list_cluster(Context context, const std::string& cluster_id, std::uint32_t types);

// What belongs to one node. NodeNotFound.
Result<std::vector<Listed>> list_node(Context context, const std::string& cluster_id, std::uint32_t number,
                                      std::uint32_t types);

// What belongs to a group: its resources, and the nodes it prefers, the best first. GroupNotFound.
Result<std::vector<Listed>> list_group(Context context, const std::string& cluster_id, const std::string& id, std::uint32_t types);

// What a resource depends on, what depends on it, and where it may run: all nodes unless it says otherwise. ResourceNotFound.
Result<std::vector<Listed>> list_resource(Context context, const std::string& cluster_id, const std::string& id, std::uint32_t types);

// Where resources of a type may run, and which there are. ResourceTypeNotFound.
Result<std::vector<Listed>> list_type(Context context, const std::string& cluster_id, const std::string& name, std::uint32_t types);

// NetworkNotFound.
Result<std::vector<Listed>> list_network(Context context, const std::string& cluster_id, const std::string& id, std::uint32_t types);

// Of a node and a network by name, each if it is not empty. NodeNotFound, NetworkNotFound.
Result<std::vector<Listed>> list_interfaces(Context context, const std::string& cluster_id, const std::string& node,
                                            const std::string& network);

}  // namespace clus::model
