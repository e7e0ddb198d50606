#pragma once
// What the probes of the other nodes mean for the start of an agent. See state/nodes/agent_probes.hpp.
#include "failover/group.hpp"
#include "model/hosting/assignments.hpp"

namespace clus::model {

struct ProbeVerdict {
  std::string objection{};          // it may run elsewhere, in whole sentences
  std::string awaited{};            // a machine that is up, and has not answered yet
  std::vector<std::string> lost{};  // the lost machines on which it may run, if no other node holds up the start
};

// Judges a start on `machine`, which took the resource's lock at revision `asked`.
Result<ProbeVerdict> judge_by_probes(Context context, const Assignment& assignment, const std::string& machine,
                                     store::Revision asked);

// Returns whether the resource has a start that waits, on any node.
Result<bool> has_waiting_start(Context context, const Assignment& assignment);

// Returns whether an agent depends on another one. Its files may then be on a disk that only the owner has.
bool needs_other_agent(const failover::Group& group, std::size_t agent);

// Returns the ids of all that the resource depends on, directly or not.
Result<std::vector<std::string>> read_needed_resources(Context context, const Assignment& assignment);

}  // namespace clus::model
