#pragma once
// What the setup calls of a real cluster need to know of the machines of the site.
#include <string>
#include <vector>

#include "model/state/addresses/address_resources.hpp"
#include "model/transaction.hpp"

namespace clus::model {

// Returns whether any of these machines has a runner, running or not.
Result<bool> any_has_runner(Context context, const std::vector<std::string>& machines);

Result<bool> is_real_cluster(Context context, const std::string& cluster_id);

// IncompatibleVersions, with a cause that names them: machines of the site ran an older daemon when they were last seen.
// That would let everybody change a real cluster.
Status check_daemons(Context context);

// Returns why a machine that is alive cannot join a real cluster. IncompatibleVersions: its daemon is too old.
// NodeUnreachable: its shift is closed, or it has not published its interfaces yet.
Objection objection_to_joining(Context context, const std::string& machine);

// Returns the names of the locks that the open shift of a machine has: what it still runs.
Result<std::vector<std::string>> locks_of_machine(Context context, const std::string& machine);

}  // namespace clus::model
