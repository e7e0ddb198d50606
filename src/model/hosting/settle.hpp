#pragma once
// Applies a cluster's due timers (its agenda): restarts, timeouts, failbacks and simulated results.
#include <functional>
#include <string>

#include "model/hosting/hosting.hpp"

namespace clus::model {

// A callback that applies the earliest change due by `until_ms` that is not a group's timer. Returns whether any was
// due.
using OtherChanges = std::function<bool(Transaction&, Millis until_ms)>;

// Applies the backlog of events, and then all due timers in order, each as of its scheduled time. At each time,
// `others` runs before the groups.
// After 1,000 transactions, or if one group keeps falling behind the clock, the remaining due groups advance as of a
// single time, after `others` has caught up to that time.
Status settle_groups(Context context, const std::string& cluster_id, const OtherChanges& others = {});

// Applies due timers if `done` is a success, and returns `done`. Errors such as a full disk or low memory are ignored,
// because the change is already committed; the timers stay due.
Status and_settle(Status done, Context context, const std::string& cluster_id);

// Runs `body` in a transaction on a fully created cluster, and then advances the groups that `body` has made due.
Status change_conditions(Context context, const std::string& cluster_id,
                         const std::function<Status(Transaction&, Hosting&)>& body);

}  // namespace clus::model
