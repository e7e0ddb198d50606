#pragma once
// Finds the nodes that have no direct path to a Cluster Shared Volume, and so must redirect its I/O through the owner.
//
// A node lacks the path while an injected fault cuts it, or while its simulated computer does not list the disk. The
// result is computed on demand, and never stored.
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"

namespace clus::model {

struct VolumePaths {
  std::string id, name;                // ID and name of the disk resource
  std::vector<std::string> lost_on{};  // names of the nodes that have no path to the disk
};

// Returns, for each Cluster Shared Volume, which of `nodes` have no path to it. An empty `nodes` means all that are up.
// With `of_all_disks`, also includes the other clustered disks.
std::vector<VolumePaths> read_volume_paths(Transaction& tx, const std::string& cluster_id, bool of_all_disks = false,
                                           std::vector<std::string> nodes = {});

// Returns whether a disk counts as part of a storage pool, which every node can reach. That is so if the cluster has a
// pool, and no simulated computer lists the disk.
bool is_disk_of_pool(Transaction& tx, const std::string& cluster_id, const std::string& resource_id);

}  // namespace clus::model
