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

// Marks as Down the nodes that an injected fault will make join late, so that other programs never see them up while
// the cluster forms. Does not use up the faults.
void predict_late_nodes(const Environment& environment, const PhaseFaults& injected, const model::Plan& plan,
                        std::vector<model::PlannedMember>& members);

// Triggers the injected faults that make nodes join only after CreateCluster returns, and marks these nodes Down. Warns
// of a fault that cannot apply. If the result is true, a node is delayed, and the caller must finally call
// model::start_late_nodes().
bool hold_back_late_nodes(const Environment& environment, PhaseFaults& injected, const model::Plan& plan,
                          std::vector<model::PlannedMember>& members);

}  // namespace clus::setup
