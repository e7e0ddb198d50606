#pragma once
// The last commit of CreateCluster, which creates and starts the cluster's IP address and name resources. Their setup
// phases are reported only after that commit, so the injected faults of these phases are triggered here, in advance.
#include <vector>

#include "model/cluster/attempt.hpp"
#include "setup/environment.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {

// Makes the last commit of CreateCluster, and returns the start status of each address and then of the name. For a real
// cluster the list is empty, because its resources start asynchronously. Marks the resources in `plan` whose creation a
// fault prevents. `consumed` receives the faults that the starts consumed, for a rollback.
Result<std::vector<Error>> complete_with_core_resources(const Environment& environment, PhaseFaults& injected,
                                                        model::Plan& plan,
                                                        const std::vector<model::PlannedMember>& members,
                                                        std::vector<faults::Fault>& consumed);

}  // namespace clus::setup
