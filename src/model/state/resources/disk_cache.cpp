#include "model/state/resources/disk_cache.hpp"

#include <utility>

#include "model/look.hpp"

namespace clus::model {

Result<std::shared_ptr<const Disks>> DiskCache::get(Context context, const std::string& cluster_id) {
  using Shared = std::shared_ptr<const Disks>;
  return look<Shared>(context, cluster_id, [&](Transaction& tx) -> Result<Shared> {
    SignedRevision commit = last_commit(tx, cluster_id);
    // The changes of a larger transaction are in no commit yet.
    if (context.whole) return std::make_shared<const Disks>(read_disks(tx, cluster_id));
    if (const std::lock_guard lock(mutex_); disks_ && commit == commit_) return disks_;
    const auto disks = std::make_shared<const Disks>(read_disks(tx, cluster_id));
    // After a failure every read finds nothing, and the disks may lack some.
    if (!tx.exists(keys::seq(cluster_id))) return disks;
    const std::lock_guard lock(mutex_);
    commit_ = std::move(commit);
    disks_ = disks;
    return disks;
  });
}

}  // namespace clus::model
