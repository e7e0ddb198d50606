#pragma once
// Classifies systemd units by their settings. Functions throw a Failure if systemd does not answer.
#include <optional>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

// Returns a Failure if the unit is an alias or only wraps other units, so that ServiceName must name another unit.
std::optional<Failure> flaw_of_name(const Unit& unit);

// Throws unless the cluster can run the unit.
void admit(const Unit& unit);

}  // namespace clus::runner::processes
