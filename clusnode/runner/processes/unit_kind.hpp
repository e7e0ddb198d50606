#pragma once
// Classifies systemd units by their settings. Functions throw a Failure if systemd does not answer.
#include <optional>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

// Returns whether killing the unit's processes would not stop its service: it has RemainAfterExit and a stop command.
bool needs_stop_command(const Unit& unit);

// Returns a Failure if the unit is an alias or only wraps other units, so that ServiceName must name another unit.
std::optional<Failure> flaw_of_name(const Unit& unit);

// Throws unless the cluster can run the unit.
void admit(const Unit& unit);

}  // namespace clus::runner::processes
