#pragma once
// The backup mode of Cluster Shared Volumes, and its automatic end (MS-CMRP 3.1.4.3.1.54 and 3.1.5.1).
//
// The disk's run-time row holds the mode. The row of the disk's group holds the disk id and the timer, so that
// evaluating a group needs no extra read to find them.
#include <cstdint>
#include <string>

#include "failover/group.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// The backup state of a Cluster Shared Volume, stored in the disk's row. Every state but None counts as backup mode.
enum class Backup : std::uint32_t { None = 0, Announced = 1, Running = 2 };

// Stores a volume's backup mode, which expires at `until_ms` (0 for never). Announcing a backup while one is running
// changes nothing. Returns whether the expiry time changed, in which case the caller must schedule the volume's group.
bool write_backup(Transaction& tx, const std::string& cluster_id, const std::string& disk_id, Backup backup,
                  std::int64_t until_ms);

// Ends a Cluster Shared Volume's backup mode if the mode has expired, or the disk has moved or is not online. Returns
// the time of the group's next timer, including the expiry, or 0 for none. `group_row` must still have the previous
// owner, and the caller writes it.
std::int64_t follow_backup(Transaction& tx, const std::string& cluster_id, Record& group_row,
                           const failover::Group& group, std::int64_t now_ms);

}  // namespace clus::model
