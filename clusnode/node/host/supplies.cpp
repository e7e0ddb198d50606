#include "node/host/supplies.hpp"

#include <unistd.h>

#include <algorithm>
#include <fstream>

namespace clus::node {

Space space_at(const Path& folder) {
  std::error_code unknown;
  const auto found = std::filesystem::space(folder, unknown);
  if (unknown) return {};
  return {static_cast<std::int64_t>(found.capacity), static_cast<std::int64_t>(found.available)};
}

std::int64_t memory_size(const Path& proc, const Path& control_groups) {
  std::int64_t bytes = std::int64_t{::sysconf(_SC_PHYS_PAGES)} * ::sysconf(_SC_PAGESIZE);
  std::ifstream own(proc / "self/cgroup");
  for (std::string line; std::getline(own, line);) {
    if (!line.starts_with("0::/")) continue;  // only cgroup v2 is supported
    for (Path group = line.substr(4);; group = group.parent_path()) {
      if (std::int64_t limit = 0; std::ifstream(control_groups / group / "memory.max") >> limit)
        bytes = std::min(bytes, limit);
      if (group == group.parent_path()) break;
    }
  }
  return bytes;
}

}  // namespace clus::node
