#pragma once
// What the model does for real resources where no runner is asked.
#include <string>

#include "model/hosting/hosting.hpp"

namespace clus::model {

// The machine of a node that stays up has no runner any more. Its orders end as new ones would, and what was online has
// failed.
void runner_has_left(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node);

// Applies that event to a portion of the groups, and returns whether it has come to the end.
bool apply_loss_of_runner(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);

// Returns whether a resource has to stay in the state, because something of it may run. A real one that is being
// terminated need not: its runner stops what no row asks for, and keeps the lock until then.
bool has_to_stay(const Dispatch& dispatch, const failover::Resource& resource);
bool has_to_stay(const Dispatch& dispatch, const failover::Group& group);  // some resource has

}  // namespace clus::model
