#pragma once
// Creates the state folder, and chooses a location for the log. Writes nothing into a folder that the store refuses,
// for example because other users can write to it. Thread-safe.
#include <string>
#include <vector>

#include "config/config.hpp"
#include "config/ignored_settings.hpp"

namespace clus::engine {

// Creates the state folder if it is missing. If the folder is unsafe or unusable, the error text names the setting to
// change.
Status make_state_folder(const config::Environment& environment, const config::Config& config);

// Creates the state folder, opens the log, and logs the program's startup lines, with warnings for the overridden paths
// in `replaced`. If the folder is unusable, clears the settings in `config` that would write there. Call log::close()
// afterwards, even after a failure.
Status open_folder_and_log(const config::Environment& environment, config::Config& config,
                           const std::vector<config::Ignored>& replaced);

// Logs a configuration error to the default location, since the configured log settings are unknown. Also records the
// problem as the error's cause.
void log_invalid_configuration(const config::Environment& environment, Error error, const config::Problem& problem);

// Returns whether `folder` is unusable as a state folder, for example because other users can write to it. Creates the
// folder if it is missing. Leaves the thread's error cause unchanged.
bool is_refused_folder(const std::string& folder);

// Returns whether `file` lies in an unsafe or unusable state folder, and so must not be written. Checks the configured
// folder, which it may create, and `its_folder`, the state folder at the time when the file was chosen.
bool is_in_refused_folder(const std::string& file, const std::string& its_folder);

}  // namespace clus::engine
