#pragma once
// Decides from the other nodes' probes whether an OCF resource agent may start. See state/nodes/agent_probes.hpp.
#include "failover/group.hpp"
#include "model/hosting/assignments.hpp"

namespace clus::model {

struct ProbeVerdict {
  std::string objection{};  // why the start must wait, such as a copy that may run elsewhere; empty: no reason
  std::string awaited{};    // a running machine whose probe result is still missing; empty: none
  // Lost machines that may still run the resource; set only if nothing else blocks the start.
  std::vector<std::string> lost{};
};

// Evaluates the other nodes' probes for a start on `machine`, which acquired the resource's lock at revision `asked`.
Result<ProbeVerdict> judge_by_probes(Context context, const Assignment& assignment, const std::string& machine,
                                     store::Revision asked);

// Returns whether a start of the resource is waiting, on any node.
Result<bool> has_waiting_start(Context context, const Assignment& assignment);

// Returns whether an OCF agent depends on another agent. Its files may then be on a disk that only the owner has
// mounted.
bool needs_other_agent(const failover::Group& group, std::size_t agent);

// Returns the IDs of the resource's direct and indirect providers.
Result<std::vector<std::string>> read_needed_resources(Context context, const Assignment& assignment);

}  // namespace clus::model
