#pragma once
// Checks whether anybody but root can change or replace a file.
#include <sys/types.h>

#include <filesystem>
#include <optional>
#include <string>

namespace clus::runner {

struct PathFlaw {
  bool is_missing = false;  // the file does not exist, and no untrusted user can create it
  std::string why{};        // a description of the flaw, in whole sentences
};

// Returns a flaw if the path is missing, or an untrusted user can change the file, or a symbolic link or folder that
// leads to it. Trusts root, `owner`, and the user of this process, who already has all the rights of the process.
std::optional<PathFlaw> flaw_of_path(const std::filesystem::path& path, uid_t owner = 0);

}  // namespace clus::runner
