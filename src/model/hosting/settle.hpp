#pragma once
// Does what is due on the agenda of a cluster.
#include <functional>
#include <string>

#include "model/hosting/hosting.hpp"

namespace clus::model {

// Applies the first of the changes that are due by `until_ms` and do not stand on the agenda. Returns whether any was due.
using OtherChanges = std::function<bool(Transaction&, Millis until_ms)>;

// Works off the backlog. Then applies everything that is due on the agenda, one moment after the other, as if somebody had
// looked all the time. Each of the `others` comes before the groups of its moment.
// After 1,000 moments, or when one group keeps falling behind the clock, the groups that are still due advance as of one
// last moment, after the `others` up to it.
Status settle_groups(Context context, const std::string& cluster_id, const OtherChanges& others = {});

// The same after something that has been done, which stays done. What cannot be settled now stays due: the disk is full, or
// memory is short.
Status and_settle(Status done, Context context, const std::string& cluster_id);

// Changes a complete cluster in what its groups wait for: `body`, then whoever may start.
Status change_conditions(Context context, const std::string& cluster_id,
                         const std::function<Status(Transaction&, Hosting&)>& body);

}  // namespace clus::model
