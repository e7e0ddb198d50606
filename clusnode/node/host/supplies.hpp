#pragma once
// Measures this machine's disk space and memory in bytes. 0 means unknown.
#include <cstdint>

#include "node/host/files.hpp"

namespace clus::node {

struct Space {
  std::int64_t size = 0, free = 0;
};
Space space_at(const Path& folder);

// Returns the machine's physical memory, or this process's cgroup limit if that is lower.
std::int64_t memory_size(const Path& proc = "/proc", const Path& control_groups = "/sys/fs/cgroup");

}  // namespace clus::node
