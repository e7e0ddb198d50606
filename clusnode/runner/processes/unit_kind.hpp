#pragma once
// What the settings of a unit mean for the cluster. Functions throw a Failure if systemd does not answer.
#include <optional>

#include "runner/processes/unit.hpp"

namespace clus::runner::processes {

// Returns whether the unit stays active without processes, and has a command that ends what it has begun.
bool needs_stop_command(const Unit& unit);

// Returns why ServiceName has to name another unit: this one is an alias, or only wraps others.
std::optional<Failure> flaw_of_name(const Unit& unit);

// Throws unless the cluster can run the unit.
void admit(const Unit& unit);

}  // namespace clus::runner::processes
