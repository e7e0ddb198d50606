#pragma once
// The standard registry keys, value names and default object names of a cluster.
#include <cstddef>
#include <cstdint>
#include <string>

#include "model/catalog/object_kind.hpp"

namespace clus::model {

// Version values in the cluster's root registry key, present only if a user chose a Windows Server release.
inline constexpr char kFunctionalLevel[] = "ClusterFunctionalLevel", kUpgradeVersion[] = "ClusterUpgradeVersion";
// Version values in a node's registry key.
inline constexpr char kNodeHighestVersion[] = "NodeHighestVersion", kNodeLowestVersion[] = "NodeLowestVersion";

// Value in the root registry key: the cluster's DNS domain. Missing if it is unknown, or the cluster is in a workgroup.
inline constexpr char kDnsDomain[] = "DnsDomain";

// The domain name reported for a computer that is not in a domain.
inline constexpr char kWorkgroup[] = "WORKGROUP";

// The registry keys directly below the cluster's root key.
inline constexpr const char* kHolderKeys[] = {holder_name(ObjectKind::AffinityRule),
                                              "Checkpoints",
                                              "Dependencies",
                                              "GroupDependencies",
                                              holder_name(ObjectKind::Group),
                                              holder_name(ObjectKind::GroupSet),
                                              holder_name(ObjectKind::Interface),
                                              holder_name(ObjectKind::Network),
                                              holder_name(ObjectKind::Node),
                                              "Quorum",
                                              holder_name(ObjectKind::Resource),
                                              holder_name(ObjectKind::ResourceType)};

// Value in the root registry key. 0 turns dynamic quorum off, so that votes are never adjusted.
inline constexpr char kDynamicQuorum[] = "DynamicQuorum";

// The cluster properties that govern node quarantine and isolation.
inline constexpr const char* kResiliencyProperties[] = {"QuarantineDuration", "QuarantineThreshold",
                                                        "ResiliencyDefaultPeriod", "ResiliencyLevel"};

// The number and byte offset of the single partition on each simulated disk.
inline constexpr std::uint32_t kPartition = 1;
inline constexpr std::uint64_t kPartitionOffset = std::uint64_t{1} << 20;

// Returns `name` for index 0, "<name> 2" for index 1, and so on.
inline std::string numbered(const std::string& name, std::size_t index) {
  return index == 0 ? name : name + " " + std::to_string(index + 1);
}

// Returns the default name of a node's adapter on the network with this index: "Ethernet", "Ethernet 2" and so on.
inline std::string adapter_name(std::size_t network) { return numbered("Ethernet", network); }

inline std::string default_network_name(std::size_t index) { return "Cluster Network " + std::to_string(index + 1); }

}  // namespace clus::model
