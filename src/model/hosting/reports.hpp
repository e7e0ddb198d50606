#pragma once
// Receives the results of resource operations that other processes have executed: real machines and resource DLL hosts.
#include <functional>
#include <string>

#include "failover/order.hpp"
#include "model/ground/transaction.hpp"

namespace clus::model {

// Runs `body` in a transaction on the cluster, and applies due timers before and after it, so that a late result finds
// its operation timed out.
Status change_on_time(Context context, const std::string& cluster_id,
                      const std::function<Status(Transaction&, Context)>& body);

// Applies the result of a resource operation, and re-evaluates the group. Ignores a stale result. Fails with
// InvalidRequest for a simulated resource.
Status take_report(Transaction& tx, Context context, const std::string& cluster_id, const std::string& resource_id,
                   const failover::Report& report);

// Applies the result of a resource DLL's operation, in its own transaction. Real machines use answer() in
// assignments.hpp.
Status report(Context context, const std::string& cluster_id, const std::string& resource_id,
              const failover::Report& report);

}  // namespace clus::model
