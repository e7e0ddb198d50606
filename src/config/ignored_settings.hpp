#pragma once
// Finds configuration files and settings that have no effect, and explains why to the user. Thread-safe.
#include <optional>
#include <string>
#include <vector>

#include "config/config.hpp"

namespace clus::config {

// Returns the full path of the folder's clusapi.json, if there is one. Returns nothing for a relative folder, so that
// the result never depends on the working directory.
std::optional<std::string> configuration_in(const std::string& folder);

struct Ignored {
  std::string what;  // the file or setting that is ignored
  std::string why;   // the reason and the remedy; completes the sentence "... has no effect, because"

  std::string sentence() const { return what + " has no effect, because " + why + '.'; }
};

// Loads the configuration, and lists in `replaced` each configured path that another path overrides, for a warning.
Result<Config> load(const Environment& environment, Problem& problem, std::vector<Ignored>& replaced) noexcept;

// Returns each clusapi.json that exists but was not read, with the reason. Searches the library's folder, and the
// folders where the program may have its own copy of the library.
std::vector<Ignored> ignored_files(const Config& config, const std::string& library_folder);

// Returns the setting that error messages should recommend for changing the state folder, as a string literal: the key
// "state_dir" if a configuration file was read and CLUSAPI_STATE_DIR is unset, and otherwise that variable. Setting the
// variable would disable a clusapi.json that is found automatically.
const char* setting_of_state_folder(const Environment& environment, const Config& config);

}  // namespace clus::config
