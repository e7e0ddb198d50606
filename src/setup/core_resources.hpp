#pragma once
// The last commit of a creation, which creates the cluster's addresses and name and starts them. Their phases are reported
// after it, so this file triggers the faults of these phases ahead of time. The model owns the rows.
#include <vector>

#include "model/cluster/attempt.hpp"
#include "setup/environment.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {

// Returns the status of each address, and then that of the name. In a real cluster it returns none, because the runners
// report them later. Marks the resources in `plan` that a fault keeps from being created. `consumed` is as in
// model::complete().
Result<std::vector<Error>> complete_with_core_resources(const Environment& environment, PhaseFaults& injected,
                                                        model::Plan& plan,
                                                        const std::vector<model::PlannedMember>& members,
                                                        std::vector<faults::Fault>& consumed);

}  // namespace clus::setup
