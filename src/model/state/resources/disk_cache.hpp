#pragma once
// The disks of one cluster, kept until the cluster changes. A question about one disk needs them all: its number goes
// by the others, and a path may lie on any of them.
#include <memory>
#include <string>

#include "base/sync.hpp"
#include "model/state/nodes/changed_nodes.hpp"
#include "model/state/resources/virtual_disks.hpp"

namespace clus::model {

// Threads: any.
class DiskCache {
 public:
  Result<std::shared_ptr<const Disks>> get(Context context, const std::string& cluster_id);

 private:
  Mutex mutex_;            // of the following
  SignedRevision commit_;  // of the cluster, when they were read
  std::shared_ptr<const Disks> disks_;
};

}  // namespace clus::model
