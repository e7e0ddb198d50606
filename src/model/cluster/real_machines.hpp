#pragma once
// Queries about the site's machines, for creating and changing a cluster that runs real resources.
#include <string>
#include <vector>

#include "model/ground/transaction.hpp"
#include "model/state/addresses/address_resources.hpp"

namespace clus::model {

// Returns whether any of these machines is set up to run real resources: it has a lease record, whether open or closed.
Result<bool> any_has_runner(Context context, const std::vector<std::string>& machines);

Result<bool> is_real_cluster(Context context, const std::string& cluster_id);

// Fails with IncompatibleVersions, and names the machines, if any in the site last ran a daemon that is too old.
Status check_daemons(Context context);

// Returns why a running machine cannot join a real cluster: IncompatibleVersions if its daemon is too old, or
// NodeUnreachable if its lease has ended or it has not yet published its interfaces.
Rejection objection_to_joining(Context context, const std::string& machine);

// Returns the names of the resource locks that a machine holds under its current lease, and thus which resources it
// still runs.
Result<std::vector<std::string>> locks_of_machine(Context context, const std::string& machine);

}  // namespace clus::model
