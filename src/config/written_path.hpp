#pragma once
// Expands ~ and environment variables in the paths that users configure, where no shell has done so. Thread-safe.
#include <optional>
#include <stdexcept>
#include <string>

#include "config/config.hpp"

namespace clus::config {

// Thrown for an unusable path. what() gives the reason and the remedy, worded to follow the path: "is relative,
// and...".
struct RefusedPath : std::runtime_error {
  explicit RefusedPath(const std::string& why, Error its_error = Error::BadConfiguration)
      : std::runtime_error(why), error(its_error) {}

  Error error;
};

// Expands a leading ~ and environment variables in a path: %NAME% on Windows, $NAME and ${NAME} elsewhere. A path that
// exists as written is not expanded. A relative path starts at `base`, or else at the working directory. Throws
// RefusedPath for a variable that is not set, or has the syntax of another system.
std::string expanded_path(const std::string& written, const Environment& environment, const std::string& base = {});

// Expands a path as expanded_path() does, and makes it absolute. Throws RefusedPath if either step fails.
std::string configured_path(const std::string& written, const Environment& environment, const std::string& base = {});

// Makes a path absolute without expanding anything in it. Throws RefusedPath if the path is unusable.
std::string resolved_path(const std::string& path, const std::string& base = {});

// Versions up to 0.6.0 misread the state folder \\server\share\state as C:\server\share\state, on the drive of `base`
// or else the current drive. Returns that local folder if it has a cluster database and the share has none.
std::optional<std::string> former_state_folder(const std::string& folder, const std::string& base);

// Returns the first reference in the path, such as "$HOME", to a variable that is set. Empty if there is none.
std::string unexpanded_variable_in(const std::string& path);

}  // namespace clus::config
