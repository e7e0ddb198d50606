#pragma once
// Keeps the order of a role's stops when its runner is lost: dependents stop before their providers.
//
// The hands of the foreman call these functions in the main thread. They keep nothing.
#include <functional>
#include <vector>

#include "model/hosting/assignments.hpp"
#include "runner/core/locks.hpp"
#include "runner/permissions/permissions.hpp"

namespace clus::node {

struct Leftover {
  runner::Lock lock;
  model::Assignment assignment;  // of its resource, or with default timeouts if that is gone
};

// A leftover as the foreman stops it.
struct Adoption {
  runner::Lock lock;
  runner::Grant grant;
  model::Assignment assignment;  // has the lock's name as its id, because the resource may have an assignment, too
};

void sort_providers_first(std::vector<Leftover>& leftovers);

// Returns the leftovers that may be stopped, in their order. One that the allowlist lacks stays, with its providers.
std::vector<Adoption> plan_adoptions(const std::vector<Leftover>& leftovers, runner::Permissions& permissions);

// Returns what an earlier shift has left under these locks, providers first.
Result<std::vector<Leftover>> read_leftovers(model::Context context, const std::string& machine,
                                             const std::vector<runner::Lock>& locks);

// Returns whether a resource that depends on this one, directly or not, has a lock that lingers.
Result<bool> has_lingering_dependent(model::Context context, const std::string& machine,
                                     const model::Assignment& provider,
                                     const std::function<bool(const model::Assignment&)>& lingers);

}  // namespace clus::node
