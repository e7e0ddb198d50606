#pragma once
// Receives operation results from runners that are separate processes: machines' runners and DLL supervisors.
#include <functional>
#include <string>

#include "failover/order.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Runs `body` in a transaction on the cluster, and applies due timers before and after it. The result is therefore the
// same whether or not another program has already noticed a timeout.
Status change_on_time(Context context, const std::string& cluster_id,
                      const std::function<Status(Transaction&, Context)>& body);

// Delivers a report to the planner, and advances the group. Ignores a stale report. Fails with InvalidRequest for a
// simulated resource.
Status take_report(Transaction& tx, Context context, const std::string& cluster_id, const std::string& resource_id,
                   const failover::Report& report);

// Calls take_report() in its own transaction, for a DLL supervisor. Runners of machines use answer() in
// assignments.hpp.
Status report(Context context, const std::string& cluster_id, const std::string& resource_id,
              const failover::Report& report);

}  // namespace clus::model
