#pragma once
// A late node passes every phase of its creation, and still is not up when the call returns. Faults of Step::Return ask
// for that. The node is Down for the first half of the delay, and Joining for the second half.
//
// The state machine counts a late node as up, so this file keeps the majority: it holds back only nodes that the
// majority can do without, in the order of the request. The nodes of machines are never held back.
#include <vector>

#include "model/cluster/attempt.hpp"
#include "setup/environment.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {

// For the commit that forms the cluster: marks the members that are going to be late as Down, so that no other program
// sees them up. Consumes no fault.
void predict_late_nodes(const Environment& environment, const PhaseFaults& injected, const model::Plan& plan,
                        std::vector<model::PlannedMember>& members);

// For the last commit: triggers the faults, and marks the late members. Advises of a fault that cannot apply.
// Returns whether any member is late. The call then has to end with model::start_late_nodes().
bool hold_back_late_nodes(const Environment& environment, PhaseFaults& injected, const model::Plan& plan,
                          std::vector<model::PlannedMember>& members);

}  // namespace clus::setup
