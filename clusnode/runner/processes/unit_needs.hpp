#pragma once
// Finds the units that systemd starts as dependencies of a unit in the allowlist. systemd starts them even where a
// condition skips that unit, as on a standby node, and does not stop them when the role moves away. Functions throw a
// Failure if systemd does not answer.
#include <set>
#include <string>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

using UnitNames = std::set<std::string>;

// Returns the mounts, swap areas and services that a start of the unit pulls in. Omits the `listed` units, which the
// cluster controls, and units that the machine starts at boot independently of them.
UnitNames unmanaged_needs(const Unit& unit, const UnitNames& listed);

// Returns a warning, with the remedy, that `unit` pulls in `needed`, which the cluster does not stop.
std::string describe_unmanaged(const std::string& unit, const std::string& needed);

}  // namespace clus::runner::processes
