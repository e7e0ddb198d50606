#pragma once
// The rolling upgrade: nodes of the next release join, and then the functional level follows (MS-CMRP 3.1.4.3.7.18).
#include <cstdint>
#include <string>

#include "base/windows_release.hpp"
#include "model/cluster/view.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Moves the core group to a node above the cluster's functional level that has just joined, if it is the first.
void move_core_to_first_newer(Context context, const std::string& cluster_id, std::uint32_t node);

struct Upgrade {
  std::uint32_t from = 0, to = 0;  // cluster versions; equal if no node has a higher one
};

// Raises the functional level by one if all nodes have a higher version, or only checks that. kNoHigherVersion: only
// some have. NodeDown: one of them does not run.
Result<Upgrade> upgrade_cluster(Context context, const std::string& cluster_id, bool only_check);

// The same with `only_check`. It reads nothing if the view shows that no node is newer than the cluster.
Result<Upgrade> foresee_upgrade(Context context, const ClusterView& view);

}  // namespace clus::model
