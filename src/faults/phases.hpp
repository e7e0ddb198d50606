#pragma once
// The phases of the setup calls that a fault may name. docs/guides/fault-injection.md
#include <string>
#include <string_view>
#include <vector>

#include "base/cluster_types.hpp"
#include "faults/fault.hpp"

namespace clus::faults {

struct CallPhase {
  Phase phase;
  std::string_view name;  // the SDK's, without ClusterSetupPhase
  bool is_of_node;        // each node has it; else the cluster as a whole
};

// Returns the phases of a call by their numbers; none for a name that is no call.
std::vector<CallPhase> phases_of(std::string_view call);

// Returns why no setup call can ever meet a fault of the kind Phase, in whole sentences. Empty: one can, or the fault is of
// another kind.
std::string objection_to_phase(const Fault& fault);

}  // namespace clus::faults
