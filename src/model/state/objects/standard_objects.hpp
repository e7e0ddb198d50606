#pragma once
// The keys and names that every cluster has unless somebody chooses others.
#include <cstddef>
#include <cstdint>
#include <string>

#include "model/object_kind.hpp"

namespace clus::model {

// Values of the root key, which has them only if a user chose a release; and values of a node's key.
inline constexpr char kFunctionalLevel[] = "ClusterFunctionalLevel", kUpgradeVersion[] = "ClusterUpgradeVersion";
inline constexpr char kNodeHighestVersion[] = "NodeHighestVersion", kNodeLowestVersion[] = "NodeLowestVersion";

// A value of the root key, which a cluster in a workgroup lacks.
inline constexpr char kDnsDomain[] = "DnsDomain";

// Stands for the domain of a computer that has none.
inline constexpr char kWorkgroup[] = "WORKGROUP";

// The keys right below the root.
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

// A value of the root key. 0 gives every node its vote permanently.
inline constexpr char kDynamicQuorum[] = "DynamicQuorum";

// Values of the root key. Setting one, even to its default, turns on quarantine and isolation.
inline constexpr const char* kResiliencyProperties[] = {"QuarantineDuration", "QuarantineThreshold",
                                                        "ResiliencyDefaultPeriod", "ResiliencyLevel"};

// The one partition of a virtual disk: its number, and its offset in bytes.
inline constexpr std::uint32_t kPartition = 1;
inline constexpr std::uint64_t kPartitionOffset = std::uint64_t{1} << 20;

// Returns "Name", "Name 2" and so on.
inline std::string numbered(const std::string& name, std::size_t index) {
  return index == 0 ? name : name + " " + std::to_string(index + 1);
}

// Returns the name that a node's adapter has on the network of this index.
inline std::string adapter_name(std::size_t network) { return numbered("Ethernet", network); }

inline std::string default_network_name(std::size_t index) { return "Cluster Network " + std::to_string(index + 1); }

}  // namespace clus::model
