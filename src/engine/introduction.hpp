#pragma once
// Writes the log lines with which a process identifies its library version, program and configuration.
#include <vector>

#include "config/config.hpp"
#include "config/ignored_settings.hpp"

namespace clus::engine {

// Logs the library version, the program and the configuration, and warns of settings that have no effect. `config` is
// null if the configuration is invalid. Skips an introduction that this process has recently logged.
void log_introduction(const config::Config* config, const std::vector<config::Ignored>& replaced) noexcept;

// Stores a warning in the state folder for each ignored clusapi.json and each overridden path. `clusctl run` and test
// fixtures show these warnings to the user, whereas they delete the log.
void advise_of_ignored(const config::Config& config, const std::vector<config::Ignored>& replaced) noexcept;

// Returns whether this program's startup and failed opens should be logged. False for tools such as clusctl, which
// prints its own errors, and whose many processes would bury the lines of the program under test.
bool is_logged_program();

}  // namespace clus::engine
