#pragma once
// How the report of a runner with a process of its own comes in.
#include <functional>
#include <string>

#include "failover/order.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Runs a change of a runner in a transaction over the cluster, with the context that it is to use. What is due happens
// before and after it, so it makes no difference whether anybody has looked since a timeout.
Status change_on_time(Context context, const std::string& cluster_id,
                      const std::function<Status(Transaction&, Context)>& body);

// Does what follows from a report. A late one changes nothing. InvalidRequest: the resource is simulated.
Status take_report(Transaction& tx, Context context, const std::string& cluster_id, const std::string& resource_id,
                   const failover::Report& report);

// Takes the report of a supervisor and does what follows, in one transaction. A late one changes nothing, and is no error.
// InvalidRequest: the resource is simulated. Runners of machines use assignments.hpp.
Status report(Context context, const std::string& cluster_id, const std::string& resource_id,
              const failover::Report& report);

}  // namespace clus::model
