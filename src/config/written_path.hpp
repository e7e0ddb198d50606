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

// Where a path was written. A shell has already expanded most values of environment variables.
enum class PathSource { Variable, File };

// Expands a leading ~ and the environment variables in a path: %NAME% on Windows, $NAME and ${NAME} elsewhere. In the
// value of a variable, only a leading variable is expanded. In a file, a doubled % or $ stands for one. Never looks at
// the disk. Throws RefusedPath for a variable that is not set, or for a leading one in another syntax.
std::string expanded_path(const std::string& written, const Environment& environment,
                          PathSource source = PathSource::Variable);

// Returns how a configuration file spells a path that has no variables.
std::string escaped_path(const std::string& path);

// Expands the path in an environment variable, and makes the path absolute. Throws RefusedPath if either step fails.
std::string configured_path(const std::string& written, const Environment& environment);

// Makes a path absolute without expanding anything in it. Throws RefusedPath if the path is unusable.
std::string resolved_path(const std::string& path, const std::string& base = {});

}  // namespace clus::config
