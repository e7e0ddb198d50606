#pragma once
// How the report of a runner with a process of its own comes in.
#include <functional>
#include <string>
#include <vector>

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

// ---- for a runner without shifts, as the simulator plays it; those of machines use duties.hpp ----

// Gives a resource to the runner of this name; an empty one: to the simulation. From the first named runner on, released
// libraries can only read the cluster. InvalidState: something of the resource may run.
Status assign_runner(Context context, const std::string& cluster_id, const std::string& resource_id,
                     const std::string& runner);

struct OpenOrder {
  std::string resource_id;
  failover::Order order;
};

// Returns the orders that wait for a report of this runner. One may be overtaken as soon as it is read, so a runner keeps
// two rules. It never carries out an order after one with a higher number for the same resource. When its node or the
// quorum is lost, it ends all that it runs, and drops all orders that it has read.
Result<std::vector<OpenOrder>> open_orders(Context context, const std::string& cluster_id, const std::string& runner);

// Takes a report and does what follows, in one transaction. A late one changes nothing, and is no error. InvalidRequest:
// the resource is simulated.
Status report(Context context, const std::string& cluster_id, const std::string& resource_id,
              const failover::Report& report);

}  // namespace clus::model
