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

// Loads the configuration like load() in config.hpp. Also lists in `replaced` each configured path that is not used
// because another path takes its place.
Result<Config> load(const Environment& environment, Problem& problem, std::vector<Ignored>& replaced) noexcept;

// Returns each clusapi.json that was not read. Searches the library's folder, and the folders where the program may
// have its own copy of the library, which `clusctl run` overrides.
std::vector<Ignored> ignored_files(const Config& config, const std::string& library_folder);

// Returns the name of the setting that error messages recommend for choosing the state folder, as a string literal. If
// a configuration file is in use, that is its key "state_dir", because setting CLUSAPI_STATE_DIR would disable
// clusapi.json.
const char* setting_of_state_folder(const Environment& environment, const Config& config);

}  // namespace clus::config
