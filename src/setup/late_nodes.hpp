#pragma once
// Simulates late nodes, which pass every phase of CreateCluster but are not up when it returns. Injected faults with
// Step::Return request this. The node is Down for the first half of the delay, and Joining for the second half.
//
// The state machine counts a late node as up, so only nodes that the majority can spare are delayed, in the order of
// the request. Real machines are never delayed.
#include <vector>

#include "model/cluster/attempt.hpp"
#include "setup/environment.hpp"
#include "setup/phase_faults.hpp"

namespace clus::setup {

// Marks the nodes that an injected fault will delay as Down for the commit that forms the cluster, so that no other
// program sees them up. Consumes no fault.
void predict_late_nodes(const Environment& environment, const PhaseFaults& injected, const model::Plan& plan,
                        std::vector<model::PlannedMember>& members);

// Triggers the faults that delay nodes beyond CreateCluster's return, and marks these nodes for the last commit. Warns
// of a fault that cannot apply. Returns whether any node is delayed; if so, the call must end with
// model::start_late_nodes().
bool hold_back_late_nodes(const Environment& environment, PhaseFaults& injected, const model::Plan& plan,
                          std::vector<model::PlannedMember>& members);

}  // namespace clus::setup
