#pragma once
// What has happened to groups and resources: how often they have failed, since when they are as they are.
#include <cstdint>
#include <string>

#include "failover/thresholds.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// How often a group may still fail over, a resource be restarted. GroupNotFound; ResourceNotFound.
Result<failover::Left> failovers_left(Context context, const std::string& cluster_id, const std::string& group_id);
Result<failover::Left> restarts_left(Context context, const std::string& cluster_id, const std::string& resource_id);

// Values of a resource's run-time row, from which events are derived: how often its DLL was upgraded, and on which node last.
namespace value {
inline constexpr char kDllUpgrades[] = "DllUpgrades", kDllUpgradedOn[] = "DllUpgradedOn";
}

// Records that the DLL of a resource was upgraded on the node that owns it. Fails with kResourceGone.
Status record_dll_upgrade(Context context, const std::string& cluster_id, const std::string& resource_id);

// Times are milliseconds since 1970. What has not changed since an object was made is told as of then.
struct Move {
  std::int64_t at_ms = 0;
  failover::NodeNumber to = 0;          // the owner of the group since
};
Result<Move> last_move(Context context, const std::string& cluster_id, const std::string& group_id);       // GroupNotFound
Result<std::int64_t> state_since(Context context, const std::string& cluster_id, const std::string& resource_id);   // ResourceNotFound
Result<std::int64_t> group_state_since(Context context, const std::string& cluster_id, const std::string& group_id);   // GroupNotFound

}  // namespace clus::model
