#pragma once
// Whether anybody but root can change a file, or put another in its place.
#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>

namespace clus::runner {

struct PathFlaw {
  bool is_missing = false;  // and nobody else can make it
  std::string why{};        // in whole sentences
};

// Looks at the file, at each link that leads to it, and at all folders on the way. `owner` is trusted beside root. So
// is the user of this process, who can do without it whatever it can do.
std::optional<PathFlaw> flaw_of_path(const std::filesystem::path& path, uid_t owner = 0);

}  // namespace clus::runner
