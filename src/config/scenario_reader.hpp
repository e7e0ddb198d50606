#pragma once
// Reads the key "scenario" of the configuration file. This file owns its syntax; setup/phase_faults.hpp owns what its
// entries do to a setup call. docs/reference/configuration.md
#include "config/config.hpp"
#include "config/json_cursor.hpp"

namespace clus::config {

// The cursor keeps the first refusal. The places of `scenario.mentions` still lack the name of the file.
void read_scenario(const JsonCursor& at, Scenario& scenario);

}  // namespace clus::config
