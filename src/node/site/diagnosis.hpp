#pragma once
// Says from afar what is wrong with a machine, and what to do.
#include <string>
#include <vector>

#include "node/site/status.hpp"

namespace clus::node {

// Returns the troubles that `machine` has told, or else the one that follows from what is seen of it; none: it is well.
std::vector<std::string> diagnose(const MachineStatus& machine, bool site_has_majority);

}  // namespace clus::node
