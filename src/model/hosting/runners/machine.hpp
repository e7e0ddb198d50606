#pragma once
// Handles real resources for which no machine will report a result: the process that ran them (the runner) is gone, or
// they are being deleted.
#include <string>

#include "model/hosting/hosting.hpp"

namespace clus::model {

// Handles a node that stays up after the process that runs its resources has exited. Pending stops succeed; pending
// starts and online resources fail.
void runner_has_left(Transaction& tx, Context context, const std::string& cluster_id, failover::NodeNumber node);

// Applies the effects of runner_has_left() to the next batch of the node's groups. Returns whether all groups are done.
bool apply_loss_of_runner(Transaction& tx, Hosting& hosting, const std::string& cluster_id, GroupEvent& event);

// Returns whether a resource must not be deleted, because it may still be running. A real or DLL resource that is being
// terminated may be deleted: its executor still stops it, and holds any lock until then.
bool has_to_stay(const Dispatch& dispatch, const failover::Resource& resource);
// Whether any of the group's resources must not be deleted.
bool has_to_stay(const Dispatch& dispatch, const failover::Group& group);

}  // namespace clus::model
