#pragma once
// Lists the phases into which faults can be injected when a cluster is created or destroyed, or a node is added or
// evicted. See docs/guides/fault-injection.md.
#include <string>
#include <string_view>
#include <vector>

#include "base/cluster_types.hpp"
#include "faults/fault.hpp"

namespace clus::faults {

struct CallPhase {
  Phase phase;
  std::string_view name;  // the SDK's name for the phase, without the prefix ClusterSetupPhase
  bool is_of_node;        // true if the phase runs once for each node, false if once for the cluster
};

// Returns the phases of the setup call "create", "add", "evict" or "destroy", in numeric order. Returns none for any
// other name.
std::vector<CallPhase> phases_of(std::string_view call);

// Validates a fault that targets a setup phase. Returns an error message if the call or phase does not exist, or if a
// cluster-wide phase is given nodes. Returns an empty string otherwise, and for other kinds of fault.
std::string objection_to_phase(const Fault& fault);

}  // namespace clus::faults
