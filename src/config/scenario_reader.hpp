#pragma once
// Parses the key "scenario" of the configuration file, which defines injected faults (docs/reference/configuration.md).
// setup/phase_faults.hpp applies these faults to setup calls.
#include "config/config.hpp"
#include "config/json_cursor.hpp"

namespace clus::config {

// Parses the configuration's "scenario" object (injected faults) at `at` into `scenario`. The cursor records the first
// error. The caller must add the file name to the locations in `scenario.mentions`.
void read_scenario(const JsonCursor& at, Scenario& scenario);

}  // namespace clus::config
