#pragma once
// What the scenario of the configuration means outside a setup call. phase_faults.hpp applies it within one.
#include <string>

#include "config/config.hpp"
#include "faults/fault.hpp"

namespace clus::setup {

// What comes of a member that tries to join by itself once its time has come. Faults that happen once are over by then.
Error rejoin(const config::Scenario& scenario, const std::string& node);

// Returns the times of resources, and the faults that the scenario has for them.
faults::Simulation simulation_of(const config::Config& config);

}  // namespace clus::setup
