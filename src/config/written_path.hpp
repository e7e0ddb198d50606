#pragma once
// Expands ~ and environment variables in the paths that users configure, where no shell has done so. Thread-safe.
#include <optional>
#include <stdexcept>
#include <string>

#include "config/config.hpp"

namespace clus::config {

// Thrown for an unusable path. what() gives the reason and the remedy, as the rest of a sentence that begins with the
// path.
struct RefusedPath : std::runtime_error {
  explicit RefusedPath(const std::string& why, Error its_error = Error::BadConfiguration)
      : std::runtime_error(why), error(its_error) {}

  Error error;
};

// Expands a leading ~ and environment variables in a path: %NAME% on Windows, $NAME and ${NAME} elsewhere. A path that
// exists as written, relative to `base` or else the working directory, is returned unchanged. Throws RefusedPath for a
// variable that is not set, or has the syntax of another system.
std::string expanded_path(const std::string& written, const Environment& environment, const std::string& base = {});

// Expands a path as expanded_path() does, and makes it absolute. Throws RefusedPath if either step fails.
std::string configured_path(const std::string& written, const Environment& environment, const std::string& base = {});

// Makes a path absolute without expanding anything in it. Throws RefusedPath if the path is unusable.
std::string resolved_path(const std::string& path, const std::string& base = {});

// Returns the local folder that has the database of a UNC state folder, if the share itself has none. For
// \\server\share, that folder is C:\server\share, on the drive of `base` or the current drive.
std::optional<std::string> former_state_folder(const std::string& folder, const std::string& base);

// Returns the first reference in the path, such as "$HOME", to a variable that is set. Empty if there is none.
std::string unexpanded_variable_in(const std::string& path);

}  // namespace clus::config
