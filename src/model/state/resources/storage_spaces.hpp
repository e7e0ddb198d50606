#pragma once
// The health of Storage Spaces Direct. A *storage space* is a virtual disk of the pool, with data on every node.
#include <string>

#include "model/state/resources/virtual_disks.hpp"

namespace clus::model {

// Returns whether a disk is a storage space: a disk of the pool that is a Cluster Shared Volume, or that has the name
// which Windows gives to a space's resource.
bool is_storage_space(Transaction& tx, const std::string& cluster_id, const VirtualDisk& disk);

// Fails with ERROR_CLUSTER_SPACE_DEGRADED if Storage Spaces Direct has an online space while a node is not up.
Status require_healthy_spaces(Transaction& tx, const std::string& cluster_id);

}  // namespace clus::model
