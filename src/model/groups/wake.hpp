#pragma once
#include <string>
#include <vector>

#include "model/hosting/hosting.hpp"
#include "model/state/groups/running_groups.hpp"
#include "model/state/groups/waiting.hpp"

namespace clus::model {

// Schedules a re-evaluation of each listed group that is not fully online, and may be waiting to start or fail back.
inline void wake_waiting(Transaction& tx, Hosting& hosting, const std::string& cluster_id,
                         const std::vector<std::string>& group_ids) {
  for (const std::string& id : without_most_online(tx, cluster_id, group_ids))
    if (may_wait(tx, cluster_id, id)) hosting.put_on_agenda(id);
}

}  // namespace clus::model
