#pragma once
// Orders the stops of resources that a lost lease has left behind: dependents stop before their providers.
//
// These functions are stateless, and run in the runner's main thread.
#include <vector>

#include "model/hosting/assignments.hpp"
#include "runner/core/locks.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {

struct Leftover {
  runner::Lock lock;
  model::Assignment assignment;  // the lock's resource; has default timeouts if the resource was deleted
};

// A resource left behind by an earlier lease, with all that the current runner needs to stop it.
struct Adoption {
  runner::Lock lock;
  runner::Grant grant;
  // The resource's settings. `resource_id` holds the lock's name, so that this stop is tracked apart from a new start
  // of the resource.
  model::Assignment assignment;
};

void sort_providers_first(std::vector<Leftover>& leftovers);

// Selects, among the resources left by an earlier lease, those that may be stopped, and keeps their order. Omits each
// resource that is no longer in the allowlist or whose agent is missing or unsafe, and its providers.
std::vector<Adoption> plan_adoptions(const std::vector<Leftover>& leftovers, runner::Permissions& permissions);

// Returns the resources for which an earlier lease has left these locks, providers before their dependents.
Result<std::vector<Leftover>> read_leftovers(model::Context context, const std::string& machine,
                                             const std::vector<runner::Lock>& locks);

}  // namespace clus::node
