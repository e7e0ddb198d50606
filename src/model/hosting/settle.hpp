#pragma once
// Applies a cluster's due timers: restarts, timeouts, failbacks and simulated results.
#include <functional>
#include <string>

#include "model/hosting/hosting.hpp"

namespace clus::model {

// A callback that applies the earliest timer due by `until_ms` that does not belong to a group. Returns whether any was
// due.
using OtherChanges = std::function<bool(Transaction&, Millis until_ms)>;

// Brings the cluster's groups up to date: applies queued events, then all due timers in order, each as of its due time.
// At each time, `others` runs first. After 1,000 transactions, or if a group keeps falling behind the clock, the
// remaining timers apply as of a single time.
Status settle_groups(Context context, const std::string& cluster_id, const OtherChanges& others = {});

// Applies due timers after a successful change, and returns that change's status, `done`. Ignores its own errors, such
// as a full disk, because the change is already committed; the timers stay due.
Status and_settle(Status done, Context context, const std::string& cluster_id);

// Runs `body` in a transaction on a fully created cluster with quorum, and then re-evaluates the scheduled groups.
Status change_conditions(Context context, const std::string& cluster_id,
                         const std::function<Status(Transaction&, Hosting&)>& body);

}  // namespace clus::model
