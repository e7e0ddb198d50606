#pragma once
// The space and the memory of this machine, in bytes. 0: it cannot be told.
#include <cstdint>

#include "node/host/files.hpp"

namespace clus::node {

struct Space {
  std::int64_t size = 0, free = 0;
};
Space space_at(const Path& folder);

// Returns the memory of the machine, or less if the control group of this process has a limit.
std::int64_t memory_size(const Path& proc = "/proc", const Path& control_groups = "/sys/fs/cgroup");

}  // namespace clus::node
